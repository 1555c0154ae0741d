import { lookUp } from '../../engine/look-up.ts';
import { thingId, thingOf } from '../../model/things.ts';
import { MAX_CHANGE_DELAY_MS, type OvnFacts, ovnFacts } from '../../sources/ovn/facts.ts';
import { type CheckInput, forEachTarget } from '../framework/check.ts';
import { type Counter, countsOf } from '../framework/counts.ts';
import { defineFault, type FaultDefinition, mutedWithMember } from '../framework/definition.ts';
import { ifItRepeats } from '../framework/delay-rules.ts';
import type { Fault } from '../framework/finding.ts';
import { flappingCheck } from '../framework/flapping.ts';
import { amountLimit } from '../framework/limit.ts';
import { untilWatched } from '../framework/missing-input.ts';
import { listServersWithoutQuorum } from './ovn-databases.ts';

/** In a busy network, ovn-northd is always behind. It is only stuck if it stays at the same configuration. */
const progress: Counter = {
  counts: 'changes',
  windowMinutes: 5,
  read({ facts }, visit) {
    for (const ovn of facts.of(ovnFacts)) visit([], ovn.facts.northdProgress);
  },
};

const isStillWaiting = ({ counts, facts }: CheckInput): boolean =>
  countsOf(counts, progress).some(({ steps, value }) => value !== 'done' && steps.length === 0) ||
  facts.of(ovnFacts).some((ovn) => ovn.facts.hasChangesOfUnknownAge);

const ovnNorthdStuck = defineFault({
  name: 'OvnNorthdStuck',
  action: 'Restart ovn-northd',
  inputs: ['ovn-databases', 'ovn-northd'],
  metrics: ['ovn_nb_cfg'],
  check: {
    part: 'network',
    counter: progress,
    lacksInput: untilWatched(ovnFacts, 2 * MAX_CHANGE_DELAY_MS, (_, input) => isStillWaiting(input)),
    find: forEachTarget(ovnFacts, findStuckNorthd),
  },
  alert: {
    group: 'ovn',
    component: 'ovn',
    severity: 'critical',
    checkDelayMs: MAX_CHANGE_DELAY_MS,
    for: ['5m', 'northd takes seconds, even for a large change'],
    thingLabels: [],
    dashboard: ['rackwatch-network', 'Pending changes'],
  },
});

function findStuckNorthd(ovn: Partial<OvnFacts>, { counts, nowMs }: CheckInput): readonly Fault[] {
  const { hasChangesOfUnknownAge, northdProgress, northdStalledSinceMs } = ovn;
  const stall = countsOf(counts, progress).find(({ value }) => value === northdProgress && value !== 'done');
  const sinceMs = stall?.sinceMs ?? northdStalledSinceMs;
  if (sinceMs === undefined) return [];
  // The local ovn-northd may be the active one, so a fault there counts as the cause.
  const fault = {
    thing: thingOf('northd', 'active'),
    name: 'ovn-northd',
    sinceMs,
    possibleCauses: [thingId('northd', 'local')],
  };
  if (nowMs - sinceMs > MAX_CHANGE_DELAY_MS)
    return [{ ...fault, state: 'broken', text: 'ovn-northd does not process network changes' }];
  // `doctor` and `preflight` read only once, and must not report that all is well.
  const text = 'network changes have been waiting for ovn-northd for an unknown time';
  return hasChangesOfUnknownAge ? [{ ...fault, state: 'unknown', text }] : [];
}

/** The end of the finding's text for each status of ovn-northd. */
export const northdStatusTexts: Readonly<Record<string, string>> = {
  paused: 'is paused',
  silent: 'does not answer',
  stopped: 'is not running',
};

const ovnNorthdCutOff = defineFault({
  name: 'OvnNorthdCutOff',
  action: 'Check ovn-northd and its connections to the databases',
  delays: [ifItRepeats],
  check: {
    part: 'network',
    find: forEachTarget(ovnFacts, ({ databases = [], northd }, { ageSeconds, previousFindings }) =>
      northd && (!northd.connected || northd.status === 'paused')
        ? [
            {
              state: 'degraded',
              thing: thingOf('northd', 'local'),
              name: 'ovn-northd',
              text: `the ovn-northd on the host of rackwatch ${lookUp(northdStatusTexts, northd.status) ?? 'is not connected to both databases'}`,
              dependsOn: listServersWithoutQuorum(databases),
              timeout: previousFindings && northd.status === 'silent' ? { ageSeconds } : undefined,
            },
          ]
        : [],
    ),
  },
  alert: {
    group: 'ovn',
    component: 'ovn',
    severity: 'warning',
    for: ['5m', 'an upgrade or a restart of the databases'],
    labels: mutedWithMember,
    dashboard: ['rackwatch-network', 'Faults'],
  },
});

const crashingStarts = amountLimit(4, 'Number of starts of ovn-northd within 15 minutes.');

const ovnNorthdCrashing = defineFault({
  name: 'OvnNorthdCrashing',
  action: 'Read the log of ovn-northd',
  stableText: 'ovn-northd restarts repeatedly',
  subject: 'restarts of ovn-northd',
  limit: crashingStarts,
  metrics: ['ovn_northd_start_timestamp_seconds'],
  check: flappingCheck({
    part: 'network',
    metric: 'ovn_northd_start_timestamp_seconds',
    labels: [],
    counts: 'changes',
    windowMinutes: 15,
    isTooOften: (count, limits) => count >= limits.of(crashingStarts),
    describe: () => ({ thing: thingOf('northd', 'local'), name: 'ovn-northd', text: 'ovn-northd has restarted' }),
  }),
  alert: {
    group: 'ovn',
    component: 'ovn',
    severity: 'warning',
    for: ['1m', 'the count already delays the alert'],
    thingLabels: [],
    dashboard: ['rackwatch-network', 'Restarts, recomputations and flaps'],
  },
});

export const ovnNorthdFaults: readonly FaultDefinition[] = [ovnNorthdStuck, ovnNorthdCutOff, ovnNorthdCrashing];
