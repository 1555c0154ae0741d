import { expect, test } from 'vitest';
import { survival } from '../../../../src/insights/survival.ts';
import { type ObservedCluster, valuesOf } from '../../../insights/targets.ts';

/** Losses that the cluster cannot survive although everything works, as `member resource name`. */
const byDesign = (observed: ObservedCluster): readonly string[] =>
  [...valuesOf(survival, observed).keys()].flatMap((series) => {
    const labels = /^rackwatch_member_loss_by_design_info\{(.*)\}$/.exec(series)?.[1];
    return labels === undefined ? [] : labels.replaceAll(/\w+="([^"]*)"/g, '$1').replaceAll(',', ' ');
  });

const members = (names: string, role = 'database') => ({
  clustered: true,
  members: [...names].map((name, i) => ({
    name,
    url: `https://10.0.0.${i + 1}:8443`,
    status: 'online',
    roles: i === 0 || role ? ['database'] : [],
  })),
});
const lxd = (names: string, role?: string) => [{ target: 'cluster', facts: members(names, role) }];
const ovn = (up: readonly boolean[], model = 'clustered') => {
  const servers = up.map((works, i) => ({ server: `10.0.0.${i + 1}:6641`, up: works, connected: works, model }));
  return [{ facts: { databases: [{ db: 'northbound', servers }] } }];
};
const ceph = (hosts: string, pool: object, isDown = false) => {
  const osds = [...hosts].map((member, id) => ({
    ...{
      id: String(id),
      member,
      deviceClass: 'ssd',
      up: !(isDown && id === 0),
      in: true,
      sizeBytes: 100,
      usedBytes: 1,
    },
  }));
  const pools = [{ name: 'p', failureDomain: 'host', undersizedPgs: 0, inactivePgs: 0, ...pool }];
  return [{ facts: { staleReasons: [], osds, pools } }];
};
const available = (found: readonly string[]) => found.filter((line) => !line.includes('storage_recovery'));

test.each<[string, ObservedCluster, readonly string[]]>([
  ['one OVN database', { lxd: lxd('abc'), ovn: ovn([true], 'standalone') }, ['a ovn_nb_quorum']],
  ['three OVN databases', { lxd: lxd('abc'), ovn: ovn([true, true, true]) }, []],
  ['three OVN databases, one of which is down', { lxd: lxd('abc'), ovn: ovn([true, true, false]) }, []],
  ['two members with one voter', { lxd: lxd('ab', '') }, ['a lxd_quorum']],
  [
    'more chunks than hosts',
    { ceph: ceph('abc', { redundancy: { kind: 'erasure', data: 4, coding: 2 } }) },
    ['a storage_availability p', 'b storage_availability p', 'c storage_availability p'],
  ],
  ['two copies, both of which are needed', { ceph: ceph('ab', { size: 2, minSize: 2 }) }, ['a', 'b']],
  ['three copies on three hosts, one of which is down', { ceph: ceph('abc', { size: 3, minSize: 2 }, true) }, []],
])('%s', (_name, observed, expected) => {
  const expectedLines = expected.map((line) => (line.length === 1 ? `${line} storage_availability p` : line));
  expect(available(byDesign(observed))).toEqual(expectedLines);
});

const gateway = (network: string, ...places: string[]) => ({
  network,
  logicalPort: network,
  active: { chassis: places[0], member: places[0] },
  candidates: places.map((member) => ({ chassis: member, member })),
});

test('a network with one gateway chassis', () => {
  const gateways = [gateway('n1', 'a'), gateway('n2', 'a', 'b')];
  expect(byDesign({ ovn: [{ facts: { gateways } }] })).toEqual(['a gateways']);
});
