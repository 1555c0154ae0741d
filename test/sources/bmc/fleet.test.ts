import pino from 'pino';
import { afterAll, beforeAll, expect, test, vi } from 'vitest';
import { configuredSources } from '../../../src/config/load.ts';
import { parseConfig } from '../../../src/config/problems.ts';
import { configSchema } from '../../../src/config/schema.ts';
import { type SimulatedBmcs, startBmcs } from '../../../src/demo/bmc/index.ts';
import { systemClock } from '../../../src/engine/clock.ts';
import { codeOf } from '../../../src/engine/errors.ts';
import type { TargetSpec } from '../../../src/engine/source.ts';
import { TargetPool } from '../../../src/engine/target-pool.ts';
import { expose } from '../../../src/engine/text/exposition.ts';
import { bmcConfig } from '../../../src/sources/bmc/config.ts';
import { ProbedBmcs } from '../../../src/sources/bmc/fleet.ts';
import { bmc } from '../../../src/sources/bmc/index.ts';
import type { BmcTarget } from '../../../src/sources/bmc/target.ts';

interface SimulatedConfig {
  readonly targets: readonly { address: string; port?: number; protocol?: string }[];
  readonly defaults: Readonly<Record<string, unknown>>;
}

const allowed = {
  allow: ['127.0.0.0/30', '2001:db8::/64'],
  members: [{ member: 'abydos', address: 'localhost' }],
};

let simulation: SimulatedBmcs;
let pool: TargetPool;

beforeAll(async () => {
  simulation = await startBmcs({ isPowered: () => true });
  const { defaults, targets } = simulation.config as unknown as SimulatedConfig;
  const ipmi = targets.find(({ protocol }) => protocol !== 'redfish');
  pool = openPool({ modules: { default: { ...defaults, port: ipmi?.port } }, ...allowed });
});

afterAll(async () => {
  await pool?.close();
  await simulation?.close();
});

function openPool(fleet: object): TargetPool {
  const parsed = parseConfig(configSchema([bmc]), JSON.stringify({ sources: { bmc: { fleet } } }), 'test.yaml');
  return new TargetPool(configuredSources(parsed, [bmc]), { log: pino({ level: 'silent' }), clock: systemClock });
}

const deadline = () => performance.now() + 30_000;
const errorCode = async (module: string) =>
  codeOf(await pool.probe('bmc', '127.0.0.1', module, deadline()).catch((error: unknown) => error));

test('reads a BMC in an allowed range, with its address as member', async () => {
  const view = await pool.probe('bmc', '127.0.0.1', 'default', deadline());
  expect(view).toMatchObject({ source: 'bmc', target: '127.0.0.1', up: true });
  const page = Buffer.concat(expose(view.snapshot?.texts ?? [])).toString();
  expect(page).toMatch(/^bmc_temperature_celsius\{member="127\.0\.0\.1",sensor="CPU1 Temp",number="1"\} \d+$/m);
});

test('reads a listed BMC with the configured member', async () => {
  const view = await pool.probe('bmc', 'localhost', 'default', deadline());
  const page = Buffer.concat(expose(view.snapshot?.texts ?? [])).toString();
  expect(page).toContain('bmc_up{member="abydos",protocol="ipmi"} 1\n');
});

test.each([
  ...['127.0.0.4', '10.0.2.11', '2001:db9::1', 'bmc.example', '127.1', '::ffff:7f00:4', ''],
  ...['2001:db8::1%lo', '[2001:db8::1%lo]', '::ffff:10.0.0.1', '127.0.0.1%lo', '127.0.0.1:22', 'x@127.0.0.1'],
  '2130706433',
])('creates no client for %j, which is neither a listed name nor a plain address in an allowed range', (address) => {
  const { fleet } = bmcConfig.parse({ fleet: { modules: { default: {} }, ...allowed } });
  // Instead of a real client, so that nothing is sent even if the check fails.
  const openTarget = vi.fn();
  expect(() => new ProbedBmcs(fleet, openTarget).probe(address, 'default')).toThrow(
    expect.objectContaining({ code: 'forbidden' }),
  );
  expect(openTarget).not.toHaveBeenCalled();
});

test('reports an unknown module', async () => {
  expect(await errorCode('other')).toBe('not_found');
});

test('lists the configured BMCs for probing', () => {
  expect(pool.discover('bmc')).toEqual([{ member: 'abydos', address: 'localhost', module: 'default' }]);
});

test.each([
  [{}, 'configure BMCs in targets, or credentials in fleet.modules'],
  [{ modules: { default: {} }, allow: ['10.0.0.0'] }, 'not a range of addresses'],
  [{ modules: { default: {} }, allow: ['10.0.0.0/33'] }, 'not a range of addresses'],
  [{ modules: { default: {} }, members: [{ member: 'a', address: 'b', module: 'c' }] }, 'has an unknown module'],
])('%j is an error', (fleet, message) => {
  expect(() => openPool(fleet)).toThrow(message);
});

test.each(['constructor', '__proto__', 'toString', 'hasOwnProperty'])('%s is not a module', async (module) => {
  expect(await errorCode(module)).toBe('not_found');
});

test('one BMC is one target, in whatever form its address is written', async () => {
  const names = ['127.0.0.1', '::ffff:127.0.0.1', '[::FFFF:7f00:1]'];
  const views = await Promise.all(names.map((name) => pool.probe('bmc', name, 'default', deadline())));
  // The same cycle, so the BMC was read only once.
  expect(new Set(views.map(({ lastCycle }) => lastCycle)).size).toBe(1);
  expect(views.map(({ target }) => target)).toEqual(['127.0.0.1', '127.0.0.1', '127.0.0.1']);
  expect((await pool.probe('bmc', 'LocalHost', 'default', deadline())).target).toBe('localhost');
});

test('a BMC that is probed with two modules keeps the connections of both', () => {
  const modules = { ipmi: {}, redfish: { protocol: 'redfish' } };
  const { fleet } = bmcConfig.parse({ fleet: { modules, members: [{ member: 'a', address: 'a', module: 'ipmi' }] } });
  const close = vi.fn();
  const openTarget = () => ({ name: 'a', client: { bmc: { close } } }) as unknown as TargetSpec<BmcTarget>;
  const probed = new ProbedBmcs(fleet, openTarget);
  const first = probed.probe('a', 'ipmi');
  probed.probe('a', 'redfish');
  expect(probed.probe('a', 'ipmi')).toBe(first);
  expect(close).not.toHaveBeenCalled();
});
