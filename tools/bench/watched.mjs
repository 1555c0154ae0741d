import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import pino from 'pino';
import { Agent, request } from 'undici';
import { stringify } from 'yaml';
import { App } from '../../dist/app.js';
import { parseConfig } from '../../dist/config/problems.js';
import { configSchema } from '../../dist/config/schema.js';
import { sources } from '../../dist/sources/index.js';
import * as rack from '../../test/support/labs/rack.ts';
import { startExporter, sweep } from './bmc.mjs';
import { detailFlags, serveExporter } from './frr.mjs';
import { withLabs } from './labs.mjs';
import { exactCpuMsOf } from './process.mjs';
import { scaled } from './short.mjs';

/**
 * Measures the CPU time of real daemons for one scrape by rackwatch, and for one by the other exporter or of the
 * daemon's own metrics. Needs root and the packages of the labs.
 */

/**
 * Ten minutes, to include data that is read every five minutes. For LXD half an hour, after which everything has been
 * read again.
 */
const ROUNDS = scaled(40, 1);
const LXD_ROUNDS = scaled(120, 1);
/** Interval of Prometheus. Data with an interval of one minute is read in every fourth scrape, in the background. */
const INTERVAL_MS = 15_000;
/** LXD caches its metrics for 8 s. Readings in this benchmark follow each other faster than scrapes of Prometheus. */
const LXD_PAGE_MS = scaled(8500, 50);
/** Additional containers per member. With the two of the lab, this makes 63, as in the reference cluster. */
const MORE_CONTAINERS = scaled(19, 1);
/** Gives the daemons time for other work between readings. */
const PAUSE_MS = 50;
/** Time for measuring the idle load of the daemons. */
const IDLE_MS = scaled(15_000, 200);

const labs = ['lxd', 'ceph', 'ovn', 'frr', 'bmc'];
export const needs = [...labs, 'frr exporter', 'ipmi exporter'];

export async function run(report) {
  await withLabs({ start: rack.startRack, stop: rack.stopRack }, async () => {
    const { members, sources: settings } = rack.rackConfig();
    const open = (name, settingsOverrides = {}) => {
      // Uses the default interval instead of that of tests.
      const { min_age: _, ...sourceSettings } = settings[name];
      return openApp(name, { members, sources: { [name]: { ...sourceSettings, ...settingsOverrides } } });
    };
    await measureOwnPages(report, open, settings, rack.lxdLab);
    await measurePeers(report, open, settings);
  });
}

/** Compares with the metrics of LXD and Ceph, which rackwatch reads on behalf of Prometheus. */
async function measureOwnPages(report, open, { ceph, lxd }, lxdLab) {
  const identity = { cert: readFileSync(lxd.certificate), key: readFileSync(lxd.key_file), rejectUnauthorized: false };
  const agent = new Agent({ connect: identity });
  const readAll = (urls) => async () => {
    for (const url of urls) await (await request(url, { dispatcher: agent })).body.dump({ limit: 1e9 });
  };
  await measureLxd(report, await open('lxd'), { ...lxdLab, endpoints: lxd.endpoints, readAll });
  const cephPages = ceph.managers.map((manager) => `${manager}/metrics`);
  await compare(
    report,
    'Ceph, managers and monitors',
    ['ceph-mgr', 'ceph-mon'],
    // Managers collect by the real clock.
    await open('ceph', { frozen_after: '1h' }),
    readAll(cephPages),
  );
  await compare(report, "OVN's databases", ['ovsdb-server'], await open('ovn'));
  await agent.close();
}

/**
 * lxd_exporter (https://github.com/nieltg/lxd_exporter) requests the state of each container. There is no package of
 * it, so this sends the same requests.
 */
async function measureLxd(report, app, { ask, clusterMembers, endpoints, lxc, readAll }) {
  for (let index = 0; index < MORE_CONTAINERS; index++)
    for (const member of clusterMembers)
      await lxc('m1', 'launch', 'bb', `bench-${member}-${index}`, '--target', member);
  const states = (await ask('m1', '/1.0/instances?all-projects=true')).map((path) =>
    path.replace(/(?=\?|$)/, '/state'),
  );
  const pages = readAll(endpoints.map((endpoint) => `${endpoint}/1.0/metrics`));
  const cost = meterOf(['lxd']);
  await app.start();
  const withCachedPages = await cost(() => app.read(), { rounds: LXD_ROUNDS });
  await app.close();
  const [cachedPagesMs, freshPagesMs] = [
    await cost(pages),
    await cost(pages, { rounds: scaled(8, 1), pauseMs: LXD_PAGE_MS }),
  ];
  const exporterMs = await cost(readAll(states.map((path) => endpoints[0] + path)), { rounds: scaled(4, 1) });
  const ours = withCachedPages - cachedPagesMs + freshPagesMs;
  const otherCosts = `${freshPagesMs.toFixed(0)} ms for its own pages, ${exporterMs.toFixed(0)} ms as lxd_exporter asks`;
  report(`LXD, three members, ${states.length} containers`, ours, 'ms CPU', `a reading; ${otherCosts}`);
  report('LXD: relative to reading only its pages', ours / freshPagesMs, 'ratio');
}

