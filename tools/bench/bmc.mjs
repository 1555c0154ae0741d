import { execFileSync, fork, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import pino from 'pino';
import { stringify } from 'yaml';
import { App } from '../../dist/app.js';
import { parseConfig } from '../../dist/config/problems.js';
import { configSchema } from '../../dist/config/schema.js';
import { bmc } from '../../dist/sources/bmc/index.js';
import { cpuMsFor, median } from './cost.mjs';
import { labRoot, newestExporter } from './exporters.mjs';
import { withLabs } from './labs.mjs';
import { cpuMsOf, exactCpuMsOf, freePort } from './process.mjs';
import { scaled } from './short.mjs';

const SIM = '127.0.62.1';
const SIM_PORT = 9623;
// Enough rounds for V8 to compile everything. The last ones alternate like the measured ones.
const WARM_UP = scaled(200, 1);
const TURNS = scaled(100, 2);
const MEASURED = scaled(40, 2);

export const needs = ['bmc', 'ipmi exporter'];

export const run = (report) =>
  withLabs({ start: () => lab('up.sh', '1'), stop: () => lab('down.sh') }, () => compareWithExporter(report));

function open(settings) {
  const text = stringify({ sources: { bmc: { min_age: '0s', ...settings } } });
  const config = parseConfig(configSchema([bmc]), text, 'bench');
  return new App({ config, sources: [bmc], insights: [], log: pino({ level: 'silent' }) });
}

/** Reads all targets and waits for them, unlike a scrape. */
export async function sweep(app) {
  const until = performance.now() + 1_200_000;
  await app.scrape(until);
  while (app.views().some(({ lastCycle }) => lastCycle === undefined))
    await new Promise((resolve) => setTimeout(resolve, 50));
}

/**
 * Scrapes do not wait for background targets that have a snapshot, so this waits for a newer one. It does not keep
 * references to old snapshots.
 */
export async function refresh(app) {
  const before = new Map(app.views().map(({ lastCycle, target }) => [target, new WeakRef(lastCycle)]));
  await app.scrape(performance.now() + 1_200_000);
  while (app.views().some(({ lastCycle, target }) => lastCycle === before.get(target).deref()))
    await new Promise((resolve) => setTimeout(resolve, 50));
}

function assertHealthy(app) {
  const failed = app
    .views()
    .flatMap(({ lastCycle, target }) =>
      (lastCycle?.outcomes ?? []).flatMap(({ collector, failure }) =>
        failure ? [`${target} ${collector} ${failure.message}`] : [],
      ),
    );
  if (failed.length > 0) throw new Error(`${failed.length} collectors failed: ${failed.slice(0, 5).join('; ')}`);
}

/** The kernel counts in ticks of 10 ms, so the mean is more precise than the median. */
const mean = (values) => values.reduce((sum, value) => sum + value, 0) / values.length;

const lab = (name, ...args) =>
  execFileSync('bash', [fileURLToPath(new URL(`../../test/support/labs/bmc/${name}`, import.meta.url)), ...args]);

/** Compares rackwatch with the newest ipmi_exporter (FreeIPMI) on the same simulated BMC. */
async function compareWithExporter(report) {
  const home = mkdtempSync(join(tmpdir(), 'rackwatch-bench-bmc-'));
  const boardPid = Number(readFileSync(join(labRoot, 'bmc/bmc1/pid'), 'utf8'));
  const proxy = await startProxy();
  process.env.BMC_BENCH_ADMIN = 'ADMIN';
  const defaults = {
    user: 'ADMIN',
    password: { env: 'BMC_BENCH_ADMIN' },
    privilege: 'administrator',
    port: proxy.port,
  };
  const app = open({ timeout: '60s', defaults, targets: [{ member: 'sim', address: '127.0.0.1' }] });
  const exporter = await startExporter(home);
  try {
    await sweep(app);
    for (let i = 0; i < WARM_UP; i++) await refresh(app);
    await exporter.scrape(`127.0.0.1:${proxy.port}`);
    const costs = { ours: [], theirs: [] };
    const counts = { ours: 0, theirs: 0 };
    const boardMs = { ours: 0, theirs: 0 };
    for (let i = 0; i < TURNS; i++) {
      await proxy.takeCount();
      const [boardBefore, before] = [exactCpuMsOf(boardPid), exporter.cpuMs()];
      costs.ours.push(await cpuMsFor(() => refresh(app)));
      counts.ours = await proxy.takeCount();
      const boardBetween = exactCpuMsOf(boardPid);
      await exporter.scrape(`127.0.0.1:${proxy.port}`);
      costs.theirs.push(exporter.cpuMs() - before);
      boardMs.ours += (boardBetween - boardBefore) / TURNS;
      boardMs.theirs += (exactCpuMsOf(boardPid) - boardBetween) / TURNS;
      counts.theirs = await proxy.takeCount();
    }
    assertHealthy(app);
    const [ours, theirs] = [median(costs.ours.slice(-MEASURED)), mean(costs.theirs.slice(-MEASURED))];
    report('bmc: a scrape of 43 sensors', ours, 'ms CPU', `prometheus-ipmi-exporter: ${theirs} ms`);
    report('bmc: CPU, relative to the exporter', ours / theirs, 'ratio', '', 1 / 8);
    const datagrams = `${counts.ours} against ${counts.theirs} requests`;
    report('bmc: datagrams, relative to the exporter', counts.ours / counts.theirs, 'ratio', datagrams, 1 / 2);
    const boardCpu = `${boardMs.ours.toFixed(2)} against ${boardMs.theirs.toFixed(2)} ms`;
    report('bmc: CPU of the board, relative to the exporter', boardMs.ours / boardMs.theirs, 'ratio', boardCpu, 1);
  } finally {
    await app.close();
    await exporter.stop();
    proxy.close();
    rmSync(home, { recursive: true });
  }
}

/** Proxy that counts requests, in a separate process so that its CPU time is not measured. */
async function startProxy() {
  const child = fork(fileURLToPath(new URL('bmc-proxy.mjs', import.meta.url)), [SIM, String(SIM_PORT)]);
  const [{ port }] = await once(child, 'message');
  const takeCount = async () => {
    child.send('count');
    const [{ count }] = await once(child, 'message');
    return count;
  };
  return { port, takeCount, close: () => child.disconnect() };
}

export async function startExporter(home) {
  const config = join(home, 'exporter.yml');
  const module = {
    user: 'ADMIN',
    pass: 'ADMIN',
    driver: 'LAN_2_0',
    privilege: 'admin',
    timeout: 10_000,
    collectors: ['bmc', 'ipmi', 'chassis', 'dcmi', 'sel'],
    workaround_flags: ['opensesspriv'],
  };
  writeFileSync(config, stringify({ modules: { default: module } }));
  const port = await freePort();
  const args = [`--config.file=${config}`, `--web.listen-address=127.0.0.1:${port}`, '--log.level=error'];
  const child = spawn(newestExporter('ipmi'), args, { stdio: 'ignore', env: { ...process.env, HOME: home } });
  const scrape = async (target) => {
    const response = await fetch(`http://127.0.0.1:${port}/ipmi?target=${target}`);
    const text = await response.text();
    if (!/^ipmi_up\{collector="ipmi"\} 1$/m.test(text)) throw new Error(`the exporter read nothing:\n${text}`);
  };
  while (!(await fetch(`http://127.0.0.1:${port}/metrics`).catch(() => undefined))?.ok)
    await new Promise((resolve) => setTimeout(resolve, 50));
  const stop = async () => {
    child.kill();
    await once(child, 'exit');
  };
  return { scrape, stop, cpuMs: () => cpuMsOf(child.pid) };
}
