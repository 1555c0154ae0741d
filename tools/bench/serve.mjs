import { fork, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { gunzipSync } from 'node:zlib';
import { request } from 'undici';
import { configSchema } from '../../dist/config/schema.js';
import { sources as allSources } from '../../dist/sources/index.js';
import { median } from './cost.mjs';
import { exactCpuMsOf, freePort, megabytesOf } from './process.mjs';
import { buildRelease, RELEASE, root } from './release.mjs';
import { scaled } from './short.mjs';

/**
 * Runs `serve` of this checkout and of the last release side by side, in real time. Both
 * read the simulated reference cluster, are scraped every 15 s, and have one viewer of the overview.
 */

const INTERVAL_MS = scaled(15_000, 1000);
const WARM_UP_SCRAPES = scaled(8, 1);
const SCRAPES = scaled(4 * Number(process.env.BENCH_MINUTES ?? 4), 1);

export async function run(report) {
  const released = buildRelease();
  if (!released) console.log(`  the history of this checkout lacks ${RELEASE}, so serve is not compared with it`);
  const [ours, theirs] = await Promise.all([
    measure(root, { events: '/live?results', page: '/', offsetMs: 0 }),
    released && measure(released, { events: '/live', offsetMs: INTERVAL_MS / 2 }),
  ]);
  for (const [name, result] of Object.entries({ 'this checkout': ours, [RELEASE]: theirs })) {
    if (!result) continue;
    const { cpuMs, megabytes, peakMegabytes, series, views } = result;
    report(`${name}: one interval`, cpuMs, 'ms CPU', `${series} series, ${views} updates of the page`);
    report(`${name}: memory`, megabytes, 'MB RSS', `median; peak ${peakMegabytes.toFixed(0)} MB`);
  }
  if (!theirs) return;
  report(`CPU time, relative to ${RELEASE}`, ours.cpuMs / theirs.cpuMs, 'of CPU', '', 1);
  report(`memory, relative to ${RELEASE}`, ours.megabytes / theirs.megabytes, 'of RSS', '', 1.25);
}

/** Each program has its own simulation, so that it does not find the responses that the other one has caused. */
async function measure(folder, { events, offsetMs, page }) {
  await delay(offsetMs);
  const rack = fork(join(import.meta.dirname, 'fleet-rack.mjs'), ['{}']);
  const [config] = await once(rack, 'message');
  const server = await serve(folder, config);
  try {
    return await watch(server, await openPage(server.url, events, page));
  } finally {
    await server.stop();
    rack.disconnect();
  }
}

async function watch({ pid, url }, viewer) {
  const startedAt = performance.now();
  const sizes = [];
  let [cpuMs, views, body] = [0, 0];
  for (let scrape = -WARM_UP_SCRAPES; scrape < SCRAPES; scrape++) {
    if (scrape === 0) [cpuMs, views] = [exactCpuMsOf(pid), viewer.views];
    body = await get(`${url}/metrics`);
    if (scrape >= 0) sizes.push(megabytesOf(pid, 'VmRSS'));
    await delay(startedAt + (scrape + WARM_UP_SCRAPES + 1) * INTERVAL_MS - performance.now());
  }
  const text = gunzipSync(body).toString();
  const failed = text.match(/^rackwatch_collector_success\{.* 0$/gm);
  if (failed) throw new Error(`collectors fail: ${failed.join(' ')}`);
  if (viewer.error) throw viewer.error;
  return {
    ...{ cpuMs: (exactCpuMsOf(pid) - cpuMs) / SCRAPES, views: viewer.views - views },
    ...{ megabytes: median(sizes), peakMegabytes: megabytesOf(pid, 'VmHWM'), series: text.match(/^[^#\n]/gm).length },
  };
}

/** Does what the script of the page does. @param page requested after each event, unless events have the content */
async function openPage(url, events, page) {
  const viewer = { views: 0, error: undefined };
  const fail = (error) => Object.assign(viewer, { error });
  await get(`${url}/`);
  const { body } = await request(`${url}${events}`, { bodyTimeout: 0 });
  body.on('error', fail).on('data', (chunk) => {
    if (!String(chunk).startsWith('data:')) return;
    viewer.views++;
    if (page) get(`${url}${page}`).catch(fail);
  });
  return viewer;
}

async function get(url) {
  const { body, statusCode } = await request(url, { headers: { 'accept-encoding': 'gzip' } });
  if (statusCode !== 200) throw new Error(`${url} answered ${statusCode}`);
  return Buffer.from(await body.arrayBuffer());
}

async function serve(folder, { insights, sources }) {
  const home = mkdtempSync(join(tmpdir(), 'rackwatch-bench-serve-'));
  const [file, listen] = [join(home, 'rackwatch.yaml'), `127.0.0.1:${await freePort()}`];
  const expectations = { state_file: join(home, 'state.json') };
  writeFileSync(file, JSON.stringify({ listen, sources: withEqualIntervals(sources), insights, expectations }));
  const args = [join(folder, 'dist/main.js'), 'serve', '--config', file];
  const child = spawn(process.execPath, args, { stdio: ['ignore', 'ignore', 'pipe'] });
  const exited = once(child, 'exit');
  const [firstLine] = await once(child.stderr, 'data');
  if (!String(firstLine).includes('"listening"')) throw new Error(`${folder}: ${firstLine}`);
  child.stderr.resume();
  return {
    pid: child.pid,
    url: `http://${listen}`,
    async stop() {
      child.kill();
      await exited;
      rmSync(home, { recursive: true });
    },
  };
}

/**
 * The release skips a read if a scrape is a millisecond early for `min_age`. With half an interval less than the
 * default, both programs read at the same scrapes as this checkout does by default.
 */
function withEqualIntervals(sources) {
  const { sources: defaults } = configSchema(allSources, []).parse({ sources });
  const minAgeOf = (name) => `${Math.max(0, defaults[name].min_age - INTERVAL_MS / 2)}ms`;
  return Object.fromEntries(
    Object.entries(sources).map(([name, keys]) => [name, { ...keys, min_age: minAgeOf(name) }]),
  );
}
