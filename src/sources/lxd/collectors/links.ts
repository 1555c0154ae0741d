import { type Memory, rememberNames } from '../../../engine/memory.ts';
import { counter, type Emit, emitKnown, gauge } from '../../../engine/metric.ts';
import type { HostDevice } from '../../../protocols/lxd/host-devices.ts';
import type { LxdMember } from '../../../protocols/lxd/member.ts';
import { readEach } from '../../../protocols/lxd/read-each.ts';
import { matchesWildcard } from '../../../protocols/wildcard.ts';
import type { LxdConfig } from '../config.ts';
import { isDownWithLinkAbove, type LinkFacts } from '../facts.ts';
import { itemTimeoutMs, type MemberCollector } from './collector.ts';
import { descendantsOf, describeLink, speedOf } from './describe-link.ts';

const labels = ['member', 'device', 'role'] as const;

const receivedBytes = counter('lxd_link_receive_bytes_total', { help: 'Bytes that the link received.', labels });
const sentBytes = counter('lxd_link_transmit_bytes_total', { help: 'Bytes that the link sent.', labels });
const receivedPackets = counter('lxd_link_receive_packets_total', { help: 'Packets that the link received.', labels });
const sentPackets = counter('lxd_link_transmit_packets_total', { help: 'Packets that the link sent.', labels });
const up = gauge('lxd_link_up', {
  help: '1 if the link is enabled and one of its ports has a carrier, 0 if not.',
  labels,
});
const mtu = gauge('lxd_link_mtu_bytes', { help: 'MTU of the link.', labels });
const speed = gauge('lxd_link_speed_bytes_per_second', { help: 'Speed of the link.', labels });
const bondLegs = gauge('lxd_link_bond_legs', { help: 'Number of ports in the bond.', labels });
const bondLegsUp = gauge('lxd_link_bond_legs_up', { help: 'Ports of the bond that have a carrier.', labels });

const FOUND_LINK = 'found_link';

export const links: MemberCollector = {
  name: 'links',
  help: 'Physical ports, bonds, VLANs and bridges of the hosts, as selected by the key `links`.',
  scope: 'member',
  metrics: [receivedBytes, sentBytes, receivedPackets, sentPackets, up, mtu, speed, bondLegs, bondLegsUp],
  isNeeded: (config) => config.links.length > 0,
  entryKeys: { links: ['device'], lowerBonds: ['device'] },
  async collect({ client, config, emit, memory, reportItemError, signal }) {
    await client.checkReachable(signal);
    const listed = await client.devices.names(signal);
    const devices = new Set([...listed, ...(client.isForwarded ? guessDevices(config.links, memory) : [])]);
    const selected = selectLinks([...devices], config.links);
    const resourcesErrors: unknown[] = [];
    const options = { cycle: signal, onResourcesError: (error: unknown) => void resourcesErrors.push(error) };
    const results = await readEach({
      items: selected,
      signal,
      timeoutMs: itemTimeoutMs(config),
      async read({ isWildcard, name, role }, deadline) {
        const device = await client.devices.read(name, { ...options, signal: deadline });
        if (await isWrongGuess(client, device, listed, deadline)) devices.delete(name);
        if (!devices.has(name) || (isWildcard && !(await isLinkOfHost(client, device, deadline)))) return [];
        const link = describeLink(device, client.name, role);
        emitLink(emit, link, device);
        return [{ device, link }];
      },
      onFailure: ({ name }, error) => reportItemError(`link ${name}`, error),
    });
    if (resourcesErrors.length > 0) reportItemError('carrier and speed of the ports', resourcesErrors[0], []);
    const read = results.flat();
    rememberLinks(memory, selected, read);
    const lowerBonds = findLowerBonds(read, selected);
    for (const bond of lowerBonds) {
      emitLegs(emit, bond);
      if (bond.up === false) emit(up, { member: bond.member, device: bond.device, role: bond.role }, 0);
    }
    return { links: read.map(({ link }) => link), lowerBonds, devices: [...devices] };
  },
};

interface SelectedLink {
  readonly name: string;
  readonly role: string;
  readonly isWildcard: boolean;
}

