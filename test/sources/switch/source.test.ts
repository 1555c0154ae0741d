import { readFileSync } from 'node:fs';
import { afterAll, afterEach, beforeAll, describe, expect, test } from 'vitest';
import { App } from '../../../src/app.ts';
import { fingerprintOf } from '../../../src/config/fingerprint.ts';
import { parseConfig } from '../../../src/config/problems.ts';
import { configSchema } from '../../../src/config/schema.ts';
import { findScenario } from '../../../src/demo/scenarios/index.ts';
import { RackState } from '../../../src/demo/state.ts';
import { encodeNumber, encodeText, tags } from '../../../src/demo/switch/ber.ts';
import { startSwitch } from '../../../src/demo/switch/index.ts';
import type { SimulatedSystem } from '../../../src/demo/system.ts';
import { systemClock } from '../../../src/engine/clock.ts';
import { switchConfig } from '../../../src/sources/switch/config.ts';
import { SwitchDevice } from '../../../src/sources/switch/device.ts';
import { switchFacts } from '../../../src/sources/switch/facts.ts';
import { networkSwitch } from '../../../src/sources/switch/index.ts';
import * as mib from '../../../src/sources/switch/mib.ts';
import { createLogger } from '../../../src/telemetry/logger.ts';
import { leaf, startAgent } from '../../protocols/snmp/agent.ts';
import { generousTimeout } from '../../support/eventually.ts';
import { freePort } from '../../support/free-port.ts';
import { Page } from '../../support/labs/page.ts';

const schema = configSchema([networkSwitch]);
const open = (config: object) => {
  const text = JSON.stringify({ sources: { switch: { min_age: '0s', ...config } }, scrape_timeout: '5m' });
  return new App({
    config: parseConfig(schema, text, 'test'),
    sources: [networkSwitch],
    insights: [],
    log: createLogger('silent'),
  });
};

describe('the simulated C3750X', () => {
  const rack = new RackState(systemClock);
  let part: SimulatedSystem;

  /** Reads the switch once, without data from earlier cycles. */
  const read = async (): Promise<Page> => {
    // Tests that expect no response use a short timeout.
    const timeout = rack.faults.silentSwitches.size > 0 ? '2s' : '50s';
    const app = open({ ...part.config, timeout });
    try {
      return new Page(Buffer.concat(await app.scrape(app.deadline())).toString('utf8'));
    } finally {
      await app.close();
    }
  };

  beforeAll(async () => {
    part = await startSwitch(rack);
  });
  afterEach(() => rack.resetAll());
  afterAll(() => part.close());

  test('exposes every port with its role', async () => {
    const page = await read();
    expect(page.find('rackwatch_collector_success').filter(({ value }) => value !== 1)).toEqual([]);
    expect(page.value('switch_up')).toBe(1);
    expect(page.find('ifOperStatus')).toHaveLength(27);
    expect(page.find('switch_port_info', { role: 'bmc' })).toHaveLength(3);
    expect(page.value('switch_lag_member_in_sync', { ifName: 'Gi1/0/6', lag: 'Po3' })).toBe(1);
    expect(page.find('switch_neighbor_info', { ifName: 'Gi1/0/4' })[0]?.labels).toMatchObject({
      neighbor: 'langara.example.net',
      neighbor_port: 'eno2',
      protocol: 'lldp',
    });
    expect(page.value('switch_info', { system_name: 'sw01.example.net', version: '15.2(4)E10' })).toBe(1);
    expect(page.types.get('ifHCInOctets')).toBe('counter');
    // It is a single switch, so there is no ring.
    expect(page.find('cswRingRedundant')).toEqual([]);
  });

  test.each<[scenario: string, family: string, labels: Record<string, string>, value: number]>([
    ['switch-silent', 'switch_up', {}, 0],
    ['wan-port-down', 'ifOperStatus', { ifName: 'Gi1/0/23' }, 2],
    ['switch-leg-unbundled', 'switch_lag_member_in_sync', { ifName: 'Gi1/0/2', lag: 'Po1' }, 0],
    ['port-err-disabled', 'cErrDisableIfStatusCause', { ifName: 'Gi1/0/9' }, 2],
    ['half-duplex', 'dot3StatsDuplexStatus', { ifName: 'Gi1/0/7' }, 2],
    ['cable-swapped', 'switch_neighbor_info', { ifName: 'Gi1/0/4', neighbor: 'orilla.example.net' }, 1],
    ['switch-supply-fails', 'ciscoEnvMonSupplyState', { ciscoEnvMonSupplyStatusDescr: 'Sw1, PS2' }, 6],
    [
      'switch-supply-fails',
      'cefcFRUPowerOperStatus',
      { cefcFRUPowerOperStatus: 'failed', entPhysicalName: 'Switch 1 - Power Supply 1' },
      1,
    ],
    ['switch-too-warm', 'ciscoEnvMonTemperatureState', { ciscoEnvMonTemperatureStatusDescr: 'SW#1, Sensor#1' }, 2],
    ['stack-ring-open', 'cswRingRedundant', {}, 2],
  ])('%s: %s %j is %d', async (name, family, labels, value) => {
    findScenario(name).steps[0]?.act(rack);
    expect((await read()).value(family, labels)).toBe(value);
  });
});

