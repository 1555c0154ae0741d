import { plainText } from '../engine/plain-text.ts';
import { DAY_MS } from '../engine/units.ts';
import type { UsageTable } from '../report/usage.ts';
import { findPeriod, PERIOD_HINT } from '../report/usage-periods.ts';
import { describeGaps, formatUsage, toCsv, usageColumns } from '../report/usage-text.ts';
import { formatLocalTime } from '../telemetry/local-time.ts';
import { alignColumns } from './layout.ts';
import type { CliOptions } from './options.ts';
import { openRackwatchApi, requireFields } from './running-rackwatch.ts';

/** The first request for a year adds up all hourly values. */
const TIMEOUT_MS = 120_000;

/** Prints the usage table of the running rackwatch. */
export async function usage(options: CliOptions, period = 'week'): Promise<number> {
  const { by = 'instance', config, csv, json, url } = options;
  // The server can be in a later time zone.
  if (!findPeriod(period, Date.now() + DAY_MS)) throw new Error(`${period}: ${PERIOD_HINT}`);
  if (by !== 'instance' && by !== 'project') throw new Error(`--by ${by}: name instance or project`);
  if (csv && json) throw new Error('choose either --csv or --json');
  const api = openRackwatchApi(url, config);
  try {
    const answer = await api.get(`/api/usage?period=${period}&by=${by}`, AbortSignal.timeout(TIMEOUT_MS));
    const table = requireFields<UsageTable>(answer, ['rows', 'unreadMs']);
    process.stdout.write(json ? `${JSON.stringify(table, null, 2)}\n` : (csv ? toCsv : renderUsage)(table));
    return 0;
  } catch (error) {
    throw new Error('the usage table needs a running rackwatch; start it, or name it with --url', { cause: error });
  } finally {
    await api.close();
  }
}

function renderUsage(table: UsageTable): string {
  const rows = table.rows.map((row) => [
    plainText([row.project, row.name].filter(Boolean).join('/')) + (row.isDeleted ? ' (deleted)' : ''),
    ...usageColumns.map(({ key }) => (row[key] === undefined ? '–' : formatUsage(key, row[key]))),
  ]);
  const header = [table.by, ...usageColumns.map(({ title }) => title)].map((title) => title.toUpperCase());
  const period = `From ${formatLocalTime(table.fromMs)} to ${formatLocalTime(table.toMs)}`;
  return [period, '', ...alignColumns([header, ...rows]), '', describeGaps(table), ''].join('\n');
}
