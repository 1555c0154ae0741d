import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { findScenario } from '../../../src/demo/scenarios/index.ts';
import { isUsedFamily } from '../../../src/telemetry/used-families.ts';
import { type BuiltPanel, built, contentPanels, dashboardOf, type Values } from '../../dashboards/built.ts';
import { emptyColumns, emptyWhenHealthy } from '../../dashboards/empty-panels.ts';
import { describeLab } from '../../support/labs/lab.ts';
import { passTimeTo } from '../../support/scenarios/simulated-time.ts';
import { type WatchedDemo, watchDemo } from '../../support/scenarios/watched-demo.ts';
import { temporaryFolder } from '../../support/temporary.ts';
import { backfill, type Scrape, startOn } from './backfill.ts';
import { resolveVariables, runTarget, type View } from './grafana.ts';
import { listUnknownValues } from './label-values.ts';

/* A Prometheus with one scrape job and no rules, and a Grafana with its default settings. */

const HEALTHY_SECONDS = 10 * 60;
const SHORTEST_RANGE = 5 * 60;
const LONG_RANGE = 6 * 3600;

/** In seconds. Each schedule has a day of its own in the same Prometheus. */
const schedules = [
  { interval: 15, offset: 7, ranges: [SHORTEST_RANGE, LONG_RANGE] },
  { interval: 60, offset: 1, ranges: [SHORTEST_RANGE, LONG_RANGE] },
  ...[16, 31, 46].map((offset) => ({ interval: 60, offset, ranges: [SHORTEST_RANGE] })),
].map((schedule, index) => ({ ...schedule, shift: -(index + 1) * 86_400 }));

/** No earlier day reaches into its ranges. */
const oldest = schedules.at(-1) as (typeof schedules)[number];

