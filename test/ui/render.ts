import type { CheckInput } from '../../src/checks/framework/check.ts';
import type { FactsView } from '../../src/engine/insight.ts';
import type { TargetView } from '../../src/engine/target.ts';
import type { TargetFilter } from '../../src/engine/target-pool.ts';
import type { SystemEvent } from '../../src/model/events/event.ts';
import type { FailureImpact } from '../../src/model/redundancy/next-failure/next-failure.ts';
import type { ServerMembers } from '../../src/model/redundancy/survival/server-members.ts';
import { createLogger } from '../../src/telemetry/logger.ts';
import type { View, Visit } from '../../src/ui/context.ts';
import type { Rack } from '../../src/ui/rack/item.ts';
import { buildRack } from '../../src/ui/rack/model.ts';
import { renderLive } from '../../src/ui/render.tsx';
import { views } from '../../src/ui/routes.ts';
import { computeVerdict, type Verdict } from '../../src/verdict/incidents/verdict.ts';
import { type LatestResult, Records } from '../../src/verdict/records.ts';
import { inputOf } from '../checks/judging.ts';
import type { ObservedCluster } from '../insights/targets.ts';
import { temporaryFile } from '../support/temporary.ts';

export interface Given {
  readonly verdict?: Verdict;
  readonly input?: Partial<CheckInput>;
  readonly targets?: readonly TargetView[];
  readonly impact?: FailureImpact;
  readonly records?: Records;
  readonly events?: readonly SystemEvent[];
  readonly monitoring?: Visit['monitoring'];
  /** For a page that is not in `views`, such as a runbook. */
  readonly view?: View;
}

export function findRoute(path: string): { readonly view: View; readonly params: Visit['params'] } {
  for (const [route, view] of Object.entries(views)) {
    const match = new RegExp(`^${route.replaceAll(/:(\w+)/g, '(?<$1>[^/]+)')}$`).exec(path);
    const params = Object.entries(match?.groups ?? {}).map(([name, value]) => [name, decodeURIComponent(value)]);
    if (match) return { view, params: Object.fromEntries(params) };
  }
  throw new Error(`there is no page ${path}`);
}

/** Nothing writes it. */
const stateFile = temporaryFile('state.json');

export const createRecords = () => new Records(stateFile, createLogger('silent'));

/** The content of a page for a cluster with these facts. */
export function renderAt(url: string, observed: ObservedCluster, given: Given = {}): string {
  const input = inputOf(observed, given.input);
  const { records = createRecords(), verdict = computeVerdict(input) } = given;
  records.add({ input, verdict, views: given.targets ?? [], events: given.events ?? [] }, stateFile);
  return renderRecords(url, records, given);
}

/** The content of a page at the time of the last result. */
export function renderRecords(url: string, records: Records, given: Given = {}): string {
  const { impact = { rows: [], losses: [], osds: [] }, monitoring = {}, targets = [] } = given;
  const { input } = records.latest as LatestResult;
  const app = {
    evaluator: { records, serverMembers: {}, failureImpact: () => impact, nameOfFault: () => undefined },
    config: { sources: {}, links: {}, expectations: {} },
    dashboards: {},
    views: (filter?: TargetFilter) =>
      targets.filter(
        ({ source, target }) => !filter || (filter.sources.includes(source) && filter.targets.includes(target)),
      ),
  } as unknown as Visit['app'];
  const { pathname, searchParams: query } = new URL(url, 'http://localhost');
  const { params, view } = given.view ? { params: {}, view: given.view } : findRoute(pathname);
  return renderLive({ app, path: pathname.slice(1), query, params, nowMs: input.nowMs, monitoring }, view);
}

const entities: Readonly<Record<string, string>> = { lt: '<', gt: '>', quot: '"', amp: '&' };
const decode = (html: string): string => html.replaceAll(/&(lt|gt|quot|amp);/g, (_, name) => entities[name] ?? '');

/** The text that a reader sees, with single spaces. */
export const textOf = (html: string): string =>
  decode(html.replaceAll(/<[^>]*>/g, ' '))
    .replaceAll(/\s+/g, ' ')
    .trim();

export const linksOf = (html: string): string[] =>
  [...html.matchAll(/ href="([^"]*)"/g)].map(([, href = '']) => decode(href));

/** The texts of the cells of the table with this title. */
export function rowsOf(html: string, title: string): string[][] {
  const [, body = ''] = new RegExp(`<table aria-label="${title}">.*?<tbody>(.*?)</tbody>`, 's').exec(html) ?? [];
  return [...body.matchAll(/<tr>(.*?)<\/tr>/gs)].map(([, row = '']) => row.split('</td>').slice(0, -1).map(textOf));
}

export const pictureOf = (facts: FactsView, verdict: Verdict, servers: ServerMembers): Rack =>
  buildRack({ facts, verdict, states: verdict.states }, servers);
