import { instanceName } from '../../model/index-of-instances.ts';
import { lxdFacts } from '../../sources/lxd/facts.ts';
import { forEachTarget } from '../check.ts';
import { ifItLasts } from '../confirmation.ts';
import { defineFault, type FaultDefinition } from '../definition.ts';
import { instanceId } from '../ids.ts';
import { ratioLimit } from '../limit.ts';
import { fromFindings } from '../recordings.ts';
import { template } from '../template.ts';
import { percent } from '../units.ts';

const maxMemoryUsed = ratioLimit(0.97, 'Used memory of an instance without its page cache, as a ratio of its limit.');

const instanceMemoryExhausted = defineFault({
  name: 'InstanceMemoryExhausted',
  limit: maxMemoryUsed,
  check: {
    part: 'instances',
    find: forEachTarget(lxdFacts, ({ memoryWithoutCache = [] }, { limits }) =>
      memoryWithoutCache
        .filter(({ bytes, totalBytes }) => bytes / totalBytes > limits.of(maxMemoryUsed))
        .map((memory) => ({
          state: 'degraded',
          thing: instanceId(memory),
          name: instanceName(memory),
          text: `${instanceName(memory)} is at its memory limit (${percent(memory.bytes / memory.totalBytes)} without caches)`,
          plural: 'instances are at their memory limit',
          ...ifItLasts(3 * 60_000),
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

export const memoryFaults: readonly FaultDefinition[] = [instanceMemoryExhausted];
