import { plainText } from '../../engine/plain-text.ts';
import type { Digest, Line } from '../../report/digest.ts';
import type { Week } from '../../report/weeks.ts';
import { ownLabel } from '../../rules/faults.ts';

export const REPORT_ALERT = 'WeeklyReport';

/** The alert lasts at most this long. Alertmanager forgets after five days that it has sent a message. */
export const ACTIVE_DAYS = 4;

/** The templates sort the rows by one digit. */
const MAX_ROWS = 10;

/** ntfy, Telegram and Discord take 4096. The escapes for Discord can double the text, and the link follows it. */
const MAX_TEXT_BYTES = 1900;

/** The same in each replica. With the severity none, the pages ignore the alert, and only its own route sends it. */
export const reportLabels = (cluster: string, week: string) => ({
  ...ownLabel,
  alertname: REPORT_ALERT,
  severity: 'none',
  cluster,
  week,
});

/** The input of alerts/templates/week.tmpl. @param url base of the pages */
export function reportAnnotations(digest: Digest, week: Week, url: string): Readonly<Record<string, string>> {
  const lists = shortenLists(digest, MAX_ROWS).flatMap(({ heading, key, more, rows }) => [
    [key, heading],
    ...rows.flatMap(({ detail, text, value }, index) => [
      [`${key}_${index}`, text],
      [`${key}_${index}_value`, value],
      [`${key}_${index}_detail`, detail],
    ]),
    [`${key}_more`, more],
  ]);
  return {
    // In a title, these signs would start a mention of Slack, or an encoded word of a mail header.
    summary: plainText(`Week ${week.number}: ${digest.sentence.replaceAll('=?', '= ?').replaceAll('<', '‹')}`, 180),
    description: describe(digest, MAX_ROWS),
    sentence: plainText(digest.sentence),
    period: digest.period,
    coverage: digest.coverage,
    report_url: `${url}/week?week=${week.id}`,
    ...Object.fromEntries(lists.filter(([, text]) => text)),
  };
}

const shortenLine = ({ caveat, detail, text, value }: Line): Line => ({
  caveat,
  text: plainText(text, 160),
  value: plainText(value, 24),
  detail: plainText(detail, 200),
});

const shortenLists = ({ figures, outages, todo }: Digest, maxRows: number) =>
  Object.entries({ 'What to do': todo, Outages: outages, Figures: figures })
    .map(([heading, lines], index) => ({
      key: `list${index + 1}`,
      heading,
      rows: lines.slice(0, maxRows).map(shortenLine),
      more: lines.length > maxRows ? `… and ${lines.length - maxRows} more` : '',
    }))
    .filter(({ more, rows }) => rows.length > 0 || more);

const toBullet = ({ caveat, text, value }: Line): string =>
  `• ${text}${value && `: ${value}`}${caveat ? ` (${caveat})` : ''}`;

/** The text for messengers: no details, and as many rows as fit. */
function describe(digest: Digest, maxRows: number): string {
  const lists = shortenLists(digest, maxRows).map(({ heading, more, rows }) =>
    [heading, ...rows.map(toBullet), more].join('\n').trimEnd(),
  );
  const text = [...lists, `${digest.period}, ${digest.coverage}`].join('\n\n');
  return Buffer.byteLength(text) > MAX_TEXT_BYTES && maxRows > 0 ? describe(digest, maxRows - 1) : text;
}
