import * as fc from 'fast-check';
import type { ObservedCluster, ObservedTarget } from './targets.ts';

/** Generates facts of healthy and faulty racks with the members a, b, … and optional parts. */
const names = ['a', 'b', 'c', 'd', 'e'];

const ports = { northbound: 6641, southbound: 6642 } as const;
const flag = fc.boolean();
const bytes = fc.integer({ min: 0, max: 200 });
const upToSix = { maxLength: 6 };

const memberFacts = (name: string) =>
  fc.record({
    name: fc.constant(name),
    url: fc.constant(`https://${name}.net:8443`),
    status: fc.constantFrom('online', 'online', 'online', 'evacuated', 'offline', 'blocked'),
    roles: fc.constantFrom(['database'], ['database-leader', 'database'], ['database-standby'], []),
  });

const instanceFacts = (anyMember: fc.Arbitrary<string>) =>
  fc.record({
    project: fc.constant('p'),
    name: fc.string(),
    kind: fc.constantFrom('container', 'virtual-machine'),
    member: anyMember,
    state: fc.constantFrom('running', 'stopped', 'frozen', 'error'),
    lastPowerRunning: flag,
    pools: fc.constantFrom(['remote'], ['remote', 'local']),
    nics: fc.constantFrom([], [{ device: 'eth0', addresses: [], externalRoutes: ['203.0.113.1/32'] }]),
  });

const osdFacts = (anyMember: fc.Arbitrary<string>) =>
  fc.record({
    id: fc.string(),
    member: anyMember,
    deviceClass: fc.constantFrom('hdd', 'ssd'),
    up: flag,
    in: flag,
    sizeBytes: fc.integer({ min: 1, max: 200 }),
    usedBytes: bytes,
  });

const poolFacts = fc.record(
  {
    name: fc.string({ minLength: 1 }),
    redundancy: fc.constantFrom(
      { kind: 'replicated', size: 3 },
      { kind: 'replicated', size: 2 },
      { kind: 'erasure', data: 2, coding: 1 },
    ),
    undersizedPgs: fc.constantFrom(0, 0, 4),
    inactivePgs: fc.constantFrom(0, 0, 0, 1),
    minSize: fc.constantFrom(1, 2),
    deviceClass: fc.constantFrom('hdd', 'ssd'),
    failureDomain: fc.constantFrom('host', 'osd'),
  },
  { requiredKeys: ['name', 'redundancy', 'undersizedPgs', 'inactivePgs'] },
);

const cephFacts = (anyMember: fc.Arbitrary<string>) =>
  fc.record({
    staleReasons: fc.constantFrom([], [], ['no_manager']),
    osds: fc.uniqueArray(osdFacts(anyMember), { maxLength: 12, selector: ({ id }) => id }),
    pools: fc.uniqueArray(poolFacts, { maxLength: 3, selector: ({ name }) => name }),
    filesystems: fc.constantFrom([], ['fs']),
    mdss: fc.array(
      fc.record({
        name: fc.string(),
        member: anyMember,
        filesystem: fc.constantFrom(undefined, 'fs'),
        rank: fc.constantFrom(undefined, 0, 1),
      }),
      upToSix,
    ),
    managers: fc.array(
      fc.record({ manager: anyMember, state: fc.constantFrom('active', 'standby', 'unavailable') }),
      upToSix,
    ),
    mons: fc.record({
      majority: fc.constantFrom(undefined, 2),
      mons: fc.array(
        fc.record({
          name: fc.string(),
          member: anyMember,
          reachable: fc.constantFrom(undefined, true, false),
          inQuorum: fc.constantFrom(undefined, true, false),
        }),
        upToSix,
      ),
    }),
  });

const databaseFacts = (db: keyof typeof ports, members: readonly string[]) =>
  fc.record({
    db: fc.constant(db),
    servers: fc.tuple(
      ...members.map((name) =>
        fc.record({
          server: fc.constant(`${name}.net:${ports[db]}`),
          up: flag,
          connected: flag,
          model: fc.constant('clustered'),
        }),
      ),
    ),
  });

const ovnFacts = (members: readonly string[]) =>
  fc.record({
    databases: fc.tuple(databaseFacts('northbound', members), databaseFacts('southbound', members)),
    northd: fc.record({ status: fc.constantFrom('active', 'standby', 'paused'), connected: flag }),
    chassis: fc.tuple(
      ...members.map((name) =>
        fc.record({
          chassis: fc.constant(name),
          member: fc.constant(name),
          encapAddresses: fc.constant([]),
          configLag: fc.constantFrom(0, 1),
          confirmedAtSeconds: fc.constantFrom(0, 100),
        }),
      ),
    ),
    gateways: fc.uniqueArray(
      fc.record({
        network: fc.constantFrom('n1', 'n2', 'n3'),
        logicalPort: fc.constant('cr'),
        candidates: fc.subarray(members.map((name) => ({ chassis: name, member: name, priority: 1 }))),
      }),
      { maxLength: 3, selector: ({ network }) => network },
    ),
  });

const routerFacts = fc.record({
  vrrp: fc.array(
    fc.record({
      vrid: fc.constant(10),
      afi: fc.constantFrom('ipv4', 'ipv6'),
      interface: fc.constant('uplink'),
      addresses: fc.constantFrom(['192.0.2.1'], ['192.0.2.1', '192.0.2.3']),
      master: flag,
      state: fc.constantFrom('Master', 'Backup', 'Initialize'),
    }),
    upToSix,
  ),
  peers: fc.uniqueArray(
    fc.record({
      name: fc.constantFrom('192.0.2.1', '192.0.2.2'),
      role: fc.constantFrom('transit', 'host'),
      adminDown: flag,
      families: fc.record({ ipv4: flag, ipv6: flag }, { requiredKeys: [] }),
    }),
    { selector: ({ name }) => name },
  ),
});

