import { affectsState, type DatedFinding, enumerate, type Finding } from '../checks/framework/finding.ts';
import type { FaultName } from '../engine/fault-names.ts';
import type { FactsView } from '../engine/insight.ts';
import { DAY_MS } from '../engine/units.ts';
import { listRebootNeeds } from '../model/instances/upkeep.ts';
import { thingOf } from '../model/things.ts';
import type { Incident } from '../verdict/incidents/incidents.ts';
import type { Look } from '../verdict/incidents/states/looks.ts';
import type { LatestResult } from '../verdict/records.ts';
import { formatEnd } from '../verdict/silences/acceptances/until.ts';
import { adviceOf, needsAction } from '../verdict/text/advice.ts';
import { faultKey } from '../verdict/text/clauses.ts';
import { describeIncident } from '../verdict/text/description.ts';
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
  tasks.sort((a, b) => timeOf(a) - timeOf(b));
  // One action can repair several faults.
  return [...Map.groupBy(tasks, (task) => `${task.text} ${timeOf(task)}`).values()].map((same) => ({
    ...(same[0] as Task),
    detail: same.map(({ detail }) => detail).join('; '),
  }));
}

/** One task for each cause, or for the same fault of several things. */
function ofIncidents({ input, verdict }: LatestResult, certificates: readonly Expiry[]): readonly Task[] {
  const faults = verdict.groups.filter(needsAction);
  return faults.map((incident) => {
    const { causes, hint, state, what, worstEffect } = incident;
    const own = certificates.filter(({ thing }) => causes.some((cause) => cause.thing === thing));
    const dueMs = own.length > 0 ? Math.min(...own.map(({ expiresAtMs }) => expiresAtMs)) : 0;
    return {
      ...actionFor(causes),
      ...(state === 'degraded' && dueMs > input.nowMs ? { when: 'by', dueMs } : { when: 'now' }),
      look: state,
      detail: [what, worstEffect, hint].filter(Boolean).join(' · '),
    };
  });
}

function actionFor(findings: Incident['causes']): Pick<Task, 'text' | 'check' | 'about'> {
  const [first] = findings;
  return { text: adviceOf(findings).action, check: first.check, about: first };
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
  return [...Map.groupBy(quiet, (one) => `${faultKey(one)} ${one.acceptedUntilMs}`).values()].map((group) => {
    const dueMs = group[0]?.acceptedUntilMs;
    const causes = group as [DatedFinding];
    const { what } = describeIncident({ causes, effects: [], losses: [] });
    return dueMs === undefined
      ? { ...actionFor(causes), when: 'later', look: 'info', detail: what }
      : {
          ...actionFor(causes),
          when: 'by',
          dueMs,
          look: 'accepted',
          detail: `${what} · accepted until ${formatEnd({ untilMs: dueMs, endsWithFault: causes[0].isAcceptedUntilEnd })}`,
        };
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
  [...Map.groupBy(listRebootNeeds(facts), ({ reason }) => reason)].map(([reason, needs]) => {
    const members = needs.map(({ member }) => member);
    return {
      when: 'later',
      look: 'info',
      text: `Reboot ${enumerate(members)}${members.length > 1 ? ', one at a time' : ''}`,
      detail: reason,
      about: { subject: thingOf('server', ...members.slice(0, 1)), part: 'members' },
    };
  });
