import pino from 'pino';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { startOvn } from '../../../src/demo/ovn/index.ts';
import { instances, networks } from '../../../src/demo/rack.ts';
import { RackState } from '../../../src/demo/state.ts';
import type { SimulatedSystem } from '../../../src/demo/system.ts';
import { runCycle } from '../../../src/engine/cycle.ts';
import { factsView } from '../../../src/engine/insight.ts';
import type { Snapshot } from '../../../src/engine/snapshot.ts';
import { expose } from '../../../src/engine/text/exposition.ts';
import { ovnConfig } from '../../../src/sources/ovn/config.ts';
import { type OvnFacts, ovnFacts } from '../../../src/sources/ovn/facts.ts';
import { ovn } from '../../../src/sources/ovn/index.ts';
import { createClock, type ManualClock } from '../../demo/manual-clock.ts';
import { Page } from '../../support/labs/page.ts';
import { finish, retry, startSimulatedTime, stopSimulatedTime } from '../../support/scenarios/simulated-time.ts';

const log = pino({ enabled: false });
const settings = {
  min_age: 0,
  timeout: 15_000,
  stale_after: 180_000,
  collectors: {},
  members: new Map<string, string>(),
};
let clock: ManualClock;
let state: RackState;
let rack: SimulatedSystem;
let source: ReturnType<typeof ovn.open>;

beforeEach(async () => {
  startSimulatedTime();
  clock = createClock();
  state = new RackState(clock);
  rack = await startOvn(state);
  const config = ovnConfig.parse(rack.config);
  source = ovn.open({ ...config, ...settings }, { log, clock });
});
afterEach(async () => {
  await source.close();
  await rack.close();
  stopSimulatedTime();
});

async function scrape(target = 'ovn'): Promise<{ page: Page; facts: OvnFacts; snapshot: Snapshot }> {
  const spec = source.targets().find(({ name }) => name === target) as ReturnType<typeof source.targets>[number];
  const collectors = ovn.collectors.filter(({ scope }) => scope === spec.scope);
  const snapshot = await finish(runCycle({ source: ovn, spec, settings, log, clock }, collectors));
  const page = new Page(Buffer.concat(expose(snapshot.texts)).toString());
  return { page, facts: snapshot.facts as OvnFacts, snapshot };
}

