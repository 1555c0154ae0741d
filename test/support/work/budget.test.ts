import { existsSync } from 'node:fs';
import { expect, test } from 'vitest';
import { compareWork, formatBudget } from './budget.ts';
import { readBudget } from './check.ts';
import { noWork } from './counts.ts';

const allowed = { requests: 1000, handshakes: 100, updates: 50, callsPerScrape: 1_000_000 };

test.each([
  [{ requests: 1020 }, []],
  [{ requests: 900 }, []],
  [{ requests: 1021 }, ['1021 requests exceed the budget of 1000']],
  [{ requests: 899 }, ['899 requests are far below the budget of 1000']],
  [{ callsPerScrape: 1_030_000 }, ['1030000 callsPerScrape exceed the budget of 1000000']],
  [{ handshakes: 300, updates: 52 }, ['300 handshakes exceed the budget of 100', '52 updates exceed the budget of 50']],
])('compares %o with the budget', (change, problems) => {
  expect(compareWork({ ...allowed, ...change }, allowed)).toEqual(problems);
});

test('a file without a budget may do no work, and needs no entry', () => {
  expect(compareWork(noWork())).toEqual([]);
  expect(compareWork({ ...noWork(), updates: 1 })).toEqual(['1 updates exceed the budget of 0']);
  const budget = { idle: noWork(), busy: { ...noWork(), requests: 5 } };
  expect(JSON.parse(formatBudget(budget))).toEqual({ busy: { requests: 5 } });
});

test('each file in work-budget.json exists', () => {
  const files = Object.keys(readBudget());
  expect(files.filter((file) => !existsSync(new URL(`../../../${file}`, import.meta.url)))).toEqual([]);
});
