import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { App } from '../../../src/app.ts';
import { parseConfig } from '../../../src/config/problems.ts';
import { configSchema } from '../../../src/config/schema.ts';
import { type DemoRack, startDemoRack } from '../../../src/demo/index.ts';
import { sources } from '../../../src/sources/index.ts';
import { createLogger } from '../../../src/telemetry/logger.ts';

let rack: DemoRack;
beforeAll(async () => {
  rack = await startDemoRack();
});
afterAll(() => rack.close());

const listOf = (source: string, key: string) => rack.sources[source]?.[key] as readonly { member: string }[];
const withoutOrilla = (source: string, key: string) => listOf(source, key).filter(({ member }) => member !== 'orilla');

async function read(source: string, keys: object) {
  const selected = {
    lxd: { ...rack.sources['lxd'], timeout: '1m' },
    [source]: { ...rack.sources[source], ...keys, timeout: '1m' },
  };
  const config = parseConfig(configSchema(sources, []), JSON.stringify({ sources: selected }), 'test');
  const app = new App({ config, sources, insights: [], log: createLogger('silent') });
  onTestFinished(() => app.close());
  await app.scrape(app.deadline(120_000));
  const { notVerified, parts, verified } = app.verdict();
  const gaps = notVerified
    .filter((item) => item.source === source)
    .map(({ reason, remedy, subject }) => `${subject}; ${reason}; ${remedy}`);
  return {
    gaps: gaps.filter((text) => /(hardware of|node_exporter on|vSwitch on) orilla/.test(text)),
    parts,
    verified,
  };
}

test.each([
  ['bmc', 'targets'],
  ['node', 'targets'],
  ['ovn', 'vswitches'],
])('a server that %s.%s omits is named, with init as the remedy', async (source, key) => {
  expect((await read(source, {})).gaps).toEqual([]);
  const { gaps } = await read(source, { [key]: withoutOrilla(source, key) });
  expect(gaps).toEqual([expect.stringContaining('rackwatch init')]);
});

test('no sentence about the hardware hides the missing server', async () => {
  const { parts, verified } = await read('bmc', { targets: withoutOrilla('bmc', 'targets') });
  expect(verified?.map(({ text }) => text)).toContain('2 of 2 BMCs answer, but no BMC is read for orilla');
  expect(JSON.stringify(parts)).not.toContain('All hardware is healthy');
});

test('a BMC of the fleet is no gap, and a misspelt member is named', async () => {
  const fleet = {
    modules: { default: rack.sources['bmc']?.['defaults'] },
    members: [{ member: 'orilla', address: '127.0.0.1' }],
  };
  expect((await read('bmc', { targets: withoutOrilla('bmc', 'targets'), fleet })).gaps).toEqual([]);
  const targets = listOf('bmc', 'targets').map((one) => ({ ...one, member: one.member.replace('orilla', 'orila') }));
  expect((await read('bmc', { targets })).gaps).toEqual([expect.stringContaining('correct `member: orila`')]);
});
