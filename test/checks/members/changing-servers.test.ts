import { expect, test } from 'vitest';
import type { TargetView } from '../../../src/engine/target.ts';
import { start, viewsOf } from '../../verdict/assessing.ts';
import { lxd } from '../../verdict/small-cluster.ts';

const WAITING = /^Waiting for newer data about b\b/;
const TUNNEL = /^Degraded: a does not reach b through their tunnel/;

/** Returns a function that reads the cluster at a second. The tunnel from a to b is down from the second read on. */
function watch() {
  const evaluator = start();
  const read = (second: number, ofB: Partial<TargetView>, ofOvn: Partial<TargetView> = {}, up = false) => {
    const views = viewsOf({
      lxd: [...(lxd()['lxd'] ?? []), { target: 'b', facts: {} }],
      ovn: [{ target: 'a', facts: { tunnels: [{ member: 'a', peer: 'b', up }] } }],
    }).map((view) => ({ ...view, ...(view.target === 'b' && ofB), ...(view.source === 'ovn' && ofOvn) }));
    return evaluator.update(views, 3_600_000 + 1000 * second).verdict.sentence;
  };
  read(-15, {}, {}, true);
  return read;
}

test('a lost tunnel waits until its other end has answered a later read', () => {
  const read = watch();
  expect(read(0, { ageSeconds: 5 })).toMatch(WAITING);
  expect(read(11, { ageSeconds: 1 })).toMatch(TUNNEL);
  expect(read(26, { ageSeconds: 16, unansweredSeconds: 1 })).toMatch(TUNNEL);
});

test('it waits for at most 24 s', () => {
  const read = watch();
  for (const second of [0, 23]) expect(read(second, { ageSeconds: 5 + second })).toMatch(WAITING);
  expect(read(24, { ageSeconds: 29 })).toMatch(TUNNEL);
});

test('a command that reads once does not wait', () => {
  expect(watch()(0, { ageSeconds: 1, watchedMs: 1000 })).toMatch(TUNNEL);
});

test('a silent server explains the tunnel before the cluster lists it as offline', () => {
  const read = watch();
  expect(read(0, { up: false, unansweredSeconds: 9 })).toMatch(
    /^Degraded: b does not answer rackwatch, and a does not/,
  );
});

test.each([
  ['with the server', 0, WAITING],
  ['before the server', 600, TUNNEL],
])('after a return, an older read of a tunnel that was lost %s', (_, lostSecondsEarlier, sentence) => {
  const read = watch();
  read(0, {});
  const second = lostSecondsEarlier + 70;
  expect(read(second, { lastSilence: { fromSeconds: 70, toSeconds: 1 } }, { ageSeconds: 5 })).toMatch(sentence);
  expect(read(second + 15, { lastSilence: { fromSeconds: 85, toSeconds: 16 } }, { ageSeconds: 5 })).toMatch(TUNNEL);
});
