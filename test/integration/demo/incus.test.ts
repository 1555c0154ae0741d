import { afterAll, beforeAll, expect, test } from 'vitest';
import { stringify } from 'yaml';
import { App } from '../../../src/app.ts';
import { parseConfig } from '../../../src/config/problems.ts';
import { configSchema } from '../../../src/config/schema.ts';
import { type DemoRack, startDemoRack } from '../../../src/demo/index.ts';
import { systemClock } from '../../../src/engine/clock.ts';
import { insights } from '../../../src/insights/index.ts';
import { sources } from '../../../src/sources/index.ts';
import { createLogger } from '../../../src/telemetry/logger.ts';
import { eventually } from '../../support/eventually.ts';
import { Page } from '../../support/labs/page.ts';

let rack: DemoRack;
let app: App;

beforeAll(async () => {
  rack = await startDemoRack(systemClock, 1, 'incus');
  const settings = Object.entries(rack.sources).map(([name, source]) => [
    name,
    { ...source, min_age: '0s', timeout: '5m' },
  ]);
  const text = stringify({ sources: Object.fromEntries(settings), insights: rack.insights, scrape_timeout: '5m' });
  const config = parseConfig(configSchema(sources, insights), text, 'demo');
  app = new App({ config, sources, insights, log: createLogger('silent') });
});

afterAll(async () => {
  await app.close();
  await rack.close();
});

const scrape = async (): Promise<Page> => new Page(Buffer.concat(await app.scrape(app.deadline())).toString('utf8'));

test('the simulated Incus has consistent names in all layers', async () => {
  // The databases of OVN may still be loading at the first scrape.
  const page = await eventually(async () => {
    const scraped = await scrape();
    expect(scraped.find('rackwatch_collector_success').filter(({ value }) => value === 0)).toEqual([]);
    return scraped;
  });
  expect(page.find('incus_instance_info')).toHaveLength(63);
  expect(page.labelValues('incus_procs_total', 'name').length).toBeGreaterThan(50);
  expect(page.samples.filter(({ name }) => name.startsWith('lxd_'))).toEqual([]);
  expect(page.labelValues('ovn_network_info', 'network').every((name) => /^incus-net\d+$/.test(name))).toBe(true);
  expect(page.find('rackwatch_instance_placement_info')).toHaveLength(63);
  const joined = page.find('rackwatch_join_coverage_ratio').filter(({ labels }) => /instance/.test(labels.join ?? ''));
  expect(joined.length).toBeGreaterThan(1);
  expect(joined.filter(({ value }) => value !== 1)).toEqual([]);
});

test('the simulated Incus relays the CPU time of its host, which includes that of the instances', async () => {
  const page = await scrape();
  const total = (family: string, isCounted: (mode: string) => boolean) =>
    page
      .find(family, { member: 'abydos' })
      .reduce((sum, { labels, value }) => sum + (isCounted(labels.mode ?? '') ? value : 0), 0);
  const isBusy = (mode: string) => !/idle|iowait/.test(mode);
  expect(total('node_cpu_seconds_total', isBusy)).toBeGreaterThan(total('incus_cpu_seconds_total', isBusy));
  const uptime = page.value('incus_cluster_member_uptime_seconds', { member: 'abydos' }) ?? 0;
  expect(total('node_cpu_seconds_total', () => true) / 48 / uptime).toBeCloseTo(1, 2);
  expect(page.find('node_cpu_seconds_total').filter(({ value }) => value < 0)).toEqual([]);
  expect(page.find('go_goroutines')).toEqual([]);
});

test('the simulated Incus reports that a member is being evacuated', async () => {
  rack.state.evacuate('orilla');
  let page = await scrape();
  const isReported = () => page.value('incus_cluster_member_status', { member: 'orilla', status: 'evacuating' }) === 1;
  for (let i = 0; i < 50 && !isReported(); i++) page = await scrape();
  expect(isReported()).toBe(true);
  expect(page.value('rackwatch_member_maintenance', { member: 'orilla' })).toBe(1);
});
