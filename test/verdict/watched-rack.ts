import { readdirSync, readFileSync, statSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { onTestFinished } from 'vitest';
import { stringify } from 'yaml';
import { App } from '../../src/app.ts';
import type { DatedFinding } from '../../src/checks/framework/finding.ts';
import { loadConfig } from '../../src/config/load.ts';
import { startDemoRack } from '../../src/demo/index.ts';
import { buildServer } from '../../src/http/server.ts';
import { insights } from '../../src/insights/index.ts';
import { sources } from '../../src/sources/index.ts';
import { createLogger } from '../../src/telemetry/logger.ts';
import { findingsOf } from '../../src/verdict/incidents/verdict.ts';
import { configFile } from '../cli/program.ts';
import { eventually } from '../support/eventually.ts';
import { temporaryFile } from '../support/temporary.ts';

/** Monitors these sources of the demo like `serve`, but reads them only on request. Stops at the end of the test. */
export const watchRack = (...names: readonly string[]) => watchRackWith(undefined, names);

export async function watchRackWith(webConfig: Parameters<typeof buildServer>[1], names: readonly string[]) {
  const rack = await startDemoRack();
  const stateFile = temporaryFile('state.json');
  const eager = { min_age: '0s', timeout: '2m' };
  const configured = Object.entries(rack.sources).filter(([name]) => names.includes(name));
  const config = configFile(
    stringify({
      sources: Object.fromEntries(configured.map(([name, settings]) => [name, { ...settings, ...eager }])),
      expectations: { state_file: stateFile },
      scrape_timeout: '5m',
    }),
  );
  const options = { configFile: config, sources, insights, log: createLogger('silent'), writesStateFile: true };
  const app = new App({ ...options, config: loadConfig(config, sources, insights) });
  const server = buildServer(app, webConfig);
  onTestFinished(async () => {
    await server.close();
    await app.close();
    await rack.close();
  });
  /** Scrapes until the check passes for the findings that the scrape has evaluated. */
  const scrapeUntil = (check: (findings: readonly DatedFinding[]) => void) =>
    eventually(async () => {
      await app.scrape(app.deadline());
      check(findingsOf(app.verdict()));
      await app.scrape(app.deadline(), { sources: ['rackwatch'], targets: [] });
    }, 100);
  return { app, config, faults: rack.state.faults, rack, scrapeUntil, server, stateFile };
}

/** The name, inode, modification time and content of each file beside the state file. */
export const listStateFolder = (stateFile: string) =>
  readdirSync(dirname(stateFile), { recursive: true, encoding: 'utf8' }).map((name) => {
    const file = join(dirname(stateFile), name);
    const stats = statSync(file);
    return { name, ino: stats.ino, mtimeMs: stats.mtimeMs, text: stats.isFile() && readFileSync(file, 'utf8') };
  });
