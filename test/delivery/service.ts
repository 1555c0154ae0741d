import { onTestFinished } from 'vitest';
import { compareRunningFiles } from '../../src/cli/configure/running-files.ts';
import { openApp } from '../../src/cli/open-app.ts';
import { ScrapeWarning } from '../../src/cli/watch-delivery.ts';
import { loadConfig } from '../../src/config/load.ts';
import { systemClock } from '../../src/engine/clock.ts';
import { buildServer } from '../../src/http/server.ts';
import { insights } from '../../src/insights/index.ts';
import { sources } from '../../src/sources/index.ts';
import { createLogger } from '../../src/telemetry/logger.ts';
import { findingsOf } from '../../src/verdict/incidents/verdict.ts';
import { createFolder, receiversOf } from '../cli/configure/folder.ts';
import { freePort } from '../support/free-port.ts';
import { openHttpSink } from '../support/labs/http-sink.ts';

const STEP_MS = 20_000;

/** The folder of a rackwatch with one healthy probe, and a webhook. */
export async function createInstallation(settings: object) {
  const sink = await openHttpSink();
  onTestFinished(sink.close);
  const port = await freePort();
  const common = {
    listen: `127.0.0.1:${port}`,
    notify: receiversOf(['webhook']),
    sources: { probes: { targets: [sink.url.replace('http:', 'tcp:')], stale_after: '1h' } },
    expectations: { state_file: 'state.json' },
  };
  const { change, file } = createFolder({ ...common, ...settings }, sink.url);
  return { file, port, sink, time: { aheadMs: 0 }, change: (next: object) => change({ ...common, ...next }) };
}

/** Runs like `serve`, but `pass` moves its clock, and does what its timers would do. */
export async function startService({ file, port, time }: Awaited<ReturnType<typeof createInstallation>>) {
  const clock = { now: () => Date.now() + time.aheadMs, monotonic: () => systemClock.monotonic() + time.aheadMs };
  const config = loadConfig(file, sources, insights);
  const app = openApp(file, {
    config,
    configFile: file,
    clock,
    log: createLogger('silent'),
    writesStateFile: true,
    compareFiles: compareRunningFiles(file),
  });
  const server = buildServer(app);
  await server.listen({ host: '127.0.0.1', port });
  const warning = new ScrapeWarning(app);
  const stop = () => server.close().then(() => app.close());
  onTestFinished(stop);
  const step = async (isScraped: boolean) => {
    await app.delivery.read();
    if (isScraped) await server.inject({ url: '/metrics', headers: { 'x-prometheus-scrape-timeout-seconds': '60' } });
    else await app.scrape(app.deadline(60_000));
    await warning.update(Date.now());
  };
  await step(false);
  return {
    app,
    server,
    stop,
    async pass(seconds: number, scrapes: 'scraped' | 'unscraped' = 'scraped') {
      for (const end = time.aheadMs + 1000 * seconds; time.aheadMs < end;) {
        time.aheadMs += STEP_MS;
        await step(scrapes === 'scraped');
      }
    },
    faults: () => findingsOf(app.verdict()).map(({ text }) => text.replace(', so alerts reach nobody', '')),
    doubt: () => app.verdict().notVerified.find(({ subject }) => subject.includes('notifications'))?.reason,
  };
}
