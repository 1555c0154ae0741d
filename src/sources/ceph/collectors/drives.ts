import { memberOf } from '../config.ts';
import type { CephCollector } from './collector.ts';

export const drives: CephCollector = {
  name: 'drives',
  provesReachable: false,
  help: 'The drives of OSDs and monitors. With `monitor_keyring` also their wear, and once a day their stored SMART data.',
  metrics: [],
  async collect({ client, config, signal }) {
    const { lastCluster, monitorData } = await client.read(signal);
    const devices = lastCluster && client.devices.list(monitorData?.answers, lastCluster);
    return devices && { drives: devices.map(({ host, ...device }) => ({ member: memberOf(config, host), ...device })) };
  },
};
