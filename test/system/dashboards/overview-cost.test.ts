import type { AddressInfo } from 'node:net';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { App } from '../../../src/app.ts';
import { parseConfig } from '../../../src/config/problems.ts';
import { configSchema } from '../../../src/config/schema.ts';
import { buildServer } from '../../../src/http/server.ts';
import { insights } from '../../../src/insights/index.ts';
import { sources } from '../../../src/sources/index.ts';
import { createLogger } from '../../../src/telemetry/logger.ts';
import { dashboardOf, openPanels, substitute } from '../../dashboards/built.ts';
import { startRackProcess } from '../../demo/rack-process.ts';
import { writeDashboardRules } from '../../support/dashboard-rules.ts';
import { describeLab, until } from '../../support/labs/lab.ts';
import { type Prometheus, startPrometheus } from '../../support/labs/prometheus.ts';

const BUSIEST = 'Top instances by CPU';
const SIZES = [63, 1000];
/** Replaces the variable ranges of the queries, which then contain three samples of a series. */
const WINDOW = '45s';

const overview = dashboardOf('overview');
const cleanups: (() => Promise<unknown>)[] = [];

/** Starts a rack and a rackwatch, and returns the target for Prometheus. */
async function startTarget(instances: number) {
  const rack = await startRackProcess({ instances });
  const patient = Object.entries(rack.sources).map(([name, source]) => [name, { ...source, timeout: '2m' }]);
  const text = JSON.stringify({ sources: Object.fromEntries(patient) });
  const config = parseConfig(configSchema(sources, insights), text, 'demo');
  const app = new App({ config, sources, insights, log: createLogger('silent') });
  const server = buildServer(app);
  cleanups.push(
    () => rack.close(),
    () => app.close(),
    () => server.close(),
  );
  await server.listen({ host: '127.0.0.1', port: 0 });
  return {
    targets: [`127.0.0.1:${(server.server.address() as AddressInfo).port}`],
    labels: { cluster: `${instances}` },
  };
}

describeLab('prometheus', () => {
  let prometheus: Prometheus;

  /** Number of samples that Prometheus reads for one step of the queries. */
  async function samplesOf(queries: readonly string[], instances: number): Promise<number> {
    let total = 0;
    for (const expr of queries) {
      const query = substitute(expr, { cluster: `${instances}`, job: '.*', __range: WINDOW, __rate_interval: WINDOW });
      const body = new URLSearchParams({ query, stats: 'true' });
      const response = await fetch(`${prometheus.url}/api/v1/query`, { method: 'POST', body });
      const { data } = (await response.json()) as { data: { stats: { samples: { totalQueryableSamples: number } } } };
      total += data.stats.samples.totalQueryableSamples;
    }
    return total;
  }

  beforeAll(async () => {
    prometheus = await startPrometheus({
      global: { scrape_interval: '15s', scrape_timeout: '15s', evaluation_interval: '15s' },
      rule_files: [writeDashboardRules()],
      scrape_configs: [{ job_name: 'rackwatch', static_configs: await Promise.all(SIZES.map(startTarget)) }],
    });
    cleanups.push(() => prometheus.stop());
    const recorded = `count by (cluster) (count_over_time(member_project_name:cpu_seconds:rate5m[5m]) >= 3) > 50`;
    const isFull = async () => (await prometheus.query(recorded)).length === SIZES.length;
    await until(isFull, { what: 'both racks have a history', everyMs: 1000, timeoutMs: 400_000 });
  }, 600_000);

  afterAll(async () => {
    for (const cleanup of cleanups.toReversed()) await cleanup();
  });

  test('the overview reads about as many samples with 1,000 instances as with 63, except for the busiest', async () => {
    const queriesOf = (isBusiest: boolean) =>
      openPanels(overview).flatMap(({ targets = [], title }) =>
        (title === BUSIEST) === isBusiest ? targets.map(({ expr }) => expr) : [],
      );
    const others = [...queriesOf(false), ...overview.annotations.list.flatMap(({ expr }) => expr ?? [])];
    // After a scrape that has timed out, most series are stale, and cost nothing.
    const readBoth = async () => {
      const counts = await Promise.all(SIZES.map((size) => samplesOf(others, size)));
      return counts.every((count) => count > 200) && counts;
    };
    const [small = 0, large = 0] = await until(readBoth, {
      what: 'both racks are current',
      everyMs: 1000,
      timeoutMs: 400_000,
    });
    const [smallTop = 0, largeTop = 0] = await Promise.all(SIZES.map((size) => samplesOf(queriesOf(true), size)));
    process.stdout.write(
      `samples per step with 63 and 1,000 instances: ${small} and ${large}; ${BUSIEST}: ${smallTop} and ${largeTop}\n`,
    );
    expect(largeTop).toBeGreaterThan(10 * smallTop);
    expect(large).toBeLessThan(1.5 * small);
  });
});
