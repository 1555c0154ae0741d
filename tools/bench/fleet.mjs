import { fork } from 'node:child_process';
import { on, once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { request } from 'undici';
import { stringify } from 'yaml';
import { cpuMsFor, median } from './cost.mjs';
import { cpuMsOf, freePort, megabytesOf } from './process.mjs';
import { inRenders, registryOf } from './prom-client.mjs';
import { memoryLimitOfService, programOfImage } from './shipped.mjs';
import { scaled } from './short.mjs';

/**
 * Reads simulated clusters of several sizes with the released program. CPU time is that of the rackwatch process. Wall
 * time mostly depends on the machine and on the simulation, which uses three processes for all members.
 */

const SIZES = (process.env.BENCH_MEMBERS ?? scaled('3,10,20,40', '3')).split(',').map(Number);
const ROUNDS = scaled(5, 1);
const file = (name) => join(import.meta.dirname, name);

export async function run(report) {
  for (const members of SIZES) await measure(report, members);
}

/** One server, the reference cluster, and larger ones with 125 instances, 25 OSDs and 25 peers per member. */
const sizeOf = (members) =>
  members <= 3
    ? { members }
    : { members, instances: Math.min(10_000, 125 * members), osds: 25 * members, peers: 25 * members };

/**
 * Starts simulated clusters of this size. Each process simulates the whole cluster but is only used for some sources,
 * so that slow sources do not delay others.
 */
async function startRack(members) {
  const racks = [['lxd'], ['ovn'], []].map((sourceNames) => ({
    sourceNames,
    process: fork(file('fleet-rack.mjs'), [JSON.stringify(sizeOf(members))]),
  }));
  const configs = await Promise.all(racks.map(async (rack) => (await once(rack.process, 'message'))[0]));
  const [first] = configs;
  const sources = Object.assign(
    { ...configs.at(-1).sources },
    ...racks.map(({ sourceNames }, index) =>
      Object.fromEntries(
        sourceNames.filter((name) => name in first.sources).map((name) => [name, configs[index].sources[name]]),
      ),
    ),
  );
  return {
    config: { insights: first.insights, sources },
    killMember: (member) => racks.forEach((rack) => void rack.process.send({ what: 'kill', member })),
    async stop() {
      for (const rack of racks) rack.process.disconnect();
      await Promise.all(racks.map((rack) => once(rack.process, 'exit')));
    },
  };
}

/** `/metrics` of a rackwatch that has started. In a cluster, a server is down, and its outage fires. */
export async function readPage(members, useConfig) {
  const rack = await startRack(members);
  const rackwatch = await serve(rack.config);
  await readCompletePage(rackwatch);
  const readUntil = async (series) => {
    for (; ; await delay(1000)) {
      const text = (await rackwatch.read()).toString('latin1');
      if (text.includes(`\n${series}{`)) return text;
    }
  };
  let text = await readUntil('rackwatch_alerts_rank');
  if (members > 1) {
    rack.killMember('langara');
    text = await readUntil('rackwatch_alert_firing_timestamp_seconds');
  }
  useConfig?.(rack.config);
  await rackwatch.stop();
  await rack.stop();
  return Buffer.from(text, 'latin1');
}

async function measure(report, members) {
  const rack = await startRack(members);
  const reportResult = (name, value, unit, note, atMost) =>
    report(`${members} members: ${name}`, value, unit, note, atMost);
  try {
    await measureHealthy(reportResult, rack, members);
    await measureDeath(reportResult, rack, members);
  } finally {
    await rack.stop();
  }
}

async function measureHealthy(reportResult, rack, members) {
  const rackwatch = await serve(rack.config);
  try {
    const { cpuMs, seconds, text } = await readCompletePage(rackwatch);
    const count = text.match(/^[^#\n]/gm).length;
    reportResult(
      'first complete page',
      cpuMs / 1000,
      's CPU',
      `${seconds.toFixed(1)} s since the start of the process`,
    );
    const scrapeMs = await measureScrapes(reportResult, rackwatch, count, members);
    reportResult(
      'peak memory',
      rackwatch.megabytes(),
      'MB RSS',
      `${((rackwatch.megabytes() * 1e6) / count).toFixed(0)} bytes a series`,
      memoryLimitOfService(),
    );
    await measurePage(reportResult, rackwatch, count, scrapeMs);
  } finally {
    await rackwatch.stop();
  }
}

/** Scrapes until all collectors have succeeded. */
async function readCompletePage(rackwatch, intervalMs = 0) {
  const startedAt = performance.now();
  for (;;) {
    const next = delay(intervalMs);
    const text = (await rackwatch.read()).toString('latin1');
    const failed = text.match(/^rackwatch_collector_success\{.* 0$/gm) ?? [];
    const seconds = (performance.now() - startedAt) / 1000;
    const cpuMs = rackwatch.cpuMs();
    await next;
    if (failed.length === 0) return { text, seconds, cpuMs };
    if (seconds > 600) throw new Error(`${failed.length} collectors fail: ${failed.slice(0, 5).join(' ')}`);
  }
}

async function measureScrapes(reportResult, rackwatch, count, members) {
  const [costs, waits, longest] = [[], [], []];
  for (let round = 0; round < ROUNDS; round++) {
    await delay(MIN_AGE_MS);
    await rackwatch.watchTurns();
    const startedAt = performance.now();
    costs.push(await rackwatch.cpuMsFor(() => rackwatch.read()));
    waits.push((performance.now() - startedAt) / 1000);
    longest.push(await rackwatch.longestTurnMs());
  }
  const clock = `${median(waits).toFixed(1)} s in total`;
  reportResult('a scrape that reads all targets', median(costs), 'ms CPU', `${count} series, ${clock}`);
  const turnCosts = `${longest.map((ms) => ms.toFixed(0)).join(' ')} ms CPU`;
  const turn = await inRenders(median(longest));
  reportResult('longest turn of the event loop', turn, 'renders', turnCosts, members > 10 ? undefined : 6);
  return median(costs);
}

/** Measures a scrape without reading targets: insights, exposition and transfer. */
async function measurePage(reportResult, rackwatch, count, scrapeMs) {
  await rackwatch.keep();
  await rackwatch.read();
  const [plain, compressed] = [[], []];
  let bytes = 0;
  for (let round = 0; round < ROUNDS; round++) {
    plain.push(await rackwatch.cpuMsFor(() => rackwatch.read()));
    compressed.push(
      await rackwatch.cpuMsFor(async () => {
        bytes = (await rackwatch.read('gzip')).length;
      }),
    );
  }
  const promClientMs = await measurePromClient(count);
  reportResult('the page alone', median(plain), 'ms CPU', 'with all insights');
  reportResult('the page alone, gzip', median(compressed), 'ms CPU', `${(bytes / 1e6).toFixed(1)} MB`);
  reportResult('prom-client renders and sends as many series', promClientMs, 'ms CPU');
  reportResult('the page, relative to prom-client', median(plain) / promClientMs, 'ratio');
  reportResult('a scrape, relative to the page of prom-client', scrapeMs / promClientMs, 'ratio');
}

/**
 * A dead member is silent until its reads time out, so this uses the shipped settings. Above twenty members, it uses
 * those that docs/guides/sizing.md recommends.
 */
async function measureDeath(reportResult, rack, members) {
  const isLarge = members > 20;
  const intervalMs = scaled(isLarge ? 30_000 : 15_000, 1000);
  const rackwatch = await serve(rack.config, { patient: false, isLarge });
  try {
    await readCompletePage(rackwatch, intervalMs);
    rack.killMember('orilla');
    const waits = [];
    let page;
    for (let round = 0; round < ROUNDS; round++) {
      const next = delay(intervalMs);
      const startedAt = performance.now();
      page = await rackwatch.read();
      waits.push((performance.now() - startedAt) / 1000);
      await next;
    }
    const down = [...page.toString('latin1').matchAll(/^rackwatch_target_up\{.*target="([^"]*)".* 0$/gm)];
    const note = `${waits.map((s) => s.toFixed(1)).join(' ')} s; without an answer: ${down.map(([, target]) => target).join(', ')}`;
    reportResult('the slowest scrape after a member has died', Math.max(...waits), 's', note);
    reportResult('peak memory with a dead member', rackwatch.megabytes(), 'MB RSS', '', memoryLimitOfService());
  } finally {
    await rackwatch.stop();
  }
}

/** CPU time for rendering and sending as many series with prom-client. Another process fetches them. */
async function measurePromClient(count) {
  const registry = registryOf(count);
  const server = createServer(async (_request, response) => void response.end(await registry.metrics()));
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const peer = fork(file('peer.mjs'));
  const fetchPage = async () => {
    peer.send({ url: `http://127.0.0.1:${server.address().port}` });
    await once(peer, 'message');
  };
  const costs = [];
  for (let round = 0; round < ROUNDS + 2; round++) costs.push(await cpuMsFor(fetchPage));
  peer.kill();
  server.close();
  return median(costs.slice(2));
}

const MIN_AGE_MS = 1000;

/**
 * @param options `patient`: use long timeouts, so that a busy machine does not affect the results. Otherwise,
 * `isLarge` replaces the shipped timeouts and the interval with those for a large cluster.
 */
export async function serve({ insights, sources }, { patient = true, isLarge = false } = {}) {
  const home = mkdtempSync(join(tmpdir(), 'rackwatch-bench-fleet-'));
  const port = await freePort();
  const scrapeSeconds = patient ? 600 : isLarge ? 25 : 10;
  const configure = (min_age) => {
    const timeout = isLarge ? { timeout: '20s' } : {};
    const overrides = patient ? { timeout: '300s', stale_after: '1d', min_age } : timeout;
    const patientSources = Object.fromEntries(
      Object.entries(sources).map(([name, source]) => [name, { ...source, ...overrides }]),
    );
    if (patient && patientSources.ovn) patientSources.ovn.answer_timeout = overrides.timeout;
    const config = {
      ...{ listen: `127.0.0.1:${port}`, scrape_timeout: `${scrapeSeconds}s`, read_interval: isLarge ? '30s' : '15s' },
      ...{ sources: patientSources, insights },
    };
    writeFileSync(join(home, 'rackwatch.yaml'), stringify(config, { aliasDuplicateObjects: false }));
  };
  configure(`${MIN_AGE_MS}ms`);
  const { env, flags, main, node } = programOfImage();
  const child = fork(main, ['serve', '--config', join(home, 'rackwatch.yaml')], {
    env,
    execPath: node,
    execArgv: [...flags, '--import', file('fleet-watcher.mjs')],
    stdio: ['ignore', 'ignore', 'pipe', 'ipc'],
  });
  await once(child.stderr, 'data');
  child.stderr.resume();
  const cpuMs = () => cpuMsOf(child.pid);
  /** The first call starts the measurement, the next one ends it. */
  const toggleWatch = async () => {
    child.send('turns');
    const [{ longest }] = await once(child, 'message');
    return longest;
  };
  return {
    cpuMs,
    async cpuMsFor(work) {
      const before = cpuMs();
      await work();
      return cpuMs() - before;
    },
    watchTurns: toggleWatch,
    longestTurnMs: toggleWatch,
    megabytes: () => megabytesOf(child.pid, 'VmHWM'),
    read: (encoding = 'identity') => read(`http://127.0.0.1:${port}/metrics`, encoding, scrapeSeconds),
    /** Uses existing snapshots from now on. */
    async keep() {
      configure('1h');
      child.kill('SIGHUP');
      for await (const [text] of on(child.stderr, 'data')) if (String(text).includes('configuration reloaded')) return;
    },
    async stop() {
      child.kill();
      await once(child, 'exit');
      rmSync(home, { recursive: true });
    },
  };
}

/** Returns the body without decompressing it, unlike `fetch`. */
async function read(url, encoding, seconds) {
  const { body, statusCode } = await request(url, {
    headers: { 'accept-encoding': encoding, 'x-prometheus-scrape-timeout-seconds': String(seconds) },
    headersTimeout: 0,
    bodyTimeout: 0,
  });
  if (statusCode !== 200) throw new Error(`${url} answered ${statusCode}`);
  return Buffer.from(await body.arrayBuffer());
}
