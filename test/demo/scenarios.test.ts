import { isDeepStrictEqual } from 'node:util';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { hostLinks } from '../../src/demo/links.ts';
import type { Span } from '../../src/demo/outages.ts';
import { instances, members, networks } from '../../src/demo/rack.ts';
import { ScenarioRunner } from '../../src/demo/scenario-runner.ts';
import { findScenario, scenarios } from '../../src/demo/scenarios/index.ts';
import { RackState } from '../../src/demo/state.ts';

const SPEED = 10;

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

const createState = () => new RackState({ now: () => Date.now() }, SPEED);

const lasts = (outages: readonly Span[]): boolean => outages.some(({ to }) => to === undefined);

/** Current state of everything that a scenario can change. */
const summarize = (state: RackState) => ({
  faults: Object.values(state.faults).map((fault) => [...fault]),
  members: members.map(({ name }) => [state.isReachable(name), state.isEvacuated(name), state.isPowered(name)]),
  instances: instances.map((one) => [state.placementOf(one).location, state.isRunning(one)]),
  gateways: networks.map((network) => state.gatewayOf(network)),
  links: members.flatMap(({ name: member }) =>
    hostLinks.map(({ name }) =>
      [state.linkOutagesOf(member, name), state.saturatedPeriods.spansOf(`${member}/${name}`)].map(lasts),
    ),
  ),
  sessions: lasts(state.sessionOutages.spansOf('192.0.2.2')),
  warnings: state.warnings.size,
});

test.each(scenarios.map(({ name }) => name))('%s changes the rack and restores it', async (name) => {
  const state = createState();
  const before = summarize(state);
  const runner = new ScenarioRunner(state);
  const play = runner.play(name);
  let hasChanged = false;
  const last = play.scenario.steps.reduce((sum, { afterSeconds }) => sum + afterSeconds, 0);
  for (let second = 0; second <= last + 120; second += 5) {
    vi.advanceTimersByTime((5 * 1000) / SPEED);
    hasChanged ||= !isDeepStrictEqual(summarize(state), before);
  }
  await play.ended;
  expect(play.log.map(({ text }) => text)).toEqual(play.scenario.steps.map(({ message }) => message));
  expect(hasChanged).toBe(true);
  expect(summarize(state)).toEqual(before);
});

test.each(scenarios.map(({ name }) => name))('%s can be ended early', async (name) => {
  const state = createState();
  const before = summarize(state);
  const runner = new ScenarioRunner(state);
  const play = runner.play(name);
  await vi.advanceTimersByTimeAsync(((play.scenario.steps[0]?.afterSeconds ?? 0) + 1) * (1000 / SPEED));
  expect(play.log).toHaveLength(1);
  runner.reset();
  await play.ended;
  expect(runner.latestRun).toBeUndefined();
  await vi.advanceTimersByTimeAsync(3_600_000);
  expect(summarize(state)).toEqual(before);
  expect(play.log).toHaveLength(1);
});

test('rejects an unknown name and lists the known ones', () => {
  expect(() => findScenario('rolling-rebot')).toThrow(
    /^there is no scenario rolling-rebot; available are rolling-reboot, /,
  );
});
