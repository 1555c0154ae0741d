import { upOrDown } from '../kit/colors.ts';
import type { PanelDefinition } from '../kit/definition.ts';
import { graph } from '../kit/panels.ts';
import { job, memberColumn, memberOrNone } from '../kit/shared.ts';
import { table } from '../kit/table.ts';
import { usedSteps } from '../storage/selectors.ts';

/** Only local pools have the label `member`. */
export const selected = `${job}, ${memberOrNone}`;

const poolMetric = (family: string, pools = selected): string =>
  `max by (pool, member, driver) ({__name__=~"(lxd|incus)_storage_pool_${family}", ${pools}})`;
const usedRatio = (pools: string): string => `${poolMetric('used_bytes', pools)} / ${poolMetric('size_bytes', pools)}`;

export const storagePools = table({
  title: 'Storage pools',
  description: 'Storage pools of instances and volumes. If a local pool is full, the instances of its member fail.',
  queries: [poolMetric('up'), usedRatio(selected), poolMetric('size_bytes')],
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

export const usage = (title: string, pools: string): PanelDefinition =>
  graph({
    title,
    description: 'Usage of each storage pool of LXD or Incus. Instances get errors when their pool is full.',
    next: 'cluster',
    queries: { '{{series}}': `label_join(${usedRatio(pools)}, "series", " ", "pool", "member")` },
    unit: 'percentunit',
    max: 1,
    thresholds: usedSteps,
  });
