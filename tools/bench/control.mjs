import { execFile, execFileSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as wait } from 'node:timers/promises';
import { ControlProgram } from '../../dist/protocols/control/program.js';
import { median } from './cost.mjs';
import { inRenders } from './prom-client.mjs';
import { withServices } from './services-lab.mjs';
import { scaled } from './short.mjs';

/**
 * Measures the latency of real DNS servers while their control channels are queried every two seconds, which is more
 * often than rackwatch does. With `CI=true`, client and server have real-time priority, so that other processes do not
 * affect the result. Needs root and the packages of the lab. `ROUNDS=4 npm run bench control` is faster.
 */

/** Two seconds without a query, then two seconds with one. */
const ROUNDS = Number(process.env.ROUNDS ?? scaled(10, 2));
const WINDOW_MS = scaled(2000, 400);
const daemons = ['unbound', 'nsd'].flatMap((program) => [1, 2, 3].map((server) => `${program}${server}`));

export const needs = ['services', 'priorities'];

export const run = (report) =>
  withServices(async ({ folder }, load) => {
    const { channelOf, programOf } = await load('polls');
    const { underLoad } = await load('dns-load');
    if (process.env.CI) prioritizeAll(folder);
    for (const program of ['unbound', 'nsd']) {
      const channels = [
        ['its port', 1, channelOf(program, 1)],
        ['its program', 2, new ControlProgram({ run: runLocally }, programOf(program, 2))],
        ['its socket', 2, channelOf(program, 2)],
      ];
      for (const [name, member, channel] of channels) {
        const p99During = async (work) =>
          (await underLoad({ program, member, perSecond: 500 }, () => Promise.all([wait(WINDOW_MS), work()]))).p99Ms;
        await measureDelay(report, `control: ${program} by ${name},`, p99During, channel);
      }
    }
  });

function prioritizeAll(folder) {
  prioritize(process.pid);
  for (const daemon of daemons) {
    const session = readFileSync(join(folder, `${daemon}.run`), 'utf8').trim();
    for (const pid of execFileSync('pgrep', ['-s', session], { encoding: 'utf8' }).trim().split('\n'))
      prioritizeDaemon(pid);
  }
}

/** Gives a process, its threads and future children real-time priority, see sched(7). */
const prioritize = (pid) => execFileSync('chrt', ['--fifo', '--all-tasks', '--pid', '1', String(pid)]);

/** NSD replaces its server processes while it starts, so some may have exited. */
function prioritizeDaemon(pid) {
  try {
    prioritize(pid);
  } catch (error) {
    if (existsSync(`/proc/${pid}`)) throw error;
  }
}

/** Runs a control program like in an instance. */
const runLocally = ([file, ...args]) =>
  new Promise((resolve) => {
    execFile(file, args, (error, stdout, stderr) => resolve({ code: error ? Number(error.code) : 0, stdout, stderr }));
  });

/** The noise is the difference between two halves of the windows without queries. */
async function measureDelay(report, name, p99During, channel) {
  const [withoutPolls, withPolls] = [[], []];
  for (let round = 0; round < ROUNDS; round++) {
    withoutPolls.push(await p99During(async () => undefined));
    const pollOnce = async () => {
      await wait(WINDOW_MS / 2);
      const { silence } = await channel.ask(AbortSignal.timeout(30_000));
      if (silence !== undefined) throw new Error(silence);
    };
    withPolls.push(await p99During(pollOnce));
  }
  const halves = [0, 1].map((half) => median(withoutPolls.filter((_, index) => index % 2 === half)));
  const addedMs = median(withPolls) - median(withoutPolls);
  const noise = `${median(withoutPolls).toFixed(2)} ms without polls; noise ${Math.abs(halves[0] - halves[1]).toFixed(2)} ms`;
  const note = `${addedMs.toFixed(2)} ms; ${noise}`;
  report(`${name} 99th percentile with polls`, await inRenders(addedMs), 'renders more', note, 0.06);
}
