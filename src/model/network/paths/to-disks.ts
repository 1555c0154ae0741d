import type { FactsView } from '../../../engine/insight.ts';
import { type CephFacts, type CephPoolFacts, cephFacts } from '../../../sources/ceph/facts.ts';
import { driverOf, type InstanceFacts, lxdFacts, type StoragePoolFacts } from '../../../sources/lxd/facts.ts';
import { knownList } from '../../known-list.ts';
import { isFresh, isOsdUp, mayHoldData, takesData } from '../../storage/ceph-layout.ts';
import { rbdPoolOf } from '../../storage/storage-pools.ts';
import { thingOf } from '../../things.ts';
import {
  type Path,
  type PathFaults,
  type Step,
  serverStep,
  sharedSteps,
  stateOfUnits,
  toPath,
  UNKNOWN_POOL,
  withFaults,
} from './path.ts';

/** The path from an instance to the disks of each of its storage pools. */
export function pathsToDisks(facts: FactsView, instance: InstanceFacts, faults: PathFaults): readonly Path[] {
  const pools = knownList(facts, lxdFacts, 'pools') ?? [];
  return [...new Set(instance.pools)].map((name, index) => {
    const pool = pools.find((candidate) => candidate.name === name);
    const steps = [
      serverStep(facts, instance.member),
      withFaults(
        poolStep(name, pool, index === 0),
        faults.about('pool', name),
        faults.about('pool', instance.member, name),
      ),
      ...(pool ? stepsInCeph(facts, pool, faults) : []),
    ];
    return toPath(name, steps, faults);
  });
}

const poolStep = (name: string, pool: StoragePoolFacts | undefined, isRoot: boolean): Step => ({
  kind: 'pool',
  name,
  keys: [name],
  state: pool ? 'up' : 'unknown',
  status: pool ? `${isRoot ? 'root disk' : 'volume'}, ${pool.driver}` : 'not read',
});

type Pool = Pick<StoragePoolFacts, 'cephPool' | 'driver' | 'name'>;

/** Empty for a pool outside of Ceph. */
export const stepsInCeph = (facts: FactsView, pool: Pool, faults: PathFaults): readonly Step[] =>
  driverOf(pool).layer === 'ceph'
    ? sharedSteps(faults, `${pool.driver} ${pool.cephPool ?? pool.name}`, () => cephSteps(facts, pool, faults))
    : [];

function cephSteps(facts: FactsView, storagePool: Pool, faults: PathFaults): readonly Step[] {
  const { cephPool, driver, name } = storagePool;
  const [target] = facts.of(cephFacts);
  if (!target) return [{ kind: 'cephPool', name: cephPool ?? 'Ceph', state: 'unknown', status: 'not read' }];
  const ceph = target.up ? target.facts : {};
  const rbdPool = driver === 'ceph' ? rbdPoolOf(facts, storagePool) : undefined;
  const pool = ceph.pools?.find(({ name }) => name === rbdPool);
  const poolFault = pool && faults.about('cephpool', pool.name);
  return [
    withFaults(monitorsStep(ceph), faults.cutting('monitors')),
    withFaults(
      cephPoolStep(ceph, pool, cephPool ?? (driver === 'cephfs' ? 'CephFS' : name)),
      poolFault,
      faults.cutting('cephPool', pool?.name ?? UNKNOWN_POOL),
      driver === 'cephfs' ? faults.cutting('filesystem') : undefined,
    ),
    osdsStep(ceph, pool),
  ];
}

function monitorsStep({ mons, quorum }: Partial<CephFacts>): Step {
  const all = mons?.mons ?? [];
  const inQuorum = all.filter((mon) => mon.inQuorum).length;
  const step = { kind: 'monitors', name: 'Ceph' } as const;
  if (quorum === 'no') return { ...step, state: 'down', status: 'no quorum' };
  if (inQuorum === 0) return { ...step, state: 'unknown', status: 'not read' };
  return { ...step, state: stateOfUnits(inQuorum, all.length), status: `${inQuorum} of ${all.length} in quorum` };
}

function cephPoolStep(ceph: Partial<CephFacts>, pool: CephPoolFacts | undefined, name: string): Step {
  if (!pool) return { kind: 'cephPool', name, state: 'unknown', status: ceph.pools ? 'pool not known' : 'not read' };
  const step = { kind: 'cephPool', name: pool.name, keys: [pool.name] } as const;
  if (!isFresh(ceph)) return { ...step, state: 'unknown', status: 'outdated' };
  if (pool.inactivePgs) return { ...step, state: 'down', status: `${pool.inactivePgs} inactive PGs` };
  if (pool.undersizedPgs) return { ...step, state: 'degraded', status: 'copies are missing' };
  return { ...step, state: 'up', status: pool.size === undefined ? 'active' : `size ${pool.size}` };
}

function osdsStep(ceph: Partial<CephFacts>, pool: CephPoolFacts | undefined): Step {
  const osds = (ceph.osds ?? []).filter((osd) => takesData(osd) && (!pool || mayHoldData(pool, osd)));
  const step = { kind: 'osds', name: pool?.deviceClass ?? 'all' } as const;
  if (osds.length === 0 || !isFresh(ceph)) return { ...step, state: 'unknown', status: 'not read' };
  const upCount = osds.filter(isOsdUp).length;
  const things = osds.map(({ id }) => thingOf('osd', id));
  return { ...step, things, state: stateOfUnits(upCount, osds.length), status: `${upCount} of ${osds.length} up` };
}
