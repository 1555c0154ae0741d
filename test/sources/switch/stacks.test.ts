import { expect, test } from 'vitest';
import { App } from '../../../src/app.ts';
import { parseConfig } from '../../../src/config/problems.ts';
import { configSchema } from '../../../src/config/schema.ts';
import { switchThings } from '../../../src/model/inventories/switch-things.ts';
import { switchFacts } from '../../../src/sources/switch/facts.ts';
import { networkSwitch } from '../../../src/sources/switch/index.ts';
import { createLogger } from '../../../src/telemetry/logger.ts';
import { Learner } from '../../../src/verdict/expectations/learner.ts';
import { inputOf, verdictOf } from '../../checks/judging.ts';
import { viewOf } from '../../insights/targets.ts';
import { startAgent } from '../../protocols/snmp/agent.ts';
import { table } from './table.ts';

type Leaves = ReturnType<typeof table>;
const CISCO = '1.3.6.1.4.1.9.9';
const [OK, ABSENT, FAILED, UNDEFINED] = [1, 5, 6, 0];

/** A switch of a stack of Catalysts. @param state its cswSwitchState */
const catalyst = (unit: number, supplies: readonly number[], state = 4): Leaves => [
  ...table(`${CISCO}.500.1.2.1.1`, { [`${unit}001`]: { 1: unit, 6: state } }),
  ...supplies.flatMap((value, bay) =>
    table(`${CISCO}.13.1.5.1`, { [`${unit}01${bay}`]: { 2: `Sw${unit}, PS${bay + 1} Normal`, 3: value } }),
  ),
];
const stackPower = (link: number) => table(`${CISCO}.500.1.3.2.1`, { '1001.0': { 5: link }, '2001.0': { 5: link } });
const openRing = table(`${CISCO}.500.1.1`, { 0: { 3: 2 } });

/** A switch of another vendor, with one supply in ENTITY-MIB and ENTITY-STATE-MIB. */
const chassis = (unit: number): Leaves => [
  ...table('1.3.6.1.2.1.47.1.1.1.1', {
    [unit]: { 5: 3, 7: `Unit ${unit}` },
    [`${unit}0`]: { 4: unit, 5: 6, 7: 'PSU' },
  }),
  ...table('1.3.6.1.2.1.131.1.1.1', { [`${unit}0`]: { 3: 3 } }),
];

async function readFacts(leaves: Leaves): Promise<object> {
  const agent = await startAgent(leaves);
  process.env['SWITCH_COMMUNITY'] = 'public';
  const targets = [{ name: 'core', address: '127.0.0.1', port: agent.port, community: { env: 'SWITCH_COMMUNITY' } }];
  const text = JSON.stringify({ sources: { switch: { targets, timeout: '4m' } }, scrape_timeout: '5m' });
  const config = parseConfig(configSchema([networkSwitch]), text, 'test');
  const app = new App({ config, sources: [networkSwitch], insights: [], log: createLogger('silent') });
  try {
    await app.scrape(app.deadline());
    return app.facts().of(switchFacts)[0]?.facts ?? {};
  } finally {
    await Promise.all([app.close(), agent.close()]);
  }
}

/** Reads the stack in each of these states, and judges the last one. */
async function watch(...states: readonly (readonly Leaves[])[]) {
  const learner = new Learner([switchThings]);
  let observed = {};
  for (const state of states) {
    observed = { switch: [{ target: 'core', facts: await readFacts(state.flat()) }] };
    learner.learn({ facts: viewOf(observed), targets: [], sources: {}, nowMs: 0 }, []);
  }
  const known = { missing: learner.memory.missing(), hasSeen: learner.memory.has };
  const { rows } = inputOf(observed, known).services;
  const { incidents, notVerified } = verdictOf(observed, { ...known, rows });
  return {
    tolerated: Object.fromEntries(rows.map((row) => [row.name, row.current - row.minimum])),
    incidents: incidents.map(({ cause }) => cause.text),
    notVerified: notVerified.map(({ subject }) => subject),
  };
}

const [first, second] = [catalyst(1, [OK, ABSENT]), catalyst(2, [OK, ABSENT])];
const noSpare = { 'core switch 1': 0, 'core switch 2': 0 };

test.each([
  ['a single switch', [catalyst(1, [OK, OK])], { core: 1 }],
  ['a stack', [first, catalyst(2, [OK, OK])], { ...noSpare, 'core switch 2': 1 }],
  ['a stack with StackPower', [first, second, stackPower(1)], { core: 1 }],
  ['a stack without cables for StackPower', [first, second, stackPower(2)], noSpare],
  ['a stack with an external supply', [first, catalyst(2, [FAILED])], noSpare],
  ['a stack in ENTITY-MIB', [chassis(1), chassis(2)], noSpare],
])('the failures of supplies that %s tolerates', async (_name, stack, tolerated) => {
  expect((await watch(stack)).tolerated).toEqual(tolerated);
});

test.each([
  ['is no longer listed', [first, second], [first]],
  ['is only provisioned', [first, second], [first, catalyst(2, [ABSENT, ABSENT], 9)]],
  ['is removed', [first, second], [first, catalyst(2, [FAILED], 11), openRing]],
  ['vanishes from ENTITY-MIB', [chassis(1), chassis(2)], [chassis(1)]],
])('a switch that %s is one incident, until it returns', async (_name, before, after) => {
  expect((await watch(before, after)).incidents).toEqual(['switch 2 has left the stack core']);
  expect((await watch(before, after, before)).incidents).toEqual([]);
});

test('a switch that never was ready is reported, unless it is only provisioned', async () => {
  expect((await watch([first, catalyst(2, [], 6)])).incidents).toEqual([
    'switch 2 of the stack core is not ready (version mismatch)',
  ]);
  expect((await watch([first, catalyst(2, [], 9)])).incidents).toEqual([]);
});

test('a switch in an unknown state is only reported if it was ready before', async () => {
  const unknown = [first, catalyst(2, [], 99)];
  expect((await watch(unknown)).incidents).toEqual([]);
  expect((await watch([first, second], unknown)).incidents).toEqual([
    'switch 2 of the stack core is not ready (unknown)',
  ]);
});

test.each([
  ['power supply', 'power supplies', 5, 3],
  ['fan', 'fans', 4, 3],
  ['sensor', 'temperatures', 3, 6],
])('a %s is only unknown if it had a state', async (noun, plural, tableId, column) => {
  const part = (state: number) => [table(`${CISCO}.13.1.${tableId}.1`, { 1: { 2: 'A', [column]: state } })];
  const { incidents, notVerified } = await watch(part(UNDEFINED));
  expect(incidents).toEqual([]);
  expect(notVerified).toContain(`${plural} of core (A)`);
  expect((await watch(part(OK), part(UNDEFINED))).incidents).toEqual([`the state of ${noun} A of core is unknown`]);
});

test('a stack that the configuration names keeps its one row', async () => {
  const observed = { switch: [{ target: 'core', facts: await readFacts([...first, ...second]) }] };
  const { rows } = inputOf(observed, { overrides: [{ component: 'psu', name: 'core', expected: 3 }] }).services;
  expect(rows).toMatchObject([{ name: 'core', current: 2, expected: 3 }]);
});
