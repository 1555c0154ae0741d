import type { InstanceFacts, LinkFacts, LxdFacts } from '../../../src/sources/lxd/facts.ts';
import { type Answer, type Dice, type Faults, pick } from './dice.ts';

export const NOW_SECONDS = Date.UTC(2026, 0, 5, 12) / 1000;
const DAY_SECONDS = 86_400;

export interface Port {
  device: string;
  hwaddr: string;
  isUp: boolean;
  /** Index of the switch; undefined for ports without one. */
  switch?: number;
}

export interface Link {
  device: string;
  role: string;
  isBond: boolean;
  ports: Port[];
}

export interface Member {
  name: string;
  address: string;
  /** Number from 0 to 6. */
  number: number;
  hasPower: boolean;
  /** Whether LXD on the member answers. */
  isRunning: boolean;
  isEvacuated: boolean;
  roles: readonly string[];
  architecture: string;
  links: Link[];
  failedPools: string[];
}

export type Instance = { -readonly [K in keyof InstanceFacts]: InstanceFacts[K] };

export interface Members {
  isClustered: boolean;
  members: Member[];
  instances: Instance[];
}

export const memberNames = ['amber', 'birch', 'cedar', 'drift', 'ember', 'fjord', 'grove'] as const;
export const instanceNames = ['quail', 'raven', 'stork', 'tapir', 'urial', 'viper', 'whale', 'zebra'] as const;

export const works = ({ hasPower, isRunning }: Member): boolean => hasPower && isRunning;

export function createMembers(dice: Dice): Members {
  const count = dice.is('copies on one host') ? 1 : dice.count(dice.is('stretched pool') ? 4 : 1, memberNames.length);
  const family = dice.oneOf('ipv4', 'ipv6');
  const cabling = createCabling(dice, count);
  // At least two members in each group.
  const isMixed = count >= 4 && dice.isTrue();
  const members = memberNames.slice(0, count).map((name, number): Member => {
    const architecture = isMixed && number > 1 && number < 4 ? 'aarch64' : 'x86_64';
    const address = family === 'ipv4' ? `192.0.2.${10 + number}` : `2001:db8::${10 + number}`;
    return {
      name,
      address,
      number,
      hasPower: true,
      isRunning: true,
      isEvacuated: false,
      failedPools: [],
      roles: rolesOf(number, count),
      links: cabling(number),
      architecture,
    };
  });
  const instances = instanceNames
    .slice(0, dice.count(0, instanceNames.length))
    .map((name, number) => createInstance(dice, name, number, members));
  return { isClustered: count > 1 || dice.isTrue(), members, instances };
}

/** LXD has three voters, or one with fewer than three members. */
const rolesOf = (number: number, count: number): readonly string[] => {
  if (number === 0) return ['database-leader', 'database'];
  return number < 3 && count >= 3 ? ['database'] : number < 5 ? ['database-standby'] : [];
};

function createCabling(dice: Dice, count: number): (number: number) => Link[] {
  const isSpread = dice.is('bond across switches');
  const legs = isSpread || dice.isTrue() ? 2 : 1;
  const hasMesh = count > 1 && count < 4 && dice.isTrue();
  const uplink = dice.oneOf('uplink', 'wan0', 'br-ext');
  return (number) => [
    {
      device: legs === 1 ? 'eno1' : uplink,
      role: 'uplink',
      isBond: legs > 1,
      ports: Array.from({ length: legs }, (_, leg) => createPort(number, `eno${leg + 1}`, isSpread ? leg : 0)),
    },
    ...Array.from({ length: hasMesh ? count - 1 : 0 }, (_, peer) => ({
      device: `mesh${peer}`,
      role: 'mesh',
      isBond: false,
      ports: [createPort(number, `mesh${peer}`)],
    })),
  ];
}

const createPort = (number: number, device: string, place?: number): Port => ({
  device,
  isUp: true,
  hwaddr: `02:00:00:0${number}:00:${Buffer.from(device.slice(-1)).toString('hex')}`,
  ...(place === undefined ? {} : { switch: place }),
});

function createInstance(dice: Dice, name: string, number: number, members: readonly Member[]): Instance {
  const member = members[dice.count(0, members.length - 1)] as Member;
  const use = dice.oneOf('always', 'as before', 'not now');
  const isStandby = number === 0 && dice.is('standby project');
  return {
    ...{
      name,
      member: member.name,
      architecture: member.architecture,
      kind: dice.oneOf('container', 'virtual-machine'),
      uuid: `uuid-of-${name}`,
    },
    project: isStandby ? 'standby' : dice.oneOf('default', 'shop'),
    state: use === 'not now' || isStandby ? 'stopped' : 'running',
    ...(use === 'always' || isStandby ? { autostart: true } : {}),
    ...(isStandby ? { startProtected: true as const } : {}),
    lastPowerRunning: use !== 'not now',
    lastUsedAt: NOW_SECONDS - DAY_SECONDS,
    pools: [dice.oneOf('remote', 'local')],
    nics: [{ device: 'eth0', network: 'lan', addresses: [`10.0.0.${10 + number}`], externalRoutes: [] }],
  };
}

