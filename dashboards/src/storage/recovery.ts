import { texts } from '../kit/colors.ts';
import { graph, stat } from '../kit/panels.ts';
import { orNone } from '../kit/query.ts';
import { hasCephData, job } from '../kit/shared.ts';
import { ofPool } from './selectors.ts';

const objectsToRecover = `max(rackwatch_ceph_objects_degraded{${job}}) + max(rackwatch_ceph_objects_misplaced{${job}})`;
const recoveredPerSecond = `sum(max by (pool) (rackwatch_ceph_pool_recovery_objects_per_second{${job}}))`;

export const objects = graph({
  title: 'Objects',
  description: 'Objects with missing copies, misplaced objects, and objects without any valid copy.',
  queries: {
    degraded: `max(rackwatch_ceph_objects_degraded{${job}})`,
    misplaced: `max(rackwatch_ceph_objects_misplaced{${job}})`,
    unfound: `max(rackwatch_ceph_objects_unfound{${job}})`,
  },
  count: true,
});

export const recoveryByPool = graph({
  title: 'Recovery by pool',
  description: 'Bytes per second that Ceph copies or moves.',
  queries: orNone(`max by (pool) (rackwatch_ceph_pool_recovery_bytes_per_second{${ofPool}}) > 0`, hasCephData, 'pool'),
  unit: 'Bps',
});

export const pgsByState = graph({
  title: 'PGs by state',
  description: 'Placement groups of the selected pools by state, excluding the states active and clean.',
  queries: orNone(
    `sum by (state) (max by (pool, state) (rackwatch_ceph_pool_pgs_state{${ofPool}, state!~"active|clean"})) > 0`,
    hasCephData,
    'state',
  ),
  count: true,
});

export const remainingTime = stat({
  title: 'Remaining time',
  description: 'Time until all copies are restored and in place, at the current rate.',
  queries: {
    left: `(${objectsToRecover}) / (${recoveredPerSecond} > 0) or (${objectsToRecover}) == 0 or 0 * (${objectsToRecover}) - 1`,
  },
  unit: 's',
  decimals: 0,
  mappings: texts(
    { value: 0, text: '✓ no recovery', color: 'good' },
    { value: -1, text: '△ no progress', color: 'warning' },
  ),
});
