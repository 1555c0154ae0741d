import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { seed } from './seed.ts';

test('a property without options uses the seed of the run', async () => {
  await expect(fc.assert(fc.property(fc.nat(), () => false))).rejects.toThrow(`seed: ${seed},`);
});
