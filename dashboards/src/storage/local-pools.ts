import { upOrDown } from '../kit/colors.ts';
import { graph } from '../kit/panels.ts';
import { memberColumn } from '../kit/shared.ts';
import { table } from '../kit/table.ts';
import { ofPool, usedSteps } from './selectors.ts';

const poolMetric = (family: string): string =>
  `max by (pool, member, driver) ({__name__=~"(lxd|incus)_storage_pool_${family}", ${ofPool}})`;
const usedRatio = `${poolMetric('used_bytes')} / ${poolMetric('size_bytes')}`;

// Local pools have the label `member`.

export const storagePools = table({
  title: 'Storage pools',
  description: 'Storage pools of instances and volumes. If a local pool is full, the instances of its member fail.',
  queries: [poolMetric('up'), usedRatio, poolMetric('size_bytes')],
  columns: [
    { field: 'pool', title: 'Pool' },
    memberColumn,
    { field: 'driver', title: 'Driver' },
    { field: 'Value #A', title: 'Available', mappings: upOrDown },
    { field: 'Value #B', title: 'Used', unit: 'percentunit', decimals: 1, thresholds: usedSteps },
    { field: 'Value #C', title: 'Size', unit: 'bytes', decimals: 1 },
  ],
  sortBy: { title: 'Used', descending: true },
});

export const storagePoolsOverTime = graph({
  title: 'Storage pools over time',
  description: 'Usage of each pool. Instances get errors when their pool is full.',
  queries: { '{{series}}': `label_join(${usedRatio}, "series", " ", "pool", "member")` },
  unit: 'percentunit',
  max: 1,
  thresholds: usedSteps,
  table: true,
});
