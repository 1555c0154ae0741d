import type { FactsView } from '../../engine/insight.ts';
import { sum } from '../../engine/lists.ts';
import { lxdFacts } from '../../sources/lxd/facts.ts';
import { instanceName, instancesByMember, knownInstances } from '../instances/index-of-instances.ts';
import { currentList, knownList } from '../known-list.ts';
import { oncePerView } from '../once-per-view.ts';
import { memoryFits } from '../redundancy/survival/memory.ts';
import { spaceOfPool } from '../storage/storage-pools.ts';
import { listVolumes } from '../storage/volumes.ts';
import { hostMemories, usesMemory } from './host-memory.ts';
import { hostSizes } from './hosts.ts';
import { membersByName } from './index-of-members.ts';

/* How much of the CPUs, the memory and the pools is promised to instances, for the web UI and the metrics. */

export interface Allocation {
  /** The sum of the limits. */
  readonly allocated: number;
  /** The number of instances or volumes without a limit, which `allocated` lacks. */
  readonly unlimited: number;
}

function allocationOf(limits: readonly (number | undefined)[]): Allocation {
  const known = limits.filter((limit) => limit !== undefined);
  return { allocated: sum(known), unlimited: limits.length - known.length };
}

/** By member, of its running instances. Empty while the instances are unknown. */
export const serverAllocations = oncePerView((facts) => {
  const allocations = new Map<string, Readonly<Record<'cpu' | 'memory', Allocation>>>();
  for (const member of knownInstances(facts) ? hostSizes(facts).keys() : []) {
    const running = (instancesByMember(facts).get(member) ?? []).filter(usesMemory);
    allocations.set(member, {
      cpu: allocationOf(running.map(({ cpuLimit }) => cpuLimit)),
      memory: allocationOf(running.map(({ memoryLimitBytes }) => memoryLimitBytes)),
    });
  }
  return allocations;
});

export interface PoolRoom {
  readonly pool: string;
  /** Undefined for a shared pool. */
  readonly member: string | undefined;
  readonly usedBytes: number;
  readonly sizeBytes: number;
  readonly allocation: Allocation | undefined;
}

export const poolRooms = oncePerView((facts): readonly PoolRoom[] => {
  const volumes = listVolumes(facts);
  const rootSizes = new Map(volumes.map(({ id, sizeBytes }) => [id, sizeBytes]));
  const customByPool = Map.groupBy(
    volumes.filter(({ kind }) => kind === 'custom'),
    ({ pool }) => pool,
  );
  const instances = knownInstances(facts);
  return currentList(facts, lxdFacts, 'poolUse').flatMap((use): PoolRoom | [] => {
    const { member, name: pool } = use;
    const space = spaceOfPool(facts, use);
    if (!space) return [];
    const local = member ? (instancesByMember(facts).get(member) ?? []) : instances;
    const roots = local?.filter(({ pools }) => pools[0] === pool) ?? [];
    const custom = (customByPool.get(pool) ?? []).filter((volume) => !member || (volume.member ?? member) === member);
    const sizes = [
      ...roots.map((root) => rootSizes.get(instanceName(root))),
      ...custom.map(({ sizeBytes }) => sizeBytes),
    ];
    // Only attached volumes of a shared pool have a known size.
    const listed = member ? undefined : knownList(facts, lxdFacts, 'pools')?.find(({ name }) => name === pool)?.volumes;
    for (let count = custom.length; count < (listed?.length ?? 0); count++) sizes.push(undefined);
    return { pool, member: member || undefined, ...space, allocation: instances && allocationOf(sizes) };
  });
});

export interface RoomAfterLoss {
  readonly member: string;
  /** Of the other members. */
  readonly cpus: number;
  /** What stays free once its instances have moved, as preflight calculates it. Undefined if that is not known. */
  readonly freeMemoryBytes: number | undefined;
}

/** The largest server has the most memory. Among equal ones, it is the one whose loss leaves the least. */
export function roomAfterLoss(facts: FactsView): RoomAfterLoss | undefined {
  const sizes = [...hostSizes(facts).values()];
  if (sizes.length < 2 || sizes.length < membersByName(facts).size) return undefined;
  const memoryOf = (member: string) => hostMemories(facts).get(member)?.totalBytes ?? 0;
  const largestBytes = Math.max(...sizes.map(({ member }) => memoryOf(member)));
  const allCpus = sum(sizes.map(({ cpus }) => cpus));
  const losses = sizes
    // Identical servers differ by what their firmware and kernel reserve.
    .filter(({ member }) => memoryOf(member) >= 0.98 * largestBytes)
    .map(({ cpus, member }): RoomAfterLoss => {
      const fit = memoryFits(facts).get(member);
      return { member, cpus: allCpus - cpus, freeMemoryBytes: typeof fit === 'object' ? fit.margin?.bytes : undefined };
    });
  const leftOf = ({ freeMemoryBytes }: RoomAfterLoss) => freeMemoryBytes ?? -Number.MAX_VALUE;
  return losses.reduce((worst, loss) => (leftOf(loss) < leftOf(worst) ? loss : worst));
}
