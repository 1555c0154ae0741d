import { expect, test } from 'vitest';
import { findingsOf } from '../judging.ts';

const vswitch = (more: object) => ({
  ovn: [{ target: 'm1', facts: { vswitch: { member: 'm1', failedInterfaces: [], uplinks: [], ...more } } }],
});
const found = (observed: Parameters<typeof findingsOf>[0], nowMs = 0) =>
  findingsOf(observed, { nowMs }).map(({ check, thing }) => `${check} ${thing}`);

test('faults of the Open vSwitch of a member', () => {
  expect(found(vswitch({ controller: 'connected', connectionsRatio: 0.5 }))).toEqual([]);
  expect(found(vswitch({ controller: 'disconnected' }))).toEqual(['OvnControllerCutOff controller.m1']);
  expect(found(vswitch({ connectionsRatio: 0.95 }))).toEqual(['ConnectionsNearlyFull connections.m1']);
  const failedInterfaces = [{ name: 'fast40', error: 'Device or resource busy' }];
  expect(found(vswitch({ failedInterfaces }))).toEqual(['OvnVswitchPortFailed link.m1.fast40']);
});

test('a chassis with the tunnel address of a member blocks its registration', () => {
  const own = { systemId: 'new', encapAddresses: ['10.0.0.1'], instancePorts: 1 };
  const judge = (ids: readonly string[], address: string, ...others: readonly object[]) => {
    const chassis = ids.map((id) => ({ chassis: id, member: 'm1', encapAddresses: [address] }));
    const ovn = [{ facts: { chassis } }, ...vswitch(own).ovn, ...others.map((facts) => ({ target: 'm2', facts }))];
    return findingsOf({ ovn }).filter(({ check }) => check === 'OvnControllerCutOff');
  };
  expect(judge(['old'], '10.0.0.1')).toMatchObject([
    {
      state: 'broken',
      text: expect.stringContaining('the chassis old'),
      hint: expect.stringMatching(/chassis-del old$/),
    },
  ]);
  const [ofLiveHost] = judge(
    ['old'],
    '10.0.0.1',
    ...vswitch({ member: 'm2', systemId: 'old' }).ovn.map(({ facts }) => facts),
  );
  expect([ofLiveHost?.text, ofLiveHost?.hint]).toEqual([expect.stringContaining('m2 has its tunnel'), undefined]);
  expect(judge(['new'], '10.0.0.1')).toEqual([]);
  expect(judge(['old'], '10.0.0.2')).toEqual([]);
  expect(judge(['override'], '10.0.0.1', { tunnels: [{ member: 'm1', peer: 'm2', up: true }] })).toEqual([]);
});

test('a network whose gateway is on a member without an uplink', () => {
  const gateways = [
    { network: 'lxd-net5', logicalPort: 'cr-x', active: { chassis: 'c1', member: 'm1' }, candidates: [] },
  ];
  const uplinks = (...works: boolean[]) => [
    {
      physicalNetwork: 'uplink',
      bridge: 'br',
      ports: works.map((isWorking, i) => ({ name: `eth${i}`, works: isWorking })),
    },
  ];
  const findings = (...works: boolean[]) => {
    const { ovn } = vswitch({ uplinks: uplinks(...works) });
    return findingsOf({ ovn: [{ facts: { gateways } }, ...ovn] }).map(({ state, text }) => `${state}: ${text}`);
  };
  expect(findings(true, false)).toEqual([]);
  expect(findings(false, false)).toEqual(['broken: lxd-net5 has no external access: no link at eth0 and eth1 of m1']);
  // A bridge without ports may be routed by the host.
  expect(findings()).toEqual([]);
  // Other members show that the uplink has ports.
  const withOther = (localUplinks: readonly object[]) => {
    const others = vswitch({ member: 'm2', uplinks: uplinks(true) }).ovn.map((target) => ({ ...target, target: 'm2' }));
    const { ovn } = vswitch({ uplinks: localUplinks });
    return findingsOf({ ovn: [{ facts: { gateways } }, ...ovn, ...others] }).map(({ text }) => text);
  };
  expect(withOther(uplinks(true))).toEqual([]);
  expect(withOther(uplinks())).toEqual(['lxd-net5 has no external access: no uplink port on m1']);
  expect(withOther([])).toEqual(['lxd-net5 has no external access: no uplink port on m1']);
});

test('ovn-northd is stuck after a minute without progress', () => {
  const ovn = [{ facts: { northdStalledSinceMs: 1000 } }];
  expect(found({ ovn }, 30_000)).toEqual([]);
  expect(found({ ovn }, 62_000)).toEqual(['OvnNorthdStuck northd.active']);
});

test.each([
  ['active', true, undefined],
  ['standby', false, 'is not connected to both databases'],
  ['paused', true, 'is paused'],
  ['silent', false, 'does not answer'],
])('the local ovn-northd is %s, connected: %s', (status, connected, predicate) => {
  expect(findingsOf({ ovn: [{ facts: { northd: { status, connected } } }] }).map(({ text }) => text)).toEqual(
    predicate === undefined ? [] : [`the ovn-northd on the host of rackwatch ${predicate}`],
  );
});

test('the only chassis is behind if it has not confirmed the newest configuration for 15 seconds', () => {
  const chassis = [{ chassis: 'c1', member: 'm1', encapAddresses: [], configLag: 1, confirmedAtSeconds: 5 }];
  const ovn = [{ facts: { chassis, newestConfigAtSeconds: 100 } }];
  expect(found({ ovn }, 110_000)).toEqual([]);
  expect(found({ ovn }, 120_000)).toEqual(['OvnChassisBehind controller.m1']);
  expect(found({ ovn: [{ facts: { chassis } }] }, 120_000)).toEqual([]);
});

