import { expect, test } from 'vitest';
import { listDashboardMetrics } from '../../../dashboards/src/used-metrics.ts';
import { App } from '../../../src/app.ts';
import { parseConfig } from '../../../src/config/problems.ts';
import { configSchema } from '../../../src/config/schema.ts';
import { insights } from '../../../src/insights/index.ts';
import { sources } from '../../../src/sources/index.ts';
import { createLogger } from '../../../src/telemetry/logger.ts';
import { contentPanels, dashboardOf } from '../../dashboards/built.ts';
import { startRackProcess } from '../../demo/rack-process.ts';
import { backfill, startOn } from '../../labs/dashboards/backfill.ts';
import { resolveVariables, runTarget } from '../../labs/dashboards/grafana.ts';
import { describeLab, until } from '../../support/labs/lab.ts';
import { temporaryFolder } from '../../support/temporary.ts';

/** In seconds. The history also fills the windows of the first step. */
const INTERVAL = 15;
const RANGE = 15 * 60;
const HISTORY = 24 * 60;
const END = 1_700_002_800;

const overview = dashboardOf('overview');
const usedByOverview = new Set(listDashboardMetrics(overview));

/** The lines of `/metrics` that the overview can read. */
async function scrapeRack(instances: number): Promise<string> {
  const rack = await startRackProcess({ instances });
  const patient = Object.entries(rack.sources).map(([name, source]) => [name, { ...source, timeout: '2m' }]);
  const text = JSON.stringify({ sources: Object.fromEntries(patient) });
  const config = parseConfig(configSchema(sources, insights), text, 'demo');
  const app = new App({ config, sources, insights, log: createLogger('silent') });
  const scrape = async () => Buffer.concat(await app.scrape(app.deadline(), { sources: [], targets: [] })).toString();
  const isRead = async () => (await scrape()) !== '' && app.views().every(({ lastCycle }) => lastCycle);
  try {
    await until(isRead, { what: 'all targets are read', everyMs: 1000, timeoutMs: 400_000 });
    const isUsed = (line: string) => usedByOverview.has(/^\w+/.exec(line)?.[0] ?? '');
    return (await scrape()).split('\n').filter(isUsed).join('\n');
  } finally {
    await app.close();
    await rack.close();
  }
}

/** Samples that Prometheus reads for one refresh of all panels and the annotations. */
async function samplesOf(url: string) {
  const view = { url, end: END, range: RANGE };
  const values = await resolveVariables(view, overview, 'All');
  const annotations = overview.annotations.list.map(({ expr = '' }) => ({
    refId: 'A',
    expr,
    range: true,
    interval: '1m',
  }));
  const samples = { busiest: 0, others: 0 };
  for (const panel of contentPanels(overview))
    for (const target of panel.targets ?? [])
      samples[panel.title?.startsWith('Top instances') ? 'busiest' : 'others'] += (
        await runTarget(view, panel, target, values)
      ).samplesRead;
  for (const target of annotations) samples.others += (await runTarget(view, {}, target, values)).samplesRead;
  return samples;
}

/** The number of samples does not depend on their values, so the history repeats one scrape. */
async function measure(instances: number) {
  const text = await scrapeRack(instances);
  const data = temporaryFolder();
  await backfill(
    data,
    Array.from({ length: HISTORY / INTERVAL }, (_, index) => ({ text, at: END - HISTORY + INTERVAL * index + 7 })),
  );
  const prometheus = await startOn(data);
  try {
    const samples = await samplesOf(prometheus.url);
    process.stdout.write(`samples with ${instances} instances: ${JSON.stringify(samples)}\n`);
    return samples;
  } finally {
    await prometheus.stop();
  }
}

describeLab('prometheus', () => {
  test('the cost of the overview grows no faster than the number of instances', async () => {
    const small = await measure(63);
    const large = await measure(1000);
    expect(large.busiest).toBeGreaterThan(10 * small.busiest);
    expect(large.busiest).toBeLessThan(17 * small.busiest);
    expect(large.others).toBeLessThan(1.5 * small.others);
  });
});