describe('an interface table', () => {
  const { ifHCInOctets, ifName, ifOperStatus, ifType } = mib.interfaceColumns;
  const number = (value: number) => encodeNumber(tags.integer, value);

  test('that ends early is reported, and interfaces that are not ports can lack counters', async () => {
    const rows = [1, 2, 3, 4, 5].flatMap((index) => [
      leaf(`${ifName}.${index}`, encodeText(`Gi${index}`)),
      leaf(`${ifType}.${index}`, number(index === 5 ? 1 : 6)),
      ...(index <= 2 ? [leaf(`${ifHCInOctets}.${index}`, encodeNumber(tags.counter64, 7))] : []),
      ...(index <= 4 ? [leaf(`${ifOperStatus}.${index}`, number(1))] : []),
    ]);
    const lost = [3, 4].map((index) => leaf(`${ifHCInOctets}.${index}`, encodeNumber(tags.counter64, 7)));
    // Only the walk loses the values.
    const [short, whole] = [await startAgent(rows), await startAgent([...rows, ...lost])];
    const snmp = { walk: short.client.walk.bind(short.client), get: whole.client.get.bind(whole.client) };
    const { missingRowCounts } = await new SwitchDevice('sw01', snmp as never).interfaces(generousTimeout());
    await Promise.all([short.close(), whole.close()]);
    expect([...missingRowCounts].filter(([, count]) => count > 0)).toEqual([['ifHCInOctets', 2]]);
  });

  test('with a repeated name has both ports', async () => {
    const names = ['port', 'port', ''].map((name, index) => leaf(`${ifName}.${index + 7}`, encodeText(name)));
    const agent = await startAgent(names);
    const { all } = await new SwitchDevice('sw01', agent.client).interfaces(generousTimeout());
    await agent.close();
    expect(all.map((port) => port.ifName)).toEqual(['port', 'port #8', '#9']);
  });
});

test('a channel without a protocol has its legs, and a port that refers to itself has none', async () => {
  const { ifName, ifOperStatus } = mib.interfaceColumns;
  const port = (index: number, channel: number, status: number) => [
    leaf(`${ifName}.${index}`, encodeText(index > 100 ? 'Po1' : `Gi${index}`)),
    leaf(`${ifOperStatus}.${index}`, encodeNumber(tags.integer, status)),
    leaf(`${mib.lagColumns.pagpGroupIfIndex}.${index}`, encodeNumber(tags.integer, channel)),
  ];
  const agent = await startAgent([...port(1, 101, 1), ...port(2, 101, 2), ...port(3, 3, 1), ...port(101, 0, 1)]);
  process.env['SWITCH_COMMUNITY'] = 'public';
  const target = { name: 'sw01', address: '127.0.0.1', port: agent.port, community: { env: 'SWITCH_COMMUNITY' } };
  const app = open({ targets: [target], collectors: { lags: true } });
  const page = new Page(Buffer.concat(await app.scrape(app.deadline())).toString('utf8'));
  await Promise.all([app.close(), agent.close()]);
  const legs = page
    .find('switch_lag_member_in_sync')
    .map(({ labels, value }) => [labels['ifName'], labels['lag'], value]);
  expect(legs).toEqual([
    ['Gi1', 'Po1', 1],
    ['Gi2', 'Po1', 0],
  ]);
});

test.each([
  ['c95xx Stack', 4, 2],
  ['Virtual Stack', 4, undefined],
  // 9 is provisioned, and 11 removed.
  ['c3750x Stack', 9, undefined],
  ['c3750x Stack', 11, 2],
])('the ring of "%s", whose second switch has the state %d, is %s', async (name, secondState, ring) => {
  const { cswSwitchState, number } = mib.stackColumns;
  const member = (index: number, state = 4) => [
    leaf(`${number}.${index}000`, encodeNumber(tags.integer, index)),
    leaf(`${cswSwitchState}.${index}000`, encodeNumber(tags.integer, state)),
  ];
  const stack = [
    leaf(`${mib.entityColumns.name}.1`, encodeText(name)),
    leaf(mib.cswRingRedundant, encodeNumber(tags.integer, 2)),
  ];
  const agent = await startAgent([...stack, ...member(1), ...member(2, secondState)]);
  process.env['SWITCH_COMMUNITY'] = 'public';
  const target = { name: 'sw01', address: '127.0.0.1', port: agent.port, community: { env: 'SWITCH_COMMUNITY' } };
  const app = open({ targets: [target] });
  const page = new Page(Buffer.concat(await app.scrape(app.deadline())).toString('utf8'));
  await Promise.all([app.close(), agent.close()]);
  expect(page.find('cswSwitchState')).toHaveLength(2);
  expect(page.find('cswRingRedundant').map(({ value }) => value)).toEqual(ring === undefined ? [] : [ring]);
});

