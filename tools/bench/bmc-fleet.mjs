import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { setTimeout as delay } from 'node:timers/promises';
import { stringify } from 'yaml';
import { median } from './cost.mjs';
import { cpuMsOf, megabytesOf } from './process.mjs';
import { inRenders } from './prom-client.mjs';
import { memoryLimitOfService, programOfImage } from './shipped.mjs';
import { scaled } from './short.mjs';

/**
 * Simulates many BMCs in one process and runs rackwatch in another, with the environment that the manual recommends for
 * many BMCs. Measures only the rackwatch process.
 */

const root = join(import.meta.dirname, '../..');
const COUNT = Number(process.env.BENCH_BMCS ?? scaled(1000, 20));
const SWEEPS = scaled(8, 1);
/**
 * Number of BMCs that are read concurrently, in the order of the configuration. When the last ones have been read, all
 * have been read.
 */
const CONCURRENT_READS = 32;
const MIN_AGE_S = scaled(5, 1);
/** Default interval of BMCs. */
const INTERVAL_S = scaled(30, 2);

export async function run(report) {
  const note = `${COUNT} BMCs of 43 sensors`;
  const reportCpu = async (name, seconds) =>
    report(name, await inRenders(seconds * 1000), 'renders', `${seconds.toFixed(1)} s CPU, ${note}`, 3000);
  const ours = await measureHealthy(programOfImage());
  await reportCpu('bmc: first sweep, sensor records included', ours.firstSeconds);
  await reportCpu('bmc: a sweep with open sessions, and its page', ours.laterSeconds);
  report('bmc: memory before the first sweep', ours.idle, 'MB RSS', JSON.stringify(environment()));
  report('bmc: memory after the sweeps', ours.megabytes, 'MB RSS', note);
  report('bmc: peak memory', ours.peak, 'MB RSS', note, memoryLimitOfService());
  report('bmc: incomplete after the first sweep', ours.failedAtFirst, 'BMCs', note, 0);
  await measureMixed(report);
}

async function measureHealthy(program) {
  const home = mkdtempSync(join(tmpdir(), 'rackwatch-bench-bmc-'));
  const boards = await startBoards();
  const rackwatch = await serve(program, home, boards.ports);
  try {
    const started = rackwatch.cpuSeconds();
    const idle = rackwatch.megabytes('VmRSS');
    while (!(await fetch(`${rackwatch.url}/-/ready`)).ok);
    const firstSeconds = rackwatch.cpuSeconds() - started;
    // On a slow machine, some first reads time out. Later sweeps repeat them.
    const failedAtFirst = (await failingTargets(rackwatch)).size;
    const costs = [];
    for (let i = 0; i < SWEEPS; i++) costs.push(await sweep(rackwatch));
    const failing = await failingTargets(rackwatch);
    if (failing.size > 0) throw new Error(`${failing.size} BMCs fail: ${[...failing].slice(0, 5).join(' ')}`);
    const memory = { idle, megabytes: rackwatch.megabytes('VmRSS'), peak: rackwatch.megabytes('VmHWM') };
    return { failedAtFirst, firstSeconds, laterSeconds: median(costs), ...memory };
  } finally {
    await rackwatch.stop();
    boards.stop();
    rmSync(home, { recursive: true });
  }
}

/** With 10 % silent, 5 % slow and 5 % faulty BMCs, the healthy ones must be read in time. */
async function measureMixed(report) {
  const home = mkdtempSync(join(tmpdir(), 'rackwatch-bench-bmc-'));
  const boards = await startBoards('mixed');
  const rackwatch = await serve(programOfImage(), home, boards.ports);
  try {
    const note = `${COUNT} BMCs, 10 % silent, 5 % slow, 5 % garbage`;
    const healthy = boards.ports.flatMap((_, i) => (i % 10 === 0 || i % 20 === 1 || i % 20 === 2 ? [] : [`m${i}`]));
    while (!(await fetch(`${rackwatch.url}/-/ready`)).ok);
    // All BMCs are due after this delay.
    await delay(INTERVAL_S * 1000);
    const interval = delay(INTERVAL_S * 1000);
    const startedAt = performance.now();
    await rackwatch.read('/metrics?source=bmc');
    await interval;
    const lateCount = healthy.length - (await countSince(rackwatch, healthy, startedAt));
    report(`bmc: healthy BMCs not read within ${INTERVAL_S} s`, lateCount, 'BMCs', note, 0);
    report(
      'bmc: peak memory with the mixed fleet',
      rackwatch.megabytes('VmHWM'),
      'MB RSS',
      note,
      memoryLimitOfService(),
    );
  } finally {
    await rackwatch.stop();
    report(
      'bmc: open sessions on the boards after the end',
      await boards.sessions(),
      'sessions',
      'including half-open ones',
      0,
    );
    boards.stop();
    rmSync(home, { recursive: true });
  }
}