/** Facts of LXD about the cluster, its instances and members. */
export function answerOfLxd({ instances, isClustered, members }: Members): Answer<LxdFacts>[] {
  return [
    {
      target: 'cluster',
      facts: {
        clustered: isClustered,
        serverVersion: '5.21.3',
        healingAfterSeconds: 0,
        statesShowMaintenance: false,
        members: members.map((member) => ({
          name: member.name,
          roles: member.roles,
          status: statusOf(member),
          architecture: member.architecture,
          groups: ['default', member.architecture],
          url: `https://${member.address.includes(':') ? `[${member.address}]` : member.address}:8443`,
        })),
        maintenance: [],
        histories: [],
        recentEvents: [],
        stops: [],
        failedPools: [],
        currentOutages: [],
        pastOutages: [],
        pastOutagesSince: NOW_SECONDS - DAY_SECONDS,
        projects: ['default', 'shop', 'standby'].map((name) => ({ name, ownNetworks: false })),
        pools: [
          { name: 'remote', driver: 'ceph', shared: true },
          { name: 'local', driver: 'zfs', shared: false },
        ],
      },
    },
    {
      target: 'instances',
      facts: {
        instances: instances.map((instance) => {
          const isAway = !members.some((member) => member.name === instance.member && works(member));
          return isAway ? { ...instance, state: 'error' } : instance;
        }),
        memoryUsedBytes: instances.map(({ state }) => (state === 'running' ? 2 ** 30 : undefined)),
      },
    },
    ...members.map(answerOfMember),
  ];
}

const statusOf = (member: Member) => (member.isEvacuated ? 'evacuated' : works(member) ? 'online' : 'offline');

const answerOfMember = (member: Member): Answer<LxdFacts> => ({
  target: member.name,
  up: works(member),
  facts: {
    host: { member: member.name, cpus: 16, memoryTotalBytes: 2 ** 37, memoryUsedBytes: 2 ** 34, loadPerCpu: 0.1 },
    boot: { member: member.name, at: NOW_SECONDS - 7 * DAY_SECONDS },
    links: member.links.map((link) => describeLink(link, member)),
    failedPools: member.failedPools.map((name) => ({ name, member: member.name })),
  },
});

function describeLink({ device, isBond, ports, role }: Link, { address, name: member }: Member): LinkFacts {
  const up = ports.filter(({ isUp }) => isUp).length;
  return {
    member,
    device,
    role,
    up: up > 0,
    ...(role === 'uplink' ? { addresses: [`${address}/24`] } : {}),
    ports: ports.map(({ device: port, hwaddr, isUp }) => ({ device: port, hwaddr, up: isUp })),
    ...(isBond ? { bondLegs: ports.length, bondLegsUp: up } : {}),
  };
}

/** Three members tolerate the loss of one. */
export const canLoseOne = (members: readonly Member[]): boolean => members.length >= 3;

const running = (instances: readonly Instance[]) => instances.filter(({ state }) => state === 'running');

export const memberFaults: Faults<Members> = {
  'LXD has stopped on a member': ({ members }, dice) => {
    const member = canLoseOne(members) ? pick(dice, members) : undefined;
    if (member) member.isRunning = false;
    return member && `MemberOffline server.${member.name}`;
  },
  'a member is evacuated': ({ instances, isClustered, members }, dice) => {
    const member = isClustered && members.length > 1 ? pick(dice, members) : undefined;
    if (!member) return undefined;
    member.isEvacuated = true;
    for (const instance of instances.filter((item) => item.member === member.name)) {
      instance.state = 'stopped';
    }
    return `MemberInMaintenance server.${member.name}`;
  },
  'an instance is down': ({ instances }, dice) => {
    const instance = pick(dice, running(instances));
    if (instance) Object.assign(instance, { state: 'stopped', autostart: true });
    return instance && `InstanceDown instance.${instance.project}.${instance.name}`;
  },
  'an instance did not return to its member': ({ instances, members }, dice) => {
    const instance = pick(dice, instances);
    const origin = members.find(({ name }) => name !== instance?.member);
    if (!instance || !origin) return undefined;
    instance.evacuateOrigin = origin.name;
    return `InstanceDisplaced instance.${instance.project}.${instance.name}`;
  },
  'an instance may run on no other member': ({ instances, members }, dice) => {
    const instance = members.length > 1 ? pick(dice, running(instances)) : undefined;
    if (!instance) return undefined;
    Object.assign(instance, { architecture: 'riscv64', pools: ['remote'] });
    return `InstanceWithoutDestination instance.${instance.project}.${instance.name}`;
  },
  'a local storage pool cannot be read': ({ members }, dice) => {
    const member = pick(dice, members);
    member?.failedPools.push('local');
    return member && `StoragePoolUnavailable pool.${member.name}.local`;
  },
  'a leg of a bond has no link': ({ members }, dice) => {
    const member = pick(dice, members);
    const bond = member?.links.find(({ isBond }) => isBond);
    const [port] = bond?.ports ?? [];
    if (!member || !bond || !port) return undefined;
    port.isUp = false;
    return `BondLegLost link.${member.name}.${bond.device}`;
  },
  'a link of the mesh is down': ({ members }, dice) => {
    const member = pick(dice, members);
    const link = member?.links.find(({ role }) => role === 'mesh');
    if (!member || !link) return undefined;
    for (const port of link.ports) port.isUp = false;
    return `MeshLinkDown link.${member.name}.${link.device}`;
  },
};
