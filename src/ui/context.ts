import { type ComponentChildren, createContext } from 'preact';
import { useContext } from 'preact/hooks';
import type { App } from '../app.ts';
import { gridUntil } from '../archive/means.ts';
import type { DatedFinding } from '../checks/framework/finding.ts';
import { hasLoneProject } from '../checks/framework/lone-project.ts';
import type { FactsView } from '../engine/insight.ts';
import type { SystemEvent } from '../model/events/event.ts';
import { isSingleServer } from '../model/members/cluster-size.ts';
import { listServerNames } from '../model/members/server-names.ts';
import { formatDuration } from '../usage/format.ts';
import { type RangeName, ranges } from '../usage/ring.ts';
import type { Usage } from '../usage/usage.ts';
import type { HistoryScope, Span } from '../verdict/history/history.ts';
import type { LastKnown } from '../verdict/incidents/states/last-known.ts';
import type { States } from '../verdict/incidents/states/states.ts';
import type { Verdict } from '../verdict/incidents/verdict.ts';
import type { AnswersByMember } from '../verdict/reboot-answers.ts';
import type { LatestResult, Records } from '../verdict/records.ts';

/** Data from Prometheus, if its address is configured. */
export interface MonitoringData {
  /** States of the last 24 hours, including the time before this process was started. */
  readonly history?: ReadonlyMap<HistoryScope, readonly Span[]>;
}

/** What a button has done. */
export interface Confirmation {
  /** Without a full stop, because the time may follow. */
  readonly text: string;
  readonly untilMs?: number;
  readonly note: string;
}

/** A request for a page. */
export interface Visit {
  readonly app: Pick<App, 'evaluator' | 'config' | 'configFile' | 'dashboards' | 'demo' | 'views'>;
  /** Without the leading slash: `servers/abydos`. */
  readonly path: string;
  readonly query: URLSearchParams;
  readonly params: Readonly<Record<string, string | undefined>>;
  readonly nowMs: number;
  readonly monitoring: MonitoringData;
  /** Absent for pages that do not show them, and while they are being computed. */
  readonly reboots?: AnswersByMember | undefined;
  /** Set if the pages may accept faults. Their forms send it back. */
  readonly acceptToken?: string | undefined;
  /** Set for a moment after this visitor has pressed a button. */
  readonly confirmation?: Confirmation | undefined;
}

/** The last result, prepared for the pages. */
export interface Cluster {
  readonly result: LatestResult;
  readonly facts: FactsView;
  readonly verdict: Verdict;
  /** Causes first. */
  readonly findings: readonly DatedFinding[];
  /** The newest first. */
  readonly events: readonly SystemEvent[];
  readonly states: States;
  readonly usage: Usage;
  readonly records: Records;
  /** The time of the result, at which graphs end. */
  readonly atMs: number;
  /** Its name, if there is only one server. The pages then omit what only tells servers apart. */
  readonly onlyServer: string | undefined;
  /** For `inWordsOf`. */
  readonly hasLoneProject: boolean;
}

export interface Page extends Visit, Cluster {
  /** Nobody has read the targets for so long that the result says nothing about the present. */
  readonly isOutdated: boolean;
}

export const sections = [
  'overview',
  'probes',
  'servers',
  'instances',
  'storage',
  'network',
  'services',
  'history',
  'week',
] as const;
export type Section = (typeof sections)[number];

export interface Content {
  readonly title: string;
  readonly section?: Section;
  readonly body: ComponentChildren;
}

/** Returns undefined if the thing in the address does not exist. */
export type View = (page: Page) => Content | undefined;

export function clusterOf({ app }: Pick<Visit, 'app'>): Cluster | undefined {
  const { records } = app.evaluator;
  const { latest: result, usage } = records;
  if (!result) return undefined;
  const { events = [], findings, input, states, verdict } = result;
  const servers = isSingleServer(input) ? serverNames({ facts: input.facts, records }) : [];
  const onlyServer = servers.length === 1 ? servers[0] : undefined;
  return {
    result,
    facts: input.facts,
    verdict,
    findings,
    events,
    states,
    usage,
    records,
    atMs: input.nowMs,
    onlyServer,
    hasLoneProject: hasLoneProject(input),
  };
}

export const serverNames = ({ facts, records }: Pick<Cluster, 'facts' | 'records'>): readonly string[] =>
  listServerNames(facts, records.lastKnown.servers?.items);

/** A project, unless it is the only one. */
export const projectNote = (cluster: Cluster, project: string | undefined): string | undefined =>
  project === 'default' && cluster.hasLoneProject ? undefined : project;

/** A server, unless it is the only one. */
export const serverNote = ({ onlyServer }: Cluster, member: string | undefined): string | undefined =>
  member === onlyServer ? undefined : member;

/** `last seen 10 min ago`. Undefined while the list is current. */
export function lastSeen({ atMs, records }: Cluster, kind: keyof LastKnown): string | undefined {
  const list = records.lastKnown[kind];
  return list && !list.isCurrent ? `last seen ${formatDuration(atMs - list.readAtMs)} ago` : undefined;
}

export const VisitContext = createContext<Visit | Page | undefined>(undefined);

export const useVisit = (): Visit => useContext(VisitContext) as Visit;

/** Only below a `View`, which is not rendered before the first result. */
export const usePage = (): Page => useContext(VisitContext) as Page;

export const rangeLabels = { hour: '1 h', day: '24 h', week: '7 d', month: '30 d', year: '1 y' } as const;
export const rangeNames = Object.keys(ranges) as readonly RangeName[];

/** The parameter `at`, if it is a time of ISO 8601 with a zone. */
export function chosenTimeOf({ query }: Visit): number | undefined {
  // An unescaped plus arrives as a space.
  const text = query.get('at')?.replace(' ', '+') ?? '';
  const [, date] = /^(\d{4}-\d\d-\d\d)T\d\d:\d\d(?::[\d.]+)?(?:Z|[+-]\d\d:\d\d)$/.exec(text) ?? [];
  if (!date || Number.isNaN(Date.parse(text))) return undefined;
  // `Date` accepts 30 February.
  return new Date(date).toISOString().startsWith(date) ? Date.parse(text) : undefined;
}

/** Also true if no time is chosen. */
export function reachesChosenTime(visit: Visit, range: RangeName): boolean {
  const endMs = visit.app.evaluator.records.latest?.input.nowMs ?? visit.nowMs;
  return (chosenTimeOf(visit) ?? endMs) >= gridUntil(ranges[range], endMs).fromMs;
}

/** The range grows until it has the chosen time, so that a link still works on the next day. */
export function rangeOf(visit: Visit): RangeName {
  const wanted = rangeNames.find((name) => name === visit.query.get('range')) ?? 'hour';
  return rangeNames.slice(rangeNames.indexOf(wanted)).find((name) => reachesChosenTime(visit, name)) ?? wanted;
}
