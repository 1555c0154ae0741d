import { type HostLink, linkStateOf } from '../links.ts';
import { isStandalone, members } from '../rack.ts';
import type { RackState } from '../state.ts';

/** State of a host interface. `state` is the administrative state, which stays `up` without a carrier. */
export function interfaceState(member: string, link: HostLink, state: RackState) {
  const { receivedBytes, receivedPackets, sentBytes, sentPackets, up } = linkStateOf(member, link, state);
  const address = ipAddressOf(member, link.name);
  return {
    addresses: address ? [{ family: 'inet', address, netmask: '24', scope: 'global' }] : [],
    counters: {
      bytes_received: receivedBytes,
      bytes_sent: sentBytes,
      packets_received: receivedPackets,
      packets_sent: sentPackets,
    },
    hwaddr: hardwareAddress(member, link.name),
    mtu: link.mtu,
    state: 'up',
    type: 'broadcast',
    bond: link.kind === 'bond' ? describeBond(link, up) : null,
    bridge: link.kind === 'bridge' ? describeBridge(member, link) : null,
    vlan: link.kind === 'vlan' ? { lower_device: link.lower[0], vid: link.vlan } : null,
    ovn: null,
  };
}

export const loopbackState = {
  addresses: [
    { family: 'inet', address: '127.0.0.1', netmask: '8', scope: 'local' },
    { family: 'inet6', address: '::1', netmask: '128', scope: 'local' },
  ],
  counters: { bytes_received: 2148129, bytes_sent: 2148129, packets_received: 12859, packets_sent: 12859 },
  hwaddr: '',
  mtu: 65536,
  state: 'up',
  type: 'loopback',
  bond: null,
  bridge: null,
  vlan: null,
  ovn: null,
};

/** Settings of an LACP bond, with the values spelled as in the Linux kernel. */
const describeBond = (link: HostLink, up: boolean) => ({
  mode: '802.3ad',
  transmit_policy: 'layer3+4',
  up_delay: 0,
  down_delay: 0,
  mii_frequency: 100,
  mii_state: up ? 'up' : 'down',
  lower_devices: link.lower,
});

export const describeBridge = (member: string, link: Pick<HostLink, 'name' | 'lower'>) => ({
  id: `8000.${hardwareAddress(member, link.name).replaceAll(':', '')}`,
  stp: false,
  forward_delay: 1500,
  vlan_default: 1,
  vlan_filtering: false,
  upper_devices: link.lower,
});

const memberIndex = (member: string): number => members.findIndex(({ name }) => name === member);

/** Each mesh bond shares a MAC address with its ports. All other devices of a member share a third address. */
export function hardwareAddress(member: string, device: string): string {
  const macIndex = device.startsWith('bond-mesh') || device.startsWith('enp') ? Number(device.at(-1)) % 2 : 2;
  return `0c:c4:7a:5e:${(0x10 + memberIndex(member)).toString(16)}:${(0xa0 + macIndex).toString(16)}`;
}

/** Each cable has its own subnet, and connects a server's second mesh bond to the previous server's first one. */
const cableIndex = (member: string, device: string): number =>
  (memberIndex(member) + (device === 'bond-mesh01' ? 0 : members.length - 1)) % members.length;

function ipAddressOf(member: string, device: string): string | undefined {
  const host = 11 + memberIndex(member);
  if (device === (isStandalone ? 'eno1' : 'br-hosts')) return members[memberIndex(member)]?.address;
  if (device === 'bond-sw01.53') return `10.0.2.${100 + host}`;
  if (device.startsWith('bond-mesh')) return `10.0.1${cableIndex(member, device)}.${host}`;
  return undefined;
}
