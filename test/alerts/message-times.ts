import { readFileSync, writeFileSync } from 'node:fs';
import { expect, onTestFinished, test, vi } from 'vitest';
import { findScenario } from '../../src/demo/scenarios/index.ts';
import type { AlertLab } from '../support/labs/needs.ts';
import { Page, seriesOf } from '../support/labs/page.ts';
import { runPromtool } from '../support/labs/prometheus.ts';
import { passTimeTo } from '../support/scenarios/simulated-time.ts';
import { type WatchedDemo, watchDemo } from '../support/scenarios/watched-demo.ts';
import { temporaryFile } from '../support/temporary.ts';
import { isolateTests } from './isolated-tests.ts';
import { alertsFolder, type LabelSet, readLabels } from './shipped.ts';
import { renderTemplate } from './with-amtool.ts';

interface Outage {
  readonly zone: string;
  /** The time of the first scrape. An instance stops before the next one, a minute later. */
  readonly start: string;
  /** The minute of the first scrape after the repair. */
  readonly repair: number;
  /** What happens in that minute instead of the repair. */
  readonly instead?: ((demo: WatchedDemo) => void) | undefined;
  /** The minutes that are recorded after that one. */
  readonly minutesAfter?: number;
  /** The minutes in which rackwatch does not run. */
  readonly isDown?: (minute: number) => boolean;
}

/** Returns a scrape for each minute, and the outage as History has it. */
async function record({ instead, isDown, minutesAfter = 2, repair, start, zone }: Outage) {
  vi.stubEnv('TZ', zone);
  onTestFinished(() => void vi.unstubAllEnvs());
  const demo = await watchDemo({ only: ['lxd'], minAge: '15s', writesStateFile: true });
  const [stop, restart] = findScenario('instance-down').steps;
  const scrapes: string[] = [];
  try {
    vi.setSystemTime(new Date(start));
    await demo.restart();
    for (let minute = 0; minute <= repair + minutesAfter; minute++) {
      if (minute === 1) stop?.act(demo.state);
      if (minute === repair) instead ? instead(demo) : restart?.act(demo.state);
      await passTimeTo(Date.parse(start) + 60_000 * minute);
      if (isDown?.(minute)) {
        scrapes.push('up 0\n');
        continue;
      }
      if (isDown?.(minute - 1)) await demo.restart();
      scrapes.push(`${await demo.render()}up 1\n`);
    }
    const entry = demo.app.evaluator.records.history.entries.find(({ check }) => check === 'InstanceDown');
    const history = [entry?.fromMs, entry?.toMs].map((atMs = Number.NaN) => new Date(atMs).toTimeString().slice(0, 5));
    return { scrapes, history };
  } finally {
    await demo.close();
  }
}

function toInputs(scrapes: readonly string[]) {
  const valuesBySeries = new Map<string, string[]>();
  const isWanted = (line: string) => /^(up |rackwatch_(alert|utc|build|replica|instance_down|outage))/.test(line);
  for (const [minute, text] of scrapes.entries())
    for (const sample of new Page(`${text.split('\n').filter(isWanted).join('\n')}\n`).samples) {
      const series = seriesOf({ ...sample, labels: { ...sample.labels, job: 'rackwatch' } });
      const values = valuesBySeries.get(series) ?? scrapes.map(() => 'stale');
      valuesBySeries.set(series, values.with(minute, String(sample.value)));
    }
  return Array.from(valuesBySeries, ([series, values]) => ({ series, values: values.join(' ') }));
}

/** The annotations of an alert at the last scrape, or none if it doesn't fire. promtool only prints the alerts that a test does not expect. */
async function annotate(lab: AlertLab, scrapes: readonly string[], alertname = 'InstanceDown'): Promise<LabelSet> {
  const alert_rule_test = [{ eval_time: `${scrapes.length - 1}m`, alertname, exp_alerts: [] }];
  const rule_files = [`${alertsFolder}rules/${alertname === 'Outage' ? 'rackwatch' : 'lxd'}.yml`];
  const tests = [{ interval: '1m', input_series: toInputs(scrapes), alert_rule_test }];
  const path = temporaryFile('times.yml');
  const log = temporaryFile('promtool.log');
  writeFileSync(path, JSON.stringify({ rule_files, evaluation_interval: '15s', tests }));
  const isFiring = await runPromtool(['test', 'rules', ...isolateTests(path)], lab, log).then(
    () => false,
    () => true,
  );
  if (!isFiring) return {};
  const output = readFileSync(log, 'utf8');
  return readLabels(/Annotations:(.*)/.exec(output)?.[1] ?? expect.unreachable(output));
}

const evening: Outage = { zone: 'Europe/Berlin', start: '2026-12-18T22:37:05Z', repair: 7 };

let eveningRecording: ReturnType<typeof record> | undefined;
const recordEvening = () => (eveningRecording ??= record(evening));

