import { sumOf } from '../engine/lists.ts';
import type { Span } from './outages.ts';
import { isStandalone, members } from './rack.ts';
import type { RackState } from './state.ts';
import { fractionOf, totalOver, type Wave } from './wave.ts';

/** A network device of a host. */
export interface HostLink {
  readonly name: string;
  readonly kind: 'physical' | 'bond' | 'vlan' | 'bridge';
  readonly mtu: number;
  /** Names of the lower devices: the ports of a bond, the parent of a VLAN, the ports of a bridge. */
  readonly lower: readonly string[];
  readonly vlan?: number;
  /** Speed of a physical port in Mbit/s. */
  readonly speed?: number;
}

/**
 * Each server has six ports on three cards. Two 1 Gbit/s ports connect to the switch. Four 10 Gbit/s ports form the
 * mesh: two ports on different cards connect directly to each of the two neighbouring servers.
 * The VLANs are 50 (WAN), 51 (uplink of the OVN networks), 52 (hosts) and 53 (BMCs).
 */
const clusterLinks: readonly HostLink[] = [
  { name: 'eno1', kind: 'physical', mtu: 1500, lower: [], speed: 1000 },
  { name: 'eno2', kind: 'physical', mtu: 1500, lower: [], speed: 1000 },
  { name: 'enp3s0f0', kind: 'physical', mtu: 9000, lower: [], speed: 10_000 },
  { name: 'enp3s0f1', kind: 'physical', mtu: 9000, lower: [], speed: 10_000 },
  { name: 'enp5s0f0', kind: 'physical', mtu: 9000, lower: [], speed: 10_000 },
  { name: 'enp5s0f1', kind: 'physical', mtu: 9000, lower: [], speed: 10_000 },
  { name: 'bond-sw01', kind: 'bond', mtu: 1500, lower: ['eno1', 'eno2'] },
  { name: 'bond-mesh01', kind: 'bond', mtu: 9000, lower: ['enp3s0f0', 'enp5s0f0'] },
  { name: 'bond-mesh02', kind: 'bond', mtu: 9000, lower: ['enp3s0f1', 'enp5s0f1'] },
  { name: 'bond-sw01.50', kind: 'vlan', mtu: 1500, lower: ['bond-sw01'], vlan: 50 },
  { name: 'bond-sw01.51', kind: 'vlan', mtu: 1500, lower: ['bond-sw01'], vlan: 51 },
  { name: 'bond-sw01.52', kind: 'vlan', mtu: 1500, lower: ['bond-sw01'], vlan: 52 },
  { name: 'bond-sw01.53', kind: 'vlan', mtu: 1500, lower: ['bond-sw01'], vlan: 53 },
  { name: 'br-hosts', kind: 'bridge', mtu: 1500, lower: ['bond-sw01.52'] },
];

/** The single server only uses its first port. */
export const hostLinks = isStandalone ? clusterLinks.slice(0, 1) : clusterLinks;

type Direction = 'receive' | 'send';

/** Mean bytes per second, by device. bond-sw01 is not listed, because its traffic is the sum of its VLANs. */
const traffic: Readonly<Record<string, Readonly<Record<Direction, number>>>> = {
  // Only without a bond.
  eno1: { receive: 2.1e6, send: 3.4e6 },
  'bond-sw01.50': { receive: 7.5e6, send: 3.1e6 },
  'bond-sw01.51': { receive: 3.3e6, send: 7.9e6 },
  'bond-sw01.52': { receive: 4e5, send: 6e5 },
  'bond-sw01.53': { receive: 2.2e3, send: 1.1e3 },
  'bond-mesh01': { receive: 6.1e7, send: 5.7e7 },
  'bond-mesh02': { receive: 4.4e7, send: 4.9e7 },
  'br-hosts': { receive: 3.8e5, send: 5.7e5 },
};

export const findLink = (name: string): HostLink => clusterLinks.find((link) => link.name === name) as HostLink;

export interface LinkState {
  readonly up: boolean;
  readonly receivedBytes: number;
  readonly sentBytes: number;
  readonly receivedPackets: number;
  readonly sentPackets: number;
}

export function linkStateOf(member: string, link: HostLink, state: RackState): LinkState {
  const outages = outagesOf(member, link, state);
  const receivedBytes = bytesOf(member, link, 'receive', state);
  const sentBytes = bytesOf(member, link, 'send', state);
  return {
    up: outages.at(-1)?.to !== undefined || outages.length === 0,
    receivedBytes,
    sentBytes,
    receivedPackets: Math.floor(receivedBytes / 910),
    sentPackets: Math.floor(sentBytes / 880),
  };
}