async function measurePeers(report, open, { bmc, frr }) {
  const home = mkdtempSync(join(tmpdir(), 'rackwatch-bench-watched-'));
  const ipmi = await startExporter(home);
  const routers = [];
  try {
    const flags = ['--collector.vrrp', ...detailFlags, '--collector.bgp.accepted-filtered-prefixes'];
    for (const { sockets } of frr.routers) routers.push(await serveExporter('newest', sockets, ...flags));
    const daemons = ['bgpd', 'zebra', 'bfdd', 'vrrpd', 'staticd', 'watchfrr'];
    const routerCosts = await compare(report, 'FRR, three routers', daemons, await open('frr'), async () => {
      for (const { url } of routers) await (await fetch(url)).text();
    });
    const boardCosts = await compare(report, 'three simulated BMCs', ['ipmi_sim'], await open('bmc'), async () => {
      for (const { address, port } of bmc.targets) await ipmi.scrape(`${address}:${port}`);
    });
    const [ours, theirs] = [0, 1].map((side) => routerCosts[side] + boardCosts[side]);
    const note = `${ours.toFixed(1)} against ${theirs.toFixed(1)} ms`;
    report('FRR and BMCs together, relative to the exporters', ours / theirs, 'ratio', note);
  } finally {
    for (const router of routers) router.stop();
    await ipmi.stop();
    rmSync(home, { recursive: true });
  }
}

async function compare(report, name, daemons, app, readOther) {
  const cost = meterOf(daemons);
  await app.start();
  const ours = await cost(() => app.read());
  await app.close();
  if (!readOther) return void report(name, ours, 'ms CPU', 'a reading');
  const theirs = await cost(readOther);
  report(name, ours, 'ms CPU', `a reading; ${theirs.toFixed(1)} ms for the other`);
  report(`${name}, relative to the other`, ours / theirs, 'ratio');
  return [ours, theirs];
}

/** CPU time of these daemons per reading, without their idle load. */
function meterOf(daemons) {
  const pids = daemons.flatMap(pidsOf);
  const daemonsMs = () => pids.reduce((sum, pid) => sum + exactCpuMsOf(pid), 0);
  return async (read, { pauseMs = PAUSE_MS, rounds = ROUNDS } = {}) => {
    await read();
    const before = daemonsMs();
    await delay(IDLE_MS);
    const idle = (daemonsMs() - before) / IDLE_MS;
    const [startMs, startedAt] = [daemonsMs(), realNow()];
    for (let round = 0; round < rounds; round++) {
      await delay(pauseMs);
      await read();
    }
    return (daemonsMs() - startMs - idle * (realNow() - startedAt)) / rounds;
  };
}

/** Process ids of a daemon, without those of other labs. */
const pidsOf = (program) =>
  execFileSync('pgrep', ['-x', program], { encoding: 'utf8' })
    .trim()
    .split('\n')
    .map(Number)
    .filter((pid) => !readFileSync(`/proc/${pid}/cmdline`, 'latin1').includes('/newer/'));

function openApp(name, settings) {
  const config = parseConfig(configSchema(sources), stringify(settings), 'bench');
  const app = new App({ config, sources, insights: [], log: pino({ level: 'silent' }) });
  const { min_age: minAgeMs } = config.sources[name];
  return {
    start: () => sweep(app),
    async read() {
      // The interval of Prometheus does not depend on the duration of a scrape.
      clockOffsetMs += INTERVAL_MS - (performance.now() % INTERVAL_MS);
      const isDue = ({ lastCycle }) => lastCycle && performance.now() - lastCycle.takenAt >= minAgeMs;
      const due = new Map(
        app
          .views()
          .filter(isDue)
          .map(({ lastCycle, target }) => [target, lastCycle.takenAt]),
      );
      await app.scrape(performance.now() + 1_200_000);
      // Scrapes do not wait for targets that are read in the background.
      while (app.views().some(({ lastCycle, target }) => lastCycle && due.get(target) === lastCycle.takenAt))
        await delay(20);
    },
    close: () => app.close(),
  };
}

/** Advances the clock of this process by one scrape interval per reading. */
let clockOffsetMs = 0;
const realNow = performance.now.bind(performance);
performance.now = () => realNow() + clockOffsetMs;
