import { spawnSync } from 'node:child_process';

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