/** The first matching entry applies. */
const selectLinks = (devices: readonly string[], entries: LxdConfig['links']): readonly SelectedLink[] =>
  devices.flatMap((name) => {
    const entry = entries.find(({ device }) => matchesWildcard(device, name));
    return entry ? [{ name, role: entry.role, isWildcard: entry.device !== name }] : [];
  });

/**
 * LXD 5.0.2 and Incus 6.0.4 ignore `?target=` for the list of networks, and return the devices of the daemon that was
 * asked. So the member may also have the links that are configured by name, and those that were found earlier.
 */
function guessDevices(entries: LxdConfig['links'], memory: Memory): readonly string[] {
  const configured = entries.map(({ device }) => device).filter((device) => !device.includes('*'));
  return [...configured, ...memory.get(FOUND_LINK).keys()];
}

/** A device that only the forwarding host has is not down. A managed network must exist on every member. */
async function isWrongGuess(client: LxdMember, device: HostDevice, listed: readonly string[], signal: AbortSignal) {
  if (device.kind !== 'missing' || !client.isForwarded) return false;
  if (!listed.includes(device.name)) return true;
  const networks = await client.cluster.networks.all(signal);
  return !networks.some(({ network }) => network.name === device.name);
}

function rememberLinks(memory: Memory, selected: readonly SelectedLink[], read: readonly { link: LinkFacts }[]): void {
  const found = new Set([...memory.get(FOUND_LINK).keys(), ...read.map(({ link }) => link.device)]);
  const stillSelected = selected.map(({ name }) => name).filter((name) => found.has(name));
  rememberNames(memory, FOUND_LINK, stillSelected);
}

/** The server also lists the interfaces of instances, and networks such as macvlan that have no device of their own. */
async function isLinkOfHost(client: LxdMember, device: HostDevice, signal: AbortSignal): Promise<boolean> {
  if (device.kind !== 'missing') return !device.isOfInstance;
  // The collector `networks` reports errors.
  const networks = await client.cluster.networks.all(signal).catch(() => []);
  return !networks.some(({ network }) => network.name === device.name && network.type !== 'bridge');
}

/** Omits a bond that is down if a link above it reports that. */
function findLowerBonds(
  read: readonly { readonly device: HostDevice; readonly link: LinkFacts }[],
  selected: readonly SelectedLink[],
): readonly LinkFacts[] {
  const knownNames = new Set(selected.map(({ name }) => name));
  const bonds: LinkFacts[] = [];
  // Sorted, so that the role of a bond does not depend on the order of the server's list.
  for (const { device, link } of read.toSorted((a, b) => (a.link.device < b.link.device ? -1 : 1))) {
    for (const lower of descendantsOf(device)) {
      if (lower.kind !== 'bond' || knownNames.has(lower.name)) continue;
      knownNames.add(lower.name);
      bonds.push(describeLink(lower, link.member, link.role));
    }
  }
  const links = read.map(({ link }) => link);
  return bonds.filter((bond) => !isDownWithLinkAbove(bond, links));
}

/** A device that the API lists but cannot find is down, such as a bridge on an evacuated Incus member. */
function emitLink(emit: Emit, link: LinkFacts, device: HostDevice): void {
  const linkLabels = { member: link.member, device: link.device, role: link.role };
  const { state } = device;
  if (state) {
    emit(receivedBytes, linkLabels, state.counters.bytes_received);
    emit(sentBytes, linkLabels, state.counters.bytes_sent);
    emit(receivedPackets, linkLabels, state.counters.packets_received);
    emit(sentPackets, linkLabels, state.counters.packets_sent);
  }
  emitKnown(emit, up, linkLabels, link.up === undefined ? undefined : Number(link.up));
  emitKnown(emit, mtu, linkLabels, state?.mtu);
  emitKnown(emit, speed, linkLabels, speedOf(device));
  emitLegs(emit, link);
}

function emitLegs(emit: Emit, { device, member, role, ...bond }: LinkFacts): void {
  emitKnown(emit, bondLegs, { member, device, role }, bond.bondLegs);
  emitKnown(emit, bondLegsUp, { member, device, role }, bond.bondLegsUp);
}
