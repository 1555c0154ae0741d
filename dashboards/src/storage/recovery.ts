import type { Row } from '../kit/dashboard.ts';
import { graph, stat } from '../kit/panels.ts';
import { orNone } from '../kit/query.ts';
import { hasCephData, job } from '../kit/shared.ts';
import { ofPool } from './selectors.ts';

const objectsToRecover = `max(rackwatch_ceph_objects_degraded{${job}}) + max(rackwatch_ceph_objects_misplaced{${job}})`;
const recoveredPerSecond = `sum(max by (pool) (rackwatch_ceph_pool_recovery_objects_per_second{${job}}))`;

export const recovery: Row = {
  title: 'Recovery',
  panels: [
    graph({
      title: 'Objects',
      description: 'Objects with missing copies, misplaced objects, and objects without any valid copy.',
      queries: {
        degraded: `max(rackwatch_ceph_objects_degraded{${job}})`,
        misplaced: `max(rackwatch_ceph_objects_misplaced{${job}})`,
        unfound: `max(rackwatch_ceph_objects_unfound{${job}})`,
      },
      count: true,
      width: 7,
    }),
    graph({
      title: 'Recovery by pool',
      description: 'Bytes per second that Ceph copies or moves.',
      queries: orNone(
        `max by (pool) (rackwatch_ceph_pool_recovery_bytes_per_second{${ofPool}}) > 0`,
        hasCephData,
        'pool',
      ),
      unit: 'Bps',
      width: 7,
    }),
    graph({
      title: 'PGs by state',
      description: 'Placement groups of the selected pools by state, excluding the states active and clean.',
      queries: orNone(
        `sum by (state) (max by (pool, state) (rackwatch_ceph_pool_pgs_state{${ofPool}, state!~"active|clean"})) > 0`,
        hasCephData,
        'state',
      ),
      count: true,
      width: 7,
    }),
    stat({
      title: 'Remaining time',
      description: 'Time until all copies are restored and in place, at the current rate.',
      queries: { left: `(${objectsToRecover}) / (${recoveredPerSecond} > 0)` },
      unit: 's',
      decimals: 0,
      width: 3,
      height: 8,
    }),
  ],
};
