import type { AddressInfo } from 'node:net';
import { fileURLToPath } from 'node:url';
import { stringify } from 'yaml';
import { App } from '../../../src/app.ts';
import { parseConfig } from '../../../src/config/problems.ts';
import { configSchema } from '../../../src/config/schema.ts';
import { startDemoRack } from '../../../src/demo/index.ts';
import { ScenarioRunner } from '../../../src/demo/scenario-runner.ts';
import { systemClock } from '../../../src/engine/clock.ts';
import { buildServer } from '../../../src/http/server.ts';
import { insights } from '../../../src/insights/index.ts';
import { sources, sourcesOn } from '../../../src/sources/index.ts';
import { createLogger } from '../../../src/telemetry/logger.ts';
import { runFirst } from './priority.ts';
import { type Prometheus, startPrometheus } from './prometheus.ts';

/** The simulated rack, rackwatch in this process, and a Prometheus with the shipped rules. */
export interface DemoPrometheus {
  readonly prometheus: Prometheus;
  readonly runner: ScenarioRunner;
  /** Addresses of two replicas. */
  readonly replicas: readonly string[];
  stop(): Promise<void>;
}

const rules = fileURLToPath(new URL('../../../alerts/rules/', import.meta.url));

/**
 * Prometheus scrapes two addresses of the same rackwatch, like two replicas, so that queries that add them up are
 * detected.
 * @param interval scrape interval in seconds @param speed factor by which intervals of the rack are shortened
 */
export async function startDemoPrometheus(
  interval: number,
  speed: number,
  remoteWrite: readonly object[] = [],
): Promise<DemoPrometheus> {
  runFirst();
  const rack = await startDemoRack(systemClock, speed);
  const text = stringify({ sources: { ...rack.sources, probes: rack.probes.config }, insights: rack.insights });
  const config = parseConfig(configSchema(sources, insights), text, 'demo');
  const app = new App({ config, sources: sourcesOn(rack.probes.network), insights, log: createLogger('silent') });
  const server = buildServer(app);
  await server.listen({ host: '0.0.0.0', port: 0 });
  const { port } = server.server.address() as AddressInfo;
  const replicas = [`127.0.0.1:${port}`, `127.0.0.2:${port}`];
  const prometheus = await startPrometheus({
    global: { scrape_interval: `${interval}s`, scrape_timeout: `${interval}s`, evaluation_interval: `${interval}s` },
    rule_files: [`${rules}*.yml`],
    remote_write: remoteWrite,
    scrape_configs: [{ job_name: 'rackwatch', static_configs: [{ targets: replicas, labels: { cluster: 'rack' } }] }],
  });
  const runner = new ScenarioRunner(rack.state);
  return {
    prometheus,
    runner,
    replicas,
    stop: async () => {
      runner.close();
      await prometheus.stop();
      await server.close();
      await app.close();
      await rack.close();
    },
  };
}
