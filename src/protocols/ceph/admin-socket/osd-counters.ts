import type { Sample } from '../manager/samples.ts';

/** Counters of `perf dump` that ceph-exporter also exposes, by group. */
const counters: Readonly<Record<string, readonly string[]>> = {
  osd: ['op_r_latency', 'op_w_latency', 'stat_bytes', 'stat_bytes_used', 'numpg'],
  bluestore: ['commit_lat', 'txc_commit_lat'],
};

/**
 * Converts `perf dump` of an OSD to the samples that a manager or ceph-exporter would expose: `ceph_<group>_<counter>`,
 * and averages as `_sum` (seconds) and `_count`.
 */
export function decodePerfDump(osd: string, dump: unknown): [family: string, sample: Sample][] {
  const labels = { ceph_daemon: `osd.${osd}` };
  return Object.entries(counters).flatMap(([group, names]) =>
    names.flatMap((name): [string, Sample][] => {
      const value = field(field(dump, group), name);
      if (typeof value === 'number') return [[`ceph_${group}_${name}`, { labels, value }]];
      const [sum, count] = [field(value, 'sum'), field(value, 'avgcount')];
      if (typeof sum !== 'number' || typeof count !== 'number') return [];
      return [
        [`ceph_${group}_${name}_sum`, { labels, value: sum }],
        [`ceph_${group}_${name}_count`, { labels, value: count }],
      ];
    }),
  );
}

/** The histogram axis is named "Latency (usec)", but is in nanoseconds, as measured in test/sources/ceph. */
const NS_PER_SECOND = 1e9;

const histogramNames = { read: 'op_r_latency_out_bytes_histogram', write: 'op_w_latency_in_bytes_histogram' } as const;

/**
 * Decodes `perf histogram dump` of an OSD, which is two-dimensional: `values[i][j]` counts latency bucket i and size
 * bucket j (src/common/perf_histogram.h). Sums over all sizes. Counts start when the OSD starts.
 */
export function decodeHistogram(dump: unknown, direction: 'read' | 'write') {
  const histogram = field(field(dump, 'osd'), histogramNames[direction]);
  const [axes, values] = [field(histogram, 'axes'), field(histogram, 'values')];
  const ranges = Array.isArray(axes) ? field(axes[0], 'ranges') : undefined;
  if (!Array.isArray(ranges) || !Array.isArray(values) || values.length !== ranges.length) return undefined;
  /** Upper bounds of the buckets, ascending. Only `count` includes operations above the last bound. */
  const boundsSeconds: number[] = [];
  /** Number of operations up to each bound. */
  const cumulative: number[] = [];
  let count = 0;
  for (const [i, range] of ranges.entries()) {
    count += sumNumbers(values[i]);
    const max = field(range, 'max');
    // The first bucket contains negative values, and the last one has no upper bound.
    if (typeof max !== 'number' || max < 0) continue;
    boundsSeconds.push((max + 1) / NS_PER_SECOND);
    cumulative.push(count);
  }
  return { boundsSeconds, cumulative, count };
}

const sumNumbers = (row: unknown): number =>
  Array.isArray(row) ? row.reduce((sum: number, value) => sum + (typeof value === 'number' ? value : 0), 0) : 0;

const field = (object: unknown, key: string): unknown =>
  typeof object === 'object' && object !== null ? (object as Readonly<Record<string, unknown>>)[key] : undefined;
