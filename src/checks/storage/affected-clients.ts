import type { FactsView } from '../../engine/insight.ts';
import { knownList } from '../../model/known-list.ts';
import { rbdPoolOf } from '../../model/storage/storage-pools.ts';
import { thingId } from '../../model/things.ts';
import { cephFacts } from '../../sources/ceph/facts.ts';
import { lxdFacts } from '../../sources/lxd/facts.ts';
import { MAX_AFFECTED, toAffected } from '../framework/affected-instances.ts';
import { type AffectedThing, enumerate, type Fault } from '../framework/finding.ts';

type Affected = Required<Pick<Fault, 'affects' | 'details'>>;

/** For Ceph pools that are slow or unavailable, lists the pools and their clients, which may hang. */
export function listAffectedPools(facts: FactsView, pools: readonly string[]): Affected {
  const clients = pools.map((pool) => listAffectedClients(facts, pool));
  const things = pools.map((pool) => ({ thing: thingId('cephpool', pool), name: `pool ${pool}` }));
  return {
    affects: [...things, ...clients.flatMap(({ affects }) => affects)].slice(0, MAX_AFFECTED),
    details: [
      ...(pools.length > 0 ? [`Possibly affected pools: ${enumerate(pools, MAX_AFFECTED)}`] : []),
      ...clients.flatMap(({ details }) => details),
    ],
  };
}

/** Lists all clients of a pool. A client may be unaffected, because it may have no data in the faulty PGs. */
export function listAffectedClients(facts: FactsView, pool: string): Affected {
  const clients = clientsOf(facts, pool);
  const names = clients.map(({ name }) => name);
  return {
    affects: clients.slice(0, MAX_AFFECTED),
    details: names.length > 0 ? [`Possibly affected on ${pool}: ${enumerate(names, MAX_AFFECTED)}`] : [],
  };
}

/** Instances and custom volumes with data in a Ceph pool, sorted by name. */
function clientsOf(facts: FactsView, cephPool: string): readonly AffectedThing[] {
  const clients = facts.of(lxdFacts).flatMap(({ facts: { instances = [], pools = [] } }) => {
    const lxdPools = pools.filter((pool) => pool.driver === 'ceph' && rbdPoolOf(facts, pool) === cephPool);
    const names = new Set(lxdPools.map(({ name }) => name));
    return [
      ...instances.filter((instance) => instance.pools.some((pool) => names.has(pool))).map(toAffected),
      ...lxdPools.flatMap(({ volumes = [] }) => volumes.map(toVolume)),
    ];
  });
  const images = knownList(facts, cephFacts, 'images') ?? [];
  const imageOwners = images.flatMap(({ pool, volume }) => {
    if (pool !== cephPool || !volume) return [];
    return [volume.kind === 'custom' ? toVolume(volume) : toAffected(volume)];
  });
  const unique = new Map([...clients, ...imageOwners].map((client) => [client.thing, client]));
  return [...unique.values()].toSorted((a, b) => (a.name < b.name ? -1 : 1));
}

interface NameInProject {
  readonly name: string;
  readonly project: string;
}

const toVolume = ({ name, project }: NameInProject): AffectedThing => ({
  thing: thingId('volume', project, name),
  name: `volume ${project}/${name}`,
});
