import { repairSupply, setSensorBit, simConsole, supplies, supplyBits } from '../support/labs/bmc.ts';
import { killDaemon, startDaemon } from '../support/labs/ceph.ts';
import { vtysh } from '../support/labs/frr.ts';
import { killServer, startCluster } from '../support/labs/lxd.ts';
import { hypervisorPid, kill, nbctl, startHypervisors } from '../support/labs/ovn.ts';
import { rackFrr } from '../support/labs/rack.ts';
import type { LabelSet } from './shipped.ts';

/** A fault of a real daemon, and the expected notification. */
export interface Fault {
  readonly name: string;
  readonly alert: string;
  readonly receiver: 'mail' | 'pager';
  /** Identify the thing. */
  readonly labels: LabelSet;
  /** The start of the id of the outage that is sent instead of the alert. */
  readonly outage?: string;
  /** Replaces the title in the closing message if later faults are still open at that moment. */
  readonly closingTitle?: string;
  cause(): Promise<unknown>;
  repair(): Promise<unknown>;
}

/** A network whose gateway is on m2, or on m1 if m2 is down. */
export const MOVING_NETWORK = 'lxd-net3';

/** A network whose gateway is on m3. */
const UNBOUND_NETWORK = 'lxd-net5';
const chassis = (['1', '2', '3'] as const).map((host) => `8f1c2a34-000${host}-4000-8000-00000000000${host}`);
const inGroup = (command: string, ...args: string[]) => [
  `ha-chassis-group-${command}-chassis`,
  UNBOUND_NETWORK,
  ...args,
  '--',
];

const failSupply = (value: 0 | 1) => simConsole(1, setSensorBit(supplies.PS1, supplyBits.failed, value));

/** Each simulator starts with a failed power supply. */
export async function repairSupplies(): Promise<void> {
  for (const server of [1, 2, 3]) await simConsole(server, ...repairSupply);
}

/** A provider closes or opens its IPv4 sessions with all three routers. */
const provider = (router: 'p1' | 'p2', line: string) =>
  vtysh(rackFrr, router, 'configure terminal', 'router bgp 64500', line);

export const firstFaults: readonly Fault[] = [
  {
    name: 'a power supply fails in the simulator',
    alert: 'BmcPsuFailed',
    receiver: 'mail',
    labels: { member: 'm1', psu: 'PS1' },
    cause: () => failSupply(1),
    repair: () => failSupply(0),
  },
  {
    name: 'an OSD is stopped',
    alert: 'CephOsdDown',
    receiver: 'mail',
    labels: { member: 'm2', osd: '3', device_class: 'ssd' },
    cause: () => killDaemon('osd.3', 'SIGTERM'),
    repair: () => startDaemon('osd.3'),
  },
  {
    name: 'a provider shuts its BGP sessions',
    alert: 'BgpTransitPeerDown',
    receiver: 'mail',
    labels: { peer: '192.0.2.1', afi: 'ipv4' },
    cause: () => provider('p1', 'neighbor C4 shutdown'),
    repair: () => provider('p1', 'no neighbor C4 shutdown'),
  },
  {
    name: 'the chassis of a gateway dies',
    alert: 'OvnChassisBehind',
    receiver: 'mail',
    labels: { member: 'm2' },
    async cause() {
      for (const daemon of ['controller', 'vswitchd'] as const) await kill(hypervisorPid(2, daemon));
      // The databases only detect the failure after a change that the chassis does not confirm.
      await nbctl('--wait=sb', 'sync');
    },
    repair: startHypervisors,
  },
  {
    name: 'an LXD member is killed',
    alert: 'MemberOffline',
    receiver: 'pager',
    labels: { member: 'm3' },
    outage: 'server.m3',
    closingTitle: 'm3 answers again, but not everything is back yet',
    cause: () => killServer('m3'),
    repair: startCluster,
  },
];

/** Faults that start while the first ones last. */
export const secondFaults: readonly Fault[] = [
  {
    name: 'the other provider shuts its BGP sessions as well',
    alert: 'BgpTransitLost',
    receiver: 'pager',
    labels: { afi: 'ipv4' },
    outage: 'redundancy.bgp_transit',
    cause: () => provider('p2', 'neighbor C4 shutdown'),
    repair: () => provider('p2', 'no neighbor C4 shutdown'),
  },
  {
    name: 'all chassis are taken from the group of a network',
    alert: 'OvnGatewayUnbound',
    receiver: 'pager',
    labels: { network: UNBOUND_NETWORK },
    outage: `gateway.${UNBOUND_NETWORK}`,
    cause: () =>
      nbctl(
        '--wait=sb',
        ...inGroup('add', 'nowhere', '1'),
        ...chassis.flatMap((name) => inGroup('remove', name)),
        'sync',
      ),
    repair: () =>
      nbctl(
        ...chassis.flatMap((name, index) => inGroup('add', name, `${10 + index}`)),
        ...inGroup('remove', 'nowhere'),
        'sync',
      ),
  },
];
