import * as fc from 'fast-check';
import { afterAll, afterEach, beforeAll, expect, test } from 'vitest';
import { buildResources } from '../../../../../src/demo/bmc/redfish-resources.ts';
import { collect } from '../../../../sources/bmc/hardware/redfish-parts.ts';
import { type RedfishFake, startRedfish } from '../../../../support/fakes/bmc/redfish.ts';

let fake: RedfishFake;
beforeAll(async () => {
  fake = await startRedfish({ maxBodyBytes: 1_000_000, cycleMs: 240_000 });
});
afterEach(() => {
  fake.faults.clear();
  // After this time, memory modules and event log are read again.
  fake.clock.time += 300_000;
});
afterAll(() => fake.close());

/** Runs a complete cycle of the source, checks its errors, and returns the page. */
async function cycle() {
  const { failures, text } = await collectCodes();
  // No response of the BMC may cause another error code, such as `internal`.
  expect(failures.filter((code) => !['protocol', 'unsupported', 'too_large', 'connect'].includes(code))).toEqual([]);
  expect(text).not.toMatch(/ (NaN|[+-]Inf)$/m);
  return text;
}

async function collectCodes() {
  const { failures, text } = await collect(fake);
  return { failures: failures.map(({ code }) => code), text };
}

/** All resources that a cycle reads, and the names of their properties. */
async function learn() {
  fake.clock.time += 300_000;
  fake.log.length = 0;
  await cycle();
  const paths = [...new Set(fake.log.map((line) => line.replace(/^GET /, '')))];
  const all = buildResources(fake.board) as Record<string, object>;
  const resources = new Map(
    paths.map((path) => [path, all[path.replace(/\?.*$/, '').replace(/(?<=.)\/$/, '')] ?? {}] as const),
  );
  const words = new Set([...resources.values()].flatMap((resource) => keysOf(resource)));
  return { paths, resources, words: [...words] };
}

const keysOf = (value: unknown): string[] =>
  typeof value === 'object' && value !== null
    ? Object.entries(value).flatMap(([key, each]) => [key, ...keysOf(each)])
    : [];

/** Random JSON with these property names. It contains no 0, so a 0 in the result would be invented. */
const json = (words: readonly string[], paths: readonly string[]) =>
  fc.letrec((tie) => ({
    value: fc.oneof(
      { depthSize: 'small', withCrossShrink: true },
      fc.constantFrom<unknown>(null, true, false, '', '0', 'OK', 'Absent', 'Enabled', 'Percent', 'NaN'),
      fc.constantFrom(1, -273.15, 1e308, 1.7e308, -1.7e308, 5e-324),
      fc.constantFrom(...paths).map((path) => ({ '@odata.id': path })),
      fc.string({ maxLength: 8 }),
      fc.array(tie('value'), { maxLength: 4 }),
      fc.dictionary(fc.oneof(fc.constantFrom(...words), fc.string({ maxLength: 8 })), tie('value'), { maxKeys: 6 }),
    ),
  })).value;

const zeros = (text: string): string[] =>
  text
    .split('\n')
    .filter((line) => /^bmc_(temperature|fan_speed|voltage|power|psu_\w+_power)_?\w*\{.* -?0$/.test(line));

test('a random resource only causes known errors, and no invented values', async () => {
  const { paths, words } = await learn();
  expect(paths.length).toBeGreaterThan(10);
  await fc.assert(
    fc.property(fc.constantFrom(...paths), json(words, paths), async (path, body) => {
      fake.faults.clear();
      fake.clock.time += 300_000;
      fake.faults.set(path, (response) => void response.end(JSON.stringify(body)));
      expect(zeros(await cycle())).toEqual([]);
    }),
    { numRuns: 60 },
  );
});

test('a random property only causes known errors, and no invented values', async () => {
  const { paths, resources, words } = await learn();
  const replaceNth = (value: unknown, position: number, replacement: unknown): unknown => {
    let remaining = position;
    const visit = (each: unknown): unknown => {
      if (remaining-- === 0) return replacement;
      if (Array.isArray(each)) return each.map(visit);
      if (typeof each !== 'object' || each === null) return each;
      return Object.fromEntries(Object.entries(each).map(([key, inner]) => [key, visit(inner)]));
    };
    return visit(value);
  };
  await fc.assert(
    fc.property(fc.constantFrom(...paths), fc.nat(200), json(words, paths), async (path, position, replacement) => {
      fake.faults.clear();
      fake.clock.time += 300_000;
      const body = replaceNth(resources.get(path), position, replacement);
      fake.faults.set(path, (response) => void response.end(JSON.stringify(body)));
      expect(zeros(await cycle())).toEqual([]);
    }),
    { numRuns: 100 },
  );
});

test('a truncated or oversized body has its own error code', async () => {
  const { paths, resources } = await learn();
  await fc.assert(
    fc.property(fc.constantFrom(...paths), fc.nat(100), fc.boolean(), async (path, percent, isHuge) => {
      fake.faults.clear();
      fake.clock.time += 300_000;
      const complete = JSON.stringify(resources.get(path));
      const truncated = complete.slice(0, Math.floor((complete.length * percent) / 101));
      fake.faults.set(path, (response) => void response.end(isHuge ? `{"a":"${'x'.repeat(1_000_001)}"}` : truncated));
      const { failures } = await collectCodes();
      expect(new Set(failures)).toEqual(new Set([isHuge ? 'too_large' : 'protocol']));
    }),
    { numRuns: 30 },
  );
});

test('omits a sum that is not finite', async () => {
  const body = (value: object) => (response: { end(text: string): void }) => void response.end(JSON.stringify(value));
  const chassisLink = (id: number) => ({ '@odata.id': `/redfish/v1/Chassis/${id}` });
  fake.faults.set('/redfish/v1/Chassis', body({ Members: [chassisLink(1), chassisLink(2)] }));
  fake.faults.set('/redfish/v1/Chassis/2', body({ Power: { '@odata.id': '/redfish/v1/Chassis/2/Power' } }));
  for (const id of [1, 2])
    fake.faults.set(`/redfish/v1/Chassis/${id}/Power`, body({ PowerControl: [{ PowerConsumedWatts: 1.7e308 }] }));
  expect(await cycle()).not.toContain('bmc_power_consumption_watts{');
});
