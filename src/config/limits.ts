import * as z from 'zod';
import type { LimitSettings } from '../checks/framework/limits.ts';
import { durationText } from './duration.ts';
import type { FaultSummary, LimitSummary } from './fault-summary.ts';
import { faultTable } from './fault-table.ts';

/* Hundreds of keys share these schemas, because each new one adds to the start of every command. */

/** @param error for 0 and less, where these are not allowed */
const numberSchemas = (error?: string) => ({
  ratio: z.number().gt(0, error).max(1),
  amount: z.number().gt(0, error),
  count: z.number().min(0),
});
const numbers = numberSchemas();
const numbersOrOff = numberSchemas('must be more than 0, or false to switch it off');

const off = z.literal(false, {
  error: ({ path }) =>
    `this alert has no threshold: ${String(path?.at(-1))}.for sets its delay, and false switches it off`,
});
const optionalOff = off.optional();

const neverOff = ({ isRequiredBecause: reason, name }: FaultSummary) =>
  z
    .literal(false, { error: `this alert has no threshold: ${name}.for sets its delay` })
    .refine(() => false, `cannot be switched off, because ${reason}`);

function thresholdOf(fault: FaultSummary, { defaultValue, help, key, kind }: LimitSummary) {
  const choices = fault.isRequiredBecause ? [numbers[kind], neverOff(fault)] : [numbersOrOff[kind], off];
  const value: z.ZodType<number | false> =
    key === fault.name ? z.union(choices, { error: 'expected a number, or false' }) : numbers[kind];
  return value.default(defaultValue).describe(help);
}

const delay = durationText.optional();

function createSchema() {
  const keys: Record<string, z.ZodType<LimitSettings[string]>> = {};
  const judged = faultTable.filter(({ isRule }) => !isRule);
  for (const fault of judged) for (const limit of fault.limits) keys[limit.key] = thresholdOf(fault, limit);
  for (const fault of judged) keys[fault.name] ??= fault.isRequiredBecause ? neverOff(fault).optional() : optionalOff;
  for (const { isOnlyFinding, name } of judged) if (!isOnlyFinding) keys[`${name}.for`] = delay;
  return z.strictObject(keys);
}

const defaults = Object.fromEntries(
  faultTable.flatMap(({ limits }) => limits).map(({ defaultValue, key }) => [key, defaultValue]),
);

export const limitsConfig: z.ZodType<LimitSettings> = z
  .lazy(createSchema)
  // Unlike `prefault`, this neither builds nor runs the schema if the file has no limits.
  .default(defaults)
  .describe(
    'Thresholds and delays, by the name of the alert. They apply to the web UI, `preflight` and the alerts after a reload. `ALERT.for: 10m` sets how long a fault must last before any one alert fires. `ALERT: false` [switches a fault off](../../docs/guides/silencing.md#switch-a-fault-off).',
  );
