import { expect, test } from 'vitest';
import type { TargetView } from '../../src/engine/target.ts';
import { renderTargets } from '../../src/ui/targets.ts';

const view = (up: boolean) =>
  ({ source: 'bmc', target: 'a', up, lastCycle: { outcomes: [], durationSeconds: 1 } }) as unknown as TargetView;

test.each([
  [[false], '1 of 1 target does not answer.'],
  [[false, true], '1 of 2 targets does not answer.'],
  [[false, false], '2 of 2 targets do not answer.'],
])('summarizes the states %j', (states, text) => {
  expect(renderTargets(states.map(view))).toContain(text);
});
