import * as z from 'zod';
import { durationMsOf, durationPattern } from '../engine/units.ts';

const invalidMessage = 'not a duration: use a number and a unit, such as 500ms, 30s, 5m or 1h30m';

/** A duration as it is written. YAML reads `0`, the only duration without a unit, as a number. */
export const durationText = z.preprocess(
  (value) => (value === 0 ? '0' : value),
  z
    .string({ error: ({ input }) => (input === undefined ? undefined : invalidMessage) })
    .regex(durationPattern, invalidMessage),
);

/** A duration in whole milliseconds, as timers need them. */
export const duration = () => durationText.transform((text) => Math.ceil(durationMsOf(text)));
