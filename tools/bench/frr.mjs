import { execFileSync, fork, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { Agent, get } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { sources } from '../../dist/sources/index.js';
import { labRoot, newestExporter } from './exporters.mjs';
import { withLabs } from './labs.mjs';
import { exactCpuMsOf, freePort } from './process.mjs';
import { inRenders } from './prom-client.mjs';
import { programOfImage } from './shipped.mjs';
import { scaled } from './short.mjs';

/** Compares the CPU time of rackwatch and frr_exporter for scrapes of the same router. */

const root = join(import.meta.dirname, '../..');
const labs = join(labRoot, 'frr');
const newer = process.env.RACKWATCH_NEWER ?? join(labRoot, 'newer');
const tree = process.env.TREE_FRR103 ?? join(newer, 'trees/frr103');
const script = (name, ...args) =>
  execFileSync('bash', [join(root, 'test/support/labs/frr', name), ...args], { stdio: 'ignore' });

export const needs = ['frr', 'frr103', 'frr exporter'];

/** @param sign text of the metrics that shows a complete read */
async function serve(command, args, port, { env, sign = 'frr_bgp_peer_state{' } = {}) {
  const child = spawn(command, args, { env, stdio: ['ignore', 'ignore', 'pipe'] });
  let errors = '';
  child.stderr.on('data', (chunk) => {
    errors = `${errors}${chunk}`.slice(-2000);
  });
  const url = `http://127.0.0.1:${port}/metrics`;
  for (let tries = 0; tries < 300 && child.exitCode === null; tries++) {
    const text = await fetch(url).then(
      (response) => response.text(),
      () => '',
    );
    if (text.includes(sign)) return { pid: child.pid, url, stop: () => child.kill('SIGKILL') };
    await delay(200);
  }
  child.kill('SIGKILL');
  throw new Error(`${[command, ...args].join(' ')} shows no ${sign}:\n${errors}`);
}

/** @param release `1.4` from Debian 13, or `newest`, whose collectors for zebra are turned off because 1.4 lacks them */
export async function serveExporter(release, folder, ...flags) {
  const port = await freePort();
  const args = [`--web.listen-address=127.0.0.1:${port}`, `--frr.socket.dir-path=${folder}`, ...flags];
  args.push('--collector.bgp6', '--no-collector.ospf');
  if (release === '1.4') return serve(join(tree, 'usr/bin/prometheus-frr-exporter'), args, port);
  return serve(newestExporter('frr'), [...args, '--no-collector.route', '--no-collector.status'], port);
}

async function serveRackwatch(folder, daemons, collectors, sign) {
  const port = await freePort();
  const directory = mkdtempSync(join(tmpdir(), 'rackwatch-bench-'));
  const sockets = Object.fromEntries(daemons.map((daemon) => [daemon, `${folder}/${daemon}.vty`]));
  const frr = { min_age: '0s', routers: [{ name: 'r1', sockets }], collectors };
  writeFileSync(join(directory, 'rackwatch.yaml'), JSON.stringify({ sources: { frr } }));
  const { env, flags, main, node } = programOfImage();
  const args = [...flags, main, 'serve', '--config', join(directory, 'rackwatch.yaml')];
  const server = await serve(node, [...args, '--listen', `127.0.0.1:${port}`], port, { env, sign });
  return {
    ...server,
    stop: () => {
      server.stop();
      rmSync(directory, { recursive: true });
    },
  };
}

/** Reads nothing from the router, so a scrape only costs what all sources share: HTTP, verdict, insights and own metrics. */
function serveWithoutCollectors(folder) {
  const { collectors } = sources.find(({ name }) => name === 'frr');
  const none = Object.fromEntries(collectors.map(({ name }) => [name, false]));
  return serveRackwatch(folder, ['bgpd'], none, 'rackwatch_build_info{');
}

const agent = new Agent({ keepAlive: true });

/** Headers of Prometheus 2.53. */
const headers = {
  accept: 'application/openmetrics-text;version=1.0.0;q=0.5,text/plain;version=0.0.4;q=0.3,*/*;q=0.2',
  'accept-encoding': 'gzip',
  'user-agent': 'Prometheus/2.53.0',
  'x-prometheus-scrape-timeout-seconds': '10',
};

/** Uses a persistent connection, like Prometheus. */
const scrape = ({ url }) =>
  new Promise((resolve, reject) => {
    get(url, { agent, headers }, (response) => response.resume().on('end', resolve)).on('error', reject);
  });

/**
 * CPU and wall milliseconds per scrape after a warm-up. Alternates between the servers, so that other load affects all
 * of them.
 * @param daemon pid of the daemon whose CPU time is measured separately
 */
async function compare(servers, { daemon, rounds, warmUp }) {
  for (let i = 0; i < warmUp; i++) for (const server of servers) await scrape(server);
  const results = servers.map(({ pid }) => ({ cpu: -exactCpuMsOf(pid), daemon: 0, walls: [] }));
  for (let i = 0; i < rounds; i++) {
    for (const [index, server] of servers.entries()) {
      const before = exactCpuMsOf(daemon);
      const started = performance.now();
      await scrape(server);
      results[index].walls.push(performance.now() - started);
      results[index].daemon += exactCpuMsOf(daemon) - before;
    }
  }
  return results.map((result, index) => ({
    cpu: (result.cpu + exactCpuMsOf(servers[index].pid)) / rounds,
    daemon: result.daemon / rounds,
    wall: result.walls.sort((a, b) => a - b)[Math.floor(rounds / 2)],
  }));
}

const peerCollectorsOnly = { neighbors: false, prefixes: false, daemons: false };
const daemonNames = ['watchfrr', 'zebra', 'bgpd', 'bfdd', 'vrrpd'];
const details = ['peer-descriptions', 'peer-descriptions.plain-text', 'peer-groups', 'peer-hostnames'];
/** Details of peers that are optional in frr_exporter and always included in rackwatch. */
export const detailFlags = details.map((name) => `--collector.bgp.${name}`);

const pidOf = (folder, daemon) => Number(readFileSync(join(folder, `${daemon}.pid`), 'utf8'));
const stopAll = (servers) => {
  for (const server of servers) server.stop();
};

/** Scrapes before each measurement. V8 keeps compiling for thousands of them; 5,760 are a day in production. */
const stages = scaled([0, 1500, 5760], [0]);

const withDaemon = ({ daemon, wall }) => `${wall.toFixed(1)} ms wall, and ${daemon.toFixed(1)} ms of bgpd`;

/** @param results of frr_exporter 1.4.0, of the newest one, of rackwatch, and of rackwatch without collectors */
function reportSameMetrics(report, name, [older, newest, rackwatch, fixed]) {
  report(`${name}: frr_exporter 1.4.0`, older.cpu, 'ms CPU', withDaemon(older));
  report(`${name}: the newest frr_exporter`, newest.cpu, 'ms CPU', withDaemon(newest));
  report(`${name}: rackwatch, same metrics`, rackwatch.cpu, 'ms CPU', withDaemon(rackwatch));
  report(
    '  fixed cost of a scrape, without collectors',
    fixed.cpu / rackwatch.cpu,
    'of it',
    `${fixed.cpu.toFixed(1)} ms`,
  );
  report('  relative to 1.4.0', rackwatch.cpu / older.cpu, 'of CPU');
  report('  relative to the newest', rackwatch.cpu / newest.cpu, 'of CPU');
}

function reportDetails(report, name, [newest, rackwatch]) {
  report(`${name}: the newest frr_exporter, with details`, newest.cpu, 'ms CPU', withDaemon(newest));
  report(`${name}: rackwatch, all collectors`, rackwatch.cpu, 'ms CPU', withDaemon(rackwatch));
  report('  relative to the newest', rackwatch.cpu / newest.cpu, 'of CPU');
}

async function twelvePeers(report) {
  const folder = join(labs, '8/run/r1');
  const daemon = pidOf(folder, 'bgpd');
  const servers = [
    await serveExporter('1.4', folder, '--collector.vrrp'),
    await serveExporter('newest', folder, '--collector.vrrp'),
    await serveRackwatch(folder, ['bgpd', 'bfdd', 'vrrpd'], peerCollectorsOnly),
    await serveWithoutCollectors(folder),
  ];
  const rounds = scaled(400, 20);
  let scrapes = 0;
  for (const stage of stages) {
    const results = await compare(servers, { daemon, rounds, warmUp: stage - scrapes });
    reportSameMetrics(report, `12 peers, after ${stage} scrapes`, results);
    scrapes = stage + rounds;
  }
  stopAll(servers);
  const detailed = [
    await serveExporter('newest', folder, '--collector.vrrp', ...detailFlags),
    await serveRackwatch(folder, daemonNames, {}),
  ];
  reportDetails(report, '12 peers', await compare(detailed, { daemon, rounds, warmUp: scaled(1500, 1) }));
  stopAll(detailed);
}

async function twoHundredPeers(report) {
  // The other routers are nearly idle.
  script('scale.sh', '8', ...scaled([], ['20', '200', '100']));
  const folder = join(labs, '8/run/s');
  const servers = [
    await serveExporter('1.4', folder, '--no-collector.bfd'),
    await serveExporter('newest', folder, '--no-collector.bfd'),
    await serveRackwatch(folder, ['bgpd'], peerCollectorsOnly),
    await serveWithoutCollectors(folder),
    await serveExporter('newest', folder, '--no-collector.bfd', ...detailFlags),
    await serveRackwatch(folder, ['bgpd', 'zebra'], {}),
  ];
  const daemon = pidOf(folder, 'bgpd');
  const results = await compare(servers, { daemon, rounds: scaled(100, 10), warmUp: scaled(150, 1) });
  reportSameMetrics(report, '200 peers, first measurement', results);
  const later = await compare(servers.slice(0, 4), { daemon, rounds: scaled(100, 1), warmUp: 0 });
  reportSameMetrics(report, '200 peers, the next scrapes', later);
  reportDetails(report, '200 peers, 50k routes', results.slice(4));
  await reportWaits(report, folder, { 'not scraped': undefined, frr_exporter: servers[1], rackwatch: servers[5] });
  stopAll(servers);
}

/**
 * Measures how long bgpd is blocked: by the response times of another client, with and without scrapes, and by the CPU
 * time per command that bgpd reports.
 */
async function reportWaits(report, folder, cases) {
  const otherClient = fork(join(import.meta.dirname, 'frr-wait.mjs'), [join(folder, 'bgpd.vty')]);
  await once(otherClient, 'message');
  const waits = new Map(Object.keys(cases).map((name) => [name, []]));
  for (let round = 0; round < scaled(6, 1); round++) {
    for (const [name, server] of Object.entries(cases)) {
      otherClient.send('forget');
      await once(otherClient, 'message');
      const until = performance.now() + scaled(1500, 300);
      while (performance.now() < until) await (server ? scrape(server) : delay(100));
      otherClient.send('tell');
      waits.get(name).push(...(await once(otherClient, 'message'))[0]);
    }
  }
  otherClient.disconnect();
  const waitAt = (name, quantile) =>
    waits.get(name).sort((a, b) => a - b)[Math.floor(waits.get(name).length * quantile)];
  for (const name of waits.keys())
    report(
      `200 peers: another client waits, ${name}`,
      waitAt(name, 0.999),
      'ms',
      `99.9th percentile; median ${waitAt(name, 0.5).toFixed(1)} ms`,
    );
  const runCommand = (command) =>
    execFileSync('vtysh', ['--vty_socket', folder, '-d', 'bgpd', '-c', command], { encoding: 'utf8' });
  runCommand('clear thread cpu');
  for (let i = 0; i < 20; i++) await scrape(cases.rackwatch);
  // Columns: active, runtime, invoked, average and maximum CPU microseconds, …
  const line = runCommand('show thread cpu')
    .split('\n')
    .find((text) => text.endsWith('vtysh_read'));
  const longest = Number(line.trim().split(/\s+/)[4]) / 1000;
  const note = `${longest.toFixed(1)} ms CPU of bgpd`;
  report('200 peers: longest command of rackwatch, by bgpd', await inRenders(longest), 'renders', note, 3);
}

export async function run(report) {
  await withLabs({ start: () => script('up.sh', '8'), stop: () => script('down.sh', '8') }, async () => {
    await twelvePeers(report);
    await twoHundredPeers(report);
  });
}
