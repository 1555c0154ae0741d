import type { FrrFacts, FrrPeer, PeerRole } from '../../../src/sources/frr/facts.ts';
import type { LxdFacts } from '../../../src/sources/lxd/facts.ts';
import { type Answer, type Dice, type Faults, pick } from './dice.ts';
import type { Members } from './members.ts';

interface Peer {
  /** Address, or interface of an unnumbered session. */
  name: string;
  role: PeerRole;
  description?: string;
  remoteAs: number;
  families: readonly ('ipv4' | 'ipv6')[];
  isEstablished: boolean;
  isShutDown: boolean;
  /** Member on which it runs. */
  member?: string;
}

export interface Router {
  name: string;
  peers: Peer[];
  daemons: { name: string; up: boolean }[];
  vrrp: { vrid: number; afi: 'ipv4' | 'ipv6'; interface: string; address: string; state: string }[];
  /** Missing prefixes. */
  lost: string[];
}

export const routerNames = ['rowan', 'sorel', 'thorn'] as const;

export function createRouters(dice: Dice, { members }: Members): Router[] {
  const isLinkLocal = dice.is('link-local virtual address');
  const count = isLinkLocal ? 2 : dice.count(0, 3);
  const names = routerNames.slice(0, count);
  const families = dice.oneOf<readonly ('ipv4' | 'ipv6')[]>(['ipv4'], ['ipv6'], ['ipv4', 'ipv6']);
  const isUnnumbered = dice.isTrue();
  const hasReflector = dice.isTrue();
  const hasHosts = dice.isTrue();
  const isDescribed = dice.isTrue();
  const hasVrrp = isLinkLocal || dice.isTrue();
  const standard = { families, isEstablished: true, isShutDown: false };
  return names.map((name, number): Router => {
    const others = names.filter((other) => other !== name);
    const internal = hasReflector && number > 0 ? names.slice(0, 1) : others;
    return {
      name,
      lost: [],
      daemons: ['zebra', 'bgpd', 'vrrpd'].map((daemon) => ({ name: daemon, up: true })),
      peers: [
        { ...standard, name: `203.0.113.${number + 1}`, role: 'transit', remoteAs: 64500 + number },
        { ...standard, name: '203.0.113.9', role: 'other', remoteAs: 64510, isEstablished: false, isShutDown: true },
        ...internal.map((other): Peer => {
          const address = `10.255.0.${names.indexOf(other) + 1}`;
          return { ...standard, name: address, role: 'internal', remoteAs: 64512, description: other };
        }),
        ...(hasHosts ? members : []).map((member): Peer => {
          const peer = isUnnumbered ? `eth${member.number}` : member.address;
          const described = isDescribed ? { description: member.name } : {};
          return { ...standard, name: peer, role: 'host', remoteAs: 64513, member: member.name, ...described };
        }),
      ],
      vrrp: hasVrrp ? [createVirtual(isLinkLocal, number)] : [],
    };
  });
}

const createVirtual = (isLinkLocal: boolean, number: number): Router['vrrp'][number] => ({
  vrid: 7,
  afi: isLinkLocal ? 'ipv6' : 'ipv4',
  state: number === 0 ? 'Master' : 'Backup',
  interface: number === 0 ? 'lan0' : 'ens19',
  address: isLinkLocal ? 'fe80::7' : '198.51.100.1',
});

/** @param networks networks whose prefixes LXD announces */
export const answerOfRouters = (
  routers: readonly Router[],
  { members }: Members,
  networks: LxdFacts['networks'] = [],
): Answer<FrrFacts>[] =>
  routers.map(({ daemons, lost, name: target, peers, vrrp }) => ({
    target,
    facts: {
      version: '10.2.1',
      daemons,
      bfdSessions: [],
      bgpInstances: [{ vrf: 'default', families: ['ipv4/unicast', 'ipv6/unicast'] }],
      peers: peers.map((peer) => describePeer(peer, members)),
      vrrp: vrrp.map(({ address, ...virtual }) => ({
        ...virtual,
        addresses: [address],
        master: virtual.state === 'Master',
      })),
      routes: { complete: ['ipv4', 'ipv6'], paths: tableOf(networks, lost), request: () => undefined },
    },
  }));

function describePeer(peer: Peer, members: Members['members']): FrrPeer {
  const { description, families, isEstablished, isShutDown, member, name, remoteAs, role } = peer;
  const established = isEstablished && members.find(({ name }) => name === member)?.hasPower !== false;
  return {
    vrf: 'default',
    name,
    remoteAs,
    role,
    established,
    adminDown: isShutDown,
    limitHit: false,
    dynamic: false,
    ...(description === undefined ? {} : { description }),
    ...(member === undefined ? {} : { hostname: member }),
    families: Object.fromEntries(families.map((afi) => [afi, established])),
    otherFamilies: {},
  };
}

const tableOf = (networks: LxdFacts['networks'], lost: readonly string[]): FrrFacts['routes']['paths'] =>
  new Map(
    networks
      .flatMap(({ ipv4, ipv6 }) => [ipv4, ipv6])
      .filter(({ nat }) => !nat)
      .map(({ address = '', nexthop = '' }) => {
        const prefix = address.replace(/1(\/\d+)$/, address.includes(':') ? '$1' : '0$1');
        const path = {
          peer: '192.0.2.10',
          internal: false,
          nexthops: [nexthop],
          valid: true,
          best: true,
          stale: false,
        };
        return [prefix, [path]] as const;
      })
      .filter(([prefix]) => !lost.includes(prefix)),
  );

const breakSession =
  (check: string, role: PeerRole) =>
  (routers: Router[], dice: Dice): string | undefined => {
    const router = pick(dice, routers);
    const peer = router?.peers.find((peer) => peer.role === role);
    if (!router || !peer) return undefined;
    peer.isEstablished = false;
    return `${check} session.${router.name}.default.${peer.name}`;
  };

const setStates =
  (state: string) =>
  (routers: Router[]): string | undefined => {
    const virtual = routers.flatMap(({ vrrp }) => vrrp);
    const [first] = virtual;
    if (!first || virtual.length < 2) return undefined;
    for (const address of virtual) address.state = state;
    return `VrrpMasterCount vrrp.7.${first.address}`;
  };

export const routerFaults: Faults<Router[]> = {
  'a session with a provider is down': breakSession('BgpTransitSessionDown', 'transit'),
  'a session between routers is down': breakSession('BgpSessionDown', 'internal'),
  'a session with a host is down': breakSession('BgpSessionDown', 'host'),
  'bgpd has stopped': (routers, dice) => {
    const router = pick(dice, routers);
    const daemon = router?.daemons.find(({ name }) => name === 'bgpd');
    if (!router || !daemon) return undefined;
    daemon.up = false;
    for (const peer of router.peers) peer.isEstablished = false;
    return `FrrDaemonDown daemon.${router.name}.bgpd`;
  },
  'a virtual address has two masters': setStates('Master'),
  'a virtual address has no master': setStates('Initialize'),
};
