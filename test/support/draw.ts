import * as fc from 'fast-check';
import { xorshift128plus } from 'pure-rand/generator/xorshift128plus';
import { seed } from './seed.ts';

/** Values for the seed of the run. Unlike `fc.sample`, it is synchronous, and doesn't prefer extreme values. */
export function draw<T>(arbitrary: fc.Arbitrary<T>, count: number): T[] {
  const generator = xorshift128plus(seed);
  return Array.from({ length: count }, () => {
    generator.jump();
    return arbitrary.generate(new fc.Random(generator), undefined).value;
  });
}
