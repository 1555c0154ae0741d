import { thingId, thingOf } from '../../model/things.ts';
import type { CephFacts } from '../../sources/ceph/facts.ts';
import type { TargetInput } from '../framework/check.ts';
import { countsOf } from '../framework/counts.ts';
import { defineFault, type FaultDefinition, mutedInMaintenance } from '../framework/definition.ts';
import type { Fault } from '../framework/finding.ts';
import { oneOf } from '../framework/pattern.ts';
import { serversInMaintenance } from '../members/worst-fault.ts';
import { duringAnOutage, ifFresh } from './freshness.ts';
import { cephWrites } from './stalled.ts';

const pausingFlags = oneOf('pause', 'pauserd', 'pausewr', 'full');

const findPausingFlags = ({ health }: Partial<CephFacts>, { target }: TargetInput): readonly Fault[] =>
  (health?.flags ?? [])
    .filter((flag) => pausingFlags.matches(flag))
    .map((flag) => ({
      state: 'broken',
      thing: thingOf('ceph', target, flag),
      name: flag,
      text: `all clients of Ceph are paused by the flag ${flag}`,
      brief: 'all clients of Ceph are paused',
      affectsAll: true,
      cuts: 'cephPool',
      // `ceph osd pause` sets both flags.
      possibleCauses: flag === 'pausewr' ? [thingId('ceph', target, 'pauserd')] : [],
    }));

/** Time without a completed write after which a flag that the managers do not name counts as a pause. */
const PAUSE_MS = 120_000;

/** Without a key for the monitors: Ceph has an unnamed flag, and clients that have been writing have stopped. */
function inferPause(
  { completedWrites, health, unreported = [] }: Partial<CephFacts>,
  input: TargetInput,
): readonly Fault[] {
  const { counts, nowMs, previousFindings = [], target } = input;
  const hasUnnamedFlag =
    unreported.some(({ subject }) => subject === 'monitors_word') &&
    health?.flags.length === 0 &&
    health.checks.some(({ name }) => name === 'OSDMAP_FLAGS');
  const [writes] = countsOf(counts, cephWrites);
  if (!hasUnnamedFlag || !writes || writes.value !== completedWrites) return [];
  const thing = thingOf('ceph', target, 'pause');
  // Without a recent write, clients may just be idle. A known pause goes on until one is completed.
  const hasStopped =
    writes.steps.length > 0
      ? nowMs - writes.sinceMs >= PAUSE_MS
      : previousFindings.some((finding) => finding.thing === thing.id);
  if (!hasStopped) return [];
  const brief = 'Ceph seems to be paused';
  const text = `${brief}: a flag is set, and no client writes any more`;
  return [{ state: 'broken', thing, name: 'pause', text, brief, affectsAll: true, cuts: 'cephPool' }];
}

const cephPaused = defineFault({
  name: 'CephPaused',
  action: 'Unpause Ceph',
  command: 'ceph osd unpause',
  metrics: ['rackwatch_ceph_flag_set'],
  check: {
    part: 'storage',
    lacksInput: duringAnOutage,
    find: ifFresh((ceph, input) => [...findPausingFlags(ceph, input), ...inferPause(ceph, input)]),
  },
  alert: {
    group: 'ceph',
    component: 'ceph',
    severity: 'critical',
    for: ['2m', 'time to correct a mistake'],
    thingLabels: [],
    dashboard: ['rackwatch-storage', 'Flags'],
  },
});

/** These flags do not stop recovery. CephHealthWarning reports them instead of CephFlagLeftSet. */
export const harmlessFlags = oneOf('noscrub', 'nodeep_scrub', 'nosnaptrim', 'notieragent', 'noautoscale');

/** Operators set these flags for a reboot. */
const maintenanceFlags = oneOf('noout', 'norebalance', 'nobackfill', 'norecover');

const findOtherFlags = ({ health }: Partial<CephFacts>, { facts, target }: TargetInput): readonly Fault[] =>
  (health?.flags ?? [])
    .filter((flag) => !pausingFlags.matches(flag) && !harmlessFlags.matches(flag))
    .map((flag) => ({
      state: 'degraded',
      thing: thingOf('ceph', target, flag),
      name: flag,
      labels: { flag },
      text: `the flag ${flag} is set in Ceph`,
      plural: 'flags are set in Ceph',
      dependsOn: maintenanceFlags.matches(flag) ? serversInMaintenance(facts) : [],
    }));

const cephFlagLeftSet = defineFault({
  name: 'CephFlagLeftSet',
  action: 'Unset the Ceph flag(s) NAME',
  command: 'ceph osd unset FLAG',
  metrics: ['rackwatch_ceph_flag_set'],
  check: {
    part: 'storage',
    lacksInput: duringAnOutage,
    find: ifFresh(findOtherFlags),
  },
  alert: {
    group: 'ceph',
    component: 'ceph',
    severity: 'warning',
    for: ['1h', 'work on an OSD takes less time'],
    labels: mutedInMaintenance,
    thingLabels: ['flag'],
    dashboard: ['rackwatch-storage', 'Flags'],
  },
});

const cephScrubDisabled = defineFault({
  name: 'CephScrubDisabled',
  action: 'Unset the flag(s) NAME',
  metrics: ['rackwatch_ceph_flag_set'],
  check: {
    part: 'storage',
    lacksInput: duringAnOutage,
    find: ifFresh(({ health }, { target }) =>
      (health?.flags ?? [])
        .filter((flag) => flag === 'noscrub' || flag === 'nodeep_scrub')
        .map((flag) => ({
          state: 'info',
          thing: thingOf('ceph', target, flag),
          name: flag,
          labels: { flag },
          text: `scrubs of Ceph are disabled by the flag ${flag}`,
          hint: 'Only scrubs detect damaged copies',
        })),
    ),
  },
  alert: {
    group: 'ceph',
    component: 'ceph',
    severity: 'info',
    for: ['1d', 'scrubs are paused for a night of backups, but not for longer'],
    thingLabels: ['flag'],
    dashboard: ['rackwatch-storage', 'Flags'],
  },
});

export const flagFaults: readonly FaultDefinition[] = [cephPaused, cephFlagLeftSet, cephScrubDisabled];
