import fc from 'fast-check';
import { seed } from '../../support/seed.ts';
import { cases, testFailedReads } from '../../verdict/failed-reads/cases.ts';

function choose<T>(items: readonly T[], count: number): readonly T[] {
  const length = Math.min(count, items.length);
  const subsets = fc.shuffledSubarray([...items], { minLength: length, maxLength: length });
  return fc.sample(subsets, { seed, numRuns: 1, unbiased: true }).flat();
}

const ofLxd = cases.filter(([source]) => source === 'lxd');
const ofOthers = cases.filter(([source]) => source !== 'lxd');

testFailedReads([...choose(ofLxd, 1), ...choose(ofOthers, 3)], (kinds) => choose(kinds, 2));
