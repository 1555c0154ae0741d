import { fork, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { stringify } from 'yaml';
import { median } from './cost.mjs';
import { freePort } from './process.mjs';
import { LATEST_RELEASE, requireRelease, root } from './release.mjs';
import { scaled } from './short.mjs';

/** Measures the CPU time of commands from start to exit, beside the last release and an empty Node. */

const ROUNDS = scaled(9, 1);

/** `limit` is relative to 0.9.0. `status` finds no server, and `doctor` can find problems. */
const commands = [
  { line: 'version' },
  { line: 'status', exitCodes: [3] },
  { line: 'check', limit: 0.6 },
  { line: 'accept', limit: 0.6 },
  { line: 'rules --config rackwatch.yaml' },
  { line: 'configure --for existing' },
  { line: 'doctor', exitCodes: [0, 1] },
];

export async function run(report) {
  const release = requireRelease(LATEST_RELEASE.commit);
  const rack = fork(join(import.meta.dirname, 'fleet-rack.mjs'), ['{}']);
  const [cluster] = await once(rack, 'message');
  const folder = mkdtempSync(join(tmpdir(), 'rackwatch-bench-commands-'));
  try {
    const common = { listen: `127.0.0.1:${await freePort()}`, expectations: { state_file: 'state.json' } };
    const configs = { 'one source': { sources: { lxd: cluster.sources.lxd } }, 'reference cluster': cluster };
    for (const [name, config] of Object.entries(configs)) {
      const [current, released] = [root, release].map((build) => install(build, { ...common, ...config }, folder));
      for (const command of commands) compare(report, name, command, current, released);
    }
  } finally {
    rack.disconnect();
    await once(rack, 'exit');
    rmSync(folder, { recursive: true });
  }
}

/** Each build gets its own folder, because `configure` writes files beside the configuration. */
function install(build, config, parent) {
  const cwd = mkdtempSync(join(parent, 'installation-'));
  writeFileSync(join(cwd, 'rackwatch.yaml'), stringify(config));
  return { cwd, main: join(build, 'dist/main.js') };
}

/** The programs take turns, so that a change of the machine's speed affects them alike. */
function compare(report, configName, { exitCodes, limit, line }, current, released) {
  const words = line.split(' ');
  const measure = ({ cwd, main }) => cpuMsOfNode([main, ...words], cwd, exitCodes);
  const rounds = Array.from({ length: ROUNDS }, () => ({
    ms: measure(current),
    releaseMs: measure(released),
    emptyMs: cpuMsOfNode(['-e', '0'], current.cwd),
  }));
  const ratioTo = (key) => median(rounds.map((round) => round.ms / round[key]));
  const note = `${median(rounds.map(({ ms }) => ms)).toFixed(0)} ms, ${ratioTo('emptyMs').toFixed(1)} times an empty Node`;
  report(`${words[0]}, ${configName}: CPU time`, ratioTo('releaseMs'), `of ${LATEST_RELEASE.version}`, note, limit);
}

/** The shell reports milliseconds, and /proc only ticks of 10 ms. The environment has no compile cache or extra CAs. */
function cpuMsOfNode(args, cwd, exitCodes = [0]) {
  const script = 'TIMEFORMAT="%3U %3S"; time "$@" >/dev/null';
  const options = { cwd, env: { PATH: process.env.PATH }, encoding: 'utf8' };
  const { status, stderr } = spawnSync('bash', ['--norc', '-c', script, 'bash', process.execPath, ...args], options);
  if (!exitCodes.includes(status)) throw new Error(`node ${args.join(' ')} exited with ${status}: ${stderr}`);
  const [user, system] = stderr.trim().split('\n').at(-1).split(' ').map(Number);
  return 1000 * (user + system);
}
