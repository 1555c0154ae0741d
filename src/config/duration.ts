import * as z from 'zod';

const msPerUnit = { ms: 1, s: 1000, m: 60_000, h: 3_600_000, d: 86_400_000 } as const;
const invalidMessage = 'not a duration: use a whole number and a unit, such as 500ms, 30s, 5m or 1h';

/** A duration such as `500ms`, `30s`, `5m` or `1h`, converted to milliseconds. */
export const duration = () =>
  z
    .string({ error: ({ input }) => (input === undefined ? undefined : invalidMessage) })
    .regex(/^\d+(ms|s|m|h|d)$/, invalidMessage)
    .transform((text) => {
      const unit = text.replace(/^\d+/, '') as keyof typeof msPerUnit;
      return Number.parseInt(text, 10) * msPerUnit[unit];
    });
