import { codeOf } from '../../../engine/errors.ts';
import { counter, type Emit, gauge } from '../../../engine/metric.ts';
import type { Resources } from '../../../protocols/lxd/api.ts';
import type { LxdMember } from '../../../protocols/lxd/member.ts';
import type { Network, NetworkState } from '../../../protocols/lxd/network-api.ts';
import { readEach } from '../../../protocols/lxd/read-each.ts';
import { matchesWildcard } from '../../../protocols/wildcard.ts';
import { withTimeout } from '../../../protocols/with-timeout.ts';
import type { HostPortFacts, LinkFacts } from '../facts.ts';
import { itemTimeoutMs, type MemberCollector } from './collector.ts';

const labels = ['member', 'device', 'role'] as const;

const receivedBytes = counter('lxd_link_receive_bytes_total', { help: 'Bytes that the link received.', labels });
const sentBytes = counter('lxd_link_transmit_bytes_total', { help: 'Bytes that the link sent.', labels });
const receivedPackets = counter('lxd_link_receive_packets_total', { help: 'Packets that the link received.', labels });
const sentPackets = counter('lxd_link_transmit_packets_total', { help: 'Packets that the link sent.', labels });
const up = gauge('lxd_link_up', { help: '1 if the link is up, 0 if it is down.', labels });
const mtu = gauge('lxd_link_mtu_bytes', { help: 'MTU of the link.', labels });
const speed = gauge('lxd_link_speed_bytes_per_second', { help: 'Speed of the link.', labels });
const bondLegs = gauge('lxd_link_bond_legs', { help: 'Number of ports in the bond.', labels });
const bondLegsUp = gauge('lxd_link_bond_legs_up', { help: 'Ports of the bond that are up.', labels });

export const links: MemberCollector = {
  name: 'links',
  help: 'Physical ports, bonds, VLANs and bridges of the hosts, as selected by the key `links`.',
  scope: 'member',
  metrics: [receivedBytes, sentBytes, receivedPackets, sentPackets, up, mtu, speed, bondLegs, bondLegsUp],
  isNeeded: (config) => config.links.length > 0,
  async collect({ client, config, emit, reportItemError, signal }) {
    await client.checkReachable(signal);
    const networks = await client.list<Network>('/1.0/networks', signal);
    // Devices without a name cannot be selected.
    const devices = networks.map(({ name }) => name).filter((name) => typeof name === 'string');
    const selectedLinks = devices.flatMap((device) => {
      const role = config.links.find((entry) => matchesWildcard(entry.device, device))?.role;
      return role === undefined ? [] : [{ device, role }];
    });
    const timeoutMs = itemTimeoutMs(config);
    const reader = createDeviceReader(client, withTimeout(signal, timeoutMs), reportItemError);
    const facts = await readEach({
      items: selectedLinks,
      signal,
      timeoutMs,
      read: (link) => readLink(emit, client.name, link, reader),
      onFailure: ({ device }, error) => reportItemError(`link ${device}`, error),
    });
    return { links: facts, linksComplete: facts.length === selectedLinks.length, devices };
  },
};

type DeviceReader = ReturnType<typeof createDeviceReader>;

/** Reads devices of a host. Caches their states, because several bonds and VLANs can use the same device. */
function createDeviceReader(
  client: LxdMember,
  signal: AbortSignal,
  reportItemError: (item: string, error: unknown) => void,
) {
  const states = new Map<string, Promise<NetworkState>>();
  let resources: Promise<Resources | undefined> | undefined;
  return {
    state(device: string): Promise<NetworkState> {
      const path = `/1.0/networks/${encodeURIComponent(device)}/state`;
      const state = states.get(device) ?? client.get<NetworkState>(path, signal);
      states.set(device, state);
      return state;
    },
    async portSpeed(device: string): Promise<number | undefined> {
      // If `/1.0/resources` fails, only the speed of the ports is missing.
      resources ??= client.resources(signal).catch((error: unknown) => {
        reportItemError('speed of the ports', error);
        return undefined;
      });
      const ports = (await resources)?.network.cards?.flatMap((card) => card.ports ?? []);
      const megabits = ports?.find(({ id }) => id === device)?.link_speed ?? 0;
      return megabits > 0 ? (megabits * 1e6) / 8 : undefined;
    },
  };
}

/** Reports a device as down if the API lists it but cannot find it, such as a bridge on an evacuated Incus member. */
async function readLink(
  emit: Emit,
  member: string,
  link: { device: string; role: string },
  reader: DeviceReader,
): Promise<LinkFacts> {
  try {
    return await emitLink(emit, member, link, reader);
  } catch (error) {
    if (codeOf(error) !== 'not_found') throw error;
    emit(up, { member, ...link }, 0);
    return { member, ...link, up: false, ports: [] };
  }
}

async function emitLink(
  emit: Emit,
  member: string,
  { device, role }: { device: string; role: string },
  reader: DeviceReader,
): Promise<LinkFacts> {
  const linkLabels = { member, device, role };
  const state = await reader.state(device);
  const isUp = state.state === 'up';
  emit(receivedBytes, linkLabels, state.counters.bytes_received);
  emit(sentBytes, linkLabels, state.counters.bytes_sent);
  emit(receivedPackets, linkLabels, state.counters.packets_received);
  emit(sentPackets, linkLabels, state.counters.packets_sent);
  emit(up, linkLabels, isUp ? 1 : 0);
  emit(mtu, linkLabels, state.mtu);
  const ports = await findPorts(device, reader);
  const bytesPerSecond = await sumSpeeds(ports, reader);
  if (bytesPerSecond !== undefined) emit(speed, linkLabels, bytesPerSecond);
  const linkFacts = { ...linkLabels, ...addressesOf(state), up: isUp, ports };
  if (!state.bond) return linkFacts;
  const portCount = ports.length;
  const upPortCount = ports.filter((port) => port.up).length;
  emit(bondLegs, linkLabels, portCount);
  emit(bondLegsUp, linkLabels, upPortCount);
  return { ...linkFacts, bondLegs: portCount, bondLegsUp: upPortCount };
}

function addressesOf({ addresses }: NetworkState): Pick<LinkFacts, 'addresses'> {
  const globalAddresses = (addresses ?? []).filter(({ scope }) => scope === 'global');
  const cidrs = globalAddresses.map(({ address, netmask }) => `${address}/${netmask}`);
  return cidrs.length === 0 ? {} : { addresses: cidrs };
}

/** Resolves VLANs and bonds recursively to their physical ports. Any other device is its own port. */
async function findPorts(device: string, reader: DeviceReader): Promise<readonly HostPortFacts[]> {
  const state = await reader.state(device).catch((error: unknown) => {
    if (codeOf(error) === 'not_found') return undefined;
    throw error;
  });
  if (state?.vlan) return findPorts(state.vlan.lower_device, reader);
  if (state?.bond)
    return (await Promise.all((state.bond.lower_devices ?? []).map((lower) => findPorts(lower, reader)))).flat();
  const { hwaddr } = state ?? {};
  return [{ device, up: state?.state === 'up', ...(hwaddr ? { hwaddr } : {}) }];
}

async function sumSpeeds(ports: readonly HostPortFacts[], reader: DeviceReader): Promise<number | undefined> {
  const speeds = await Promise.all(ports.filter(({ up }) => up).map(({ device }) => reader.portSpeed(device)));
  const knownSpeeds = speeds.filter((value) => value !== undefined);
  return knownSpeeds.length > 0 ? knownSpeeds.reduce((sum, value) => sum + value, 0) : undefined;
}
