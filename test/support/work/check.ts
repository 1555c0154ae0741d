import { readFileSync, writeFileSync } from 'node:fs';
import type { TestModule } from 'vitest/node';
import { DEFAULT_SEED, seed } from '../seed.ts';
import { type Budget, compareWork, formatBudget } from './budget.ts';
import type { Work } from './counts.ts';

const budgetFile = new URL('../../work-budget.json', import.meta.url);

const adviceFor = ({ callsPerScrape }: Work) => [
  callsPerScrape > 0
    ? 'These counts are the work of `serve`. If they have risen, check what your change repeats in each scrape.'
    : 'A new invariant should join an existing replay.',
  'To accept the new counts, run this file with --update. If that raises test/work-budget.json, give the reason in the',
  'commit message. See "The work budget" in docs/development/testing.md.',
];

export const readBudget = (): Budget => JSON.parse(readFileSync(budgetFile, 'utf8'));

/** Another seed plays other cases, and a filtered or failed file does only a part of its work. */
const isComparable = (module: TestModule): boolean =>
  seed === DEFAULT_SEED &&
  !module.relativeModuleId.startsWith('test/explore/') &&
  module.ok() &&
  [...module.children.allTests()].every((test) => test.result().state === 'passed');

/** Returns the failure message for a file that is outside of its budget. With `--update`, changes the budget instead. */
export function checkBudget(module: TestModule): string | undefined {
  const { work } = module.meta();
  if (!work || !isComparable(module)) return undefined;
  const file = module.relativeModuleId;
  const budget = readBudget();
  const problems = compareWork(work, budget[file]);
  if (problems.length === 0) return undefined;
  if (module.project.vitest.config.snapshotOptions.updateSnapshot !== 'all')
    return [` FAIL  ${file}: ${problems.join('; ')}`, ...adviceFor(work)].join('\n');
  writeFileSync(budgetFile, formatBudget({ ...budget, [file]: work }));
  return undefined;
}
