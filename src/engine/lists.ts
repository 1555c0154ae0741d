export function sumOf<T>(items: Iterable<T>, measure: (item: T) => number): number {
  let total = 0;
  for (const item of items) total += measure(item);
  return total;
}

export const sum = (values: Iterable<number>): number => sumOf(values, (value) => value);

export const unique = <T>(items: Iterable<T>): T[] => [...new Set(items)];

/** Keeps the first item of each key. */
export function uniqueBy<T>(items: Iterable<T>, keyOf: (item: T) => unknown): T[] {
  const byKey = new Map<unknown, T>();
  for (const item of items) byKey.getOrInsert(keyOf(item), item);
  return [...byKey.values()];
}

/** The two values in the middle, which are the same for an odd count. NaN counts as unknown, and is left out. */
function middle(values: readonly number[]): readonly [number, number] {
  const sorted = new Float64Array(values.filter((value) => !Number.isNaN(value))).sort();
  return [sorted[(sorted.length - 1) >> 1] ?? Number.NaN, sorted[sorted.length >> 1] ?? Number.NaN];
}

/** NaN without known values. */
export const median = (values: readonly number[]): number => sum(middle(values)) / 2;

/** Like `median`, but always one of the values. */
export const lowMedian = (values: readonly number[]): number => middle(values)[0];
