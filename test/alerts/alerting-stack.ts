import type { AddressInfo } from 'node:net';
import { App } from '../../src/app.ts';
import { parseConfig } from '../../src/config/problems.ts';
import { configSchema } from '../../src/config/schema.ts';
import { startDemoRack } from '../../src/demo/index.ts';
import type { RackState } from '../../src/demo/state.ts';
import { systemClock } from '../../src/engine/clock.ts';
import { buildServer } from '../../src/http/server.ts';
import { insights } from '../../src/insights/index.ts';
import { maxAge } from '../../src/protocols/lxd/ages.ts';
import { sources } from '../../src/sources/index.ts';
import { createLogger } from '../../src/telemetry/logger.ts';
import { runFirst } from '../support/labs/priority.ts';
import { slowdown } from '../support/labs/slowdown.ts';
import { type Messengers, startMessengers } from './messengers.ts';
import { startScrapeRelay } from './scrape-relay.ts';
import { shortenDelays } from './short-delays.ts';

/** The simulated rack, rackwatch, Prometheus, Alertmanager and receivers. */
export interface AlertingStack extends Messengers {
  readonly state: RackState;
}

/** Sources of the simulated rack. */
const TARGETS = 13;

/** @param speed factor by which all intervals are shortened */
export async function startAlertingStack(speed: number): Promise<AlertingStack> {
  runFirst();
  const rackwatch = await startRackwatch(speed);
  const { port } = rackwatch;
  const messengers = await startMessengers({ lab: 'alertmanager', port, targets: TARGETS, speed });
  return {
    ...messengers,
    state: rackwatch.state,
    close: async () => {
      await messengers.close();
      await rackwatch.close();
    },
  };
}

/** Starts the simulated rack, and a rackwatch that reads it at every scrape. */
async function startRackwatch(speed: number) {
  const rack = await startDemoRack(systemClock, speed);
  // A timeout of a storage pool is cached for this long. A real minute would be longer than the `for` of its alert.
  Object.assign(maxAge, { list: maxAge.list / speed });
  // Generous limits for a busy machine, so that no value becomes stale while it is read.
  const fastSettings = {
    min_age: `${slowdown}s`,
    timeout: `${4 * slowdown}s`,
    stale_after: `${Math.max(15 * slowdown, 180 / speed)}s`,
  };
  const sourceSettings: Readonly<Record<string, object>> = { ovn: { answer_timeout: `${slowdown}s` } };
  const settings = Object.entries(rack.sources).map(([name, source]) => [
    name,
    { ...source, ...fastSettings, ...sourceSettings[name] },
  ]);
  const text = JSON.stringify({
    sources: Object.fromEntries(settings),
    insights: rack.insights,
    limits: shortenDelays(speed),
  });
  const config = parseConfig(configSchema(sources, insights), text, 'demo');
  const app = new App({ config, sources, insights, log: createLogger('fatal') });
  app.linkWith(() => ({
    url: 'https://rackwatch.example.net',
    grafanaUrl: 'https://grafana.example.net',
    cluster: 'rack1',
  }));
  const server = buildServer(app);
  await server.listen({ port: 0, host: '127.0.0.1' });
  const relay = await startScrapeRelay((server.server.address() as AddressInfo).port);
  return {
    state: rack.state,
    port: relay.port,
    close: async () => {
      await relay.close();
      await server.close();
      await app.close();
      await rack.close();
    },
  };
}
