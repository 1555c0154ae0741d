import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import pino from 'pino';
import { Gauge, Registry } from 'prom-client';
import { stringify } from 'yaml';
import { App } from '../../dist/app.js';
import { parseConfig } from '../../dist/config/problems.js';
import { configSchema } from '../../dist/config/schema.js';
import { parseSamples } from '../../dist/protocols/ceph/manager/samples.js';
import { ceph } from '../../dist/sources/ceph/index.js';
import { cpuMsFor, median } from './cost.mjs';
import { inRenders } from './prom-client.mjs';
import { scaled } from './short.mjs';

const page = readFileSync(new URL('../../test/sources/ceph/fixtures/16.2.15/manager.prom', import.meta.url), 'utf8');

/** Compares reading the page of a real manager, also enlarged to many OSDs, with rendering by prom-client. */
export async function run(report) {
  const small = await measure(Buffer.from(page), scaled(150, 1));
  const name = `ceph: ${Math.round(page.length / 1000)} kB of a manager to the shown page`;
  report(name, await inRenders(small.ms), 'renders', `${small.ms.toFixed(1)} ms CPU`, 0.5);
  const hundreds = await measure(withOsds(250), scaled(30, 1));
  const thousand = await measure(withOsds(1000), scaled(30, 1));
  const perOsd = thousand.ms / hundreds.ms / 4;
  report('ceph: CPU per OSD with 1000 OSDs, relative to 250', perOsd, 'times', '1 is linear');
  const peer = await measurePromClient(thousand.body);
  const durations = `${thousand.ms.toFixed(0)} ms against ${peer.ms.toFixed(0)} ms`;
  const comparison = "ceph: a page of 1000 OSDs, against prom-client's rendering";
  report(comparison, thousand.ms / peer.ms, 'times', `${peer.series} series in the page, ${durations}`, 0.75);
}

/** Median CPU time from the response of the manager to the exposed page. */
async function measure(body, rounds) {
  // The time for sending the body is negligible.
  const manager = createServer((_request, response) => void response.end(body)).listen(0, '127.0.0.1');
  await once(manager, 'listening');
  // The manager never updates its counter of collections.
  const settings = { managers: [`http://127.0.0.1:${manager.address().port}`], frozen_after: '1d', min_age: '0s' };
  const config = parseConfig(configSchema([ceph]), stringify({ sources: { ceph: settings } }), 'bench');
  const app = new App({ config, sources: [ceph], insights: [], log: pino({ level: 'silent' }) });
  const cycle = () => app.scrape(performance.now() + 60_000);
  try {
    const costs = [];
    for (let i = 0; i < 2 * rounds; i++) costs.push(await cpuMsFor(cycle));
    const failed = app.views().flatMap(({ lastCycle }) => lastCycle?.outcomes.filter(({ failure }) => failure) ?? []);
    if (failed.length > 0) throw new Error(JSON.stringify(failed));
    return { ms: median(costs.slice(rounds)), body };
  } finally {
    await app.close();
    manager.closeAllConnections();
    manager.close();
  }
}

/** Repeats the lines of osd.0 for each OSD. */
function withOsds(count) {
  const lines = page.split('\n').flatMap((line) => {
    if (!/ceph_daemon="osd\.\d+"/.test(line)) return [line];
    if (!line.includes('"osd.0"')) return [];
    return Array.from({ length: count }, (_, id) => line.replace('"osd.0"', `"osd.${id}"`));
  });
  return Buffer.from(lines.join('\n'));
}

/** Renders the series of a page with prom-client. */
async function measurePromClient(body) {
  const registry = new Registry();
  let series = 0;
  for (const [name, list] of await parseSamples(body, () => true)) {
    const labelNames = Object.keys(list[0].labels);
    const gauge = new Gauge({ name, help: name, labelNames, registers: [registry] });
    for (const { labels, value } of list) gauge.set(labels, value);
    series += list.length;
  }
  for (let i = 0; i < scaled(10, 1); i++) await registry.metrics();
  const costs = [];
  for (let i = 0; i < scaled(30, 1); i++) {
    costs.push(await cpuMsFor(() => registry.metrics()));
  }
  return { ms: median(costs), series };
}
