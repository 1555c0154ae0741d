import { expect, onTestFinished, test, vi } from 'vitest';
import type { AlertLab } from '../support/labs/needs.ts';
import { passTimeTo } from '../support/scenarios/simulated-time.ts';
import { type WatchedDemo, watchDemo } from '../support/scenarios/watched-demo.ts';
import { crash, start as startInstance, stop } from './messages/play.ts';
import { rulesOf, toSeries } from './messages/prometheus.ts';
import { annotate } from './messages/promtool.ts';
import type { LabelSet } from './shipped.ts';
import { renderTemplate } from './with-amtool.ts';

interface Outage {
  readonly zone: string;
  /** The time of the first scrape. An instance stops before the next one, a minute later. */
  readonly start: string;
  /** The minute of the first scrape after the repair. */
  readonly repair: number;
  /** What happens in that minute instead of the repair. */
  readonly instead?: ((demo: WatchedDemo) => void) | undefined;
  /** The minutes in which rackwatch does not run. */
  readonly isDown?: (minute: number) => boolean;
  /** A crash is an outage. A requested stop raises InstanceDown. */
  readonly alertname?: 'Outage' | 'InstanceDown';
}

/** Returns a scrape for each minute, and the outage as History has it. */
async function record({ alertname, instead, isDown, repair, start, zone }: Outage) {
  vi.stubEnv('TZ', zone);
  onTestFinished(() => void vi.unstubAllEnvs());
  const demo = await watchDemo({
    only: ['lxd'],
    minAge: '15s',
    limits: { 'InstanceDown.for': '1m' },
    writesStateFile: true,
  });
  const stopMail = (alertname === 'InstanceDown' ? stop : crash)('infra/mail');
  const scrapes: string[] = [];
  try {
    vi.setSystemTime(new Date(start));
    await demo.restart();
    for (let minute = 0; minute <= repair + 2; minute++) {
      if (minute === 1) stopMail(demo.state);
      if (minute === repair) instead ? instead(demo) : startInstance('infra/mail')(demo.state);
      await passTimeTo(Date.parse(start) + 60_000 * minute);
      if (isDown?.(minute)) {
        scrapes.push('');
        continue;
      }
      if (isDown?.(minute - 1)) await demo.restart();
      scrapes.push(await demo.render());
    }
    const entry = demo.app.evaluator.records.history.entries.find(({ check }) => check === 'InstanceDown');
    const history = [entry?.fromMs, entry?.toMs].map((atMs = Number.NaN) => new Date(atMs).toTimeString().slice(0, 5));
    return { scrapes, history };
  } finally {
    await demo.close();
  }
}

/** The annotations of an alert at the last scrape, or none if it doesn't fire. */
function annotationsOf(scrapes: readonly string[], alertname = 'Outage'): LabelSet {
  const minutes = scrapes.map((text, minute) => ({ step: 4 * minute, at: 60 * minute, text, cards: [] }));
  const series = toSeries({ scrapes: minutes, steps: 4 * scrapes.length - 3 }, 'a');
  return annotate(alertname, rulesOf([alertname]), series)[0] ?? {};
}

const evening: Outage = { zone: 'Europe/Berlin', start: '2026-12-18T22:37:05Z', repair: 7 };

const alertnames = ['InstanceDown', 'Outage'] as const;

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
    // History ends where the fault was last seen.
    message: 'Began 2026-12-18 23:38, repaired at about 2026-12-19 00:02 +0100',
  },
];

/** Passes scrapes of the demo through the shipped rules and templates, with amtool of this release. */
export function testMessageTimes(lab: AlertLab): void {
  const render = (name: string, status: string, annotations: LabelSet) => {
    // The clock of promtool starts in 1970.
    const alert = { status, labels: { alertname: 'InstanceDown' }, annotations, startsAt: '1970-01-01T00:06:00Z' };
    return renderTemplate(lab, name, 'text', { status, alerts: [alert] });
  };

  test.each(outages)('the recovery has the times of History: $name', async (outage) => {
    const { history, scrapes } = await record(outage);
    expect(history.join(' ')).toBe(outage.history);
    const annotations = annotationsOf(scrapes);
    for (const name of ['page', 'mail.text', 'mail.html'])
      expect(await render(name, 'resolved', annotations)).toContain(outage.message);
  });

  const closingOf = async (scrapes: readonly string[], alertname: string) => {
    const annotations = annotationsOf(scrapes, alertname);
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
    for (const alertname of alertnames) {
      const { scrapes } = await record({ ...evening, alertname, instead });
      expect(await closingOf(scrapes, alertname)).toMatch(text);
    }
  });

  test.each(alertnames)('%s is only resolved if Prometheus has run until the repair', async (name) => {
    const { scrapes } = await record({ ...evening, alertname: name });
    expect(await closingOf(scrapes, name)).toMatch(/^Resolved: .*mail.*\n.*repaired at about 23:44 \+0100$/);
    expect(await closingOf(scrapes.slice(0, evening.repair), name)).toMatch(
      /^No longer reported: .*\n.*, last seen at/,
    );
  });

  test('a firing alert has the start of its fault', async () => {
    const { scrapes } = await record(evening);
    expect(await render('page', 'firing', annotationsOf(scrapes.slice(0, 7)))).toContain('Since 23:38 +0100');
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
