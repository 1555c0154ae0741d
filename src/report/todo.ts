import { affectsState, type DatedFinding, enumerate, type Finding } from '../checks/finding.ts';
import { DAY_MS } from '../checks/units.ts';
import type { FaultName } from '../engine/fault-names.ts';
import type { FactsView } from '../engine/insight.ts';
import { groupBy } from '../engine/list-at.ts';
import { thingOf } from '../model/things.ts';
import { listRebootNeeds } from '../model/upkeep.ts';
import { formatDay } from '../verdict/acceptances/acceptance.ts';
import { describeIncident } from '../verdict/describe.ts';
import { hintOf } from '../verdict/diagnoses.ts';
import type { Incident } from '../verdict/incidents.ts';
import type { LatestResult } from '../verdict/records.ts';
import type { Look } from '../verdict/states/looks.ts';
import type { Expiry } from './expiries.ts';
import { describeSpace, type Outlook, thingOfSpace } from './spaces.ts';
import { describeOutlook, formatUse } from './words.ts';

export interface Task {
  /** `by` comes with `dueMs`. */
  readonly when: 'now' | 'by' | 'later';
  readonly dueMs?: number;
  readonly look: Look;
  readonly text: string;
  readonly detail: string;
  /** The name of its runbook. */
  readonly check?: FaultName;
  readonly about: Pick<Finding, 'subject' | 'part' | 'member'>;
}

interface Upkeep {
  readonly outlooks: readonly Outlook[];
  readonly certificates: readonly Expiry[];
}

/** Enough to order a disk. */
export const NOTICE_MS = 30 * DAY_MS;

/** What a finding, a forecast or a source asks of the owner, the most urgent first. */
export function listTasks(result: LatestResult, { certificates, outlooks }: Upkeep): readonly Task[] {
  const { facts, nowMs } = result.input;
  const tasks = [
    ...ofIncidents(result, certificates),
    ...outlooks.flatMap((outlook) => ofForecast(outlook, nowMs)),
    ...ofReboots(facts),
    ...ofQuietFindings(result),
  ];
  const timeOf = ({ dueMs, when }: Task) => dueMs ?? (when === 'now' ? 0 : Number.MAX_VALUE);
  return tasks.sort((a, b) => timeOf(a) - timeOf(b));
}

/** One task for each cause, or for the same fault of several things. A maintenance is being done already. */
function ofIncidents({ input, verdict }: LatestResult, certificates: readonly Expiry[]): readonly Task[] {
  const faults = verdict.incidents.filter(
    ({ cause, isMaintenance }) => !isMaintenance && !cause.isPending && !cause.isUnconfirmed,
  );
  const expiries = new Map(certificates.map(({ expiresAtMs, thing }) => [thing, expiresAtMs]));
  const keyOf = ({ cause: { check, key, plural, thing }, state }: Incident) =>
    plural === undefined || expiries.has(thing) ? key : `${check} ${state} ${plural}`;
  return [...groupBy(faults, keyOf).values()].map((group) => {
    const [first] = group as [Incident];
    const causes = group.map(({ cause }) => cause);
    const { worstEffect } = describeIncident(
      causes,
      group.flatMap(({ effects }) => effects),
    );
    const dueMs = expiries.get(first.cause.thing) ?? 0;
    return {
      ...ofFindings(causes),
      ...(first.state === 'degraded' && dueMs > input.nowMs ? { when: 'by', dueMs } : { when: 'now' }),
      look: first.state,
      detail: [worstEffect, group.length === 1 && hintOf(first)].filter(Boolean).join('. '),
    };
  });
}

function ofFindings(findings: readonly DatedFinding[]): Pick<Task, 'text' | 'check' | 'about'> {
  const [first] = findings as readonly [DatedFinding];
  return {
    // Other texts can start with a name.
    text: (findings.length === 1 ? first.text : describeIncident(findings, []).title).replace(/^the /, 'The '),
    check: first.check,
    about: first,
  };
}

/** Accepted faults and notes. */
function ofQuietFindings({ findings }: LatestResult): readonly Task[] {
  const quiet = findings.filter(
    (one) =>
      !affectsState(one) &&
      // It has ended by the time a late report arrives.
      one.check !== 'RackwatchReportNotSent' &&
      !(one.cause || one.isUnconfirmed || one.isMaintenance) &&
      !(one.state === 'info' && one.acceptedUntilMs),
  );
  return [...groupBy(quiet, ({ acceptedUntilMs, check }) => `${check} ${acceptedUntilMs}`).values()].map((group) => {
    const dueMs = group[0]?.acceptedUntilMs;
    return dueMs === undefined
      ? { ...ofFindings(group), when: 'later', look: 'info', detail: '' }
      : { ...ofFindings(group), when: 'by', dueMs, look: 'accepted', detail: `accepted until ${formatDay(dueMs)}` };
  });
}

function ofForecast(outlook: Outlook, nowMs: number): Task | [] {
  const { forecast, kind } = outlook;
  if (!forecast || forecast.fullAtMs - nowMs > NOTICE_MS) return [];
  return {
    when: 'by',
    dueMs: forecast.fullAtMs,
    look: 'degraded',
    text: `${kind === 'root' || kind === 'custom' ? 'Enlarge' : 'Make room in'} ${describeSpace(outlook)}`,
    detail: `${formatUse(outlook)}, ${describeOutlook(outlook, nowMs)}`,
    about: { subject: thingOfSpace(outlook), part: 'storage' },
  };
}

const ofReboots = (facts: FactsView): readonly Task[] =>
  [...groupBy(listRebootNeeds(facts), ({ reason }) => reason)].map(([reason, needs]) => {
    const members = needs.map(({ member }) => member);
    return {
      when: 'later',
      look: 'info',
      text: `Reboot ${enumerate(members)}${members.length > 1 ? ', one at a time' : ''}`,
      detail: reason,
      about: { subject: thingOf('server', ...members.slice(0, 1)), part: 'members' },
    };
  });
