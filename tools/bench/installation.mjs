import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { median } from './cost.mjs';
import { exactCpuMsOf, freePort, megabytesOf } from './process.mjs';
import { LATEST_RELEASE, requireRelease, root } from './release.mjs';
import { get, INTERVAL_MS, SCRAPES, serve, simulate, WARM_UP_SCRAPES } from './serve-load.mjs';
import { programOfImage } from './shipped.mjs';

const clusters = {
  'reference cluster': {},
  'reference cluster with a dead server': { deadMember: 'langara' },
  'one server': { size: { members: 1 } },
};

export const needs = ['prometheus', 'alertmanager'];

/** Compares `serve`, Prometheus and Alertmanager, as `configure --for debian` sets them up, with those of the last release. */
export async function run(report) {
  const builds = [root, requireRelease(LATEST_RELEASE.commit)];
  const [pairs, stops] = [[], []];
  try {
    for (const cluster of Object.values(clusters))
      pairs.push([await install(builds[0], cluster, stops), await install(builds[1], cluster, stops)]);
    await delay(WARM_UP_SCRAPES * INTERVAL_MS);
    const results = await Promise.all(pairs.map((pair) => Promise.all(pair.map(measure))));
    for (const [index, name] of Object.keys(clusters).entries()) compare(report, name, ...results[index]);
  } finally {
    for (const stop of stops.toReversed()) await stop();
  }
}

function compare(report, name, current, released) {
  const unit = `of ${LATEST_RELEASE.version}`;
  for (const [key, title] of Object.entries({ cpuMs: 'ms of CPU per interval', megabytes: 'MB of RSS' })) {
    const sum = ({ costs }) => costs.reduce((total, cost) => total + cost[key], 0);
    const list = ({ costs }) => costs.map((cost) => `${cost.program} ${cost[key].toFixed(0)}`).join(', ');
    report(
      `${name}: ${title}`,
      sum(current) / sum(released),
      unit,
      `${list(current)}; ${LATEST_RELEASE.version}: ${list(released)}`,
    );
  }
  for (const [index, { cpuMs, program }] of current.costs.entries())
    report(`${name}: CPU time of ${program}`, cpuMs / released.costs[index].cpuMs, unit);
  report(`${name}: series in Prometheus`, current.series / released.series, unit, String(current.series));
}

async function install(build, cluster, stops) {
  const { env, flags, main, node } = programOfImage(build);
  const [prometheus, alertmanager] = [`127.0.0.1:${await freePort()}`, `127.0.0.1:${await freePort()}`];
  const links = { prometheus: `http://${prometheus}`, alertmanager: `http://${alertmanager}` };
  const config = { ...(await simulate(cluster, stops)), links };
  const { file, pid } = await serve({ command: [node, ...flags, main], env }, config, stops);
  const etc = await configure(build, file);
  const text = readFileSync(`${etc}/prometheus.yml`, 'utf8');
  writeFileSync(
    `${etc}/prometheus.yml`,
    text.replaceAll('127.0.0.1:9090', prometheus).replaceAll('127.0.0.1:9093', alertmanager),
  );
  const start = (program, address, ...args) => {
    const child = spawn(program, [`--web.listen-address=${address}`, ...args], { cwd: etc, stdio: 'ignore' });
    const exited = once(child, 'exit');
    stops.push(() => child.kill() && exited);
    return child.pid;
  };
  const pids = {
    serve: pid,
    Prometheus: start('prometheus', prometheus, '--config.file=prometheus.yml', '--storage.tsdb.path=samples'),
    Alertmanager: start(
      'prometheus-alertmanager',
      alertmanager,
      '--config.file=alertmanager.yml',
      '--storage.path=log',
      '--cluster.listen-address=',
    ),
  };
  return { links, pids };
}

/** Writes the files for the packages of this machine, but below the folder of the configuration. Returns their folder. */
async function configure(build, file) {
  const home = dirname(file);
  for (const path of ['/var/lib/dpkg/status', '/etc/group']) cpSync(path, join(home, path));
  const [{ configureDebian }, { loadConfig }, { sources }, { insights }] = await Promise.all(
    ['cli/configure/debian', 'config/load', 'sources/index', 'insights/index'].map(
      (name) => import(join(build, `dist/${name}.js`)),
    ),
  );
  configureDebian(loadConfig(file, sources, insights), home, file);
  return join(home, 'etc/prometheus');
}

async function measure({ links, pids }) {
  const costs = await Promise.all(
    Object.entries(pids).map(async ([program, pid]) => ({ program, ...(await watch(pid)) })),
  );
  const query = async (text) =>
    Number(
      JSON.parse(await get(`${links.prometheus}/api/v1/query?query=${encodeURIComponent(text)}`)).data.result[0]
        ?.value[1],
    );
  if ((await query('min_over_time(up{job="rackwatch"}[4m])')) !== 1)
    throw new Error('scrapes of rackwatch have failed');
  return { costs, series: await query('count({__name__!=""})') };
}

async function watch(pid) {
  const [before, megabytes] = [exactCpuMsOf(pid), []];
  for (let scrape = 0; scrape < SCRAPES; scrape++) {
    await delay(INTERVAL_MS);
    megabytes.push(megabytesOf(pid, 'VmRSS'));
  }
  return { cpuMs: (exactCpuMsOf(pid) - before) / SCRAPES, megabytes: median(megabytes) };
}
