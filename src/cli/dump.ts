import type { App } from '../app.ts';
import { loadConfig } from '../config/load.ts';
import { insights } from '../insights/index.ts';
import { sources } from '../sources/index.ts';
import { createLogger } from '../telemetry/logger.ts';
import { fullReadTimeoutMs, openApp, pickSources } from './open-app.ts';
import type { CliOptions } from './options.ts';

/** Reads every target once and prints the metrics; returns 1 if a collector failed, with the reason on stderr. */
export async function dump({ config: file = '', source: sourceNames = [] }: CliOptions): Promise<number> {
  const config = loadConfig(file, sources, insights);
  const app = openApp(file, { config: pickSources(config, sourceNames, file), log: createLogger('silent') });
  try {
    const chunks = await app.scrape(app.deadline(fullReadTimeoutMs(app.config)), { sources: sourceNames, targets: [] });
    await new Promise((resolve) => process.stdout.write(Buffer.concat(chunks), resolve));
    return reportFailures(app);
  } finally {
    await app.close();
  }
}

function reportFailures(app: App): number {
  let failureCount = 0;
  for (const { lastCycle, source, target } of app.views()) {
    if (!lastCycle) {
      failureCount++;
      process.stderr.write(`${source} ${target}: no response (timeout)\n`);
    }
    for (const { collector, failure } of lastCycle?.outcomes ?? []) {
      if (!failure) continue;
      failureCount++;
      process.stderr.write(`${source} ${target} ${collector}: ${failure.message} (${failure.code})\n`);
    }
  }
  return failureCount > 0 ? 1 : 0;
}
