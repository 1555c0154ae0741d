import { spawnSync } from 'node:child_process';
import { constants, setPriority } from 'node:os';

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

/**
 * Prefers this process and its later children to the test files that run beside it. For commands that start cold and
 * read each target once, within the default timeouts. Only in CI, like `runFirst`.
 */
export function runBeforeOtherFiles(): void {
  if (process.env.CI) setPriority(constants.priority.PRIORITY_HIGH);
}
