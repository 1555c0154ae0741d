import { expect, test } from 'vitest';
import { App } from '../../../src/app.ts';
import { parseConfig } from '../../../src/config/problems.ts';
import { configSchema } from '../../../src/config/schema.ts';
import { encode, encodeNumber, encodeText, tags } from '../../../src/demo/switch/ber.ts';
import { type SwitchFacts, switchFacts } from '../../../src/sources/switch/facts.ts';
import { networkSwitch } from '../../../src/sources/switch/index.ts';
import { createLogger } from '../../../src/telemetry/logger.ts';
import { leaf, startAgent } from '../../protocols/snmp/agent.ts';

type Leaf = ReturnType<typeof leaf>;

const number = (oid: string, value: number): Leaf => leaf(oid, encodeNumber(tags.integer, value));
const text = (oid: string, value: string): Leaf => leaf(oid, encodeText(value));
const bytes = (oid: string, ...values: readonly number[]): Leaf => leaf(oid, encode(tags.octets, Buffer.from(values)));

/** An enabled interface of IF-MIB, by default with a link. */
const port = (index: number, name: string, type = 6, status = 1): readonly Leaf[] => [
  text(`1.3.6.1.2.1.2.2.1.2.${index}`, name),
  number(`1.3.6.1.2.1.2.2.1.3.${index}`, type),
  number(`1.3.6.1.2.1.2.2.1.7.${index}`, 1),
  number(`1.3.6.1.2.1.2.2.1.8.${index}`, status),
  text(`1.3.6.1.2.1.31.1.1.1.1.${index}`, name),
];

async function read(leaves: readonly Leaf[]): Promise<Partial<SwitchFacts> & { readonly failed: readonly string[] }> {
  const agent = await startAgent(leaves);
  process.env['SWITCH_COMMUNITY'] = 'public';
  const target = { name: 'sw01', address: '127.0.0.1', port: agent.port, community: { env: 'SWITCH_COMMUNITY' } };
  const config = JSON.stringify({ sources: { switch: { min_age: '0s', targets: [target] } }, scrape_timeout: '5m' });
  const app = new App({
    config: parseConfig(configSchema([networkSwitch]), config, 'test'),
    sources: [networkSwitch],
    insights: [],
    log: createLogger('silent'),
  });
  await app.scrape(app.deadline());
  const [view] = app.facts().of(switchFacts);
  const outcomes = app.views().flatMap(({ lastCycle }) => lastCycle?.outcomes ?? []);
  await Promise.all([app.close(), agent.close()]);
  return { ...view?.facts, failed: outcomes.flatMap(({ collector, failure }) => (failure ? [collector] : [])) };
}

const neighbor = '1.0.8802.1.1.2.1.4.1.1';

test.each<[format: string, id: readonly Leaf[], name: string, port: string, hwaddrs: readonly string[]]>([
  [
    'addresses as bytes',
    [
      ...[number(`${neighbor}.4.0.2.1`, 4), bytes(`${neighbor}.5.0.2.1`, 2, 0, 0, 0, 0, 1)],
      ...[number(`${neighbor}.6.0.2.1`, 3), bytes(`${neighbor}.7.0.2.1`, 2, 0, 0, 0, 0, 17)],
    ],
    ...(['02:00:00:00:00:01', '02:00:00:00:00:11', ['02:00:00:00:00:01', '02:00:00:00:00:11']] as const),
  ],
  [
    'addresses as text',
    [
      ...[number(`${neighbor}.4.0.2.1`, 4), text(`${neighbor}.5.0.2.1`, '02-00-00-00-00-0A')],
      ...[number(`${neighbor}.6.0.2.1`, 3), text(`${neighbor}.7.0.2.1`, '0200.0000.0011')],
    ],
    ...(['02:00:00:00:00:0a', '02:00:00:00:00:11', ['02:00:00:00:00:0a', '02:00:00:00:00:11']] as const),
  ],
  [
    'a telephone with a network address',
    [
      ...[number(`${neighbor}.4.0.2.1`, 5), bytes(`${neighbor}.5.0.2.1`, 1, 10, 0, 0, 9)],
      ...[number(`${neighbor}.6.0.2.1`, 7), text(`${neighbor}.7.0.2.1`, 'Port 1')],
    ],
    ...(['10.0.0.9', 'Port 1', []] as const),
  ],
  [
    'an IPv6 address',
    [
      number(`${neighbor}.4.0.2.1`, 5),
      bytes(`${neighbor}.5.0.2.1`, 2, 0x20, 1, 0xd, 0xb8, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 9),
    ],
    ...(['2001:db8::9', '', []] as const),
  ],
])('LLDP: %s, at the port with this bridge port number', async (_what, id, name, portName, hwaddrs) => {
  const { neighbors } = await read([
    ...[...port(2, 'vlan2', 24), ...port(1001, 'gi1'), ...port(1002, 'gi2')],
    ...[number('1.3.6.1.2.1.17.1.4.1.2.1', 1001), number('1.3.6.1.2.1.17.1.4.1.2.2', 1002)],
    ...id,
  ]);
  expect(neighbors).toEqual([{ ifName: 'gi2', protocol: 'lldp', name, port: portName, hwaddrs }]);
});

