// page-viewer.mjs FOLDER INSTANCES PATH…: monitors the demo with the build in a folder, and prints what its pages cost.
import { setTimeout } from 'node:timers/promises';
import { cpuMsFor, median } from './cost.mjs';
import { scaled } from './short.mjs';

const WARM_UP = scaled(40, 1);
const ROUNDS = scaled(7, 1);

const [folder, instances, ...paths] = process.argv.slice(2);
const loadBuilt = (file) => import(`${folder}/dist/${file}.js`);

(await loadBuilt('demo/size')).chooseRackSize({ instances: Number(instances) });
const rack = await (await loadBuilt('demo/index')).startDemoRack();
const [{ sources }, { insights }] = [await loadBuilt('sources/index'), await loadBuilt('insights/index')];
const eager = { min_age: '0s', timeout: '2m', stale_after: '1h' };
const settings = {
  sources: Object.fromEntries(Object.entries(rack.sources).map(([name, source]) => [name, { ...source, ...eager }])),
  insights: rack.insights,
  scrape_timeout: '2m',
};
const schema = (await loadBuilt('config/schema')).configSchema(sources, insights);
const config = (await loadBuilt('config/problems')).parseConfig(schema, JSON.stringify(settings), 'bench');
const log = (await loadBuilt('telemetry/logger')).createLogger('silent');
const app = new (await loadBuilt('app')).App({ config, sources, insights, log });
const server = (await loadBuilt('http/server')).buildServer(app);

const scrape = () => app.scrape(app.deadline());
async function view(url) {
  const { statusCode } = await server.inject({ url, headers: { 'accept-encoding': 'gzip' } });
  if (statusCode !== 200) throw new Error(`${url}: status ${statusCode}`);
}

/** Rates need two reads that are ten seconds apart. */
for (const pauseMs of [500, scaled(10_000, 0), 0]) await scrape().then(() => setTimeout(pauseMs));
const usage = (app.evaluator ?? app.assessment)?.records.usage;
usage?.restore((_measure, _id, now) => Array.from({ length: 60 }, () => now * (0.5 + Math.random())));
for (let round = 0; round < WARM_UP; round++) for (const path of paths) await view(path);

/** Waits until the garbage and the late results of a read no longer use the CPU. */
async function settle() {
  globalThis.gc({ type: 'minor' });
  for (let attempt = 0; attempt < 20; attempt++) if ((await cpuMsFor(() => setTimeout(30))) < 1.5) return;
}

// Each page is the first one after a new result, so that it cannot use what another one has computed.
const costs = new Map(paths.map((path) => [path, []]));
const scrapeCosts = [];
for (let round = 0; round < ROUNDS; round++) {
  scrapeCosts.push(await cpuMsFor(scrape));
  for (const path of paths) {
    app.update?.();
    await settle();
    costs.get(path).push(await cpuMsFor(() => view(path)));
  }
}

function usedBytes() {
  globalThis.gc();
  globalThis.gc();
  const { arrayBuffers, heapUsed } = process.memoryUsage();
  return arrayBuffers + heapUsed;
}

/** Records the same snapshots as if they were new, for an hour. The size includes the values of all other things. */
async function measureRings() {
  const [views, startMs, times] = [app.views(), Date.now(), []];
  const before = usedBytes();
  const fresh = new usage.constructor();
  for (let minute = 0; minute < scaled(60, 2); minute++) {
    const renewed = views.map((one) => ({ ...one, snapshot: one.snapshot && { ...one.snapshot, takenAt: minute } }));
    times.push(await cpuMsFor(() => fresh.record(renewed, startMs + 60_000 * minute)));
  }
  return { ringBytes: usedBytes() - before, recordMs: median(times), series: [...fresh.ids('instanceCpu')].length };
}

const pages = Object.fromEntries([...costs].map(([path, times]) => [path, median(times)]));
console.log(JSON.stringify({ pages, scrapeMs: median(scrapeCosts), ...(usage && (await measureRings())) }));
await app.close();
await rack.close();
process.exit(0);
