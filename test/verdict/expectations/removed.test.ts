import pino from 'pino';
import { expect, test } from 'vitest';
import { listClusterValues } from '../../../src/config/cluster-values.ts';
import { expectationsConfig } from '../../../src/config/expectations.ts';
import { DAY_MS } from '../../../src/engine/units.ts';
import { Expectations } from '../../../src/verdict/expectations/expectations.ts';
import { type ObservedCluster, viewOf } from '../../insights/targets.ts';
import { temporaryFile } from '../../support/temporary.ts';

/** Observes one state a day, each with a new process, and returns what is missing at the end. */
function missingWith(settings: object | undefined, states: readonly ObservedCluster[]): readonly string[] {
  const clusterValues = settings && listClusterValues({ sources: { ...settings }, insights: {} });
  const config = expectationsConfig.parse({ state_file: temporaryFile('state.json') });
  let missing: readonly string[] = [];
  for (const [day, state] of states.entries()) {
    const expectations = new Expectations({ config, writesStateFile: true, log: pino({ level: 'silent' }) });
    const known = expectations.observe({
      facts: viewOf(state),
      targets: [],
      sources: {},
      clusterValues,
      nowMs: (day + 1) * DAY_MS,
    });
    missing = known.missing.map(({ kind, name }) => `${kind} ${name}`);
    expectations.close();
  }
  return missing;
}

const missingAfter = (...states: readonly ObservedCluster[]) => missingWith(undefined, states);

const ceph = (facts: object): ObservedCluster => ({ ceph: [{ facts: { staleReasons: [], ...facts } }] });
const monitors = (names: string) =>
  ceph({ mons: { majority: 2, mons: [...names].map((name) => ({ name, member: name, inQuorum: true })) } });

test('a monitor that was removed from the map is not missing', () => {
  expect(missingAfter(monitors('abc'), monitors('bc'))).toEqual([]);
});

const osds = (ids: string, more: object = {}) => ceph({ osds: [...ids].map((id) => ({ id, member: 'a' })), ...more });

test.each([
  ['was purged', { reservedOsds: [] }, []],
  ['was destroyed, and waits for its disk', { reservedOsds: ['1'] }, ['osd 1']],
  ['only the manager has lost', {}, ['osd 1']],
])('an OSD that %s', (_, facts, missing) => {
  expect(missingAfter(osds('012'), osds('02', facts))).toEqual(missing);
});

test('the socket of a purged OSD is not missing, even if it goes later', () => {
  const sockets = (ids: string) => ({
    reservedOsds: [],
    sockets: [...ids].map((id) => ({ daemon: `osd.${id}`, member: 'a', isSocketUp: true })),
  });
  const states = [osds('012', sockets('012')), osds('02', sockets('012')), osds('02', sockets('0'))];
  expect(missingAfter(...states)).toEqual(['daemon_socket osd.2']);
});

test.each([
  ['ab', ['manager a1']],
  ['b', []],
])('a manager of the member a is gone, and the cluster lists %s', (members, missing) => {
  const state = (listed: string, ...names: string[]) => ({
    ...ceph({ mgrs: names.map((name) => ({ name, member: name[0] })) }),
    lxd: [{ facts: { clustered: true, members: [...listed].map((name) => ({ name, status: 'online' })) } }],
  });
  expect(missingAfter(state('ab', 'a1', 'b1'), state(members, 'b1'))).toEqual(missing);
});

test.each([
  ['eth*', ['link eth1']],
  ['eth0', []],
])('eth1 is gone, and links selects %s', (device, missing) => {
  const links = (...devices: string[]) => ({
    lxd: [{ facts: { links: devices.map((name) => ({ device: name, member: 'a' })) } }],
  });
  expect(missingWith({ lxd: { links: [{ device }] } }, [links('eth0', 'eth1'), links('eth0')])).toEqual(missing);
});

test('an exporter that was removed from the configuration is forgotten with its sockets', () => {
  const exporters = (members: string) =>
    ceph({
      exporters: [...members].map((member) => ({ exporter: `${member}:9926`, member, up: true })),
      sockets: [...members].map((member) => ({ daemon: `mgr.${member}`, member, isSocketUp: true })),
    });
  const settings = { ceph: { managers: [], monitors: [], exporters: [{ origin: 'http://a:9926' }] } };
  expect(missingWith(settings, [exporters('ab'), exporters('a')])).toEqual([]);
});

test.each([
  [[64500], ['bgp_role default transit']],
  [[], []],
])('no peer is a provider any more, and roles.transit is %j', (transit, missing) => {
  const router = (role: string) => {
    const peers = [{ name: 'p', vrf: 'default', role, families: {}, otherFamilies: {} }];
    return { frr: [{ facts: { bgpInstances: [], peers } }] };
  };
  const settings = { frr: { roles: { transit, host: [], internal: [] } } };
  expect(missingWith(settings, [router('transit'), router('other')])).toEqual(missing);
});

test.each([
  ['3', []],
  ['4', ['drive SSD (A)']],
])('the drive in bay 3 is gone, and the BMC lists a new one in bay %s under another id', (bay, missing) => {
  const drive = (id: string, details: object) => {
    const components = [{ kind: 'drive', name: 'SSD', id, health: 'ok', details }];
    return { bmc: [{ facts: { member: 'a', powerOn: true, components } }] };
  };
  expect(
    missingAfter(drive('A', { serial: 'OLD12345', slot: '3' }), drive('B', { serial: 'NEW67890', slot: bay })),
  ).toEqual(missing);
});

test.each([
  ['mgrs', 'manager'],
  ['mdss', 'mds'],
])('only a later daemon on the same host replaces one of the %s', (key, kind) => {
  const daemons = (...names: string[]) => ceph({ [key]: names.map((name) => ({ name, member: name[0] })) });
  expect(missingAfter(daemons('a1', 'b1'), daemons('b1'), daemons('a2', 'b1'))).toEqual([]);
  expect(missingAfter(daemons('a1', 'b1'), daemons('c1', 'b1'))).toEqual([`${kind} a1`]);
  expect(missingAfter(daemons('a1'), daemons('a1', 'a2'), daemons('a2'))).toEqual([`${kind} a1`]);
});

/** The first letter of a chassis is its host. */
function ovn(members: string, ids: readonly string[], configLag = 0): ObservedCluster {
  const chassis = ids.map((id) => ({ chassis: id, member: id[0], encapAddresses: [], configLag }));
  const lxd = { clustered: true, members: [...members].map((name) => ({ name, status: 'online' })) };
  return { ovn: [{ facts: { chassis } }], lxd: [{ facts: lxd }] };
}

test.each([
  ['has a successor on its host', ovn('ab', ['a2', 'b1', 'g1']), []],
  ['was on a removed member', ovn('b', ['b1', 'g1']), []],
  ['has stopped', ovn('ab', ['b1', 'g1']), ['chassis a1']],
  ['has stopped while another member joins', ovn('abc', ['b1', 'c1', 'g1']), ['chassis a1']],
  ['has stopped outside of the cluster', ovn('ab', ['a1', 'b1']), ['chassis g1']],
  ['leaves only a row that confirms nothing', ovn('ab', ['a0', 'b1', 'g1'], 5), ['chassis a1']],
])('a chassis that %s', (_name, state, missing) => {
  expect(missingAfter(ovn('ab', ['a1', 'b1', 'g1']), state)).toEqual(missing);
});