/** The byte counter of a device. It starts at boot, and does not increase while the device has no carrier. */
function bytesOf(member: string, link: HostLink, direction: Direction, state: RackState): number {
  if (link.kind === 'bond') return sumOf(link.lower, (port) => bytesOf(member, findLink(port), direction, state));
  const outages = outagesOf(member, link, state);
  const bootedAt = state.bootedAt(member);
  const now = state.clock.now();
  const bytes = sumOf(flowsOf(member, link, direction), (flow) => {
    const bytesDuringOutages = sumOf(outages, ({ from, to = now }) => totalOver(flow, Math.max(from, bootedAt), to));
    return totalOver(flow, bootedAt, now) - bytesDuringOutages;
  });
  return Math.floor(bytes) + surgeBytes(member, link, state);
}

/** Fraction of the port speed that is usable after Ethernet overhead. */
const USABLE_RATIO = 0.94;

/** Extra bytes that the port transferred in each direction while it was saturated. */
function surgeBytes(member: string, { name, speed = 0 }: HostLink, state: RackState): number {
  const now = state.clock.now();
  const surgeMs = sumOf(state.saturatedPeriods.spansOf(`${member}/${name}`), ({ from, to = now }) =>
    Math.max(0, to - Math.max(from, state.bootedAt(member))),
  );
  return Math.floor((surgeMs / 1000) * ((speed * 1e6) / 8) * USABLE_RATIO);
}

/** The traffic flows through a device. The traffic of a bond is split between its two ports. */
function flowsOf(member: string, link: HostLink, direction: Direction): readonly Wave[] {
  const bond = hostLinks.find(({ kind, lower }) => kind === 'bond' && lower.includes(link.name));
  const share = bond ? (bond.lower[0] === link.name ? 0.55 : 0.45) : 1;
  const { name: device } = bond ?? link;
  const names = device in traffic ? [device] : vlansOn(device);
  return names.map((name) => ({
    mean: share * (traffic[name]?.[direction] ?? 0),
    phase: fractionOf(`${member}/${name}/${direction}`),
  }));
}

const vlansOn = (bond: string): readonly string[] =>
  hostLinks.filter(({ kind, lower }) => kind === 'vlan' && lower.includes(bond)).map(({ name }) => name);

/** Periods without a carrier. Devices other than physical ports are down while all their lower devices are down. */
function outagesOf(member: string, link: HostLink, state: RackState): readonly Span[] {
  if (link.kind !== 'physical') {
    const lowerOutages = link.lower.map((name) => outagesOf(member, findLink(name), state));
    return lowerOutages.reduce((common, outages) => common.flatMap((a) => outages.flatMap((b) => overlap(a, b))));
  }
  const peer = peerOf(member, link.name);
  return mergeSpans([...state.linkOutagesOf(member, link.name), ...(peer ? state.outagesOf(peer) : [])]);
}

/** The server at the other end of a mesh port. The port has no carrier while that server is down. */
function peerOf(member: string, device: string): string | undefined {
  const leadsToNext = findLink('bond-mesh01').lower.includes(device);
  if (!leadsToNext && !findLink('bond-mesh02').lower.includes(device)) return undefined;
  // The servers form a ring: the first bond leads to the next server, the second to the previous one.
  const index = members.findIndex(({ name }) => name === member);
  return members[(index + (leadsToNext ? 1 : members.length - 1)) % members.length]?.name;
}

const overlap = (a: Span, b: Span): readonly Span[] => {
  const from = Math.max(a.from, b.from);
  const to = Math.min(a.to ?? Number.POSITIVE_INFINITY, b.to ?? Number.POSITIVE_INFINITY);
  if (to <= from) return [];
  return [to === Number.POSITIVE_INFINITY ? { from } : { from, to }];
};

function mergeSpans(spans: readonly Span[]): readonly Span[] {
  const merged: Span[] = [];
  for (const span of [...spans].sort((a, b) => a.from - b.from)) {
    const last = merged.at(-1);
    if (!last || (last.to !== undefined && last.to < span.from)) merged.push(span);
    else if (last.to !== undefined && (span.to === undefined || span.to > last.to))
      merged[merged.length - 1] = span.to === undefined ? { from: last.from } : { from: last.from, to: span.to };
  }
  return merged;
}
