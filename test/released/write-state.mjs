// write-state.mjs DIST FILE: runs the build in DIST with its simulated cluster, and writes its state to FILE.
import { resolve } from 'node:path';
import { pathToFileURL } from 'node:url';

const [dist = '', file = ''] = process.argv.slice(2).map((path) => resolve(path));
const load = (path) => import(pathToFileURL(`${dist}/${path}`).href);
const { stringify } = await import('yaml');
const { App } = await load('app.js');
const { parseConfig } = await load('config/problems.js');
const { configSchema } = await load('config/schema.js');
const { startDemoRack } = await load('demo/index.js');
const { systemClock } = await load('engine/clock.js');
const { insights } = await load('insights/index.js');
const { sources } = await load('sources/index.js');
const { createLogger } = await load('telemetry/logger.js');

const rack = await startDemoRack(systemClock, 1, 'lxd');
const slowSources = Object.fromEntries(
  Object.entries(rack.sources).map(([name, settings]) => [name, { ...settings, timeout: '60s', min_age: '1ms' }]),
);
const text = stringify({ sources: slowSources, insights: rack.insights, expectations: { state_file: file } });
const config = parseConfig(configSchema(sources, insights), text, 'demo');
// The option is called `keepsState` in c88e6a2.
const app = new App({ config, sources, insights, log: createLogger('warn'), keepsState: true, writesStateFile: true });
/** Returns the number of expected things on the page. */
async function scrape() {
  const page = Buffer.concat(await app.scrape(app.deadline(60_000))).toString();
  return [...page.matchAll(/^rackwatch_expected_things\{.*\} (\d+)$/gm)].reduce(
    (sum, [, count]) => sum + Number(count),
    0,
  );
}

try {
  // Some collectors continue where the last cycle stopped.
  let [previous, current] = [0, await scrape()];
  for (let cycle = 0; cycle < 20 && (current !== previous || cycle < 5); cycle++)
    [previous, current] = [current, await scrape()];
} finally {
  await app.close();
  await rack.close();
}
