import * as z from 'zod';

const invalidTime = 'not a time such as "22:00"';

const timeOfDay = z
  .string({ error: ({ input }) => (input === undefined ? undefined : invalidTime) })
  .regex(/^(([01]?\d|2[0-3]):[0-5]\d|24:00)$/, invalidTime)
  .transform((text) => text.replace(/^24/, '0').padStart(5, '0'));

/** Alertmanager does not start with an unknown zone. Debian 13 has dropped names such as `CET` and `US/Eastern`. */
const zoneName =
  /^(UTC|(Africa|America|Antarctica|Arctic|Asia|Atlantic|Australia|Etc|Europe|Indian|Pacific)(\/[A-Z][\w+-]*)+)$/;

/** Corrects the case, which matters to Alertmanager. Empty for an unknown zone. */
function spellZone(name: string): string {
  try {
    const { timeZone } = new Intl.DateTimeFormat('en', { timeZone: name }).resolvedOptions();
    if (timeZone === 'UTC' || timeZone.toLowerCase() === name.toLowerCase()) return timeZone;
    // Intl also replaces current names by old ones: Europe/Kyiv by Europe/Kiev.
    return name.toLowerCase().replaceAll(/(?<![a-z])[a-z]/g, (initial) => initial.toUpperCase());
  } catch {
    return '';
  }
}

export const quietHours = z
  .strictObject({
    from: timeOfDay.describe('Start: `"22:00"`.'),
    to: timeOfDay.describe('End, which can be on the next day: `"07:00"`.'),
    time_zone: z
      .string()
      .transform(spellZone)
      .refine((name) => zoneName.test(name), 'not a time zone such as Europe/Berlin or UTC')
      .describe('Time zone of both: `Europe/Berlin`.'),
    hold_critical: z.boolean().default(false).describe('Also hold back critical alerts.'),
  })
  .refine(({ from, to }) => from !== to, { message: 'must differ from the start', path: ['to'] })
  .describe('Daily time in which this receiver gets no messages. Alerts that still fire arrive afterwards.');

export type QuietHours = z.output<typeof quietHours>;