test('RouterOS lists LLDP neighbours without their port, which is in MIKROTIK-MIB', async () => {
  const { neighbors } = await read([
    ...[...port(1, 'ether1'), ...port(2, 'sfp-sfpplus1')],
    ...[1, 2].flatMap((index) => [
      text(`${neighbor}.9.${index}`, 'abydos'),
      text(`${neighbor}.7.${index}`, 'eno1'),
      number(`1.3.6.1.4.1.14988.1.1.11.1.1.8.${index}`, index),
    ]),
  ]);
  expect(neighbors?.map(({ ifName }) => ifName)).toEqual(['ether1', 'sfp-sfpplus1']);
});

test.each([
  ['no state', 0],
  ['the state of a port that carries traffic', 0x3c],
])('IEEE8023-LAG-MIB shows the legs of a bundle without LACP, with %s', async (_what, state) => {
  const leg = (index: number) => [
    bytes(`1.2.840.10006.300.43.1.2.1.1.9.${index}`, 0, 0, 0, 0, 0, 0),
    number(`1.2.840.10006.300.43.1.2.1.1.13.${index}`, 801),
    bytes(`1.2.840.10006.300.43.1.2.1.1.21.${index}`, state),
  ];
  const { lagPorts } = await read([
    ...port(5, 'Te5'),
    ...port(6, 'Te6'),
    ...port(801, 'Ag1', 161),
    ...leg(5),
    ...leg(6),
  ]);
  expect(lagPorts).toEqual(['Te5', 'Te6'].map((ifName) => ({ ifName, bundle: 'Ag1', isInSync: true })));
});

test('a leg without a link is not in sync, whatever its last LACP state is', async () => {
  const leg = (index: number) => [
    number(`1.2.840.10006.300.43.1.2.1.1.13.${index}`, 801),
    bytes(`1.2.840.10006.300.43.1.2.1.1.21.${index}`, 0xbc),
    bytes(`1.2.840.10006.300.43.1.2.1.1.23.${index}`, 0xbc),
  ];
  const ports = [...port(5, 'Te5'), ...port(6, 'Te6', 6, 2), ...port(801, 'Ag1', 161)];
  const { lagPorts } = await read([...ports, ...leg(5), ...leg(6)]);
  expect(lagPorts?.map(({ isInSync }) => isInSync)).toEqual([true, false]);
});

test('a bundle that does not exist has no ports, although the agent lists all ports there', async () => {
  const legs = [5, 6].flatMap((index) => [
    bytes(`1.2.840.10006.300.43.1.2.1.1.9.${index}`, 0, 0, 0, 0, 0, 0),
    number(`1.2.840.10006.300.43.1.2.1.1.13.${index}`, 1_879_081_088),
    bytes(`1.2.840.10006.300.43.1.2.1.1.21.${index}`, 0x70),
  ]);
  expect((await read([...port(5, 'Port5'), ...port(6, 'Port6'), ...legs])).lagPorts).toEqual([]);
});

test('without IEEE8023-LAG-MIB, the legs of a bundle are read from ifStackTable', async () => {
  const stacked = ['0.1000', '1000.5', '1000.6', '5.0'].map((pair) => number(`1.3.6.1.2.1.31.1.2.1.3.${pair}`, 1));
  const { lagPorts } = await read([
    ...[...port(5, 'Ethernet5'), ...port(6, 'Ethernet6'), ...port(1000, 'Port-Channel1', 161)],
    ...stacked,
  ]);
  expect(lagPorts).toEqual(
    ['Ethernet5', 'Ethernet6'].map((ifName) => ({ ifName, bundle: 'Port-Channel1', isInSync: true })),
  );
});

test('a management port without a row in ifXTable is not an error of the agent', async () => {
  const management = port(268435456, 'eth0').filter(({ oid }) => oid[6] !== 31);
  const { failed, ports } = await read([...port(1, '1/1/1'), ...management]);
  expect(ports?.map(({ ifName }) => ifName)).toEqual(['1/1/1', 'eth0']);
  expect(failed).toEqual([]);
});

test('an agent that numbers ifXTable differently from ifTable is read without an error', async () => {
  const names = [1, 2].map((index) =>
    text(`1.3.6.1.2.1.31.1.1.1.1.${1_000_000 + index}`, `GigabitEthernet 1/${index}`),
  );
  const ports = [...port(1, 'Port1'), ...port(2, 'Port2')].filter(({ oid }) => oid[6] !== 31);
  const { failed, ports: found } = await read([...ports, ...names]);
  expect(found?.map(({ ifName }) => ifName)).toEqual(['Port1', 'Port2']);
  expect(failed).toEqual([]);
});