test('a switch that was not read because its login is unreadable is not reported as down', async () => {
  const port = await freePort();
  const target = { name: 'sw01', address: '127.0.0.1', port, community_file: '/nonexistent/community' };
  const app = open({ targets: [target] });
  const page = new Page(Buffer.concat(await app.scrape(app.deadline())).toString('utf8'));
  await app.close();
  expect(page.find('switch_up')).toEqual([]);
  expect(page.value('rackwatch_collector_success', { collector: 'availability' })).toBe(0);
});

test('a port with an unknown state does not count as a port without a link', async () => {
  const { ifName, ifOperStatus } = mib.interfaceColumns;
  const names = [1, 2, 3].map((index) => leaf(`${ifName}.${index}`, encodeText(`Gi${index}`)));
  const states = [1, 2].map((index) => leaf(`${ifOperStatus}.${index}`, encodeNumber(tags.integer, index)));
  const agent = await startAgent([...names, ...states]);
  process.env['SWITCH_COMMUNITY'] = 'public';
  const target = { name: 'sw01', address: '127.0.0.1', port: agent.port, community: { env: 'SWITCH_COMMUNITY' } };
  const app = open({ targets: [target] });
  await app.scrape(app.deadline());
  const [view] = app.facts().of(switchFacts);
  await Promise.all([app.close(), agent.close()]);
  expect(view?.facts.ports?.map(({ ifName: name, isUp }) => [name, isUp])).toEqual([
    ['Gi1', true],
    ['Gi2', false],
  ]);
});

test('a short column is only truncated if the agent has the missing values, or a port has lost its state', async () => {
  const { ifAlias, ifName, ifOperStatus } = mib.interfaceColumns;
  const first = { ifName: 'Gi1', ifAlias: 'wan', ifOperStatus: 1 };
  let second: object = { ifName: 'Gi2' };
  let existing = [`${ifName}.2`];
  const snmp = {
    walk: async () => new Map(Object.entries({ 1: first, 2: second })),
    get: async (oids: readonly string[]) => oids.map((oid) => (existing.includes(oid) ? 1 : undefined)),
  };
  const device = new SwitchDevice('sw01', snmp as never);
  const truncated = async () =>
    [...(await device.interfaces(generousTimeout())).missingRowCounts].filter(([, count]) => count > 0);
  expect(await truncated()).toEqual([]);
  existing = [`${ifAlias}.2`, `${ifOperStatus}.2`];
  second = { ifName: 'Gi2', ifOperStatus: 1 };
  expect(await truncated()).toEqual([['ifAlias', 1]]);
  existing = [];
  second = { ifName: 'Gi2' };
  expect(await truncated()).toEqual([['ifOperStatus', 1]]);
});

test('DES is refused with the reason', () => {
  const target = { name: 'sw01', address: 'h', user: 'u', password: { env: 'P' }, privacy: 'des' };
  expect(() => open({ targets: [target] })).toThrow(/privacy.*DES is insecure, and Node can't use it/);
});

test('a changed role is a new configuration, and is exposed as written', () => {
  const configured = (roles: object) =>
    switchConfig.parse({ targets: [{ name: 'sw01', address: 'h', community: { env: 'C' } }], ...roles });
  const [config, changed] = ['^edge', '^core'].map((edge) => configured({ roles: { edge } }));
  expect(fingerprintOf({ config })).not.toBe(fingerprintOf({ config: changed }));
  expect(JSON.parse(JSON.stringify(config)).roles).toEqual({ edge: '^edge' });
  expect(configured({}).roles['wan']?.test('WAN provider')).toBe(true);
});

test('the view in the manual covers all tables that are read', () => {
  const manual = readFileSync(new URL('../../../docs/systems/switch.md', import.meta.url), 'utf8');
  const view = [...manual.matchAll(/^snmp-server view \w+ ([\d.]+) included$/gm)].map(([, name]) => `${name}.`);
  const names = Object.values(mib).flatMap((oids) => (typeof oids === 'string' ? [oids] : Object.values<string>(oids)));
  expect(names.length).toBeGreaterThan(40);
  expect(names.filter((name) => !view.some((part) => `${name}.`.startsWith(part)))).toEqual([]);
});

test.each([
  [{ user: 'monitor' }, /password_file or password is required/],
  [{}, /either user, or community_file or community, is required/],
  [{ user: 'monitor', password: { env: 'P' }, community: { env: 'C' } }, /not both/],
])('rejects a login with %j', (login, problem) => {
  expect(() => open({ targets: [{ name: 'sw01', address: '192.0.2.1', ...login }] })).toThrow(problem);
});