const peer = { vrf: 'default', name: '192.0.2.1', role: 'transit', established: true, otherFamilies: {} };
const router = (facts: object) => ({ frr: [{ target: 'r1', facts }] });

test('a session without any route is a fault, and so is one that lost an address family', () => {
  expect(found(router({ peers: [{ ...peer, families: { ipv4: true } }] }))).toEqual([]);
  expect(found(router({ peers: [{ ...peer, families: { ipv4: true }, withoutPolicy: ['ipv4/unicast'] }] }))).toEqual([
    'BgpPolicyMissing session.r1.default.192.0.2.1',
  ]);
  expect(found(router({ peers: [{ ...peer, families: { ipv4: true, ipv6: false } }] }))).toEqual([
    'BgpTransitSessionDown session.r1.default.192.0.2.1',
  ]);
});

test('a BFD session is identified by its interface if its peer has a link-local address', () => {
  const session = { vrf: 'default', peer: 'fe80::aa', interface: 'eth1', name: '', up: false, shutdown: false };
  expect(found(router({ bfdSessions: [session] }))).toEqual(['BfdSessionDown bfd.r1.default.eth1']);
  expect(found(router({ bfdSessions: [{ ...session, shutdown: true }] }))).toEqual([]);
});

test('a chassis that its host no longer uses is reported as information', () => {
  const row = { member: 'm1', hostname: 'm1', encapAddresses: [] };
  const chassis = [
    { ...row, chassis: 'new', configLag: 0 },
    { ...row, chassis: 'old', member: '', stale: true },
  ];
  expect(findingsOf({ ovn: [{ facts: { chassis } }] }).map(({ state, text }) => `${state}: ${text}`)).toEqual([
    'info: the chassis old is a leftover of m1',
  ]);
});

test('reports two hosts with the same system-id', () => {
  const vswitchOf = (member: string, systemId: string) => ({
    target: member,
    facts: { vswitch: { member, systemId, failedInterfaces: [], uplinks: [] } },
  });
  const databases = (writers: readonly string[]) => ({
    facts: { chassis: [{ chassis: 'id-1', member: 'm1', encapAddresses: [], writers }] },
  });
  const texts = (ovn: readonly { readonly facts: object }[]) => findingsOf({ ovn }).map(({ text }) => text);
  expect(texts([databases([]), vswitchOf('m1', 'id-1'), vswitchOf('m2', 'id-2')])).toEqual([]);
  const shared = "m1 and m2 have the same system-id id-1, and overwrite each other's chassis";
  expect(texts([databases([]), vswitchOf('m1', 'id-1'), vswitchOf('m2', 'id-1')])).toEqual([shared]);
  expect(texts([databases(['m1', 'm2'])])).toEqual([shared]);
  expect(texts([databases(['m1', 'm2']), vswitchOf('m1', 'id-1')])).toEqual([shared]);
});

test('next hops that a logical router cannot reach', () => {
  const nextHops = ['up', 'init', 'down', 'admin_down'].map((state) => ({ port: 'lrp', peer: state, state }));
  expect(found({ ovn: [{ facts: { nextHops } }] })).toEqual([
    'OvnNextHopDown bfd.ovn.lrp.init',
    'OvnNextHopDown bfd.ovn.lrp.down',
  ]);
});

test('missing databases explain an ovn-northd without them', () => {
  const northd = { status: 'standby', connected: false };
  const server = { server: 's1', up: true, connected: true };
  const databases = [{ db: 'northbound', servers: [server] }];
  const causes = (facts: object) =>
    findingsOf({ ovn: [{ facts }] }).flatMap(({ check, dependsOn }) =>
      check === 'OvnNorthdCutOff' ? [dependsOn] : [],
    );
  expect(causes({ northd: { ...northd, connected: true }, databases })).toEqual([]);
  expect(causes({ northd, databases })).toEqual([[]]);
  const silent = [{ db: 'northbound', servers: [{ server: 's1', up: false }] }];
  expect(causes({ northd, databases: silent })).toEqual([['northbound.s1']]);
});

test('a network with nearly no free addresses', () => {
  const pools = [
    { network: 'lxd-net4', size: 100, free: 4 },
    { network: 'lxd-net5', size: 100, free: 5 },
    { network: 'lxd-net6', size: 8, free: 0 },
  ];
  expect(found({ ovn: [{ facts: { addressPools: pools } }] })).toEqual(['NetworkAddressesFew network.lxd-net4']);
  const nics = Array.from({ length: 10 }, (_, i) => ({
    device: `eth${i}`,
    network: 'br0',
    addresses: [`10.9.0.${i + 2}`],
    externalRoutes: [],
  }));
  const lxd = (ownNics: readonly object[]) => ({
    members: [{ name: 'm1', status: 'online', roles: [] }],
    projects: [],
    instances: [
      { project: 'default', name: 'a', member: 'm1', kind: 'container', state: 'running', nics: ownNics, pools: [] },
    ],
    networks: [
      {
        project: 'default',
        name: 'br0',
        kind: 'bridge',
        ipv4: { address: '10.9.0.1/28' },
        dhcpRanges: [['10.9.0.2', '10.9.0.11']],
      },
    ],
  });
  const addressFaults = (facts: object) =>
    found({ lxd: [{ facts }] }).filter((line) => line.startsWith('NetworkAddressesFew'));
  expect(addressFaults(lxd(nics.slice(1)))).toEqual([]);
  expect(addressFaults(lxd(nics))).toEqual(['NetworkAddressesFew network.default.br0.m1']);
});
