import { loadConfig } from '../config/load.ts';
import { toPreflightResponse } from '../http/responses/preflight.ts';
import { insights } from '../insights/index.ts';
import { sources } from '../sources/index.ts';
import { createLogger } from '../telemetry/logger.ts';
import { fullReadTimeoutMs, openApp } from './open-app.ts';

/** For `preflight --config`: reads the monitored systems directly, without a running rackwatch. */
export function createDirectClient(file: string, member: string) {
  const app = openApp(file, { config: loadConfig(file, sources, insights), log: createLogger('silent') });
  return {
    async ask() {
      // Two scrapes are needed, because some targets are discovered and some routes are queried only after the first.
      for (let round = 0; round < 2; round++) await app.scrape(app.deadline(fullReadTimeoutMs(app.config)));
      return toPreflightResponse(await app.confirmedPreflight(member));
    },
    close: () => app.close(),
  };
}
