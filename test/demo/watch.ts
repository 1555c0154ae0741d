import { expect } from 'vitest';
import { App } from '../../src/app.ts';
import { parseConfig } from '../../src/config/problems.ts';
import { configSchema } from '../../src/config/schema.ts';
import { sources } from '../../src/sources/index.ts';
import { createLogger } from '../../src/telemetry/logger.ts';
import { eventually } from '../support/eventually.ts';

/**
 * Monitors a simulated rack without insights.
 * @param rack sources from `startDemoRack`
 * @param timeout for each target, if the defaults are too short for a busy machine
 */
export function watch(rack: Readonly<Record<string, object>>, timeout?: string): App {
  const patient = timeout === undefined ? {} : { timeout };
  const chosen = Object.entries(rack).map(([name, source]) => [name, { ...source, ...patient }]);
  const text = JSON.stringify({
    sources: Object.fromEntries(chosen),
    ...(timeout === undefined ? {} : { scrape_timeout: timeout }),
  });
  const config = parseConfig(configSchema(sources), text, 'demo');
  const processErrors = () => ({ uncaughtErrors: 0, droppedLines: 0 });
  return new App({ config, sources, insights: [], processErrors, log: createLogger('silent') });
}

/** Returns failed collectors with the reason, because metrics only contain the code. */
export const failuresOf = (app: App): readonly string[] =>
  app
    .views()
    .flatMap(({ lastCycle, source, target }) =>
      lastCycle
        ? lastCycle.outcomes.flatMap(({ collector, failure }) =>
            failure ? [`${source} ${target} ${collector}: ${failure.message} (${failure.code})`] : [],
          )
        : [`${source} ${target}: no response`],
    );

/** Returns a page without failed collectors. The OVN databases may still be loading at the first scrape. */
export const scrapeWithoutFailures = (app: App): Promise<string> =>
  eventually(async () => {
    const page = Buffer.concat(await app.scrape(app.deadline())).toString('utf8');
    expect(failuresOf(app)).toEqual([]);
    return page;
  });
