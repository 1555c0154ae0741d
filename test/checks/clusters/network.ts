import type { LxdFacts } from '../../../src/sources/lxd/facts.ts';
import type { DatabaseServerFacts, OvnFacts } from '../../../src/sources/ovn/facts.ts';
import { type Answer, type Dice, type Faults, pick } from './dice.ts';
import { type Member, type Members, NOW_SECONDS } from './members.ts';

const databases = ['northbound', 'southbound'] as const;

interface Server {
  db: (typeof databases)[number];
  member: string;
  model: 'clustered' | 'standalone' | 'relay';
  runs: boolean;
  isConnected: boolean;
}

export interface Ovn {
  servers: Server[];
  /** Names of the networks. Instances use the first one. */
  networks: string[];
  /** Networks without a gateway. */
  unbound: string[];
  /** Devices whose port is down, by UUID of the instance. */
  downPorts: string[];
  misplacedPorts: Map<string, string>;
  hasTunnels: boolean;
  /** Such as `FROM TO`. */
  downTunnels: string[];
  behind: string[];
  hasBalancer: boolean;
  online: number;
  isAnnounced: boolean;
}

export function createOvn(dice: Dice, { members }: Members): Ovn | undefined {
  const isSpecial = dice.is('standalone databases') || dice.is('relay databases');
  if (!isSpecial && !dice.isTrue()) return undefined;
  const names = members.map(({ name }) => name);
  const isStandalone = names.length < 3 || dice.is('standalone databases');
  const hosts = isStandalone ? names.slice(0, 1) : names.slice(0, names.length < 5 ? 3 : 5);
  const model = isStandalone ? 'standalone' : 'clustered';
  const create = (db: Server['db'], member: string, own: Server['model'] = model): Server => ({
    db,
    member,
    model: own,
    runs: true,
    isConnected: true,
  });
  const relays = dice.is('relay databases') ? names.slice(hosts.length) : [];
  return {
    servers: [
      ...databases.flatMap((db) => hosts.map((member) => create(db, member))),
      ...relays.map((member) => create('southbound', member, 'relay')),
    ],
    networks: ['lan', 'dmz', 'lab'].slice(0, dice.count(1, 3)),
    unbound: [],
    downPorts: [],
    misplacedPorts: new Map(),
    downTunnels: [],
    behind: [],
    hasTunnels: dice.isTrue(),
    hasBalancer: dice.isTrue(),
    online: 2,
    isAnnounced: dice.isTrue(),
  };
}

const addressOf = ({ db, member }: Server): string => `${member}.example.net:${db === 'northbound' ? 6641 : 6642}`;

export function answerOfOvn(ovn: Ovn, cluster: Members): Answer<OvnFacts>[] {
  const { members } = cluster;
  const powered = members.filter(({ hasPower }) => hasPower);
  const chassisOf = ({ name }: Member) => ({ chassis: `chassis-of-${name}`, member: name });
  const isOn = (name: string) => powered.some((member) => member.name === name);
  return [
    {
      target: 'ovn',
      facts: {
        databases: databases.map((db) => ({ db, servers: describeServers(ovn, db, isOn) })),
        chassis: members.map((member) => {
          const isBehind = ovn.behind.includes(member.name) || !member.hasPower;
          return {
            ...chassisOf(member),
            hostname: `${member.name}.example.net`,
            encapAddresses: [member.address],
            configLag: isBehind ? 3 : 0,
            confirmedAtSeconds: NOW_SECONDS - (isBehind ? 3600 : 600),
          };
        }),
        gateways: ovn.networks.map((network) => {
          const [first] = powered;
          return {
            network: `ovn-${network}`,
            logicalPort: `cr-${network}`,
            ...(ovn.unbound.includes(network) || !first ? {} : { active: chassisOf(first) }),
            candidates: members.map((member, i) => ({ ...chassisOf(member), priority: 100 - i })),
          };
        }),
        ports: describePorts(ovn, cluster),
        virtualServices: ovn.hasBalancer
          ? [
              {
                network: 'ovn-lan',
                vip: '198.51.100.80:443',
                protocol: 'tcp',
                backends: ['10.0.0.10:443'],
                online: ovn.online,
              },
            ]
          : [],
        backends: [],
      },
    },
    ...(ovn.hasTunnels ? members.map((member) => describeTunnels(ovn, member, members)) : []),
  ];
}

/** The first running server is the leader. Relays have no leader. */
function describeServers({ servers }: Ovn, db: Server['db'], isOn: (member: string) => boolean): DatabaseServerFacts[] {
  const databaseServers = servers.filter((server) => server.db === db);
  const runs = (server: Server) => server.runs && isOn(server.member);
  const leader = databaseServers.find((server) => runs(server) && server.isConnected && server.model !== 'relay');
  return databaseServers.map((server) => ({
    server: addressOf(server),
    up: runs(server),
    ...(runs(server)
      ? { connected: server.isConnected, leader: server === leader, model: server.model, index: 1000 }
      : {}),
  }));
}

