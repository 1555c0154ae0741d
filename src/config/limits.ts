import * as z from 'zod';
import { faults } from '../checks/index.ts';
import { delayKey, type LimitSettings, limitsByKey } from '../checks/limits.ts';
import type { Limit } from '../checks/template.ts';

const numberSchemas = {
  ratio: z.number().gt(0).max(1),
  amount: z.number().gt(0),
  count: z.number().min(0),
};

const thresholdKey = ([key, { defaultValue, help, kind }]: readonly [string, Limit]) =>
  kind === 'constant' ? [] : [[key, numberSchemas[kind].default(defaultValue).describe(help)] as const];

/** Prometheus requires each unit at most once, the largest first. */
export const alertDelay = z
  .string({ error: 'not a duration, such as 10m' })
  .regex(/^(?=\d)(\d+y)?(\d+w)?(\d+d)?(\d+h)?(\d+m)?(\d+s)?(\d+ms)?$/, 'not a duration, such as 10m');

/** Schema of `limits:`. `rackwatch rules --config` writes the same values into the alert rules. */
export const limitsConfig: z.ZodType<LimitSettings> = z
  .strictObject({
    ...Object.fromEntries([...limitsByKey].flatMap(thresholdKey)),
    ...Object.fromEntries(faults.map(({ name }) => [delayKey(name), alertDelay.optional()])),
  })
  .prefault({})
  .describe(
    'Thresholds and delays, by the name of the alert. A threshold applies to the pages, the notes of `preflight` and the rules of `rackwatch rules --config`. `ALERT.for: 10m` sets how long a fault must last before any one alert fires.',
  );
