import fc from 'fast-check';
import { expect, test } from 'vitest';
import { seed } from './seed.ts';

test('a property without options uses the seed of the run', () => {
  expect(fc.check(fc.property(fc.nat(), () => true)).seed).toBe(seed);
});
