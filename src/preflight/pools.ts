import { enumerate, plural } from '../checks/framework/finding.ts';
import type { OsdUnit } from '../model/redundancy/services/ceph.ts';
import type { PoolService } from '../model/redundancy/services/pools.ts';
import { countDegraded, countPgs, withData } from '../model/redundancy/services/pools.ts';
import type { Remainder } from '../model/redundancy/services/remainder.ts';
import { countLeft, remainsWithout } from '../model/redundancy/services/remainder.ts';
import { thingId } from '../model/things.ts';
import type { CephPoolFacts } from '../sources/ceph/facts.ts';
import { currentCeph } from './ceph.ts';
import { adviseOnLocation } from './judge-services.ts';
import { isOff, type Judge, type Reboot } from './reboot.ts';
import { already, holds, note, type Outcome, unknown, wouldFail } from './result.ts';

/** Tests that each placement group keeps `min_size` complete copies, as `ceph osd ok-to-stop` does. */
export const judgePools: Judge = (reboot) =>
  currentCeph(reboot) ? reboot.services.pools.flatMap((pool) => judgePool(reboot, pool)) : [];

type Left = Remainder<OsdUnit>;

const idOf = ({ name }: CephPoolFacts) => ({ check: 'CephPgsInactive', thing: thingId('cephpool', name) }) as const;

function judgePool(reboot: Reboot, service: PoolService): readonly Outcome[] {
  const { pool } = service;
  const left = remainsWithout(service, reboot.departure);
  const { inactivePgs, name } = pool;
  const isUsed = left.stopping.length + left.moving.length + left.uncertain.length > 0;
  if (inactivePgs && (isUsed || !isOff(reboot.facts, reboot.member))) {
    const text = `the pool ${name} has ${plural(inactivePgs, 'inactive placement group')}`;
    return [already({ ...idOf(pool), text, remedy: adviseOnOsds(left) ?? 'wait until they are active' })];
  }
  if (!isUsed) return [holds('storage', `the pool ${name} has no running OSD on ${reboot.member}`)];
  if (pool.size === undefined || inactivePgs === undefined || !pool.pgStates?.has('degraded')) {
    const text = `the size of the pool ${name}, or the state of its placement groups, is unknown`;
    return [unknown({ ...idOf(pool), text, remedy: 'make sure that rackwatch reads the active manager' })];
  }
  return judgePgStates(service, left) ?? judgeCopies(pool, left);
}

function judgePgStates({ isRecovering, pool }: PoolService, left: Left): readonly Outcome[] | undefined {
  const object = (count: number, state: string, remedy: string) => [
    already({ ...idOf(pool), text: `the pool ${pool.name} has ${plural(count, `${state} placement group`)}`, remedy }),
  ];
  if (isRecovering(left.down))
    return object(countDegraded(pool), 'degraded', adviseOnOsds(left) ?? 'wait until Ceph has recovered');
  if (pool.inconsistentPgs) return object(pool.inconsistentPgs, 'inconsistent', 'repair them with ceph pg repair');
  const laggyPgs = countPgs(pool, 'laggy', 'wait');
  return laggyPgs > 0 ? object(laggyPgs, 'laggy', 'check the network between the OSDs') : undefined;
}

function judgeCopies(pool: CephPoolFacts, left: Left): readonly Outcome[] {
  const { minSize, name, size } = pool;
  const { atBest, atWorst, down, minimum, moving, service, stopping, uncertain, whileMoving } = left;
  const unit = pool.redundancy?.kind === 'erasure' ? 'chunks' : 'copies';
  const describe = (kept: number) =>
    `${kept} of ${size} ${unit}, and needs ${minimum} (${minSize === undefined ? 'the default ' : ''}min_size)`;
  if (atBest < minimum) {
    const text = `the pool ${name} could be left with ${describe(atBest)}`;
    return [wouldFail({ ...idOf(pool), text, remedy: adviseOnOsds(left) ?? adviseOnCopies(pool) })];
  }
  const inWorstDomain = countLeft(service, { how: 'reboots', isWorst: true, down, moving, lost: stopping });
  // Ceph's default of `min_size` can justify a no, but no yes.
  const doubts = [
    ...(minSize === undefined ? [missingSetting(pool, 'min_size')] : []),
    ...(inWorstDomain < minimum ? [missingSetting(pool, 'failure_domain')] : []),
  ];
  if (doubts.length > 0) return doubts;
  if (atWorst < minimum) {
    const remedy = adviseOnLocation(uncertain.map(({ host }) => host));
    const text = `the pool ${name} may be left with ${describe(atWorst)}`;
    return [unknown({ ...idOf(pool), text, remedy }, 'then')];
  }
  return [
    holds('storage', `the pool ${name} keeps ${describe(atWorst)}; no placement group is recovering`),
    ...(whileMoving < minimum ? [note(`the pool ${name} may pause while its OSDs move`)] : []),
  ];
}

const missingSetting = (pool: CephPoolFacts, key: string): Outcome =>
  unknown(
    {
      ...idOf(pool),
      text: `the ${key} of the pool ${pool.name} is unknown`,
      remedy: `give rackwatch init the key of Ceph, or in sources.ceph, set monitor_keyring, pool_defaults.${key} or pools.${pool.name}.${key}`,
    },
    'then',
  );

function adviseOnOsds({ down }: Left): string | undefined {
  const stopped = withData(down).map(({ name }) => name);
  if (stopped.length === 0) return undefined;
  return `start ${enumerate(stopped)}, or mark ${stopped.length === 1 ? 'it' : 'them'} out, and wait for the recovery`;
}

const adviseOnCopies = (pool: CephPoolFacts): string =>
  countPgs(pool, 'remapped') > 0
    ? `wait until no placement group is remapped (now ${countPgs(pool, 'remapped')})`
    : 'give the pool more copies than min_size, each on another server';