/** `history` has the start and the end on the page. */
const outages: readonly (Outage & { name: string; history: string; message: string })[] = [
  {
    ...evening,
    name: 'six minutes',
    history: '23:38 23:44',
    message: 'Began 2026-12-18 23:38, repaired at about 23:44 +0100',
  },
  {
    name: 'midnight in a half-hour zone',
    zone: 'America/St_Johns',
    start: '2026-12-19T03:25:05Z',
    repair: 7,
    history: '23:56 00:02',
    message: 'Began 2026-12-18 23:56, repaired at about 2026-12-19 00:02 -0330',
  },
  {
    ...evening,
    name: 'the end of daylight saving time',
    start: '2026-10-25T00:56:05Z',
    history: '02:57 02:03',
    message: 'Began 2026-10-25 02:57 +0200, repaired at about 02:03 +0100',
  },
  {
    ...evening,
    name: 'a restart of rackwatch',
    repair: 9,
    isDown: (minute) => minute === 4,
    history: '23:38 23:46',
    message: 'Began 2026-12-18 23:38, repaired at about 23:46 +0100',
  },
  {
    ...evening,
    name: 'a repair while rackwatch is down',
    repair: 25,
    isDown: (minute) => minute > 7 && minute < 25,
    history: '23:38 23:44',
    message: 'Began 2026-12-18 23:38, repaired at about 23:45 +0100',
  },
];

/** Passes scrapes of the demo through the shipped rules and templates, with promtool and amtool of this release. */
export function testMessageTimes(lab: AlertLab): void {
  const render = (name: string, status: string, annotations: LabelSet) => {
    // The clock of promtool starts in 1970.
    const alert = { status, labels: { alertname: 'InstanceDown' }, annotations, startsAt: '1970-01-01T00:06:00Z' };
    return renderTemplate(lab, name, 'text', { status, alerts: [alert] });
  };

  test.each(outages)('the recovery has the times of History: $name', async (outage) => {
    const { history, scrapes } = await record(outage);
    expect(history.join(' ')).toBe(outage.history);
    const annotations = await annotate(lab, scrapes);
    for (const name of ['page', 'mail.text', 'mail.html'])
      expect(await render(name, 'resolved', annotations)).toContain(outage.message);
  });

  const closingOf = async (scrapes: readonly string[], alertname: string) => {
    const annotations = await annotate(lab, scrapes, alertname);
    const texts = await Promise.all(['title', 'page'].map((name) => render(name, 'resolved', annotations)));
    return texts.map((text) => text.trim()).join('\n');
  };

  test.each<[string, Outage['instead'], RegExp]>([
    [
      'an acceptance',
      (demo) => demo.acceptFor(3600),
      /^Accepted: .*mail.*\nBegan .* still there\. Accepted until 2026-12-19 00:43 \+0100$/,
    ],
    [
      'planned work',
      (demo) => demo.plan('everything', 3600),
      /^Planned work: .*mail.*\n.* Planned work until 2026-12-19 00:43 \+0100$/,
    ],
  ])('after %s, the closing message has that reason', async (_, instead, text) => {
    const { scrapes } = await record({ ...evening, instead, minutesAfter: 5 });
    for (const alertname of ['InstanceDown', 'Outage'])
      expect(await closingOf(scrapes.slice(0, -3), alertname)).toMatch(text);
  });

  test.each(['InstanceDown', 'Outage'])('%s is only resolved if Prometheus has run until the repair', async (name) => {
    const { scrapes } = await recordEvening();
    expect(await closingOf(scrapes, name)).toMatch(/^Resolved: .*mail.*\n.*repaired at about 23:44 \+0100$/);
    expect(await closingOf(scrapes.slice(0, evening.repair), name)).toMatch(
      /^No longer reported: .*\n.*, last seen at/,
    );
  });

  test('without its times, a message has the time of its report', async () => {
    const { scrapes } = await recordEvening();
    const without = (lines: RegExp) => scrapes.map((text) => text.replaceAll(lines, ''));
    const page = async (annotations: Promise<LabelSet>) => render('page', 'firing', await annotations);
    expect(await page(annotate(lab, scrapes.slice(0, 7)))).toContain('Since 2026-12-18 23:38 +0100');
    expect(await page(annotate(lab, without(/^rackwatch_alert_last.*/gm)))).toContain(
      'Reported at 1970-01-01 01:06 +0100',
    );
    const inUtc = 'Reported at 1970-01-01 00:06 UTC';
    expect(await page(annotate(lab, without(/^rackwatch_(alert_last|utc).*/gm)))).toContain(inUtc);
  });

  test.each([
    ['2026-12-18 23:43 +0100', 'Since 23:38 +0100'],
    ['2026-12-19 03:43 +0100', 'Since 2026-12-18 23:38 +0100'],
  ])('at %s, a page has "%s"', async (now, line) => {
    const annotations = { fault_period: `2026-12-18 23:38 +0100/${now}`, last_seen_local: now };
    expect((await render('page', 'firing', annotations)).split('\n')).toContain(line);
    for (const name of ['mail.text', 'mail.html'])
      expect(await render(name, 'firing', annotations)).toContain('since 2026-12-18 23:38 +0100');
  });

  test.each(['1970-01-01 14:06 +1400', '1970-01-01 05:51 +0545', '1969-12-31 14:36 -0930', '1970-01-01 00:06 UTC'])(
    'an alert without a finding is reported at %s',
    async (time) => {
      const last_seen_local = `1970-01-02 12:00${time.slice(16)}`;
      expect(await render('page', 'resolved', { last_seen_local })).toContain(
        `Reported at ${time}, last seen at about ${last_seen_local}`,
      );
    },
  );
}
