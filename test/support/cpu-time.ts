import { existsSync, readFileSync } from 'node:fs';

declare module 'vitest' {
  interface TaskMeta {
    /** Of a test file with all its programs. */
    cpuSeconds?: number;
  }
}

/** USER_HZ, the unit of the times in /proc. */
const TICKS_PER_SECOND = 100;

/** The CPU time of this worker, and of the programs whose end it has waited for. */
function readProcessSeconds(): number {
  const { system, user } = process.cpuUsage();
  const stat = existsSync('/proc/self/stat') ? readFileSync('/proc/self/stat', 'utf8') : '';
  // cutime and cstime in proc(5). The name before them can contain spaces.
  const [childUser = 0, childSystem = 0] = stat.replace(/.*\) /, '').split(' ').slice(13, 15).map(Number);
  return (system + user) / 1e6 + (childUser + childSystem) / TICKS_PER_SECOND;
}

/** As root, each file in isolated-pool.ts has the top cgroup for itself, which also counts its daemons. */
export function readCpuSeconds(): number {
  const hasOwnCgroup = process.env.RACKWATCH_TEST_POOL === 'isolated' && process.getuid?.() === 0;
  const file = hasOwnCgroup && ['/sys/fs/cgroup/cpu.stat', '/sys/fs/cgroup/unified/cpu.stat'].find(existsSync);
  return file ? Number(/^usage_usec (\d+)/m.exec(readFileSync(file, 'utf8'))?.[1]) / 1e6 : readProcessSeconds();
}
