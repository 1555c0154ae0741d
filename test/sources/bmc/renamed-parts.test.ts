import { appendFileSync } from 'node:fs';
import { describe, expect, onTestFinished, test } from 'vitest';
import type { BmcFacts } from '../../../src/sources/bmc/facts.ts';
import { EndReasons } from '../../../src/verdict/end-reasons.ts';
import { findingsOf } from '../../../src/verdict/incidents/verdict.ts';
import { asCluster, asserting, type Readings } from '../../support/fakes/bmc/sensor-board.ts';
import { temporaryFile } from '../../support/temporary.ts';
import { start, viewsOf } from '../../verdict/assessing.ts';
import { dell } from './vendor-boards.ts';

type Health = NonNullable<BmcFacts['components'][number]['health']>;

const [BAY_3, BAY_5, MODULE_A2, SUPPLY_2] = [18, 20, 35, 11];
const FAULT = asserting(0x03);
const working = { isPresent: true, hasFailed: false };

/** What 0.8.0 has read from the Dell. */
function factsOf080(healths: Readonly<Record<string, Health>> = {}, secondSupply: object = working) {
  const list = (kind: 'drive' | 'memory', id: string, names: readonly string[]) =>
    names.map((name) => ({ kind, id, name, health: healths[name] ?? 'ok' }));
  const bays = (name: string, length: number) => Array.from({ length }, (_, index) => `${name}${index}`);
  return asCluster({
    member: 'alpha',
    powerOn: true,
    powerSupplies: [
      { name: 'Status', id: '10.1', ...working },
      { name: 'Status', id: '10.2', ...secondSupply },
    ],
    components: [
      ...['3.1', '3.2'].map((id) => ({ kind: 'processor', id, name: 'Status', health: 'ok' }) as const),
      ...list('drive', '7.1', [...bays('Drive 0', 15), ...bays('Drive 15', 4)]),
      ...list('memory', '32.1', ['A1', 'A2', 'A3', 'B1', 'B2', 'B3']),
    ],
  });
}

/** Lets the earlier release see a healthy server and then these facts, accepts a fault, and upgrades. */
async function upgrade(facts: ReturnType<typeof factsOf080>, accepted?: object) {
  const file = temporaryFile('state.json');
  const earlier = start(file);
  earlier.update(viewsOf(factsOf080()), 0);
  if (accepted) appendFileSync(`${file}.accepted`, `${JSON.stringify({ untilMs: 1e13, ...accepted })}\n`);
  const earlierFindings = findingsOf(earlier.update(viewsOf(facts), 60_000).verdict);
  await earlier.close();
  const evaluator = start(file);
  onTestFinished(() => evaluator.close());
  let nowMs = 120_000;
  evaluator.update(viewsOf(facts, true), nowMs);
  return async (readings: Readings) => {
    nowMs += 60_000;
    const { input, verdict } = evaluator.update(viewsOf(asCluster(await dell.read(readings))), nowMs);
    const faults = findingsOf(verdict).filter(({ cause }) => !cause);
    return {
      faults: faults.map(({ acceptedUntilMs, text }) => `${acceptedUntilMs ? 'accepted: ' : ''}${text}`).sort(),
      starts: faults.map(({ sinceMs }) => sinceMs),
      history: evaluator.records.history.entries.map(({ cause, toMs }) => (toMs ? `ended: ${cause}` : cause)),
      accepted: verdict.acceptances?.map(({ thing }) => thing),
      ending: new EndReasons(input, verdict).findRecovery(
        earlierFindings.filter(({ cause }) => !cause),
        'any',
      )?.reason,
    };
  };
}

describe('after an upgrade from 0.8', () => {
  const oldBay = { check: 'BmcDriveUnhealthy', thing: 'part.alpha.drive.7.1' };

  test('no renamed part is missing', async () => {
    const read = await upgrade(factsOf080());
    expect((await read({ [BAY_5]: 'unreadable', [SUPPLY_2]: 'unreadable' })).faults).toEqual([]);
    expect((await read({})).faults).toEqual([]);
  });

  test.each([
    ['drive Drive 3 of alpha has failed', factsOf080({ 'Drive 03': 'critical' }), { [BAY_3]: FAULT }],
    ['memory A2 of alpha has failed', factsOf080({ A2: 'critical' }), { [MODULE_A2]: asserting(0x42) }],
    ['power supply PSU 2 of alpha has failed', factsOf080({}, { ...working, hasFailed: true }), { [SUPPLY_2]: FAULT }],
    ['power supply PSU 2 of alpha was removed', factsOf080({}, { isPresent: false }), { [SUPPLY_2]: asserting(0) }],
    ['the drive Drive 03 (7.1) of alpha is gone', factsOf080({ 'Drive 03': 'absent' }), { [BAY_3]: asserting(0) }],
  ])('"%s" keeps its start, and is only repaired by a repair', async (text, facts, readings) => {
    const read = await upgrade(facts);
    expect(await read(readings)).toMatchObject({
      faults: [text],
      history: [text],
      starts: [60_000],
      ending: undefined,
    });
    expect((await read({})).faults).toEqual([]);
  });

  test('the acceptance of a shared id moves to the only faulty part, and covers no later one', async () => {
    const read = await upgrade(factsOf080({ 'Drive 03': 'critical' }), oldBay);
    expect((await read({ [BAY_3]: FAULT })).accepted).toEqual(['part.alpha.drive.7.1-18']);
    expect((await read({ [BAY_3]: FAULT, [BAY_5]: FAULT })).faults).toEqual([
      'accepted: drive Drive 3 of alpha has failed',
      'drive Drive 5 of alpha has failed',
    ]);
  });

  test.each([
    ['two parts are faulty', 'critical', { [BAY_3]: FAULT, [BAY_5]: FAULT }],
    ['another part is faulty', 'critical', { [BAY_3]: 'unreadable', [BAY_5]: FAULT }],
    ['no part is faulty', 'critical', {}],
    ['the fault has got worse', 'warning', { [BAY_3]: FAULT }],
  ] as const)('the acceptance of a shared id ends if %s', async (_case, health, readings) => {
    const read = await upgrade(factsOf080({ 'Drive 03': health }), oldBay);
    await read(readings);
    expect(await read({ [BAY_3]: FAULT })).toMatchObject({
      faults: ['drive Drive 3 of alpha has failed'],
      accepted: [],
    });
  });

  test('the acceptance of an id that was unique stays', async () => {
    const read = await upgrade(factsOf080({}, { ...working, hasFailed: true }), {
      check: 'BmcPsuFailed',
      thing: 'supply.alpha.10.2',
    });
    expect((await read({ [SUPPLY_2]: FAULT })).faults).toEqual(['accepted: power supply PSU 2 of alpha has failed']);
  });
});
