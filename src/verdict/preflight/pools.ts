import { enumerate, plural } from '../../checks/finding.ts';
import { groupBy } from '../../engine/list-at.ts';
import { mayHoldData } from '../../model/redundancy/ceph-pools.ts';
import { thingId } from '../../model/things.ts';
import type { CephPoolFacts } from '../../sources/ceph/facts.ts';
import { currentCeph, type OsdUnit } from './ceph.ts';
import { adviseOnLocation } from './judge-services.ts';
import {
  countDegraded,
  countPgs,
  hasSize,
  isRecovering,
  type PlacedPool,
  type PoolWithOsds,
  remainingCopies,
  withOsds,
} from './pool-copies.ts';
import { type Cluster, fateOf, isOff, type Judge, type Reboot } from './reboot.ts';
import { already, holds, note, type Outcome, unknown, wouldFail } from './result.ts';

/** Returns a test that each placement group keeps `min_size` complete copies, as `ceph osd ok-to-stop` does. */
export function preparePools(cluster: Cluster, osds: readonly OsdUnit[]): Judge {
  const ownHosts = new Set(osds.filter(({ host }) => !host.instance).map(({ host }) => host.member));
  const pools = (currentCeph(cluster)?.pools ?? []).map((reported) => {
    const pool = { ...reported, ...reported.knownLayout };
    const usable = osds.filter(({ osd }) => mayHoldData(pool, osd));
    const byMember = groupBy(
      usable.filter(({ works }) => works),
      ({ host }) => host.member,
    );
    const unlocated = [...groupBy(byMember.get(undefined) ?? [], ({ host }) => host.name)];
    return { pool: withOsds(pool, usable), byMember, unlocated, assumedMinSize: reported.minSize };
  });
  return (reboot) =>
    pools.flatMap(({ assumedMinSize, byMember, pool, unlocated }) => {
      // A host name that matches no member can be another name of this one, unless Ceph knows it by its own name.
      const possible = unlocated.filter(([name]) => !ownHosts.has(reboot.member) || name === '').map(([, of]) => of);
      return judgePool(reboot, pool, { own: byMember.get(reboot.member) ?? [], possible, assumedMinSize });
    });
}

interface PoolLoss {
  /** The working OSDs of the pool on the member, including those in instances that move. */
  readonly own: readonly OsdUnit[];
  /** The working OSDs of each host that may be the member. */
  readonly possible: readonly (readonly OsdUnit[])[];
  /** Ceph's default, if `min_size` is unknown. It can justify a no, but no yes. */
  readonly assumedMinSize: number | undefined;
}

const idOf = ({ name }: CephPoolFacts) => ({ check: 'CephPgsInactive', thing: thingId('cephpool', name) }) as const;

function judgePool(reboot: Reboot, pool: PoolWithOsds, loss: PoolLoss): readonly Outcome[] {
  const { inactivePgs, name } = pool;
  const isUsed = loss.own.length + loss.possible.length > 0;
  if (inactivePgs && (isUsed || !isOff(reboot.facts, reboot.member))) {
    const text = `the pool ${name} has ${plural(inactivePgs, 'inactive placement group')}`;
    return [already({ ...idOf(pool), text, remedy: adviseOnOsds(pool) ?? 'wait until they are active' })];
  }
  if (!isUsed) return [holds('storage', `the pool ${name} has no running OSD on ${reboot.member}`)];
  if (!hasSize(pool) || inactivePgs === undefined || !pool.pgStates?.has('degraded')) {
    const text = `the size of the pool ${name}, or the state of its placement groups, is unknown`;
    return [unknown({ ...idOf(pool), text, remedy: 'make sure that rackwatch reads the active manager' })];
  }
  return judgePgStates(pool) ?? judgeCopies(reboot, pool, loss);
}

