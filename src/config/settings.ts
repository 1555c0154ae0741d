import * as z from 'zod';
import { DEFAULT_MAX_SERIES } from '../engine/size-limits.ts';
import type { SettingDefaults } from '../engine/source.ts';
import { duration } from './duration.ts';

/** A metric name, with `*` as a wildcard. */
const familyPattern = z.string().regex(/^[a-zA-Z0-9_:*]+$/, 'not a metric name; * matches any text');

const seriesKeys = {
  max_series: z
    .int()
    .min(1)
    .default(DEFAULT_MAX_SERIES)
    .describe('Maximum number of series per target. Further series are dropped and counted, and an alert fires.'),
  keep_families: z
    .array(familyPattern)
    .optional()
    .describe('Metrics to expose: `["lxd_cpu_*", lxd_memory_MemTotal_bytes]`. All by default.'),
  drop_families: z.array(familyPattern).optional().describe('Metrics to drop: `["lxd_filesystem_*"]`.'),
};

const [onByDefault, offByDefault] = [z.boolean().default(true), z.boolean().default(false)];

/** Keys that all sources have in common. `configSchema` adds them to the keys of each source. */
export const targetSettings = (
  collectors: readonly { name: string; help: string; isOptIn?: boolean }[],
  { min_age = '5s', timeout = '9s', stale_after = '3m' }: SettingDefaults = {},
) => ({
  min_age: duration()
    .prefault(min_age)
    .describe('Minimum time between the starts of two cycles. A scrape may be a tenth early, at most 2 s.'),
  timeout: duration().prefault(timeout).describe('Timeout of one cycle, which reads the whole target.'),
  stale_after: duration()
    .prefault(stale_after)
    .describe(
      'Maximum age of the last values of a target or of a list that cannot be read. Their faults are then unknown.',
    ),
  ...seriesKeys,
  collectors: z
    .strictObject(
      Object.fromEntries(
        collectors.map(
          ({ name, help, isOptIn }) => [name, (isOptIn ? offByDefault : onByDefault).describe(help)] as const,
        ),
      ),
    )
    .prefault({})
    .describe('Disable a collector with `name: false`, or enable it with `name: true`.'),
});
