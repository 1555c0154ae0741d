import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { MonitorClient } from '../../dist/protocols/ceph-monitor/client.js';
import { readCommands, requiredCapabilities } from '../../dist/protocols/ceph-monitor/commands.js';
import { readKeyring } from '../../dist/protocols/ceph-monitor/key.js';
import { MonitorReader } from '../../dist/sources/ceph/monitor-data/reader.js';
import { cpuMsFor, median } from './cost.mjs';
import { withLabs } from './labs.mjs';
import { exactCpuMsOf } from './process.mjs';
import { inRenders } from './prom-client.mjs';
import { scaled } from './short.mjs';

/**
 * Compares the monitor client of rackwatch with one `ceph` process that reads the same commands from stdin. Needs root
 * and the packages of the lab.
 */

const labs = join(import.meta.dirname, '../../test/support/labs/ceph');
const conf = join(process.env.TMPDIR ?? tmpdir(), 'rackwatch-lab/ceph/ceph.conf');
const USER = 'client.rackwatch';
const names = Object.keys(readCommands);
/** Half of the rounds are warm-up. */
const ROUNDS = scaled(200, 2);
const PEER_ROUNDS = scaled(5, 1);

/** CPU time of the three monitors. Their own work is negligible. */
const monitorsMs = () =>
  ['a', 'b', 'c'].reduce(
    (sum, name) => sum + exactCpuMsOf(Number(readFileSync(join(dirname(conf), `run/mon.${name}.pid`), 'utf8'))),
    0,
  );

const bash = (name, ...args) => execFileSync('bash', [join(labs, name), ...args], { stdio: 'ignore' });

export const needs = ['ceph'];

export async function run(report) {
  const lab = { start: () => bash('up.sh'), stop: () => bash('down.sh', '--wipe') };
  await withLabs(lab, () => measureCluster(report));
  const count = 1000;
  report(`ceph-monitor: heap for the answers of ${count} OSDs`, await measureHeap(count), 'MB', 'after 20 cycles', 64);
}

async function measureCluster(report) {
  const folder = mkdtempSync(join(tmpdir(), 'rackwatch-bench-'));
  const keyring = join(folder, 'keyring');
  try {
    execFileSync('ceph', ['-c', conf, 'auth', 'get-or-create', USER, 'mon', requiredCapabilities, '-o', keyring]);
    const login = await measureLogin(keyring);
    report('ceph-monitor: a login', await inRenders(login), 'renders', `${login.toFixed(1)} ms CPU, median`, 0.3);
    const monitorsMsBefore = monitorsMs();
    const commandsMs = await measureCommands(keyring);
    const monitorsMsBetween = monitorsMs();
    const cephProcessMs = measureCeph(folder);
    const monitorCosts = [
      (monitorsMsBetween - monitorsMsBefore) / ROUNDS,
      (monitorsMs() - monitorsMsBetween) / PEER_ROUNDS,
    ];
    const durations = `${commandsMs.toFixed(1)} ms against ${cephProcessMs.toFixed(0)} ms`;
    report(
      `ceph-monitor: ${names.length} commands, against one ceph process`,
      commandsMs / cephProcessMs,
      'times',
      durations,
      1 / 40,
    );
    const name = 'ceph-monitor: CPU of the monitors, of that for one ceph process';
    report(
      name,
      monitorCosts[0] / monitorCosts[1],
      'times',
      `${monitorCosts[0].toFixed(1)} against ${monitorCosts[1].toFixed(1)} ms`,
      1,
    );
  } finally {
    rmSync(folder, { recursive: true });
  }
}

function openClient(keyring) {
  return new MonitorClient({
    endpoints: [0, 1, 2].map((i) => ({ host: '127.0.0.1', port: 10_100 + i })),
    credentials: () => ({ entity: USER, key: readKeyring(readFileSync(keyring, 'utf8'), USER) }),
    ...{ modes: ['secure'], loginTimeoutMs: 10_000, hedgeMs: 10_000, maxFrameBytes: 2 ** 26 },
    ...{ keepaliveMs: 10_000, silenceMs: 30_000, now: () => performance.now() },
  });
}

const createTimeout = () => AbortSignal.timeout(30_000);

async function measureLogin(keyring) {
  const costs = [];
  for (let i = 0; i < ROUNDS; i++) {
    const client = openClient(keyring);
    costs.push(await cpuMsFor(() => client.connect(createTimeout())));
    await client.close();
  }
  return median(costs.slice(ROUNDS / 2));
}

async function measureCommands(keyring) {
  const client = openClient(keyring);
  const costs = [];
  for (let i = 0; i < ROUNDS; i++)
    costs.push(await cpuMsFor(() => Promise.all(names.map((name) => client.run(name, createTimeout())))));
  await client.close();
  return median(costs.slice(ROUNDS / 2));
}

/**
 * CPU time of child processes from the second line of the shell's `times`: `0m0.251s 0m0.032s`. Uses the admin key,
 * because `ceph` also asks the managers and would wait forever without permission.
 */
function measureCeph(folder) {
  const commands = join(folder, 'commands');
  const lines = Object.values(readCommands).map(
    ({ args = {}, prefix }) => `${prefix} ${Object.values(args).join(' ')} --format json`,
  );
  writeFileSync(commands, `${lines.join('\n')}\n`);
  const script = 'ceph -c "$0" <"$1" >/dev/null 2>&1; times';
  const costs = Array.from({ length: PEER_ROUNDS }, () => {
    const times = execFileSync('bash', ['-c', script, conf, commands], { encoding: 'utf8' });
    const parts = [...(times.split('\n')[1] ?? '').matchAll(/(\d+)m([\d.]+)s/g)];
    return parts.reduce((sum, [, minutes, seconds]) => sum + Number(minutes) * 60_000 + Number(seconds) * 1000, 0);
  });
  return median(costs);
}

/** Memory of the answers that are kept between cycles, and memory that cycles leave behind. */
async function measureHeap(count) {
  const file = new URL('../../test/protocols/ceph-monitor/fixtures/answers-18.2.7.json', import.meta.url);
  const answers = JSON.parse(readFileSync(file, 'utf8'));
  const texts = new Map(
    Object.entries(answers).map(([command, answer]) => [command, JSON.stringify(grow(answer, count))]),
  );
  const run = async (name) => {
    const { args: { detail } = {}, prefix } = readCommands[name];
    return JSON.parse(texts.get(detail ? `${prefix} ${detail}` : prefix) ?? '{}');
  };
  const client = { run, switchMonitor: () => undefined };
  const reader = new MonitorReader(client, 60_000, () => performance.now());
  globalThis.gc();
  const before = process.memoryUsage().heapUsed;
  let monitorData;
  for (let i = 0; i < 20; i++) monitorData = await reader.read(createTimeout());
  globalThis.gc();
  const mb = (process.memoryUsage().heapUsed - before) / 2 ** 20;
  if (monitorData.answers.osdMap?.osds.length !== count) throw new Error('the answers do not have all OSDs');
  return mb;
}

/** Repeats the first OSD in every list of OSDs. */
function grow(answer, count) {
  if (Array.isArray(answer)) {
    const [first] = answer;
    const key = ['osd', 'id'].find((name) => typeof first?.[name] === 'number' && first[name] >= 0);
    if (key && answer.length === 4) return Array.from({ length: count }, (_, id) => ({ ...first, [key]: id }));
    return answer.map((item) => grow(item, count));
  }
  if (typeof answer !== 'object' || answer === null) return answer;
  return Object.fromEntries(Object.entries(answer).map(([key, value]) => [key, grow(value, count)]));
}