/** Number of targets that were read completely since then. */
async function countSince(rackwatch, targets, startedAt) {
  const page = await rackwatch.read('/metrics?source=bmc');
  const ages = new Map(
    [...page.matchAll(/^rackwatch_snapshot_age_seconds\{.*target="(\w+)".*\} (.*)$/gm)].map(([, target, age]) => [
      target,
      Number(age),
    ]),
  );
  const seconds = (performance.now() - startedAt) / 1000;
  return targets.filter((target) => (ages.get(target) ?? Number.POSITIVE_INFINITY) <= seconds).length;
}

/** Requests the page, which starts reading all BMCs, and waits until all are read. Returns the CPU seconds. */
async function sweep(rackwatch) {
  await delay(MIN_AGE_S * 1000);
  const before = rackwatch.cpuSeconds();
  const started = performance.now();
  await rackwatch.read('/metrics?source=bmc');
  for (let i = Math.max(0, COUNT - CONCURRENT_READS); i < COUNT; i++)
    while ((await ageMs(rackwatch, `m${i}`)) >= performance.now() - started) await delay(100);
  return rackwatch.cpuSeconds() - before;
}

async function ageMs(rackwatch, target) {
  const page = await rackwatch.read(`/metrics?source=bmc&target=${target}`);
  return Number(/^rackwatch_snapshot_age_seconds\{.*\} (.*)$/m.exec(page)?.[1]) * 1000;
}

/** The BMCs with a failed collector. All others must be up. */
async function failingTargets(rackwatch) {
  const page = await rackwatch.read('/metrics?source=bmc');
  const up = page.match(/^bmc_up\{.*\} 1$/gm) ?? [];
  const failures = page.matchAll(/^rackwatch_collector_success\{.*target="(\w+)".*\} 0$/gm);
  const targets = new Set(Array.from(failures, ([, target]) => target));
  if (up.length + targets.size < COUNT) throw new Error(`${up.length} of ${COUNT} BMCs are up`);
  return targets;
}

async function startBoards(mix = '') {
  const child = spawn(process.execPath, [join(root, 'tools/bench/bmc-boards.mjs'), String(COUNT), mix], {
    stdio: ['pipe', 'pipe', 'inherit'],
  });
  const lines = createInterface(child.stdout);
  const [line] = await once(lines, 'line');
  const sessions = async () => {
    child.stdin.write('sessions\n');
    const [count] = await once(lines, 'line');
    return Number(count);
  };
  return { ports: JSON.parse(line), sessions, stop: () => child.stdin.end() };
}

/** Environment that the manual recommends for many BMCs. */
function environment() {
  const manual = readFileSync(join(root, 'docs/guides/many-clusters.md'), 'utf8');
  const lines = [...manual.matchAll(/^Environment="?(\w+)=([^"\n]*)"?$/gm)];
  if (lines.length === 0) throw new Error('the manual has no environment for a fleet');
  return Object.fromEntries(lines.map(([, name, value]) => [name, value]));
}

async function serve({ env, flags, main, node }, home, ports) {
  const targets = ports.map((port, i) => ({ member: `m${i}`, address: '127.0.0.1', port }));
  const defaults = { user: 'monitor', password: { env: 'BMC_BENCH_PASSWORD' } };
  const bmc = { min_age: `${MIN_AGE_S}s`, timeout: scaled('60s', '8s'), stale_after: '10m', defaults, targets };
  const file = join(home, 'rackwatch.yaml');
  writeFileSync(file, stringify({ listen: '127.0.0.1:0', sources: { bmc } }));
  const child = spawn(node, [...flags, main, 'serve', '--config', file], {
    stdio: ['ignore', 'ignore', 'pipe'],
    env: { ...env, ...environment(), BMC_BENCH_PASSWORD: 'bench' },
  });
  const [line] = await once(createInterface(child.stderr), 'line');
  child.stderr.resume();
  const { url } = JSON.parse(line);
  return {
    url,
    read: async (path) => (await fetch(`${url}${path}`)).text(),
    cpuSeconds: () => cpuMsOf(child.pid) / 1000,
    megabytes: (name) => megabytesOf(child.pid, name),
    stop: async () => {
      child.kill();
      await once(child, 'exit');
    },
  };
}
