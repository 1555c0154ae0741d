import { App } from '../../src/app.ts';
import { parseConfig } from '../../src/config/problems.ts';
import { configSchema } from '../../src/config/schema.ts';
import { insights } from '../../src/insights/index.ts';
import type { Preflight } from '../../src/preflight/preflight.ts';
import { sources } from '../../src/sources/index.ts';
import { createLogger } from '../../src/telemetry/logger.ts';

interface Settings {
  readonly sources: Readonly<Record<string, object>>;
  readonly [key: string]: unknown;
}

/** Opens the application with timeouts that are sufficient on a busy machine. */
export function openApp(settings: Settings): App {
  const patient = Object.entries(settings.sources).map(([name, source]) => [name, { timeout: '2m', ...source }]);
  const text = JSON.stringify({ scrape_timeout: '5m', ...settings, sources: Object.fromEntries(patient) });
  const config = parseConfig(configSchema(sources, insights), text, 'test');
  return new App({ config, sources, insights, log: createLogger('silent') });
}

/** Asks like `/api/preflight`. */
export async function askAfterRead(app: App, member: string): Promise<Preflight> {
  await app.read(app.deadline());
  return app.confirmedPreflight(member);
}
