import { afterAll, beforeAll, expect, test } from 'vitest';
import { scenarioGroups } from '../../../src/demo/scenarios/index.ts';
import { allItems } from '../../../src/ui/rack/item.ts';
import { isFine } from '../../../src/verdict/states/looks.ts';
import { runLast } from '../../support/labs/priority.ts';
import type { Selection } from '../../support/labs/sample.ts';
import { expectations, type PartStates } from '../../support/scenarios/expectations.ts';
import { passTimeTo } from '../../support/scenarios/simulated-time.ts';
import { type WatchedDemo, watchDemo } from '../../support/scenarios/watched-demo.ts';
import { pictureOf } from '../../ui/render.ts';
import { countCompared, expectOneRedundancy, expectOneState } from './one-model.ts';
import { expectOneStory } from './one-story.ts';

/** Minutes before each attempt. Some values are read every five minutes, and some checks wait or remember for longer. */
const pausesForFault = [2, 6, 6];
const pausesForRepair = [2, 6, 61];

/** Reads the cluster after each pause until the parts have these states, and returns those that are not ok. */
async function readUntil(demo: WatchedDemo, expected: PartStates, pauses: readonly number[]): Promise<PartStates> {
  let states: PartStates = {};
  for (const minutes of pauses) {
    await passTimeTo(Date.now() + minutes * 60_000);
    await demo.scrape();
    const { parts, state } = demo.app.verdict();
    const faulty = parts.filter((part) => part.state !== 'ok');
    expect(state === 'ok').toBe(faulty.length === 0);
    states = Object.fromEntries(faulty.map((part) => [part.part, part.state]));
    const wanted = Object.entries(expected);
    const isReached = wanted.every((pair) => faulty.some((part) => part.part === pair[0] && part.state === pair[1]));
    if (wanted.length === 0 ? faulty.length === 0 : isReached) break;
  }
  return states;
}

/** Number of things in the picture of the rack that are not ok. */
function countMarks({ app }: WatchedDemo): number {
  const rack = pictureOf(app.facts(), app.verdict(), app.assessment.serverMembers);
  return [...rack.servers, ...allItems(rack)].filter(({ state }) => !isFine(state)).length;
}

/** Takes the scenarios from the groups in turn, so that most of them affect other parts than the one before. */
const interleaved = scenarioGroups
  .flatMap((group) =>
    group.scenarios.map((scenario, index) => ({ scenario, position: index / group.scenarios.length })),
  )
  .toSorted((a, b) => a.position - b.position)
  .map(({ scenario }) => [scenario.name, scenario.steps] as const);

/** Plays the first step of scenarios, and compares the states of the parts. */
export function testDemoScenarios(select: Selection): void {
  runLast();
  let demo: WatchedDemo;

  beforeAll(async () => {
    demo = await watchDemo({ writesStateFile: true });
    await demo.scrape();
  });

  afterAll(() => demo?.close());

  test.each(select(interleaved))('%s', async (name, [firstStep]) => {
    const [, expected] = expectations[name] ?? [];
    demo.state.resetAll();
    // Reads are expensive, so the repair only gets its own if the last fault could be mistaken for this one.
    const isMistakable = demo.app.verdict().parts.some(({ part, state }) => state !== 'ok' && expected?.[part]);
    if (isMistakable) expect(await readUntil(demo, {}, pausesForRepair)).toEqual({});
    firstStep?.act(demo.state);
    if (!expected) return expect(await readUntil(demo, {}, pausesForRepair)).toEqual({});
    expect(await readUntil(demo, expected, pausesForFault)).toMatchObject(expected);
    expectOneState(demo.app);
    expectOneStory(demo.app, await demo.render());
    expectOneRedundancy(demo.app);
    if (Object.values(expected).includes('broken')) expect(countMarks(demo)).toBeGreaterThan(0);
  });

  test('the cluster is healthy after the last repair', async () => {
    demo.state.resetAll();
    expect(await readUntil(demo, {}, pausesForRepair)).toEqual({});
    expectOneState(demo.app);
    for (const section of ['servers', 'instances', 'storage', 'network'])
      expect(countCompared(demo.app, section), section).toBeGreaterThan(2);
  });
}
