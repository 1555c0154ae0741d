import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { run, script } from '../labs/lab.ts';
import { newerFolder } from '../labs/needs.ts';

export const labFolder = join(newerFolder, 'incus106');

/** The member that stands for its peers. */
export const MEMBER = 'm1';

/** The name of the router in the configuration of rackwatch. A headline cannot have it by chance. */
export const ROUTER = 'edge';

export const OUTSIDE = '192.0.2.129';

export const namespaceName = (name: string): string => `rwinc106-${name}`;

export const namespaceOf = (name: string): string => `/run/netns/${namespaceName(name)}`;

export const runLab = (step: 'up' | 'start' | 'reboot') =>
  script('newer/incus', 'faults.sh', { args: [step], timeoutMs: 600_000 });

/** Empty if the process has ended. */
export function readProc(pid: number, file: string): string {
  try {
    return readFileSync(`/proc/${pid}/${file}`, 'utf8');
  } catch {
    return '';
  }
}

function inodeOf(path: string): number | undefined {
  try {
    return statSync(path).ino;
  } catch {
    return undefined;
  }
}

/** The file of a namespace can be that of a process, whose pid may have been reused. */
function refuseMachine(namespace: string): void {
  if (inodeOf(namespace) === inodeOf('/proc/self/ns/net'))
    throw new Error(`${namespace} is not a namespace of the lab`);
}

/** @param namespace file of a network namespace. If it does not exist, the command does not run. */
export async function runIn(namespace: string, ...command: readonly string[]): Promise<string> {
  refuseMachine(namespace);
  return run('nsenter', [`--net=${namespace}`, '--', ...command]);
}

/** The processes in a network namespace, which are the only ones that a fault may touch. */
export function pidsIn(namespace: string): readonly number[] {
  refuseMachine(namespace);
  const inode = inodeOf(namespace);
  if (inode === undefined) return [];
  const pids = readdirSync('/proc').map(Number).filter(Number.isInteger);
  return pids.filter((pid) => inodeOf(`/proc/${pid}/ns/net`) === inode).sort((a, b) => a - b);
}

/** The first process of an instance, found without Incus, which may be down. Undefined if it does not run. */
export function findInit(member: string, instance: string): number | undefined {
  const title = `[lxc monitor] ${labFolder}/${member}/containers ${instance}\0`;
  const monitor = pidsIn(namespaceOf(member)).find((pid) => readProc(pid, 'cmdline').startsWith(title));
  if (monitor === undefined) return undefined;
  const children = readProc(monitor, `task/${monitor}/children`).split(' ').map(Number);
  return children.find((pid) => readProc(pid, 'comm') === 'init\n' && existsSync(`/proc/${pid}/ns/net`));
}
