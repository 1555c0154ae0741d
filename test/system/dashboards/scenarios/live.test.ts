import { isDeepStrictEqual } from 'node:util';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { type BuiltDashboard, type BuiltPanel, built, contentPanels, type Target } from '../../../dashboards/built.ts';
import { emptyColumns, emptyWhenHealthy, emptyWithOneValue } from '../../../dashboards/empty-panels.ts';
import type { Choice } from '../../../labs/dashboards/grafana.ts';
import { freePort } from '../../../support/free-port.ts';
import { type DemoPrometheus, startDemoPrometheus } from '../../../support/labs/demo-prometheus.ts';
import { describeLab, until } from '../../../support/labs/lab.ts';
import { faultsOf, labelFaultsOf, Reader } from './live.ts';
import { differences, queryValues, startVictoriaMetrics } from './victoria-metrics.ts';

const INTERVAL = 3;
/** A fault lasts for three minutes, so that the slowest source detects it. */
const SPEED = 10;
/** Number of scrapes after which every rate and every panel has data. */
const MIN_SCRAPES = 15;
/** Scrapes in ten minutes at an interval of 15 seconds. */
const TEN_MINUTES_IN_SCRAPES = 40;

function mayBeEmpty(panel: string, query: string, choice: Choice): boolean {
  const columns = choice === 'All' ? emptyColumns : [...emptyColumns, ...emptyWithOneValue];
  return emptyWhenHealthy.includes(panel) || columns.includes(`${panel} ${query}`);
}

/** Faults, each with a query that shows that it has happened. */
const scenarios = [
  ['member-dies', 'min(rackwatch_member_reachable) == 0'],
  ['psu-fails', 'max(bmc_psu_failed) == 1'],
  ['session-lost', 'min(frr_bgp_peer_state) == 0'],
  ['quorum-lost', 'min(rackwatch_ceph_mon_reachable) == 0'],
  ['rolling-reboot', 'max(rackwatch_member_maintenance_phase{phase="evacuated"}) == 1'],
] as const;

interface PanelQuery {
  readonly panel: BuiltPanel;
  readonly target: Target;
}

const queriesOf = (dashboard: BuiltDashboard): readonly PanelQuery[] =>
  contentPanels(dashboard).flatMap((panel) => (panel.targets ?? []).map((target) => ({ panel, target })));

describeLab(['prometheus', 'victoria metrics'], () => {
  let demo: DemoPrometheus;
  let reader: Reader;
  let store: { readonly url: string };

  const now = async () => Number((await demo.prometheus.query('vector(time())'))[0]?.value[0] ?? 0);
  const checkQueries = async (
    dashboard: BuiltDashboard,
    choice: Choice,
    check: (query: PanelQuery) => Promise<readonly string[]>,
  ) => {
    const problems: string[] = [];
    for (const query of queriesOf(dashboard)) {
      const found = await check(query).catch((error: Error) => [error.message]);
      problems.push(...found.map((text) => `${query.panel.title} ${query.target.refId} (${choice}): ${text}`));
    }
    return problems;
  };

  beforeAll(async () => {
    store = { url: `http://127.0.0.1:${await freePort()}` };
    demo = await startDemoPrometheus(INTERVAL, SPEED, [
      { url: `${store.url}/api/v1/write`, queue_config: { batch_send_deadline: '1s', max_backoff: '1s' } },
    ]);
    reader = new Reader(demo);
    // After an incomplete first scrape, the readiness of some or all members for a reboot is unknown for a minute.
    const allAnswers = 'count(rackwatch_preflight_ready) == count(lxd_cluster_member_info)';
    const scrapesAtLastMinute = 'last_over_time(min(count_over_time(rackwatch_target_up[5m]))[1m:1m])';
    const history = `${scrapesAtLastMinute} >= ${MIN_SCRAPES} and on () ${allAnswers}`;
    const isFull = async () => (await demo.prometheus.query(history)).length > 0;
    await until(isFull, { what: 'there is history', everyMs: 1000, timeoutMs: 150_000 });
  }, 180_000);

  afterAll(async () => {
    await demo?.stop();
  });

  describe.each(['All', 'one value'] as const)('on a healthy rack, with %s', (choice) => {
    test.each(built)('all queries of %s have data', async (_, dashboard) => {
      const values = await reader.resolve(dashboard, choice);
      const at = await now();
      const problems = await checkQueries(dashboard, choice, async ({ panel, target }) => {
        const series = await reader.run(target, values, at);
        if (series.length === 0 && mayBeEmpty(`${dashboard.title}: ${panel.title}`, target.refId, choice)) return [];
        const isTwice = await reader.countsTwice(series, target, values, at);
        // A project can have volumes but no instances.
        const faults = choice === 'All' ? labelFaultsOf(panel, target, series) : [];
        return [...faultsOf(series), ...faults, ...(isTwice ? ['counts replicas twice'] : [])];
      });
      expect(problems).toEqual([]);
    });
  });

  test('a VictoriaMetrics that was down has no gap, and returns the same as Prometheus', async () => {
    const isLong = async () =>
      (await demo.prometheus.query(`min(count_over_time(up[1h])) >= ${TEN_MINUTES_IN_SCRAPES}`)).length > 0;
    await until(isLong, { what: 'the outage was long enough', everyMs: 1000, timeoutMs: 100_000 });
    const victoria = await startVictoriaMetrics(store.url);
    try {
      // A scrape that is still running adds samples with the time of its start.
      const at = (await now()) - 2 * INTERVAL;
      const count =
        'sum by (__name__) (count_over_time({__name__=~"up|rackwatch_ceph_osd_up|lxd_instance_state"}[10m]))';
      const expectedCounts = await queryValues(demo.prometheus.url, count, at);
      await until(async () => isDeepStrictEqual(await queryValues(store.url, count, at), expectedCounts), {
        what: 'all scraped samples have arrived',
        everyMs: 500,
      });
      expect(await differences(demo.prometheus.url, store.url, at)).toEqual([]);
    } finally {
      await victoria.stop();
    }
  }, 200_000);

  test.each(scenarios)('%s breaks no query', async (name, hasHappened) => {
    demo.runner.play(name);
    await until(async () => (await demo.prometheus.query(hasHappened)).length > 0, {
      what: hasHappened,
      everyMs: 500,
    });
    const at = await now();
    for (const [, dashboard] of built) {
      const values = await reader.resolve(dashboard, 'All');
      const runQuery = async ({ target }: PanelQuery) => {
        await reader.run(target, values, at);
        return [];
      };
      expect(await checkQueries(dashboard, 'All', runQuery)).toEqual([]);
    }
    demo.runner.reset();
  });
});
