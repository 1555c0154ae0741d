import { type InstanceLoad, loadOf, volumeOf } from '../load.ts';
import { type DemoInstance, isStandalone } from '../rack.ts';
import type { RackState } from '../state.ts';
import { fractionOf } from '../wave.ts';

/** Name of the host-side interface of the instance's NIC. */
export const hostInterfaceOf = ({ kind, mac }: DemoInstance): string =>
  `${kind === 'container' ? 'veth' : 'tap'}${mac.replaceAll(':', '').slice(4)}`;

/** The tunnels of OVN need 58 bytes. */
export const networkMtu = isStandalone ? 1500 : 1442;

const stoppedState = {
  status: 'Stopped',
  status_code: 102,
  disk: {},
  memory: { usage: 0, usage_peak: 0, total: 0, swap_usage: 0, swap_usage_peak: 0 },
  network: null,
  pid: 0,
  processes: 0,
  cpu: { usage: 0 },
};

/** LXD has no agent for BSD. */
export const lacksAgent = ({ key, name }: DemoInstance, state: RackState): boolean =>
  name === 'vm-bsd' || state.faults.silentAgents.has(key);

export function instanceState(instance: DemoInstance, state: RackState) {
  if (!state.isRunning(instance)) return stoppedState;
  const load = loadOf(instance, state);
  const data = volumeOf(instance);
  const ofHost = {
    status: 'Running',
    status_code: 103,
    pid: 4000 + Math.floor(fractionOf(`${instance.uuid}/pid`) * 60_000),
    disk: { ...(data && { data }), root: { usage: load.diskUsedBytes, total: load.diskSizeBytes } },
  };
  if (lacksAgent(instance, state))
    return { ...stoppedState, ...ofHost, network: { eth0: describeNic(instance, load) }, processes: -1 };
  return {
    ...ofHost,
    memory: {
      usage: load.memoryBytes,
      usage_peak: load.memoryBytes + load.cachedBytes,
      total: instance.memoryBytes,
      swap_usage: 0,
      swap_usage_peak: 0,
    },
    network: { eth0: describeNic(instance, load), lo: loopback },
    processes: load.processes,
    // Nanoseconds.
    cpu: { usage: Math.floor(load.cpuSeconds * 1e9) },
  };
}

const zeroErrors = { errors_received: 0, errors_sent: 0, packets_dropped_outbound: 0, packets_dropped_inbound: 0 };

function describeNic(instance: DemoInstance, { receivedBytes, receivedPackets, sentBytes, sentPackets }: InstanceLoad) {
  return {
    addresses: [
      { family: 'inet', address: instance.ipv4, netmask: '24', scope: 'global' },
      { family: 'inet6', address: instance.ipv6, netmask: '64', scope: 'global' },
    ],
    counters: {
      bytes_received: receivedBytes,
      bytes_sent: sentBytes,
      packets_received: receivedPackets,
      packets_sent: sentPackets,
      ...zeroErrors,
    },
    hwaddr: instance.mac,
    host_name: hostInterfaceOf(instance),
    mtu: networkMtu,
    state: 'up',
    type: 'broadcast',
  };
}

const loopback = {
  addresses: [
    { family: 'inet', address: '127.0.0.1', netmask: '8', scope: 'local' },
    { family: 'inet6', address: '::1', netmask: '128', scope: 'local' },
  ],
  counters: { bytes_received: 0, bytes_sent: 0, packets_received: 0, packets_sent: 0, ...zeroErrors },
  hwaddr: '',
  host_name: '',
  mtu: 65536,
  state: 'up',
  type: 'loopback',
};
