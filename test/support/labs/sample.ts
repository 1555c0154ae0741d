import * as fc from 'fast-check';
import { draw } from '../draw.ts';

/** Selects the cases of a tier, for suites that are too expensive for the short one. */
export type Selection = <T>(cases: readonly T[]) => readonly T[];

const isInSample = (index: number): boolean => index % 3 === 0;

/** For the short tier. */
export const sample: Selection = (cases) => cases.filter((_, index) => isInSample(index));

/** For the full tier, which also runs the short one. */
export const rest: Selection = (cases) => cases.filter((_, index) => !isInSample(index));

/** The seed decides which ones. */
export function choose<T>(items: readonly T[], count: number): readonly T[] {
  const length = Math.min(count, items.length);
  const subsets = fc.shuffledSubarray([...items], { minLength: length, maxLength: length });
  return draw(subsets, 1).flat();
}
