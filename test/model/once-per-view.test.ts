import { expect, test } from 'vitest';
import { factsView } from '../../src/engine/insight.ts';
import { oncePerView } from '../../src/model/once-per-view.ts';

test('shared results of insights are derived once per view', () => {
  let times = 0;
  const count = oncePerView(() => ++times);
  const [one, other] = [factsView([]), factsView([])];
  expect([count(one), count(one), count(other), count(one)]).toEqual([1, 1, 2, 1]);
});