/** Removes addresses and the selected server, which differ in each run. */
function withoutVariableParts(page: Page): string {
  const { northbound, southbound } = rack.config as Record<'northbound' | 'southbound', string[]>;
  let text = page.text;
  for (const [index, remote] of [...northbound, ...southbound].entries()) {
    text = text.replaceAll(remote.slice('tcp:'.length), `10.0.0.${11 + (index % 3)}:${index < 3 ? 6641 : 6642}`);
  }
  return text.replaceAll(/^ovn_db_feeding\{.*\n/gm, '');
}

test('the page of the simulated rack', async () => {
  const { page, snapshot } = await scrape();
  expect(snapshot.outcomes.flatMap(({ failure }) => failure ?? [])).toEqual([]);
  expect(snapshot.outcomes.map(({ duplicates }) => duplicates)).toEqual(snapshot.outcomes.map(() => 0));
  await expect(withoutVariableParts(page)).toMatchFileSnapshot('golden/ovn.prom');
});

test('the first scrape waits until the databases have been read', async () => {
  const { facts, page } = await scrape();
  expect(page.labelValues('ovn_gateway_unbound', 'network')).toHaveLength(networks.length);
  expect(facts.ports).toHaveLength(63);
  expect(page.find('ovn_db_feeding').filter(({ value }) => value === 1)).toHaveLength(2);
});

test('the facts are complete for insights', async () => {
  const { snapshot } = await scrape();
  const view = { source: 'ovn', target: 'ovn', up: true, snapshot, maxAgeMs: 180_000, errorCounts: new Map() };
  const [target] = factsView([view]).of(ovnFacts);
  expect(Object.keys(target?.facts ?? {}).sort()).toEqual([
    'addressPools',
    'backends',
    'certificates',
    'chassis',
    'databases',
    'failedBackends',
    'gateways',
    'networks',
    'newestConfigAtSeconds',
    'nextHops',
    'northd',
    'northdProgress',
    'ports',
    'raftServers',
    'routers',
    'stalledControllers',
    'virtualServices',
  ]);
  const port = target?.facts.ports?.find(({ member }) => member === 'abydos');
  expect(instances.find(({ uuid }) => uuid === port?.instanceUuid)?.home).toBe('abydos');
});

test('a member loses power', async () => {
  await scrape();
  const network = networks.find((candidate) => state.gatewayOf(candidate) === 'abydos') as (typeof networks)[number];
  const name = `lxd-net${network.id}`;
  const { page: before } = await scrape();
  expect(before.value('ovn_gateway_active', { network: name, member: 'abydos' })).toBe(1);
  state.kill('abydos');
  clock.advance(120_000);
  const page = await retry(async () => {
    const { page: now } = await scrape();
    expect(now.value('ovn_gateway_active', { network: name, member: 'abydos' })).toBe(0);
    expect(now.value('ovn_db_servers_connected', { db: 'northbound' })).toBe(2);
    expect(now.value('ovn_chassis_nb_cfg_lag', { member: 'abydos' })).toBeGreaterThan(0);
    return now;
  });
  expect(page.value('ovn_gateway_unbound', { network: name })).toBe(0);
  expect(page.value('ovn_gateway_on_preferred_chassis', { network: name })).toBe(0);
  expect(page.value('ovn_gateway_moves_total', { network: name })).toBe(1);
  expect(page.find('ovn_hv_delay_seconds')).toEqual([]);
  const countUpPorts = (scraped: Page) =>
    scraped.find('ovn_network_ports', { state: 'up' }).reduce((sum, { value }) => sum + value, 0);
  expect(countUpPorts(page)).toBe(countUpPorts(before));
});

test('two members lose power: the content of the databases is not exposed', async () => {
  await scrape();
  state.kill('abydos');
  state.kill('langara');
  const { page } = await retry(async () => {
    const now = await scrape();
    expect(now.page.value('ovn_db_servers_connected', { db: 'southbound' })).toBe(0);
    return now;
  });
  expect(page.find('ovn_db_up').filter(({ value }) => value === 1)).toHaveLength(2);
  expect(page.find('ovn_gateway_unbound')).toEqual([]);
});

test('both ends report an interrupted tunnel, with the names of the members', async () => {
  const tunnels = async (member: string) =>
    (await scrape(member)).facts.tunnels.map(({ peer, up }) => `${peer} ${up ? 'up' : 'down'}`);
  expect(await tunnels('langara')).toEqual(['abydos up', 'orilla up']);
  state.faults.cutTunnels.add('langara/orilla');
  await retry(async () => {
    expect(await tunnels('langara')).toEqual(['abydos up', 'orilla down']);
    expect(await tunnels('orilla')).toEqual(['abydos up', 'langara down']);
    expect(await tunnels('abydos')).toEqual(['langara up', 'orilla up']);
  });
});

test("the page of a member's Open vSwitch", async () => {
  const { page, snapshot } = await scrape('abydos');
  expect(snapshot.outcomes.flatMap(({ failure }) => failure ?? [])).toEqual([]);
  const uplink = { member: 'abydos', interface: 'enp3s0f1' };
  expect(page.value('ovn_vswitch_interface_up', uplink)).toBe(1);
  expect(page.value('ovn_vswitch_interface_errors_total', { ...uplink, direction: 'sent' })).toBe(0);
  expect(page.find('ovn_vswitch_interface_errors_total').map(({ labels }) => labels.interface)).toEqual([
    'enp3s0f1',
    'enp3s0f1',
  ]);
  expect(page.value('ovn_vswitch_interfaces_failed', { member: 'abydos' })).toBe(0);
});

test('the ports and gateways of an evacuated member move', async () => {
  await scrape();
  state.evacuate('orilla');
  clock.advance(600_000);
  await retry(async () => {
    const { facts } = await scrape();
    expect(facts.ports.filter(({ member }) => member === 'orilla')).toEqual([]);
    expect(facts.gateways.filter(({ active }) => active?.member === 'orilla')).toEqual([]);
  });
});

test('with only the southbound servers, the most important data is exposed', async () => {
  await source.close();
  const config = ovnConfig.parse({ southbound: (rack.config as { southbound: string[] }).southbound });
  source = ovn.open({ ...config, ...settings }, { log, clock });
  const { page, snapshot } = await scrape();
  expect(snapshot.outcomes.flatMap(({ failure }) => failure ?? [])).toEqual([]);
  const families = new Set(page.samples.map(({ name }) => name));
  for (const family of [
    'ovn_gateway_unbound',
    'ovn_network_ports',
    'ovn_chassis_nb_cfg_lag',
    'ovn_service_monitor_state',
  ]) {
    expect(families).toContain(family);
  }
  expect(families).not.toContain('ovn_nb_cfg');
});