function judgePgStates(pool: PlacedPool): readonly Outcome[] | undefined {
  const object = (count: number, state: string, remedy: string) => [
    already({ ...idOf(pool), text: `the pool ${pool.name} has ${plural(count, `${state} placement group`)}`, remedy }),
  ];
  if (isRecovering(pool, pool.failureDomain ?? 'host'))
    return object(countDegraded(pool), 'degraded', adviseOnOsds(pool) ?? 'wait until Ceph has recovered');
  if (pool.inconsistentPgs) return object(pool.inconsistentPgs, 'inconsistent', 'repair them with ceph pg repair');
  const laggyPgs = countPgs(pool, 'laggy', 'wait');
  return laggyPgs > 0 ? object(laggyPgs, 'laggy', 'check the network between the OSDs') : undefined;
}

function judgeCopies(
  reboot: Reboot,
  pool: PlacedPool,
  { assumedMinSize, own, possible }: PoolLoss,
): readonly Outcome[] {
  const { failureDomain, minSize, name, size } = pool;
  const required = minSize ?? assumedMinSize ?? 1;
  // An OSD that moves is only away for a moment. That is acceptable while no other copy is missing.
  const isIntact = countDegraded(pool) === 0 && pool.stopped.length === 0;
  const lost = own.filter(({ host }) => !isIntact || fateOf(reboot, host) === 'stops');
  const keptWith = (domain: string, hosts: PoolLoss['possible']) =>
    Math.min(...[[], ...hosts].map((osds) => remainingCopies(pool, domain, [...lost, ...osds])));
  const unit = pool.redundancy?.kind === 'erasure' ? 'chunks' : 'copies';
  const describe = (kept: number) =>
    `${kept} of ${size} ${unit}, and needs ${required} (${minSize === undefined ? 'the default ' : ''}min_size)`;
  const atBest = keptWith(failureDomain ?? 'host', []);
  if (atBest < required) {
    const text = `the pool ${name} could be left with ${describe(atBest)}`;
    return [wouldFail({ ...idOf(pool), text, remedy: adviseOnCopies(pool) })];
  }
  const atWorst = keptWith(failureDomain ?? 'osd', possible);
  const doubts = [
    ...(minSize === undefined ? [missingSetting(pool, 'min_size')] : []),
    ...(keptWith(failureDomain ?? 'osd', []) < required ? [missingSetting(pool, 'failure_domain')] : []),
  ];
  if (doubts.length > 0) return doubts;
  if (atWorst < required) {
    const remedy = adviseOnLocation(possible.flat().map(({ host }) => host));
    const text = `the pool ${name} may be left with ${describe(atWorst)}`;
    return [unknown({ ...idOf(pool), text, remedy }, 'then')];
  }
  const pauses = lost.length < own.length && remainingCopies(pool, failureDomain ?? 'osd', own) < required;
  return [
    holds('storage', `the pool ${name} keeps ${describe(atWorst)}; no placement group is recovering`),
    ...(pauses ? [note(`the pool ${name} may pause while its OSDs move`)] : []),
  ];
}

const missingSetting = (pool: PlacedPool, key: string): Outcome =>
  unknown(
    {
      ...idOf(pool),
      text: `the ${key} of the pool ${pool.name} is unknown`,
      remedy: `in sources.ceph, set monitor_keyring, pool_defaults.${key} or pools.${pool.name}.${key}`,
    },
    'then',
  );

function adviseOnOsds(pool: PoolWithOsds): string | undefined {
  const stopped = pool.stopped.map(({ name }) => name);
  if (stopped.length === 0) return undefined;
  return `start ${enumerate(stopped)}, or mark ${stopped.length === 1 ? 'it' : 'them'} out, and wait for the recovery`;
}

const adviseOnCopies = (pool: PlacedPool): string =>
  adviseOnOsds(pool) ??
  (countPgs(pool, 'remapped') > 0
    ? `wait until no placement group is remapped (now ${countPgs(pool, 'remapped')})`
    : 'give the pool more copies than min_size, each on another server');
