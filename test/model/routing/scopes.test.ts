import { expect, test } from 'vitest';
import { audit, bridge, expectedOf, instance, lxdOf, network, path, uplink, v4 } from './audited.ts';

const subnet = (number: number) => v4({ address: `10.${number}.0.1/24`, nexthop: `172.17.0.${number}` });
const withPeers = (name: string) => ({ ...uplink, name, hasBgpPeers: true });
const prefixesOf = (lines: readonly string[]) => lines.map((line) => /prefix="(.*?)"/.exec(line)?.[1]);

test.each([
  ['5.21.12', true],
  ['6.9', true],
  ['6.10.0', false],
  ['7.0', false],
])('LXD %s announces networks without peers of their own: %s', (serverVersion, isAnnounced) => {
  const networks = [
    withPeers('UPLINK'),
    network('routed', subnet(1)),
    network('other', { ...subnet(2), uplink: 'OTHER' }),
    bridge('internal', { ...subnet(3), forwards: [{ address: '192.0.2.1' }] }),
  ];
  const lxd = { ...lxdOf(networks, [instance('a', 'running', ['192.0.2.2/32'], 'internal')]), serverVersion };
  const others = ['10.2.0.0/24', '10.3.0.0/24', '192.0.2.1/32', '192.0.2.2/32'];
  expect(prefixesOf(expectedOf(audit(lxd, {})))).toEqual(['10.1.0.0/24', ...(isAnnounced ? others : [])]);
});

const [a1, a2, b] = [1, 2, 3].map((number) => ({ [`10.${number}.0.0/24`]: [path(`172.17.0.${number}`)] }));

test.each<[string, string, object, object, readonly string[]]>([
  ['each has the routes of its uplink', '6.10.3', { ...a1, ...a2 }, { ...b }, []],
  ['one lacks a route of its uplink', '6.10.3', { ...a1 }, { ...b }, ['r1 10.2']],
  ['no router gets the routes of an uplink', '6.10.3', { ...a1, ...a2 }, { ...a1, ...a2 }, ['r1 10.3', 'r2 10.3']],
  ['one has no routes', '6.10.3', { ...a1, ...a2, ...b }, {}, ['r2 10.1', 'r2 10.2', 'r2 10.3']],
  ['both should get all routes', '6.9', { ...a1, ...a2 }, { ...b }, ['r1 10.3', 'r2 10.1', 'r2 10.2']],
])('two uplinks and two routers: %s', (_, serverVersion, first, second, missing) => {
  const networks = [
    ...['A', 'B'].map(withPeers),
    ...['A', 'A', 'B'].map((name, index) => network(`n${index}`, { ...subnet(index + 1), uplink: name })),
  ];
  const lines = audit(
    { ...lxdOf(networks), serverVersion },
    { r1: { paths: { ...first } }, r2: { paths: { ...second } } },
  );
  const matches = lines.map((line) => /^missing\{router="(\w+)",prefix="(10\.\d).* 1$/.exec(line));
  expect(matches.filter((match) => match !== null).map(([, router, prefix]) => `${router} ${prefix}`)).toEqual(missing);
});
