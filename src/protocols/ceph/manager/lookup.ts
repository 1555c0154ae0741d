import type { Sample, Samples } from './samples.ts';

/** Values of a metric family, indexed by the value of `label`. Omits samples without the label, and NaN. */
export function indexBy(samples: Samples, family: string, label: string): ReadonlyMap<string, number> {
  const index = new Map<string, number>();
  for (const { labels, value } of samples.get(family) ?? []) {
    const key = labels[label];
    if (key !== undefined && !Number.isNaN(value)) index.set(key, value);
  }
  return index;
}

/**
 * Groups the values of all families whose name starts with `prefix`: first by the result of `keyOf`, then by the family
 * name without the prefix. Omits samples without a key, and NaN.
 */
export function groupBy(
  samples: Samples,
  prefix: string,
  keyOf: (labels: Sample['labels']) => string | undefined,
): ReadonlyMap<string, ReadonlyMap<string, number>> {
  const groups = new Map<string, Map<string, number>>();
  for (const [family, familySamples] of samples) {
    if (!family.startsWith(prefix)) continue;
    for (const { labels, value } of familySamples) {
      const key = keyOf(labels);
      if (key === undefined || Number.isNaN(value)) continue;
      const group = groups.getOrInsertComputed(key, () => new Map<string, number>());
      group.set(family.slice(prefix.length), value);
    }
  }
  return groups;
}

/** Value of a family that has one sample without labels. */
export function scalarValue(samples: Samples, family: string): number | undefined {
  const value = samples.get(family)?.[0]?.value;
  return value === undefined || Number.isNaN(value) ? undefined : value;
}

/** Ceph's format of latencies: sum and count since the start of the daemon. */
export interface SumAndCount {
  readonly sum: number;
  readonly count: number;
}

export const toBoolean = (value: number | undefined): boolean | undefined =>
  value === undefined ? undefined : value === 1;

export const sumAndCount = (sum: number | undefined, count: number | undefined): SumAndCount | undefined =>
  sum === undefined || count === undefined ? undefined : { sum, count };
