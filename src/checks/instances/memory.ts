import { percent } from '../../engine/units.ts';
import { instanceName } from '../../model/instances/index-of-instances.ts';
import { lacksAgent, machinesWithoutAgent } from '../../model/instances/machines.ts';
import { currentList } from '../../model/known-list.ts';
import { instanceThing } from '../../model/things-of-facts.ts';
import { lxdFacts, type MemoryFacts } from '../../sources/lxd/facts.ts';
import type { MissingInput } from '../framework/check.ts';
import { type CheckInput, forEachTarget } from '../framework/check.ts';
import { type Counter, countsOf, totalOf } from '../framework/counts.ts';
import { defineFault, type FaultDefinition } from '../framework/definition.ts';
import { ifItLasts } from '../framework/delay-rules.ts';
import type { Fault, Finding } from '../framework/finding.ts';
import { ratioLimit } from '../framework/limit.ts';
import { untilCounted } from '../framework/missing-input.ts';
import { isOfInstanceInUse, mayBeInUse } from './in-use.ts';

const maxMemoryUsed = ratioLimit(0.97, 'Used memory of an instance without its page cache, as a ratio of its limit.');

/**
 * The servers do not report which part of its memory the kernel can release. What exceeds this share of
 * the memory of the processes counts as a cache.
 */
const MAX_KERNEL_RATIO = 0.1;

const usedRatioOf = ({ bytes, kernelBytes = 0, totalBytes }: MemoryFacts): number =>
  (bytes + Math.min(kernelBytes, MAX_KERNEL_RATIO * bytes)) / totalBytes;

const instanceMemoryExhausted = defineFault({
  name: 'InstanceMemoryExhausted',
  allowsExceptions: true,
  action: 'Raise the memory limit of NAME',
  command: 'lxc config edit NAME',
  stableText: 'NAME is at its memory limit',
  inputs: ['guest-agent', 'memory-cgroup'],
  collectors: ['native'],
  delays: [ifItLasts(180)],
  limit: maxMemoryUsed,
  check: {
    part: 'instances',
    lacksInput: lacksMemory,
    find: forEachTarget(lxdFacts, ({ memoryWithoutCache = [] }, { limits }) =>
      memoryWithoutCache
        .filter((memory) => usedRatioOf(memory) > limits.of(maxMemoryUsed, memory))
        .map((memory) => ({
          thing: instanceThing(memory),
          name: instanceName(memory),
          ...describeMemory(memory),
        })),
    ),
  },
  alert: {
    group: 'lxd',
    component: 'instances',
    severity: 'warning',
    for: ['5m', 'a short peak ends by itself, or the kernel kills a process'],
    dashboard: ['rackwatch-instances', 'Faults'],
  },
});

/** The rate of the reads, which shows a stall, takes two minutes. */
function lacksMemory({ name }: Finding, { facts, limits }: CheckInput): MissingInput | undefined {
  if (lacksAgent(facts, name)) return 'unread';
  const memory = currentList(facts, lxdFacts, 'memoryWithoutCache').find((one) => instanceName(one) === name);
  const isAtLimit = memory && usedRatioOf(memory) > limits.of(maxMemoryUsed);
  return isAtLimit && memory.readBytesPerSecond === undefined ? 'awaited' : undefined;
}

/** An instance stalls if it has no room for a page cache, and reads more than its whole memory each minute. */
function describeMemory(memory: MemoryFacts): Pick<Fault, 'state' | 'text' | 'plural'> {
  const { readBytesPerSecond = 0, totalBytes } = memory;
  const name = instanceName(memory);
  if (60 * readBytesPerSecond > totalBytes) {
    const text = `${name} stalls at its memory limit, and keeps rereading its files`;
    return { state: 'broken', text, plural: 'instances stall at their memory limit' };
  }
  const text = `${name} is at its memory limit (${percent(usedRatioOf(memory))} without caches)`;
  return { state: 'degraded', text, plural: 'instances are at their memory limit' };
}

/** The member is a key, because two of them can report an instance that has just moved. */
const kills: Counter = {
  counts: 'increase',
  windowMinutes: 15,
  read({ facts, samples }, visit) {
    for (const server of ['lxd', 'incus'])
      samples(`${server}_memory_OOM_kills_total`, ['project', 'name', 'member'], (keys, value) => {
        if (!machinesWithoutAgent(facts).has(`${keys[0]}/${keys[1]}`)) visit(keys, value);
      });
  },
};

const instanceOutOfMemory = defineFault({
  name: 'InstanceOutOfMemory',
  reportsPastEvents: true,
  allowsExceptions: true,
  action: 'Raise the memory limit of NAME, and check its services',
  command: 'lxc config edit NAME',
  stableText: 'NAME has run out of memory',
  subject: 'out-of-memory kills in instances',
  inputs: ['guest-agent', 'memory-cgroup'],
  collectors: ['native'],
  metrics: ['lxd_memory_OOM_kills_total'],
  check: { part: 'instances', counter: kills, lacksInput: untilCounted(kills, isOfInstanceInUse), find: findKills },
  alert: {
    group: 'lxd',
    component: 'instances',
    severity: 'warning',
    thingLabels: ['project', 'name'],
    otherLabels: ['type'],
    dashboard: ['rackwatch-instance', 'OOM kills and crashes'],
  },
});

function findKills({ counts, facts }: CheckInput): readonly Fault[] {
  const faults: Fault[] = [];
  for (const count of countsOf(counts, kills).filter(({ steps }) => steps.length > 0)) {
    const [project = '', ownName = '', member = ''] = count.keys;
    const labels = { project, name: ownName };
    const name = instanceName(labels);
    if (!mayBeInUse(facts, name)) continue;
    const victims = totalOf(count) === 1 ? 'a process' : `${totalOf(count)} processes`;
    const text = `${name} has run out of memory, and the kernel has killed ${victims}`;
    const plural = 'instances have run out of memory';
    faults.push({
      state: 'degraded',
      thing: instanceThing(labels),
      name,
      member,
      labels,
      text,
      plural,
      mayStopService: true,
    });
  }
  return faults;
}

export const memoryFaults: readonly FaultDefinition[] = [instanceMemoryExhausted, instanceOutOfMemory];
