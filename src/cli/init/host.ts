import { execFile } from 'node:child_process';
import { join } from 'node:path';
import { DEFAULT_CONFIG, SERVICE_FOLDER } from '../default-config.ts';

/** The machine on which `init` starts services. */
export interface Host {
  /** The folder with `etc`, `proc`, `run` and `var`. */
  readonly root: string;
  readonly isRoot: boolean;
  /** The configuration that the unit of rackwatch reads. */
  readonly serviceConfig: string;
  /** @returns the standard output @throws the error output, unless the exit code is 0 */
  run(program: string, ...args: readonly string[]): Promise<string>;
}

/** systemd waits 90 s for a service to stop. */
const TIMEOUT_MS = 120_000;

/** After `su` without a login, the PATH lacks `usermod`. */
const env = { PATH: '/usr/sbin:/usr/bin:/sbin:/bin' };

export const systemHost: Host = {
  root: '/',
  isRoot: process.getuid?.() === 0,
  serviceConfig: join(SERVICE_FOLDER, DEFAULT_CONFIG),
  run: (program, ...args) =>
    new Promise((resolve, reject) => {
      execFile(program, args, { env, timeout: TIMEOUT_MS }, (error, stdout, stderr) =>
        error ? reject(new Error(stderr.trim() || error.message)) : resolve(stdout.trim()),
      );
    }),
};