const onlyUsed = (page: string): string =>
  page
    .split(/^(?=# HELP )/m)
    .filter((family) => isUsedFamily(family.split(' ', 3)[2] ?? ''))
    .join('');

const play = (name: string) => (demo: WatchedDemo) => findScenario(name).steps[0]?.act(demo.state);

/** They happen one after the other. The older fault must not hide the outage. */
const events = [
  { name: 'a failed power supply', mark: '△', act: play('psu-fails') },
  { name: 'a dead server', mark: '✗', act: play('member-dies') },
  { name: 'an accepted outage', mark: 'Accepted:', act: (demo: WatchedDemo) => demo.acceptFor(3600) },
];

const showsAlerts = ({ targets = [] }: BuiltPanel): boolean => targets.some(({ expr }) => expr.includes('ALERTS'));

/** The simulated rackwatch has no HTTP server that could measure its scrapes. */
const mayBeEmpty = new Set([...emptyWhenHealthy, ...emptyColumns, 'rackwatch / Exporter: Scrape duration']);

/** Queries without data, lines with a gap in the last five minutes, and numbers of alerts that nothing can know. */
async function problemsOf(view: View, title: string, panel: BuiltPanel, values: Values): Promise<string[]> {
  const problems: string[] = [];
  for (const target of panel.targets ?? []) {
    const { points, series } = await runTarget(view, panel, target, values);
    const query = `${title} ${target.refId}`;
    const length = Math.max(0, ...series.map((one) => one.values.filter(Number.isFinite).length));
    const needsData = !showsAlerts(panel) && !mayBeEmpty.has(title) && !mayBeEmpty.has(query);
    if (showsAlerts(panel) && length > 0) problems.push(`${query} shows a value without the rules`);
    if (needsData && length === 0) problems.push(`${query} is empty`);
    if (view.range === SHORTEST_RANGE && length > 0 && length < points) problems.push(`${query} has gaps`);
  }
  return problems;
}

describeLab('prometheus', () => {
  let prometheus: Awaited<ReturnType<typeof startOn>>;
  /** Has the faults, and the last minutes of the healthy cluster, as `only_used_metrics` exports them. */
  let reduced: typeof prometheus;
  let start: number;
  /** The last response of `/metrics` in each state. */
  let pages: readonly string[];
  /** The time and the headline of the web UI after each event. */
  const stories = new Map<string, { readonly end: number; readonly headline: string }>();

  async function scrapeEachMinute(demo: WatchedDemo, seconds: number): Promise<Scrape[]> {
    const scrapes: Scrape[] = [];
    const first = Math.ceil(Date.now() / 1000 / 60) * 60;
    for (let at = first; at < first + seconds; at += 60) {
      await passTimeTo(1000 * at);
      scrapes.push({ at, text: await demo.scrape() });
    }
    return scrapes;
  }

  beforeAll(async () => {
    const demo = await watchDemo({ minAge: '10s' });
    const faulty: Scrape[] = [];
    let healthy: readonly Scrape[];
    try {
      await scrapeEachMinute(demo, 120);
      healthy = await scrapeEachMinute(demo, HEALTHY_SECONDS);
      for (const { act, name } of events) {
        act(demo);
        const { at, text } = (await scrapeEachMinute(demo, 180)).at(-1) as Scrape;
        // Stored scrapes have no staleness markers, so the series of an earlier event need time to expire.
        const end = at + 600 * faulty.length;
        faulty.push({ at: end, text });
        stories.set(name, { end, headline: demo.app.evaluator.records.latest?.verdict.headline ?? '' });
      }
    } finally {
      await demo.close();
    }
    start = healthy[0]?.at ?? 0;
    pages = [...healthy.slice(-1), ...faulty].map(({ text }) => text);
    const data = temporaryFolder();
    for (const { interval, offset, shift } of schedules) {
      // Faster scrapes repeat a response, because reading the demo takes most of the time of this test.
      const delays = Array.from({ length: 60 / interval }, (_, index) => shift + offset + index * interval);
      await backfill(
        data,
        healthy.flatMap(({ at, text }) => delays.map((delay) => ({ text, at: at + delay }))),
      );
    }
    await backfill(data, faulty);
    prometheus = await startOn(data);
    const reducedData = temporaryFolder();
    const { offset, shift } = oldest;
    await backfill(
      reducedData,
      healthy.map(({ at, text }) => ({ text: onlyUsed(text), at: at + shift + offset })),
    );
    await backfill(
      reducedData,
      faulty.map(({ at, text }) => ({ text: onlyUsed(text), at })),
    );
    reduced = await startOn(reducedData);
  });

  afterAll(() => Promise.all([prometheus?.stop(), reduced?.stop()]));

  test.each(['no fault', 'a dead server'])('with %s, only_used_metrics changes no panel', async (event) => {
    const end = stories.get(event)?.end ?? start + oldest.shift + HEALTHY_SECONDS;
    const [full, small] = [prometheus, reduced].map(({ url }) => ({ url, end, range: SHORTEST_RANGE })) as [View, View];
    for (const [, dashboard] of built) {
      const values = await resolveVariables(full, dashboard, 'All');
      expect(await resolveVariables(small, dashboard, 'All')).toEqual(values);
      for (const panel of contentPanels(dashboard))
        for (const target of panel.targets ?? []) {
          const [expected, actual] = await Promise.all(
            [full, small].map((view) => runTarget(view, panel, target, values)),
          );
          // Sums and ties depend on the order of the series, so equal inputs are the stricter test.
          expect(actual?.samplesRead, `${dashboard.title}: ${panel.title}`).toBe(expected?.samplesRead);
        }
    }
  });

  describe.each(schedules)('scraped every $interval s, at second $offset', ({ ranges, shift }) => {
    test.each(ranges)('all panels have data for a range of %i s', async (range) => {
      const view = { url: prometheus.url, end: start + shift + HEALTHY_SECONDS, range };
      const problems: string[] = [];
      for (const [, dashboard] of built) {
        const values = await resolveVariables(view, dashboard, 'All');
        for (const panel of contentPanels(dashboard))
          problems.push(...(await problemsOf(view, `${dashboard.title}: ${panel.title}`, panel, values)));
      }
      expect(problems).toEqual([]);
    });
  });

  test('the label values that the queries name exist', () => {
    // These families only have the current value, which is another one in these states.
    expect(listUnknownValues(pages)).toEqual([
      'nsd_zone_state{state="expired"}',
      'nsd_zone_state{state="refreshing"}',
      'rackwatch_incident_since_timestamp_seconds{state="maintenance"}',
      'rackwatch_incident_since_timestamp_seconds{state="unknown"}',
      'rackwatch_outage_info{urgency="warning"}',
      'rackwatch_target_up{source="incus"}',
    ]);
  });

  test('panels with alerts say that they need the rule files', () => {
    const panels = built.flatMap(([, dashboard]) => contentPanels(dashboard)).filter(showsAlerts);
    expect(panels.length).toBeGreaterThan(0);
    for (const { description, fieldConfig, title } of panels)
      for (const text of [description, fieldConfig?.defaults.noValue]) expect(text, title).toContain('rule files');
  });

  async function labelsAfter(event: string, name: string, title: string) {
    const view = { url: prometheus.url, end: stories.get(event)?.end ?? 0, range: LONG_RANGE };
    const dashboard = dashboardOf(name);
    const panel = contentPanels(dashboard).find((candidate) => candidate.title === title);
    const target = panel?.targets?.[0] ?? expect.unreachable(`no panel ${title}`);
    const values = await resolveVariables(view, dashboard, 'All', { ...(name === 'server' && { member: 'langara' }) });
    return (await runTarget(view, panel ?? {}, target, values)).series.map(({ metric }) => metric);
  }

  test.each(events)('after $name, the worst fault is the one in the headline', async ({ mark, name }) => {
    const [{ fault = '', title = '' } = {}, ...others] = await labelsAfter(name, 'overview', 'Worst fault');
    expect(others).toEqual([]);
    expect(fault).toBe(`${mark} ${title}`);
    expect(stories.get(name)?.headline).toContain(`${title}.`);
  });

  test.each(['cluster', 'server', 'storage', 'instances'])('%s shows a dead server as one problem', async (name) => {
    const title = 'langara is powered off, and 19 instances are down';
    const rows = await labelsAfter('a dead server', name, 'Faults');
    expect(rows.filter(({ member }) => member !== 'abydos')).toMatchObject([{ check: 'BmcPoweredOff', title }]);
  });
});
