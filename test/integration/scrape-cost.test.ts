import { subscribe, unsubscribe } from 'node:diagnostics_channel';
import { createRequire } from 'node:module';
import { expect, onTestFinished, test } from 'vitest';
import { type DemoRack, startDemoRack } from '../../src/demo/index.ts';
import { failuresOf } from '../demo/watch.ts';
import { startCallCounter } from '../support/call-counter.ts';
import { finish, passTimeTo, startSimulatedTime, stopSimulatedTime } from '../support/scenarios/simulated-time.ts';
import { temporaryFile } from '../support/temporary.ts';

const INTERVAL_MS = 15_000;
/** The first reads fetch what rackwatch keeps, such as the sensor records of BMCs. */
const WARM_UP_SCRAPES = 4;
/** Five minutes, in which each slow read occurs once. */
const SCRAPES = 20;

/** Means for one scrape, a few percent above the measured counts. Unlike CPU time, they don't depend on the machine. */
const MAX_CALLS = 1_200_000;
const MAX_REQUESTS = 62;

const dist = new URL('../../dist/', import.meta.url);

/** Starts the built program without Vitest's loader, which turns each use of an import into a call. */
function startRackwatch({ insights: insightSettings, sources: sourceSettings }: DemoRack) {
  const load = createRequire(dist);
  const { App }: typeof import('../../src/app.ts') = load('./app.js');
  const { parseConfig }: typeof import('../../src/config/problems.ts') = load('./config/problems.js');
  const { configSchema }: typeof import('../../src/config/schema.ts') = load('./config/schema.js');
  const { buildServer }: typeof import('../../src/http/server.ts') = load('./http/server.js');
  const { insights }: typeof import('../../src/insights/index.ts') = load('./insights/index.js');
  const { sources }: typeof import('../../src/sources/index.ts') = load('./sources/index.js');
  const { createLogger }: typeof import('../../src/telemetry/logger.ts') = load('./telemetry/logger.js');
  const expectations = { state_file: temporaryFile('state') };
  const text = JSON.stringify({ sources: sourceSettings, insights: insightSettings, expectations });
  const config = parseConfig(configSchema(sources, insights), text, 'demo');
  const app = new App({ config, sources, insights, log: createLogger('silent'), writesStateFile: true });
  return { app, server: buildServer(app) };
}

test('a scrape of the healthy reference cluster stays within its limits for function calls and HTTP requests', async () => {
  startSimulatedTime();
  const counter = await startCallCounter(dist);
  const rack = await startDemoRack();
  const { app, server } = startRackwatch(rack);
  onTestFinished(async () => {
    counter.stop();
    await finish(server.close());
    await finish(app.close());
    await finish(rack.close());
    stopSimulatedTime();
  });
  const scrape = async (count: number) => {
    for (let done = 0; done < count; done++) {
      const nextAtMs = Date.now() + INTERVAL_MS;
      expect((await finish(server.inject('/metrics'))).statusCode).toBe(200);
      await passTimeTo(nextAtMs);
    }
  };

  await scrape(WARM_UP_SCRAPES);
  await counter.take();
  let requests = 0;
  const countRequest = () => requests++;
  subscribe('http.server.request.start', countRequest);
  await scrape(SCRAPES).finally(() => unsubscribe('http.server.request.start', countRequest));

  expect.soft((await counter.take()) / SCRAPES).toBeLessThanOrEqual(MAX_CALLS);
  expect.soft(requests / SCRAPES).toBeLessThanOrEqual(MAX_REQUESTS);
  // A scrape that reads less would look cheap.
  expect(failuresOf(app)).toEqual([]);
  expect((await finish(server.inject('/api/verdict'))).json()).toMatchObject({ state: 'ok' });
});
