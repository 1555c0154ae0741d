import { plainText } from '../engine/plain-text.ts';
import { DAY_MS } from '../engine/units.ts';
import type { ReportResponse } from '../http/responses/report.ts';
import type { Section } from '../report/sections.ts';
import { findWeek, WEEK_HINT } from '../report/weeks.ts';
import { alignColumns } from './layout.ts';
import type { CliOptions } from './options.ts';
import { openRackwatchApi } from './running-rackwatch.ts';

const TIMEOUT_MS = 30_000;
/** Of each list after the things to do. */
const MAX_LINES = 20;

/** Prints the page Week of the running rackwatch. */
export async function report({ config, json = false, url }: CliOptions, week?: string): Promise<number> {
  // The server can be in a later time zone.
  if (week !== undefined && !findWeek(week, Date.now() + DAY_MS)) throw new Error(`${week}: ${WEEK_HINT}`);
  const api = openRackwatchApi(url, config);
  try {
    const answer = (await api.get(
      `/api/report${week ? `?week=${week}` : ''}`,
      AbortSignal.timeout(TIMEOUT_MS),
    )) as ReportResponse | null;
    if (!answer?.sections) throw new Error('the answer is from another program');
    process.stdout.write(json ? `${JSON.stringify(answer, null, 2)}\n` : renderReport(answer));
    return 0;
  } catch (error) {
    throw new Error('the report needs a running rackwatch; start it, or name it with --url', {
      cause: error,
    });
  } finally {
    await api.close();
  }
}

export function renderReport({ coverage, figures, period, sections, sentence, todo }: ReportResponse): string {
  const blocks = [
    [plainText(sentence), plainText(`${period} · ${coverage}`)],
    renderSection({ title: 'What to do', lines: todo, note: '' }, todo.length),
    ...[{ title: 'Figures', lines: figures, note: '' }, ...sections].map((section) =>
      renderSection(section, MAX_LINES),
    ),
  ];
  return blocks.flatMap((lines) => (lines.length > 1 ? `${lines.join('\n')}\n` : [])).join('\n');
}

function renderSection({ lines, note, title }: Section, max: number): readonly string[] {
  const rows = lines
    .slice(0, max)
    .map(({ detail, text, value }) => [plainText(value), plainText(detail ? `${text} (${detail})` : text)]);
  const body = [
    ...alignColumns(rows),
    lines.length > max && `and ${lines.length - max} more; --json has all`,
    plainText(note),
  ];
  return [plainText(title).toUpperCase(), ...body.flatMap((line) => (line ? `  ${line}` : []))];
}
