import { expect, onTestFinished, test } from 'vitest';
import type { Scenario } from '../../../src/demo/scenario.ts';
import { findScenario, scenarioGroups, scenarios } from '../../../src/demo/scenarios/index.ts';
import { allItems } from '../../../src/ui/rack/item.ts';
import { isFine } from '../../../src/verdict/incidents/states/looks.ts';
import { findingsOf } from '../../../src/verdict/incidents/verdict.ts';
import { expectAlerts, expectNoFault } from '../../alerts/replay/laws.ts';
import { play } from '../../alerts/replay/outcomes.ts';
import { describeLab } from '../../support/labs/lab.ts';
import { sample } from '../../support/labs/sample.ts';
import { expectations, isSimple, type PartStates } from '../../support/scenarios/expectations.ts';
import { cheapLxd, type Setup, setupOf } from '../../support/scenarios/setups.ts';
import { passTimeTo } from '../../support/scenarios/simulated-time.ts';
import { type WatchedDemo, watchDemo } from '../../support/scenarios/watched-demo.ts';
import { pictureOf } from '../../ui/render.ts';
import { ClosingReasons } from './closing-reasons.ts';
import { countCompared, expectFindingsShown, expectOneRedundancy, expectOneState } from './one-model.ts';
import { expectOneStory } from './one-story.ts';

/** Minutes before each read. Some values are read every five minutes, and some checks remember for an hour. */
const pausesForRepair = [6, 2, 61];

/** Undefined means all sources. The stored alerts are the same for both forms, so a missing source fails the test. */
const narrowSetupOf = (scenario: Scenario): Setup | undefined =>
  isSimple(scenario) ? { lxd: cheapLxd, ...setupOf(scenario) } : undefined;

async function startDemo(setup?: Setup, onlyUsedMetrics = false): Promise<WatchedDemo> {
  const keysOf = (source: string) => setup?.[source] ?? {};
  const demo = await watchDemo({ writesStateFile: true, only: setup && Object.keys(setup), keysOf, onlyUsedMetrics });
  onTestFinished(demo.close);
  return demo;
}

/** The parts that are not ok. */
function readStates({ app }: WatchedDemo): PartStates {
  const { parts, state } = app.verdict();
  const faulty = parts.filter((part) => part.state !== 'ok');
  expect(state === 'ok').toBe(faulty.length === 0);
  return Object.fromEntries(faulty.map((part) => [part.part, part.state]));
}

function hasStates(states: PartStates, expected: PartStates | undefined): boolean {
  if (!expected) return Object.keys(states).length === 0;
  return Object.entries(expected).every(([part, state]) => states[part as keyof PartStates] === state);
}

/** Number of things in the picture of the rack that are not ok. */
function countMarks({ app }: WatchedDemo): number {
  const rack = pictureOf(app.facts(), app.verdict(), app.evaluator.serverMembers);
  return [...rack.servers, ...allItems(rack)].filter(({ state }) => !isFine(state)).length;
}

async function expectOutputsToAgree(demo: WatchedDemo, states: PartStates): Promise<void> {
  expectOneState(demo.app);
  expectFindingsShown(demo.app);
  expectOneStory(demo.app, await demo.render());
  expectOneRedundancy(demo.app);
  if (Object.values(states).includes('broken')) expect(countMarks(demo)).toBeGreaterThan(0);
}

async function expectRecovery(demo: WatchedDemo): Promise<void> {
  demo.acceptFor(0);
  const reasons = new ClosingReasons(await demo.render());
  demo.state.resetAll();
  for (const minutes of pausesForRepair) {
    await passTimeTo(Date.now() + minutes * 60_000);
    reasons.add(await demo.scrape());
    if (demo.app.verdict().state === 'ok') break;
  }
  expect(readStates(demo), 'after the repair').toEqual({});
  reasons.expectAll(/^(repaired|no further events)$/);
}

/**
 * Reads are expensive, so all laws share one run: the fault, its acceptance, and its repair. The narrow form also has
 * `only_used_metrics`, so the stored alerts and the expected states show that this setting changes nothing.
 */
async function expectLaws({ name, steps }: Scenario, setup: Setup | undefined): Promise<void> {
  const demo = await startDemo(setup, setup !== undefined);
  const [alert, expected] = expectations[name] ?? [];
  let states: PartStates = {};
  let isReached = false;
  const outcome = await play(demo, steps, async () => {
    if (isReached) return true;
    states = readStates(demo);
    // A timeout needs a second read before the long pause, after which rackwatch would have dropped it.
    const awaitsRead = findingsOf(demo.app.verdict()).some(
      (one) => one.check === alert && one.isUnconfirmed && one.timeout,
    );
    isReached = hasStates(states, expected) && !awaitsRead;
    if (isReached && expected) await expectOutputsToAgree(demo, expected);
    return isReached;
  });
  expect(states).toEqual(expected ? expect.objectContaining(expected) : {});
  await expectAlerts(name, outcome);
  new ClosingReasons(outcome.scrapes.at(-1) ?? '').add(outcome.textAfterAcceptance).expectAll(/^accepted until /);
  await expectRecovery(demo);
}

/** The most important faults of each layer. */
const mainScenarios = [
  ...['member-dies', 'rolling-reboot', 'psu-fails', 'osd-fails', 'quorum-lost', 'copies-lost', 'raft-lost'],
  ...['gateway-lost', 'port-down', 'transit-lost', 'link-lost', 'instance-down', 'dns-lost', 'web-lost'],
  'certificate-ends',
].map((name) => findScenario(name));

/** Takes the scenarios from the groups in turn. */
const interleaved = scenarioGroups
  .flatMap((group) =>
    group.scenarios.map((scenario, index) => ({ scenario, position: index / group.scenarios.length })),
  )
  .toSorted((a, b) => a.position - b.position)
  .map(({ scenario }) => scenario);

export const shortScenarios = [...new Set([...mainScenarios, ...sample(interleaved)])];

export const otherScenarios = scenarios.filter((scenario) => !shortScenarios.includes(scenario));

export function testScenarios(selected: readonly Scenario[], chooseSetup = narrowSetupOf): void {
  describeLab('promtool', () => {
    for (const scenario of selected) test(scenario.name, () => expectLaws(scenario, chooseSetup(scenario)));
  });
}

export function testHealthyCluster(): void {
  describeLab('promtool', () => {
    test('the healthy cluster has no alert and no finding', async () => {
      const demo = await startDemo();
      expectNoFault(await play(demo, []));
      expect(readStates(demo)).toEqual({});
      expectOneState(demo.app);
      for (const section of ['servers', 'instances', 'storage', 'network'])
        expect(countCompared(demo.app, section), section).toBeGreaterThan(2);
    });
  });
}
