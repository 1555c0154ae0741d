import type { AddressInfo } from 'node:net';
import { App } from '../../src/app.ts';
import { parseConfig } from '../../src/config/problems.ts';
import { configSchema } from '../../src/config/schema.ts';
import { startDemoRack } from '../../src/demo/index.ts';
import { ScenarioRunner } from '../../src/demo/scenario-runner.ts';
import { systemClock } from '../../src/engine/clock.ts';
import { buildServer } from '../../src/http/server.ts';
import { insights } from '../../src/insights/index.ts';
import { sources, sourcesOn } from '../../src/sources/index.ts';
import { createLogger } from '../../src/telemetry/logger.ts';
import type { Options } from './options.ts';

/** The simulated rack, and a rackwatch that monitors it. */
export interface Rack {
  readonly address: string;
  readonly runner: ScenarioRunner;
  stop(): Promise<void>;
}

/** @throws for a source that the rack does not have */
export async function startRack(options: Pick<Options, 'server' | 'sources' | 'speed'>): Promise<Rack> {
  const rack = await startDemoRack(systemClock, options.speed, options.server);
  const all: Readonly<Record<string, object>> = { ...rack.sources, probes: rack.probes.config };
  const names = options.sources.length > 0 ? options.sources : Object.keys(all);
  const unknown = names.filter((name) => !(name in all));
  if (unknown.length > 0) {
    await rack.close();
    throw new Error(`no source ${unknown.join(', ')}: ${Object.keys(all).join(', ')}`);
  }
  const selected = Object.fromEntries(names.map((name) => [name, all[name]]));
  const text = JSON.stringify({ sources: selected, insights: rack.insights });
  const config = parseConfig(configSchema(sources, insights), text, 'demo');
  const processErrors = () => ({ uncaughtErrors: 0, droppedLines: 0 });
  const app = new App({
    config,
    sources: sourcesOn(rack.probes.network),
    insights,
    processErrors,
    log: createLogger('silent'),
  });
  const server = buildServer(app);
  await server.listen({ host: '127.0.0.1', port: 0 });
  const runner = new ScenarioRunner(rack.state);
  return {
    address: `127.0.0.1:${(server.server.address() as AddressInfo).port}`,
    runner,
    stop: async () => {
      runner.close();
      await server.close();
      await app.close();
      await rack.close();
    },
  };
}
