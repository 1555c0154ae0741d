import { emitKnown, gauge, info } from '../../../engine/metric.ts';
import { reportedLayouts } from '../pool-layout.ts';
import type { CephCollector } from './collector.ts';

const copies = gauge('rackwatch_ceph_pool_copies', {
  help: 'Number of copies of each object, or of chunks if the pool is erasure coded.',
  labels: ['pool'],
});
const minCopies = gauge('rackwatch_ceph_pool_min_copies', {
  help: 'Minimum number of copies or chunks for IO (min_size).',
  labels: ['pool'],
});
const layout = info('rackwatch_ceph_pool_layout_info', {
  help: 'CRUSH rule, device class and failure domain of a pool.',
  labels: ['pool', 'rule', 'device_class', 'failure_domain'],
});

export const layouts: CephCollector = {
  name: 'layouts',
  help: 'Number and placement of the copies in each pool, read from the monitors with `monitor_keyring`.',
  metrics: [copies, minCopies, layout],
  isNeeded: (config) => config.monitor_keyring !== undefined,
  async collect({ client, emit, signal }) {
    const { monitorData } = await client.read(signal);
    for (const [pool, { size, minSize, rule, deviceClass = '', failureDomain = '' }] of reportedLayouts(monitorData)) {
      emitKnown(emit, copies, { pool }, size);
      emitKnown(emit, minCopies, { pool }, minSize);
      if (rule !== undefined) emit(layout, { pool, rule, device_class: deviceClass, failure_domain: failureDomain }, 1);
    }
    return undefined;
  },
};