const hardwareFacts = (member: string) =>
  fc.record({
    member: fc.constant(member),
    powerOn: flag,
    powerSupplies: fc.array(fc.record({ name: fc.string(), isPresent: flag, hasFailed: flag }), upToSix),
    fans: fc.array(fc.record({ name: fc.string(), health: fc.constantFrom('ok', 'critical', 'absent') }), upToSix),
  });

const ownFacts = (member: string) =>
  fc.record({
    host: fc.record({
      member: fc.constant(member),
      cpus: fc.constant(8),
      memoryTotalBytes: fc.constant(200),
      memoryUsedBytes: bytes,
    }),
    links: fc.uniqueArray(
      fc.record({
        member: fc.constant(member),
        device: fc.constantFrom('bond0', 'bond1'),
        role: fc.constantFrom('mesh', 'wan'),
        up: flag,
        ports: fc.tuple(...['eno1', 'eno2'].map((device) => fc.record({ device: fc.constant(device), up: flag }))),
        bondLegs: fc.constant(2),
        bondLegsUp: fc.integer({ min: 0, max: 2 }),
      }),
      { selector: ({ device }) => device },
    ),
  });

const of = (target: string, facts: object, up = true): ObservedTarget => ({ target, facts, up });

/** Facts of a rack with two to five members, and their names. */
export const rackFacts = fc.integer({ min: 2, max: names.length }).chain((count) => {
  const members = names.slice(0, count);
  const anyMember = fc.constantFrom(...members);
  return fc
    .record({
      members: fc.tuple(...members.map(memberFacts)),
      instances: fc.uniqueArray(fc.tuple(instanceFacts(anyMember), fc.option(bytes, { nil: undefined, freq: 20 })), {
        ...upToSix,
        selector: ([{ name }]) => name,
      }),
      own: fc.tuple(...members.map(ownFacts)),
      ceph: cephFacts(anyMember),
      ovn: ovnFacts(members),
      routers: fc.tuple(...members.map(() => routerFacts)),
      hardware: fc.tuple(...members.map(hardwareFacts)),
    })
    .map(
      ({
        ceph,
        hardware,
        instances,
        members: list,
        ovn,
        own,
        routers,
      }): { members: string[]; observed: ObservedCluster } => ({
        members,
        observed: {
          lxd: [
            of('cluster', { clustered: true, members: list, pools: [{ name: 'local', driver: 'zfs', shared: false }] }),
            of('instances', {
              instances: instances.map(([facts]) => facts),
              memoryUsedBytes: instances.map(([, used]) => used),
            }),
            ...own.map((facts, i) => of(members[i] as string, facts)),
          ],
          ceph: [of('ceph', ceph)],
          ovn: [of('ovn', ovn)],
          frr: routers.map((facts, i) => of(members[i] as string, facts)),
          bmc: hardware.map((facts, i) => of(members[i] as string, facts)),
        },
      }),
    );
});

type Item = Record<string, unknown>;

/** Applies a function to the elements of a member. */
const change = (list: unknown, is: (item: Item) => boolean, what: Item): Item[] =>
  (list as Item[]).map((item) => (is(item) ? { ...item, ...what } : item));

/** The same rack after a member has lost its power. Its BMC still answers. */
export function withoutMember(
  { bmc = [], ceph = [], frr = [], lxd = [], ovn = [] }: ObservedCluster,
  member: string,
): ObservedCluster {
  const isOnMember = (item: Item) => item['member'] === member;
  const silence = (target: ObservedTarget): ObservedTarget =>
    target.target === member ? { ...target, up: false } : target;
  return {
    bmc,
    frr: frr.map(silence),
    lxd: lxd
      .map(silence)
      .map(({ facts, ...target }) => ({ ...target, facts: withoutMemberInLxd(facts as Item, member) })),
    ceph: ceph.map(({ facts, ...target }) => ({
      ...target,
      facts: withoutMemberInCeph(facts as Item, member, isOnMember),
    })),
    ovn: ovn.map(({ facts, ...target }) => {
      const databases = ((facts as Item)['databases'] as Item[]).map(({ servers, ...database }) => ({
        ...database,
        servers: change(servers, ({ server }) => String(server).startsWith(`${member}.`), { up: false }),
      }));
      return { ...target, facts: { ...facts, databases } };
    }),
  };
}

function withoutMemberInLxd(facts: Item, member: string): Item {
  const lost = { ...facts };
  if (facts['members']) {
    lost['members'] = change(facts['members'], ({ name }) => name === member, { status: 'offline' });
  }
  if (facts['instances']) {
    lost['instances'] = change(facts['instances'], (item) => item['member'] === member, { state: 'error' });
  }
  return lost;
}

function withoutMemberInCeph(facts: Item, member: string, isOnMember: (item: Item) => boolean): Item {
  const { majority, mons } = facts['mons'] as Item;
  // Unknown members stay unknown.
  const isCounted = (item: Item) => isOnMember(item) && item['inQuorum'] !== undefined;
  return {
    ...facts,
    osds: change(facts['osds'], isOnMember, { up: false }),
    pools: change(facts['pools'], () => true, { undersizedPgs: 9 }),
    mdss: (facts['mdss'] as Item[]).filter((item) => !isOnMember(item)),
    managers: change(facts['managers'], ({ manager }) => manager === member, { state: 'unavailable' }),
    mons: { majority, mons: change(change(mons, isOnMember, { reachable: false }), isCounted, { inQuorum: false }) },
  };
}
