import { expect, test } from 'vitest';
import { RebootAnswers } from '../../src/verdict/reboot-answers.ts';
import { start, viewsOf } from './assessing.ts';
import { lxd } from './small-cluster.ts';

const evaluate = (nowMs: number, awaitsFirstRead = false) => start().update(viewsOf(lxd(), awaitsFirstRead), nowMs);

test.each([-7_200_000, 7_200_000])('answers last for a minute after the clock steps by %i ms', (stepMs) => {
  let elapsedMs = 0;
  const answers = new RebootAnswers({ monotonic: () => elapsedMs });
  const first = answers.recent(evaluate(1e9));
  expect(answers.recent(evaluate(1e9 + stepMs))).toBe(first);
  elapsedMs = 60_000;
  expect(answers.recent(evaluate(1e9 + stepMs))).not.toBe(first);
});

test('the answers of an incomplete read end with it', async () => {
  const answers = new RebootAnswers({ monotonic: () => 0 });
  await answers.recent(evaluate(0, true));
  expect((await answers.recent(evaluate(0))).size).toBeGreaterThan(0);
});

test('a new fault ends the answers', () => {
  const answers = new RebootAnswers({ monotonic: () => 0 });
  const first = answers.recent(evaluate(0));
  expect(answers.recent(start().update(viewsOf(lxd({}, { b: 'offline' })), 0))).not.toBe(first);
});
