import { fork, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { setTimeout as delay } from 'node:timers/promises';
import { gunzipSync } from 'node:zlib';
import { request } from 'undici';
import { median } from './cost.mjs';
import { exactCpuMsOf, freePort, megabytesOf } from './process.mjs';
import { scaled } from './short.mjs';

export const INTERVAL_MS = 15_000;
/** The measurement runs from minute 5 to minute 15, when V8 has compiled what it keeps. */
export const WARM_UP_SCRAPES = scaled(20, 1);
export const SCRAPES = scaled(4 * Number(process.env.BENCH_MINUTES ?? 10), 1);

/** The last line that `--trace-opt` prints for a compilation. Maglev has no separate step "optimizing". */
const COMPILED = {
  turbofan: /^\[completed optimizing .*\(target TURBOFAN/,
  maglev: /^\[completed compiling .*\(target MAGLEV/,
};

/**
 * Runs the programs side by side in real time. Each reads its own simulated cluster, is scraped every 15 s, and has one
 * viewer of the overview. Their scrapes are spread over the interval, so that they do not compete for the cores.
 * @param {Record<string, { command: string[], env?: object, size?: object }>} programs
 * `size` is the size of its cluster. Compilations are only counted if the command has `--trace-opt`.
 */
export async function measureServers(programs) {
  const entries = Object.entries(programs);
  const stops = [];
  try {
    const configs = [];
    for (const [, program] of entries) configs.push(await simulate(program, stops));
    const startedAt = performance.now();
    const results = entries.map(async ([name, program], index) => {
      const offsetMs = (index * INTERVAL_MS) / entries.length;
      await delay(offsetMs);
      const server = await serve(program, configs[index], stops);
      return [name, await watch(server, await openPage(server.url), startedAt + offsetMs)];
    });
    return Object.fromEntries(await Promise.all(results));
  } finally {
    for (const stop of stops.toReversed()) await stop();
  }
}

/** `deadMember` dies during the warm-up, after rackwatch has seen it working. */
export async function simulate({ size = {}, deadMember }, stops) {
  const rack = fork(join(import.meta.dirname, 'fleet-rack.mjs'), [JSON.stringify(size)]);
  stops.push(() => rack.disconnect());
  const [config] = await once(rack, 'message');
  if (deadMember) setTimeout(() => rack.send({ what: 'kill', member: deadMember }), 6 * INTERVAL_MS).unref();
  return config;
}

async function watch({ compilations, pid, url }, viewer, startedAt) {
  const sizes = [];
  const readCounters = () => ({ cpuMs: exactCpuMsOf(pid), views: viewer.views, ...compilations });
  let before;
  let text;
  for (let scrape = -WARM_UP_SCRAPES; scrape < SCRAPES; scrape++) {
    if (scrape === 0) before = readCounters();
    text = await get(`${url}/metrics`);
    if (scrape >= 0) sizes.push(megabytesOf(pid, 'VmRSS'));
    await delay(Math.max(0, startedAt + (scrape + WARM_UP_SCRAPES + 1) * INTERVAL_MS - performance.now()));
  }
  const failed = text.match(/^rackwatch_collector_success\{.* 0$/gm);
  if (failed) throw new Error(`collectors fail: ${failed.join(' ')}`);
  if (viewer.error) throw viewer.error;
  const after = readCounters();
  const perScrape = (counter) => (after[counter] - before[counter]) / SCRAPES;
  return {
    cpuMs: perScrape('cpuMs'),
    turbofan: perScrape('turbofan'),
    maglev: perScrape('maglev'),
    views: after.views - before.views,
    megabytes: median(sizes),
    peakMegabytes: megabytesOf(pid, 'VmHWM'),
    series: text.match(/^[^#\n]/gm).length,
  };
}

/** Returns counters by compiler, which grow with the trace of V8. */
function countCompilations(trace) {
  const counts = { turbofan: 0, maglev: 0 };
  createInterface(trace).on('line', (line) => {
    for (const [compiler, pattern] of Object.entries(COMPILED)) if (pattern.test(line)) counts[compiler]++;
  });
  return counts;
}

/** Does what the script of the page does. */
async function openPage(url) {
  const viewer = { views: 0, error: undefined };
  const fail = (error) => Object.assign(viewer, { error });
  await get(`${url}/`);
  const { body } = await request(`${url}/live?results`, { bodyTimeout: 0 });
  body.on('error', fail).on('data', (chunk) => {
    if (!String(chunk).startsWith('data:')) return;
    viewer.views++;
    get(`${url}/`).catch(fail);
  });
  return viewer;
}

export async function get(url) {
  const { body, headers, statusCode } = await request(url, { headers: { 'accept-encoding': 'gzip' } });
  if (statusCode !== 200) throw new Error(`${url} answered ${statusCode}`);
  const bytes = Buffer.from(await body.arrayBuffer());
  return String(headers['content-encoding'] === 'gzip' ? gunzipSync(bytes) : bytes);
}

export async function serve({ command: [program, ...args], env }, config, stops) {
  const home = mkdtempSync(join(tmpdir(), 'rackwatch-bench-serve-'));
  const [file, listen] = [join(home, 'rackwatch.yaml'), `127.0.0.1:${await freePort()}`];
  writeFileSync(file, JSON.stringify({ ...config, listen, expectations: { state_file: join(home, 'state.json') } }));
  // Like a service, it does not inherit variables such as NODE_OPTIONS.
  const options = { env: { PATH: process.env.PATH, ...env }, stdio: ['ignore', 'pipe', 'pipe'] };
  const child = spawn(program, [...args, 'serve', '--config', file], options);
  const exited = once(child, 'exit');
  const compilations = countCompilations(child.stdout);
  stops.push(async () => {
    child.kill();
    await exited;
    rmSync(home, { recursive: true });
  });
  const [firstLine] = await once(child.stderr, 'data');
  if (!String(firstLine).includes('"listening"')) throw new Error(`${program}: ${firstLine}`);
  child.stderr.resume();
  return { pid: child.pid, url: `http://${listen}`, file, compilations };
}
