import { runCommand } from '../../src/reboot/command.ts';
import type { Exit, Host } from '../../src/reboot/host.ts';
import type { FakeCluster } from './fake-cluster.ts';

/** Can change the cluster, replace the result of a call, or end the run before it. */
export type Hook = (call: string, index: number) => Exit | 'SIGKILL' | 'SIGTERM' | undefined | Promise<undefined>;

/** A hook for the calls that match. */
export const on =
  (pattern: RegExp, reaction: ReturnType<Hook> | (() => ReturnType<Hook>)): Hook =>
  (call) => {
    if (!pattern.test(call)) return undefined;
    return typeof reaction === 'function' ? reaction() : reaction;
  };

const livePids = new Set<number>();
let lastPid = 0;

/** The clock of the host shows 03:00 when the cluster is created. */
export function fakeHost(cluster: FakeCluster): Host {
  return {
    ...{ name: 'desk', user: 'ann', pid: ++lastPid, machineId: 'desk', bootId: 'boot-desk', addresses: [] },
    now: () => new Date(2026, 5, 7, 3).getTime() + cluster.nowMs,
    monotonic: () => cluster.nowMs,
    startOf: (pid) => (livePids.has(pid) ? `start-${pid}` : undefined),
    isInstalled: () => true,
    run: async (command) => cluster.run(command),
    sleep: async (ms) => cluster.pass(ms),
    ignoreSignals: () => undefined,
  };
}

/** Runs the command in this process. After SIGKILL, its call never returns, so that it cannot clean up. */
export async function reboot(cluster: FakeCluster, args: string, hook?: Hook, machine: Partial<Host> = {}) {
  const [calls, lines]: [string[], string[]] = [[], []];
  const host = { ...fakeHost(cluster), ...machine };
  const print = (text: string) => void lines.push(text);
  let heedsSignals = true;
  host.ignoreSignals = () => {
    heedsSignals = false;
  };
  livePids.add(host.pid);
  const status = await new Promise<number>((resolve, reject) => {
    host.run = async (command) => {
      const [program, , script = '', , member = ''] = command;
      const words = program === 'sh' ? script.replace('"$1"', member).split(' ') : command;
      const reaction = await hook?.(words.join(' '), calls.length);
      calls.push(words.join(' '));
      if (reaction === 'SIGKILL') return new Promise(() => resolve(137));
      if (reaction === 'SIGTERM' && heedsSignals) throw new Error('interrupted by SIGTERM');
      return typeof reaction === 'object' ? reaction : cluster.run(words);
    };
    runCommand(args.split(' '), host, { info: print, warn: print, error: print }).then(resolve, reject);
  });
  livePids.delete(host.pid);
  return {
    status,
    calls,
    output: lines.join('\n'),
    writes: calls.filter((call) => /-X (?!GET)|set noout| reboot$/.test(call)),
  };
}

export const [EVACUATE, REBOOT, RESTORE] = [/"action":"evacuate"/, / reboot$/, /"action":"restore"/];

/** The first reaction of several hooks. */
export const hooks =
  (...all: readonly Hook[]): Hook =>
  (...call) =>
    all.map((hook) => hook(...call)).find((reaction) => reaction !== undefined);
