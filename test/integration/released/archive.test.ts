import { cpSync, readFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { Journals } from '../../../src/archive/journals.ts';
import { keyOfSubject } from '../../../src/archive/uptime.ts';
import { type SeriesId, ValueFiles } from '../../../src/archive/values.ts';
import { SentWeeks } from '../../../src/cli/weekly/sent-weeks.ts';
import type { ReportResponse } from '../../../src/http/responses/report.ts';
import { weekAt } from '../../../src/report/weeks.ts';
import { createLogger } from '../../../src/telemetry/logger.ts';
import { PARTIAL } from '../../../src/usage/measures.ts';
import { openEventFiles } from '../../../src/verdict/events/file.ts';
import { FileFailures } from '../../../src/verdict/store/stored-file.ts';
import { listFiles } from '../../cli/configure/folder.ts';
import { listFields, listLostFields } from '../../released/fields.ts';
import { LATEST_RELEASE, pathOf, read, releasesWith } from '../../released/releases.ts';
import {
  FAILED_INSTANCE,
  listFieldsAfterYear,
  passUntil,
  RESTART_MS,
  readWeek,
  reopenWeek,
  type Site,
  sendReport,
} from '../../released/week.ts';
import { temporaryFolder } from '../../support/temporary.ts';

const root = fileURLToPath(new URL('../../..', import.meta.url));
const log = createLogger('silent');
const ARCHIVE = 'week/state.json.archive';

const openJournals = (stateFile: string) =>
  new Journals(stateFile, (file, reason) => expect.fail(`${file}: ${reason}`));

const recordsIn = (file: string) =>
  readFileSync(file, 'utf8')
    .split('\n')
    .filter(Boolean)
    .map((line) => JSON.parse(line)[1]);

/** The rows of the matching tables, each with the names of its columns. It follows docs/reference/stored-files.md. */
function* rowsOf(release: string, pattern: RegExp) {
  const archive = pathOf(release, ARCHIVE);
  for (const file of listFiles(archive).filter((path) => pattern.test(path))) {
    const records = recordsIn(join(archive, file));
    for (const row of records.filter(({ header }) => header)) {
      const names: string[] = records.find(({ id }) => id === row.header).names.concat(row.more ?? []);
      yield { names, row };
    }
  }
}

/** Each known value of `space` and `values-X`. */
function* valuesOf(release: string) {
  for (const { names, row } of rowsOf(release, /space|values/)) {
    const bytes = Buffer.from(row.values, 'base64');
    const grid = { fromMs: row.fromMs, stepMs: row.toMs - row.fromMs, steps: 1 };
    for (const [column, name] of names.entries()) {
      const value = Buffer.from([...bytes.subarray(3 * column, 3 * column + 3), 0]).readFloatBE();
      const [measure, id] = name.split(/ (.*)/);
      if (Number.isFinite(value)) yield { series: [measure, id] as SeriesId, grid, value };
    }
  }
}

describe.each(releasesWith(ARCHIVE))('the archive of %s is read whole', (release) => {
  const stored = (file: string) => JSON.parse(read(release, `${ARCHIVE}/${file}`));
  // The readers rename a file that they reject.
  const folder = temporaryFolder();
  beforeAll(() => {
    for (const name of ['week', 'state']) cpSync(pathOf(release, name), join(folder, name), { recursive: true });
  });
  const stateFile = join(folder, 'week/state.json');

  test.each(['week/state.json', 'state/state.json', 'state/state.json.part-bmc'])('each line of %s.archive', (name) => {
    const journal = openJournals(join(folder, name)).lasting;
    const archive = join(folder, `${name}.archive`);
    const files = listFiles(archive).filter((file) => file.endsWith('.jsonl'));
    expect(files).not.toHaveLength(0);
    for (const file of files) {
      const records = journal.read(basename(file, '.v1.jsonl'), Date.parse(dirname(file)));
      expect(records, file).not.toHaveLength(0);
      expect(records, file).toEqual(recordsIn(join(archive, file)));
    }
  });

  test('values and space', () => {
    const files = new ValueFiles(openJournals(stateFile));
    const values = [...valuesOf(release)];
    expect(values.length).toBeGreaterThan(1000);
    for (const { grid, series, value } of values)
      expect(files.read([series], grid)[0]?.toTrace().values[0], series.join(' ')).toBe(value);
  });

  test('events and failed starts', () => {
    const { events, failedStarts } = stored('events.v1.json');
    for (const list of [events, failedStarts]) expect(list).not.toHaveLength(0);
    expect(
      openEventFiles(stateFile, { log, isWriter: true, failures: new FileFailures(log) }).events.read(),
    ).toMatchObject({ events, failedStarts });
  });

  test('sent reports', () => {
    const { sent } = stored('reports.v1.json');
    expect(sent).not.toHaveLength(0);
    expect(new SentWeeks(stateFile, log).list).toMatchObject(sent);
  });
});

// The tests share one application, and the last two change its cluster and its archive.
describe.each(releasesWith(ARCHIVE))('in the week after an upgrade from %s', (release) => {
  const report: ReportResponse = JSON.parse(read(release, 'week/report.json'));
  const events = JSON.parse(read(release, 'week/events.json'));
  const thisWeek = weekAt(RESTART_MS);
  let site: Site;
  let current: Awaited<ReturnType<typeof readWeek>>;

  beforeAll(async () => {
    site = await reopenWeek(root, pathOf(release, ARCHIVE));
    current = await readWeek(site);
  });
  afterAll(() => site.close());

  test('the report has the same incidents, uptime and energy', () => {
    const { energy, incidents, monitoredMs, outageMs, uptime, week } = report;
    expect(outageMs).toBeGreaterThan(0);
    expect(current.report).toMatchObject({ energy, incidents, monitoredMs, outageMs, uptime, week });
  });

  test('the report is not sent again', async () => {
    await sendReport(site, RESTART_MS);
    expect(site.alertmanager.alerts).toEqual([]);
  });

  test('the events are kept, and the failed start is still a fault', () => {
    expect(current.report.todo).toContainEqual(
      expect.objectContaining({ check: 'InstanceDown', thing: events.events[0].thing }),
    );
    for (const event of events.events) expect(current.events.events).toContainEqual(expect.objectContaining(event));
  });

  test('each series and each uptime continues under its name', async () => {
    const { archive, usage } = site.app.evaluator.records;
    const stored = [...valuesOf(release)].map((value) => value.series);
    // A stopped instance has no values, and no sum is partial now.
    const series = stored
      .filter(([, id]) => id !== FAILED_INSTANCE && id !== PARTIAL)
      // This machine had an agent in the demo of that release.
      .filter(
        ([measure, id]) => id !== 'lab/vm-bsd' || !['instanceCpu', 'instanceMemory', 'volumeUsed'].includes(measure),
      );
    const names = [...rowsOf(release, /uptime/)].flatMap((row) => row.names);
    const listMissing = () => {
      const subjects = new Set(archive.uptime.read(thisWeek).subjects.map(keyOfSubject));
      return [...series.filter((one) => !usage.has(...one)), ...names.filter((name) => !subjects.has(name))];
    };
    await passUntil(site, (minutes) => listMissing().length === 0 || minutes === 20);
    expect(listMissing()).toEqual([]);
  });

  test('the same outage has the check and the thing of the stored one', async () => {
    const { check, thing } = report.incidents[0] ?? {};
    const hasRecurred = () =>
      site.app.evaluator.records.entries(thisWeek).some((entry) => entry.check === check && entry.thing === thing);
    expect(hasRecurred()).toBe(false);
    site.state.stop(site.instance('web/blog'));
    await passUntil(site, hasRecurred);
  });

  if (release !== LATEST_RELEASE) return;

  test('the report and the events have all released fields with their types', async () => {
    const fields = new Set([...listFields(current), ...(await listFieldsAfterYear(site))]);
    expect(listLostFields('week', fields)).toEqual([]);
  });
});
