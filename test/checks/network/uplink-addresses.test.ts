import { expect, test } from 'vitest';
import type { ListedNetwork } from '../../../src/protocols/lxd/network-list.ts';
import { readNetworkFacts } from '../../../src/sources/lxd/collectors/network-facts.ts';
import { watch } from '../../verdict/assessing.ts';
import { lxd } from '../../verdict/small-cluster.ts';

function ovn(name: string, ipv4: string, ipv6 = '', uplink = 'UPLINK') {
  const config = { network: uplink, 'volatile.network.ipv4.address': ipv4, 'volatile.network.ipv6.address': ipv6 };
  const listed = { failures: new Map(), project: 'default', network: { name, type: 'ovn', config } };
  return readNetworkFacts(listed as unknown as ListedNetwork);
}

const first = ovn('one', '198.51.100.10', '2001:db8::10');

function verdictWith(second: object) {
  const read = watch();
  read(lxd({ networks: [first] }));
  return read(lxd({ networks: [first, second] }));
}

test.each([
  ['198.51.100.10', ovn('two', '198.51.100.10', '2001:db8::11')],
  ['2001:db8::10', ovn('two', '198.51.100.11', '2001:db8:0::10')],
  ['198.51.100.10 and 2001:db8::10', ovn('two', '198.51.100.10', '2001:db8::10')],
])('two OVN networks with the uplink address %s are one incident', (addresses, second) => {
  const { incidents, sentence } = verdictWith(second);
  expect(sentence).toMatch(/^Broken: the networks default\/one and default\/two have the same uplink address/);
  expect(incidents.map(({ cause }) => cause.text)).toEqual([
    `the network default/one has the same uplink address as default/two (${addresses})`,
  ]);
});

test.each([
  ['other addresses', ovn('two', '198.51.100.11', '2001:db8::11')],
  ['another uplink', ovn('two', '198.51.100.10', '', 'OTHER')],
  ['no uplink', ovn('two', '198.51.100.10', '', 'none')],
])('a network with %s is no fault', (_, second) => {
  expect(verdictWith(second).incidents).toEqual([]);
});
