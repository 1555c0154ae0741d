import { existsSync, readFileSync } from 'node:fs';
import { afterAll } from 'vitest';

declare module 'vitest' {
  interface TaskMeta {
    /** Of a test file with all its programs. */
    cpuSeconds?: number;
  }
}

// Vitest runs this file before each test file of isolated-pool.ts, which as root has the top cgroup for itself.
// biome-ignore lint/correctness/noEmptyPattern: Vitest requires a pattern for its fixtures.
afterAll(({}, { meta }) => {
  const file = ['/sys/fs/cgroup/cpu.stat', '/sys/fs/cgroup/unified/cpu.stat'].find(existsSync);
  if (file && process.getuid?.() === 0)
    meta.cpuSeconds = Number(/^usage_usec (\d+)/m.exec(readFileSync(file, 'utf8'))?.[1]) / 1e6;
});
