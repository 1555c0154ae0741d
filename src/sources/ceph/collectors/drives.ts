import type { Memory } from '../../../engine/memory.ts';
import { memberOf } from '../config.ts';
import type { Device } from '../monitor-data/devices.ts';
import type { CephCollector } from './collector.ts';

export const drives: CephCollector = {
  name: 'drives',
  provesReachable: false,
  help: 'The drives of OSDs and monitors. With `monitor_keyring` also their wear, and once a day their stored SMART data.',
  metrics: [],
  async collect({ client, config, memory, signal }) {
    const { lastCluster, monitorData } = await client.read(signal);
    const devices = lastCluster ? client.devices.list(monitorData?.answers, lastCluster) : recallDevices(memory);
    if (lastCluster) rememberDevices(memory, devices);
    else if (devices.length === 0) return undefined;
    return { drives: devices.map(({ host, ...device }) => ({ member: memberOf(config, host), ...device })) };
  },
};

const DEVICE_ID = 'device_id';

function rememberDevices(memory: Memory, devices: readonly Device[]): void {
  const entries = devices.map(({ host = '', id, serial = '' }) => [`${host} ${id}`, serial] as const);
  memory.set(DEVICE_ID, entries);
}

const clusterNotRead: Device['unread'] = {
  reason: 'Ceph has not reported its drives since rackwatch started',
  remedy: 'check why Ceph does not answer',
  isPending: true,
};

/**
 * If rackwatch starts while the cluster reports nothing, the drives keep their Ceph ids. Otherwise a fault that the BMC
 * also sees would alert a second time, under the serial number.
 */
const recallDevices = (memory: Memory): readonly Device[] =>
  Array.from(memory.get(DEVICE_ID), ([name, serial]) => {
    const [host, id = ''] = name.split(/ (.*)/s);
    return { id, host: host || undefined, serial: serial || undefined, unread: clusterNotRead };
  });
