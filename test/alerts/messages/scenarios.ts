import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import type { Scenario } from '../../../src/demo/scenario.ts';
import { findScenario, scenarios } from '../../../src/demo/scenarios/index.ts';
import { draw } from '../../support/draw.ts';
import { describeLab } from '../../support/labs/lab.ts';
import { isOutage, isSimple } from '../../support/scenarios/expectations.ts';
import { cheapLxd, type Setup, setupOf } from '../../support/scenarios/setups.ts';
import { stepsOfFault } from '../replay/recording.ts';
import { listViolations } from './law.ts';
import { describeMessage, describePage, messagesOf, sentTo } from './play.ts';
import { evaluate } from './prometheus.ts';
import { type Event, record } from './recording.ts';

/** Longer than the delay of each alert that an outage can stand for. */
const FAULT_SECONDS = 420;

/** A user stops its instances, so it is no outage. stories.ts has its messages. */
const withoutStops = scenarios.filter(({ name }) => name !== 'balanced-lost');

interface Step {
  readonly event: Event;
  readonly isRepair: boolean;
}

export function schedule({ steps }: Scenario, from: number, extraSeconds = 0): readonly Step[] {
  let at = from;
  return steps.map(({ act, afterSeconds }, index) => {
    if (index > 0)
      at += Math.min(afterSeconds, FAULT_SECONDS) + (index === stepsOfFault(steps).length ? extraSeconds : 0);
    return { event: [at, act], isRepair: index >= stepsOfFault(steps).length };
  });
}

async function expectLaw(played: readonly Scenario[], offset = 0): Promise<void> {
  const steps = played.flatMap((one, index) => schedule(one, index * offset)).sort((a, b) => a.event[0] - b.event[0]);
  // Who is affected depends on the instances and their services.
  const ofClients = played.some(isOutage) ? { lxd: cheapLxd, probes: {} } : {};
  const setup: Setup = Object.assign(ofClients, ...played.map(setupOf));
  const recording = await record({ setup, events: steps.map(({ event }) => event) });
  const { scrapes } = recording;
  if (!played.some(isOutage) && scrapes.every(({ cards }) => cards.length === 0)) {
    // The rules then have no outage to report.
    expect(scrapes.flatMap(({ text }) => text?.match(/^rackwatch_outage_info.*/m) ?? [])).toEqual([]);
    return;
  }
  const messages = messagesOf(evaluate([recording]));
  const phases = steps.map(({ event: [from], isRepair }, index) => {
    return { from, to: steps[index + 1]?.event[0] ?? Number.POSITIVE_INFINITY, isRepair };
  });
  const story = [
    describePage(recording),
    ...sentTo('mail', messages).map((message) => `mail ${message.at}: ${describeMessage(message)}`),
  ].join('\n');
  expect(listViolations(scrapes, phases, messages), story).toEqual([]);
  if (played.some(isOutage)) expect(story).toMatch(/^mail \d+: resolved \w+\./m);
}

export function testScenarios(selected: readonly Scenario[]): void {
  describeLab('promtool', () => {
    for (const scenario of selected) test(scenario.name, () => expectLaw([scenario]));
  });
}

export const sampleOfScenarios = ['member-dies', 'copies-lost', 'tunnel-cut', 'instance-down', 'osd-fails'].map(
  (name) => findScenario(name),
);

/** labs/checks/demo-scenarios.ts already shows that the simple scenarios have no outage. */
export const otherScenarios = withoutStops.filter((one) => !isSimple(one) && !sampleOfScenarios.includes(one));

const simpleOutages = withoutStops.filter((scenario) => isOutage(scenario) && scenario.steps.length === 2);

/** In turn, the second fault begins during the first one, and after its repair. */
export const pairs = draw(
  fc.tuple(fc.shuffledSubarray(simpleOutages, { minLength: 2, maxLength: 2 }), fc.integer({ min: 0, max: 120 })),
  16,
).map(([played, seconds], index) => ({
  played,
  offset: index % 2 === 0 ? 150 + seconds : FAULT_SECONDS + 45 + 2 * seconds,
}));

export function testPairs(selected: typeof pairs): void {
  describeLab('promtool', () => {
    for (const { offset, played } of selected)
      test(`${played[0]?.name}, and after ${offset} s ${played[1]?.name}`, () => expectLaw(played, offset));
  });
}
