import { expect, test } from 'vitest';
import type { TargetView } from '../../src/engine/target.ts';
import { renderAt, rowsOf, textOf } from './render.ts';

const view = (up: boolean, outcomes: readonly object[] = []) =>
  ({ source: 'bmc', target: 'a', up, lastCycle: { outcomes, durationSeconds: 1 } }) as unknown as TargetView;

const render = (...targets: readonly TargetView[]) => renderAt('/monitoring', {}, { targets });

test.each([
  [[false], '1 of 1 target does not answer.'],
  [[false, true], '1 of 2 targets does not answer.'],
  [[false, false], '2 of 2 targets do not answer.'],
])('summarizes the states %j', (states, text) => {
  expect(textOf(render(...states.map((up) => view(up))))).toContain(text);
});

test('shows a common reason of several collectors once', () => {
  const late = { code: 'timeout', message: 'timed out after 9 s' };
  const outcomes = [
    { collector: 'bgp', failure: late },
    { collector: 'daemons' },
    { collector: 'routes', failure: { code: 'protocol', message: 'no <JSON>' } },
    { collector: 'bfd', failure: { ...late } },
  ];
  expect(rowsOf(render(view(true, outcomes)), 'Targets')).toEqual([
    ['a bmc', 'partly read', '1 s', 'bgp, bfd timed out after 9 s (timeout) routes no <JSON> (protocol)'],
  ]);
  expect(rowsOf(render(view(true, [{ collector: 'bgp' }])), 'Targets')).toEqual([['a bmc', 'up', '1 s']]);
});
