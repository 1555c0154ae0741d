import { isFresh } from '../../model/storage/ceph-layout.ts';
import { thingId, thingOf } from '../../model/things.ts';
import type { CephFacts } from '../../sources/ceph/facts.ts';
import { cephFacts } from '../../sources/ceph/facts.ts';
import type { TargetInput } from '../framework/check.ts';
import { type Counter, countsOf } from '../framework/counts.ts';
import { defineFault, type FaultDefinition } from '../framework/definition.ts';
import { ifItLasts } from '../framework/delay-rules.ts';
import { type Fault, plural } from '../framework/finding.ts';
import { amountLimit } from '../framework/limit.ts';
import { evenIfStale } from './freshness.ts';

/** Linux reports a task as hung after this time. */
const maxBlockedSeconds = amountLimit(120, 'Maximum time for which operations of Ceph are blocked, in seconds.');

export const cephWrites: Counter = {
  counts: 'changes',
  windowMinutes: 10,
  read({ facts }, visit) {
    const ceph = facts.of(cephFacts)[0]?.facts ?? {};
    if (isFresh(ceph)) visit([], ceph.completedWrites);
  },
};

const cephWritesStalled = defineFault({
  name: 'CephWritesStalled',
  action: 'Check the disks and the network of the OSDs',
  stableText: 'Ceph does not complete writes',
  delays: [ifItLasts(maxBlockedSeconds)],
  limit: maxBlockedSeconds,
  check: { part: 'storage', counter: cephWrites, find: evenIfStale(findStall) },
  alert: {
    group: 'ceph',
    component: 'ceph',
    severity: 'critical',
    for: ['3m', 'peering after a reboot blocks some operations for a minute'],
    dashboard: ['rackwatch-storage', 'Faults'],
  },
});

function findStall(ceph: Partial<CephFacts>, input: TargetInput): readonly Fault[] {
  const { limits, target } = input;
  const limitMs = 1000 * limits.of(maxBlockedSeconds);
  const evidence = findEvidence(ceph, input, limitMs);
  if (!evidence) return [];
  return [
    {
      state: 'broken',
      thing: thingOf('ceph', target, 'writes'),
      name: 'Ceph',
      text: `Ceph does not complete writes: ${evidence.text}`,
      brief: 'Ceph does not complete writes',
      affectsAll: true,
      cuts: 'cephPool',
      // These faults block operations as well.
      possibleCauses: [
        ...['', 'pgs', 'pauserd', 'pausewr', 'OSD_FULL', 'POOL_FULL'].map((name) =>
          thingId('ceph', target, ...(name ? [name] : [])),
        ),
        ...(ceph.pools ?? []).flatMap(({ inactivePgs, name }) => (inactivePgs ? thingId('cephpool', name) : [])),
      ],
      isCertain: evidence.hasLasted === true,
    },
  ];
}

/** @returns `hasLasted` if the evidence itself shows that the limit is exceeded */
function findEvidence(
  ceph: Partial<CephFacts>,
  input: TargetInput,
  limitMs: number,
): { text: string; hasLasted?: true } | undefined {
  const { health } = ceph;
  if (!isFresh(ceph)) return findBlockedManager(ceph, input);
  const slowOsds = listSlowOsds(ceph);
  const { summary = '' } =
    [...(health?.checks ?? []), ...(health?.muted ?? [])].find(({ name }) => name === 'SLOW_OPS') ?? {};
  const blockedSeconds = Number(/blocked for (\d+) sec/.exec(summary)?.[1] ?? 0);
  // A monitor can keep an operation for ever without any effect, and the age is that of the oldest of all daemons.
  if (slowOsds.length > 0 && !summary.includes('mon.') && 1000 * blockedSeconds > limitMs)
    return { text: `an operation has been blocked for ${blockedSeconds} s`, hasLasted: true };
  if (health?.laggyPgs)
    return { text: `OSDs do not answer each other in ${plural(health.laggyPgs, 'placement group')}` };
  const [writes] = countsOf(input.counts, cephWrites);
  if (
    slowOsds.length > 0 &&
    writes &&
    ceph.completedWrites === writes.value &&
    input.nowMs - 1000 * input.ageSeconds - writes.sinceMs > limitMs / 2
  )
    return { text: 'operations are waiting, and none has been completed' };
  return undefined;
}

/** Ceph keeps counting the slow operations of an OSD that has died. */
function listSlowOsds({ health, osds = [] }: Partial<CephFacts>): readonly string[] {
  const { summary = '' } = health?.checks.find(({ name }) => name === 'SLOW_OPS') ?? {};
  const named = new Set(summary.match(/osd\.\d+/g));
  return osds.flatMap(({ id, up }) => (up && (health?.slowOps?.get(`osd.${id}`) || named.has(`osd.${id}`)) ? id : []));
}

/** Since Ceph 20.2, a manager waits for its own requests to the pools, so the stall blocks its metrics. */
function findBlockedManager(
  { managerReadsPools, staleReasons = [] }: Partial<CephFacts>,
  { check, previousFindings = [], target }: TargetInput,
) {
  if (!staleReasons.every((reason) => reason === 'frozen' || reason === 'no_manager')) return undefined;
  if (managerReadsPools && staleReasons.join() === 'frozen') return { text: 'the manager is waiting for the pools' };
  const monitors = previousFindings.flatMap(({ subject }) => (subject.kind === 'mon' ? subject.id : []));
  const wasBlocked = previousFindings.some(
    (finding) =>
      finding.check === check ||
      (finding.thing === thingId('ceph', target, 'SLOW_OPS') && !monitors.includes(finding.cause?.thing ?? '')),
  );
  return wasBlocked ? { text: 'operations were blocked, and then the manager stopped reporting' } : undefined;
}

export const stallFaults: readonly FaultDefinition[] = [cephWritesStalled];