const describePorts = ({ downPorts, misplacedPorts }: Ovn, { instances, isClustered }: Members): OvnFacts['ports'] =>
  instances
    .filter(({ state }) => state === 'running')
    .map(({ member, uuid = '' }) => {
      const location = misplacedPorts.get(uuid) ?? member;
      return {
        ...{
          network: 'ovn-lan',
          instanceUuid: uuid,
          device: 'eth0',
          chassis: `chassis-of-${location}`,
          member: location,
        },
        state: downPorts.includes(uuid) ? 'down' : 'up',
        location: isClustered ? member : 'none',
      };
    });

const describeTunnels = ({ downTunnels }: Ovn, member: Member, members: readonly Member[]): Answer<OvnFacts> => ({
  target: member.name,
  up: member.hasPower,
  facts: {
    tunnels: members
      .filter((peer) => peer !== member)
      .map((peer) => ({
        member: member.name,
        peer: peer.name,
        interface: `ovn-${peer.name.slice(0, 3)}-0`,
        up: peer.hasPower && !downTunnels.includes(`${member.name} ${peer.name}`),
      })),
  },
});

/** Networks in LXD's format. */
export const networksOf = ({ isAnnounced, networks }: Ovn): LxdFacts['networks'] =>
  networks.map((name, i) => ({
    project: 'default',
    name,
    kind: 'ovn',
    uplink: 'uplink',
    hasBgpPeers: false,
    up: true,
    ipv4: { address: `10.${i + 1}.0.1/24`, nat: !isAnnounced, nexthop: `198.51.100.${10 + i}`, routes: [] },
    ipv6: { address: `2001:db8:${i + 1}::1/64`, nat: !isAnnounced, nexthop: `2001:db8:ffff::${10 + i}`, routes: [] },
    forwards: [],
    loadBalancers: [],
  }));

const breakServer =
  (check: string, state: Partial<Server>) =>
  ({ servers }: Ovn, dice: Dice): string | undefined => {
    const server = pick(
      dice,
      servers.filter(({ model }) => model === 'clustered'),
    );
    if (server) Object.assign(server, state);
    return server && `${check} ${server.db}.${addressOf(server)}`;
  };

export const ovnFaults: Faults<Ovn> = {
  'a database server of OVN has stopped': breakServer('OvnDatabaseServerDown', { runs: false }),
  'a database server of OVN has lost its cluster': breakServer('OvnDatabaseServerCutOff', { isConnected: false }),
  'a network has no gateway': ({ networks, unbound }, dice) => {
    const network = pick(dice, networks);
    if (network !== undefined) unbound.push(network);
    return network && `OvnGatewayUnbound gateway.ovn-${network}`;
  },
  'no backend of a load balancer of OVN answers': (ovn) => {
    if (!ovn.hasBalancer) return undefined;
    ovn.online = 0;
    return 'OvnLoadBalancerDown balanced.198.51.100.80:443/tcp';
  },
};

/** Faults that also depend on the members. */
export const memberNetworkFaults: Faults<{ readonly members: Members; readonly ovn?: Ovn }> = {
  'the port of an instance is down': ({ members: { instances }, ovn }, dice) => {
    const instance = pick(
      dice,
      instances.filter(({ state }) => state === 'running'),
    );
    if (!ovn || !instance) return undefined;
    ovn.downPorts.push(instance.uuid ?? '');
    return `OvnPortDown nic.${instance.project}.${instance.name}.eth0`;
  },
  'the port of an instance is bound to another member': ({ members: { instances, members }, ovn }, dice) => {
    const instance = pick(
      dice,
      instances.filter(({ state }) => state === 'running'),
    );
    const other = members.find(({ name }) => name !== instance?.member);
    if (!ovn || !instance || !other) return undefined;
    ovn.misplacedPorts.set(instance.uuid ?? '', other.name);
    return `OvnPortMisplaced nic.${instance.project}.${instance.name}.eth0`;
  },
  'a tunnel between two members is down': ({ members: { members }, ovn }) => {
    const [member, peer] = members;
    if (!ovn?.hasTunnels || !member || !peer) return undefined;
    ovn.downTunnels.push(`${member.name} ${peer.name}`);
    return `OvnTunnelDown tunnel.${member.name}.${peer.name}`;
  },
  'an ovn-controller does not follow': ({ members: { members }, ovn }, dice) => {
    const member = members.length > 1 ? pick(dice, members) : undefined;
    if (!ovn || !member) return undefined;
    ovn.behind.push(member.name);
    return `OvnChassisBehind controller.${member.name}`;
  },
};
