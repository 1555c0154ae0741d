import { expect, test } from 'vitest';
import {
  bridge,
  dns,
  family,
  healthy,
  host,
  instance,
  lxdOf,
  network,
  type PathSpec,
  path,
  strays,
  uplink,
} from './audited.ts';

const provider = { name: '192.0.2.1', role: 'transit' };
const toNobody = { ...path('172.17.0.250'), peer: host.name };

test.each<[string, string, PathSpec, boolean, object?]>([
  ['without an owner, from a router of LXD', '203.0.113.9/32', healthy, true],
  ['without an owner, from a member', '203.0.113.9/32', path('10.0.0.11'), true],
  ['without an owner, from a peer that is a host', '203.0.113.9/32', path('10.0.0.99'), true],
  ['of an instance, from a host, via an unused address', '203.0.113.53/32', toNobody, true],
  ['without an owner, from a host, via an unused address', '203.0.113.9/32', toNobody, true],
  ['configured, via an unused address', '203.0.113.9/32', toNobody, false, { expect: [{ prefix: '203.0.113.9/32' }] }],
  ["the provider's, which a host passes on", '203.0.113.9/32', { ...path('192.0.2.1'), peer: host.name }, false],
  ["the provider's", '203.0.113.9/32', path('192.0.2.1'), false],
  ['outside of the prefixes that LXD announces', '8.8.8.0/24', healthy, false],
  ['larger than the prefixes that LXD announces', '203.0.112.0/23', healthy, false],
  ['equal to a prefix that LXD announces', '203.0.113.0/24', healthy, true],
  ['in the IPv6 routes', '2001:db8:1ff::1/128', healthy, true],
  ['stale after a restart', '203.0.113.9/32', { ...healthy, stale: true }, false],
  ['unreachable', '203.0.113.9/32', { ...healthy, valid: false }, true],
  ['of an instance, from another router of LXD', '203.0.113.53/32', path('172.17.0.102'), true],
  ['of a stopped instance', '203.0.113.54/32', healthy, true],
  ['of a running instance that other software announces', '203.0.113.53/32', healthy, false, { origins: ['network'] }],
  ['of a stopped instance that other software announces', '203.0.113.54/32', healthy, true, { origins: ['network'] }],
  ['of a frozen instance', '203.0.113.56/32', healthy, false],
  ['of an instance on a silent member', '203.0.113.55/32', healthy, false],
  ['a subnet behind NAT', '10.1.0.0/24', healthy, true],
  ['in a subnet behind NAT', '10.1.0.7/32', healthy, true],
  ['ignored', '203.0.113.9/32', healthy, false, { ignore: ['203.0.113.0/28'] }],
  ['configured', '203.0.113.9/32', healthy, false, { expect: [{ prefix: '203.0.113.9/32' }] }],
  ['no prefix', 'rubbish', healthy, false],
])('a route that is %s: unexpected or not', (_name, prefix, path, isStray, keys = {}) => {
  const more = network('more', { ipv4: family({ nexthop: '172.17.0.102' }) });
  const instances = [
    instance('a', 'running', ['203.0.113.53/32']),
    instance('b', 'stopped', ['203.0.113.54/32']),
    instance('c', 'error', ['203.0.113.55/32']),
    instance('d', 'frozen', ['203.0.113.56/32']),
  ];
  const lines = strays(
    lxdOf([uplink, dns, more], instances),
    { paths: { [prefix]: [path, path] }, peers: [host, provider] },
    keys,
  );
  const line = `unexpected{router="r1",prefix="${prefix}",nexthop="${path.nexthops[0]}"} 1`;
  expect(lines).toEqual(isStray ? [line] : []);
});

test('the address of an instance is not unexpected if Incus announces it', () => {
  const lanOf = (more: object) =>
    bridge('lan', { hasBgpPeers: true, ipv4: family({ address: '10.9.0.1/24', ...more }) });
  const spec = { paths: { '10.9.0.7/32': [path('10.0.0.11')] } };
  expect(strays(lxdOf([lanOf({})]), spec)).toHaveLength(1);
  expect(strays(lxdOf([lanOf({ announcesInstances: true })]), spec)).toEqual([]);
});

test.each([
  ['10.0.0.99', 0],
  ['10.0.0.11', 0],
  ['10.5.0.11', 0],
  ['2001:db8::99', 0],
  ['10.0.0.250', 1],
])('a bridge without a configured next hop is announced via %s: %i unexpected routes', (nexthop, count) => {
  const lan = bridge('lan', { hasBgpPeers: true, ipv4: family({ address: '10.9.0.1/24' }) });
  const lxd = { ...lxdOf([lan]), links: [{ addresses: ['10.5.0.11/24'] }] };
  const paths = { '10.9.0.0/24': [{ ...path(nexthop), peer: host.name }] };
  expect(strays(lxd, { paths, peers: [host] })).toHaveLength(count);
});

test('an unused uplink, and a network with its name in another project, have no effect', () => {
  const spec = { paths: { '203.0.113.9/32': [path('10.0.0.11')] } };
  expect(strays(lxdOf([uplink]), spec)).toEqual([]);
  expect(strays(lxdOf([{ ...uplink, project: 'p' }, dns]), spec)).toEqual([]);
  expect(strays(lxdOf([uplink, dns]), spec)).toHaveLength(1);
});
