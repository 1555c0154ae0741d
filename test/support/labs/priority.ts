import { spawnSync } from 'node:child_process';
import { getPriority, setPriority } from 'node:os';

/**
 * Gives this process and its children real-time priority, for labs with accelerated scenarios. They need little CPU
 * time, but without delay. https://man7.org/linux/man-pages/man7/sched.7.html
 * Only in CI, because they would delay everything else on a contributor's machine.
 */
export function runFirst(): void {
  if (!process.env.CI) return;
  const args = ['--rr', '--all-tasks', '--pid', '1', String(process.pid)];
  const { error, status, stderr } = spawnSync('chrt', args, { encoding: 'utf8' });
  if (status !== 0) console.error(`a busy machine may delay this scenario: ${error?.message ?? stderr.trim()}`);
}

/** Gets a tenth of the CPU time of other processes. The lowest priority would get almost none on a busy machine. */
const LOW_PRIORITY = 10;

let isLow = false;

/** For tests that only compute: this process and its children use the CPU time that the labs leave. */
export function runLast(): void {
  isLow = true;
  // Only root can raise a priority.
  setPriority(Math.max(getPriority(), LOW_PRIORITY));
}

export const usesIdleTime = (): boolean => isLow;
