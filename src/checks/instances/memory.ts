import { instanceName } from '../../model/index-of-instances.ts';
import { instanceThing } from '../../model/things-of-facts.ts';
import { lxdFacts, type MemoryFacts } from '../../sources/lxd/facts.ts';
import { forEachTarget } from '../check.ts';
import { defineFault, type FaultDefinition } from '../definition.ts';
import type { Fault } from '../finding.ts';
import { ratioLimit } from '../limit.ts';
import { fromFindings } from '../recordings.ts';
import { ifItLasts } from '../settling.ts';
import { template } from '../template.ts';
import { percent } from '../units.ts';

const maxMemoryUsed = ratioLimit(0.97, 'Used memory of an instance without its page cache, as a ratio of its limit.');

const instanceMemoryExhausted = defineFault({
  name: 'InstanceMemoryExhausted',
  action: 'Raise the memory limit of NAME',
  stableText: 'NAME is at its memory limit',
  inputs: ['guest-agent'],
  collectors: ['native'],
  settles: [ifItLasts(180)],
  limit: maxMemoryUsed,
  check: {
    part: 'instances',
    find: forEachTarget(lxdFacts, ({ memoryWithoutCache = [] }, { limits }) =>
      memoryWithoutCache
        .filter(({ bytes, totalBytes }) => bytes / totalBytes > limits.of(maxMemoryUsed))
        .map((memory) => ({
          thing: instanceThing(memory),
          name: instanceName(memory),
          ...describeMemory(memory),
        })),
    ),
  },
  alert: {
    file: 'lxd',
    component: 'instances',
    severity: 'warning',
    expr: fromFindings,
    for: ['5m', 'a short peak ends by itself, or the kernel kills a process'],
    summary: '{{ $labels.name }} is at its memory limit',
    description: template`
      No memory is left for the page cache, so the kernel keeps dropping and rereading the programs of the instance.
      It can stall like this for hours without an OOM kill. Raise limits.memory, or restart the service that has grown.
    `,
    dashboard: ['rackwatch-instances', 'Faults'],
  },
});

/** An instance stalls if it has no room for a page cache, and reads more than its whole memory each minute. */
function describeMemory(memory: MemoryFacts): Pick<Fault, 'state' | 'text' | 'plural'> {
  const { bytes, readBytesPerSecond = 0, totalBytes } = memory;
  const name = instanceName(memory);
  if (60 * readBytesPerSecond > totalBytes) {
    const text = `${name} stalls at its memory limit, and keeps rereading its files`;
    return { state: 'broken', text, plural: 'instances stall at their memory limit' };
  }
  const text = `${name} is at its memory limit (${percent(bytes / totalBytes)} without caches)`;
  return { state: 'degraded', text, plural: 'instances are at their memory limit' };
}

export const memoryFaults: readonly FaultDefinition[] = [instanceMemoryExhausted];
