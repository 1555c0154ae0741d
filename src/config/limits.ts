import * as z from 'zod';
import type { FaultDefinition } from '../checks/framework/definition.ts';
import { delayKey, type LimitSettings, limitsByKey } from '../checks/framework/limits.ts';
import type { Limit } from '../checks/framework/template.ts';
import { faults, faultsByName } from '../checks/index.ts';

/** @param error for 0 and less, where these are not allowed */
const numberSchemas = (error?: string) => ({
  ratio: z.number().gt(0, error).max(1),
  amount: z.number().gt(0, error),
  count: z.number().min(0),
});

function switchOf({ isRequiredBecause: reason, name }: FaultDefinition) {
  const choices = `${delayKey(name)} sets its delay${reason ? '' : ', and false switches it off'}`;
  const off = z.literal(false, { error: `this alert has no threshold: ${choices}` });
  return reason ? off.refine(() => false, `cannot be switched off, because ${reason}`) : off;
}

function thresholdKey([key, { defaultValue, help, kind }]: readonly [string, Limit]) {
  const fault = faultsByName.get(key);
  const number = numberSchemas(
    fault && !fault.isRequiredBecause ? 'must be more than 0, or false to switch it off' : undefined,
  )[kind];
  const value: z.ZodType<number | false> = fault
    ? z.union([number, switchOf(fault)], { error: 'expected a number, or false' })
    : number;
  return [key, value.default(defaultValue).describe(help)] as const;
}

const thresholds = Object.fromEntries([...limitsByKey].map(thresholdKey));

/** Prometheus requires each unit at most once, the largest first. */
export const alertDelay = z
  .string({ error: 'not a duration, such as 10m' })
  .regex(/^(?=\d)(\d+y)?(\d+w)?(\d+d)?(\d+h)?(\d+m)?(\d+s)?(\d+ms)?$/, 'not a duration, such as 10m');

/** Schema of `limits:`. `rackwatch rules --config` writes the same values into the alert rules. */
export const limitsConfig: z.ZodType<LimitSettings> = z
  .strictObject({
    ...thresholds,
    ...Object.fromEntries(faults.map((fault) => [fault.name, thresholds[fault.name] ?? switchOf(fault).optional()])),
    ...Object.fromEntries(faults.map(({ name }) => [delayKey(name), alertDelay.optional()])),
  })
  .prefault({})
  .describe(
    'Thresholds and delays, by the name of the alert. The threshold of a check applies to the web UI, `preflight` and its alert after a reload. Other thresholds, and delays, are written into the rules. `ALERT.for: 10m` sets how long a fault must last before any one alert fires. `ALERT: false` [switches a fault off](../../docs/guides/silencing.md#switch-a-fault-off).',
  );
