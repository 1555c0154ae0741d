import { badAbove0, steps, texts } from '../kit/colors.ts';
import { graph, stat } from '../kit/panels.ts';
import { job } from '../kit/shared.ts';
import { table } from '../kit/table.ts';
import { ofClass, ofPool, usedSteps } from './selectors.ts';

const DAY = 86_400;
const YEAR_SECONDS = 365 * DAY;
const timeSteps = steps([0, 'bad'], [30 * DAY, 'warning'], [90 * DAY, 'good']);
const timeTexts = texts({ value: YEAR_SECONDS, text: '> 1 year', color: 'good' });

/** Seconds until no space is left, extrapolated from the growth of the last day. The maximum is one year. */
const timeToFull = `clamp_max(max by (pool) (rackwatch_ceph_pool_available_bytes{${ofPool}}) / clamp_min(max by (pool) (deriv(rackwatch_ceph_pool_stored_bytes{${ofPool}}[1d])), 1), ${YEAR_SECONDS})`;

export const pools = table({
  title: 'Pools',
  description:
    'Stored data, raw usage with all copies, and available space. The fullest pools come first. “Full in” extrapolates the growth of the last day. “Inconsistent” counts placement groups whose copies differ. “Unfound” counts placement groups with objects that have no valid copy.',
  queries: [
    `max by (pool) (rackwatch_ceph_pool_used_ratio{${ofPool}})`,
    `max by (pool) (rackwatch_ceph_pool_stored_bytes{${ofPool}})`,
    `max by (pool) (rackwatch_ceph_pool_used_bytes{${ofPool}})`,
    `max by (pool) (rackwatch_ceph_pool_available_bytes{${ofPool}})`,
    timeToFull,
    `max by (pool) (rackwatch_ceph_pool_stored_bytes{${ofPool}}) / max by (pool) (rackwatch_ceph_pool_quota_bytes{${ofPool}})`,
    `max by (pool) (rackwatch_ceph_pool_pgs_state{${ofPool}, state="inconsistent"})`,
    `sum by (pool) (max by (pool, state) (rackwatch_ceph_pool_pgs_state{${ofPool}, state=~".*_unfound"}))`,
  ],
  columns: [
    { field: 'pool', title: 'Pool', width: 200 },
    { field: 'Value #A', title: 'Used', unit: 'percentunit', decimals: 1, thresholds: usedSteps },
    { field: 'Value #B', title: 'Stored', unit: 'bytes', decimals: 1 },
    { field: 'Value #C', title: 'Raw usage', unit: 'bytes', decimals: 1 },
    { field: 'Value #D', title: 'Available', unit: 'bytes', decimals: 1 },
    { field: 'Value #E', title: 'Full in', unit: 's', decimals: 0, thresholds: timeSteps, mappings: timeTexts },
    { field: 'Value #F', title: 'Quota used', unit: 'percentunit', decimals: 0, thresholds: usedSteps },
    { field: 'Value #G', title: 'Inconsistent', thresholds: badAbove0 },
    { field: 'Value #H', title: 'Unfound', thresholds: badAbove0 },
  ],
  sortBy: { title: 'Used', descending: true },
});

export const rawUsed = stat({
  title: 'Raw used',
  description: 'Usage of all OSDs, including all copies. Writes are blocked when a single OSD is full.',
  queries: { used: `max(rackwatch_ceph_cluster_used_ratio{${job}})` },
  unit: 'percentunit',
  decimals: 1,
  thresholds: usedSteps,
});

export const usageByOsd = graph({
  title: 'Usage by OSD',
  description: 'Used share of each OSD. The fullest one determines when Ceph blocks writes.',
  queries: {
    'osd.{{osd}} {{member}}': `max by (osd, member, device_class) (rackwatch_ceph_osd_used_ratio{${ofClass}})`,
  },
  unit: 'percentunit',
  max: 1,
  thresholds: usedSteps,
  table: true,
});
