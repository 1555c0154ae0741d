import { execFile, execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { realPathOf, SERVICE_FOLDER } from '../config/state-location.ts';
import { fetchUrl } from '../protocols/http/fetch.ts';
import { DEFAULT_CONFIG } from './default-config.ts';
import { textStream } from './print.ts';

/** The machine on which `init` and `configure` start services. */
export interface Host {
  /** The folder with `etc`, `proc`, `run` and `var`. */
  readonly root: string;
  readonly isRoot: boolean;
  /** The configuration that the unit of rackwatch reads. */
  readonly serviceConfig: string;
  /** @returns the standard output @throws the error output, unless the exit code is 0 */
  run(program: string, ...args: readonly string[]): Promise<string>;
  /** Like `run`, for a package manager: it shows its output, asks nothing and has no timeout. */
  runVisibly(program: string, ...args: readonly string[]): Promise<void>;
  /** @returns the body @throws unless the status is 2xx */
  get(url: string, authorization?: string): Promise<string>;
  /** Calls a synchronous function with the file rights of this user. Needs root. */
  asUser<T>(name: string, work: () => T): T;
}

export const isServiceConfig = (file: string, host: Host): boolean =>
  realPathOf(file) === realPathOf(host.serviceConfig);

export const runsSystemd = ({ root }: Host): boolean => existsSync(join(root, 'run/systemd/system'));

export const hasServiceUnit = ({ root }: Host): boolean =>
  ['etc', 'lib', 'usr/lib', 'usr/local/lib'].some((folder) =>
    existsSync(join(root, folder, 'systemd/system/rackwatch.service')),
  );

const REQUEST_TIMEOUT_MS = 5000;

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
  async runVisibly(program, ...args) {
    const proxies = Object.entries(process.env).filter(([name]) => /^(https?|no)_proxy$/.test(name));
    const variables = { ...env, ...Object.fromEntries(proxies), DEBIAN_FRONTEND: 'noninteractive' };
    const child = spawn(program, args, { env: variables, stdio: ['ignore', textStream(), 'inherit'] });
    const [code, signal] = await once(child, 'close');
    if (code !== 0) throw new Error(`${program} has ended with ${signal ?? `the exit code ${code}`}`);
  },
  async get(url, authorization) {
    const headers = authorization ? { authorization } : {};
    const response = await fetchUrl(url, { headers, signal: AbortSignal.timeout(REQUEST_TIMEOUT_MS) });
    const text = await response.text();
    if (!response.ok) throw new Error(`HTTP ${response.status}`);
    return text;
  },
  asUser(name, work) {
    const groups = execFileSync('id', ['-G', name], { env, encoding: 'utf8' }).trim().split(' ').map(Number);
    const own = { groups: process.getgroups?.() ?? [], gid: process.getegid?.() ?? 0 };
    try {
      process.setgroups?.(groups);
      process.setegid?.(groups[0] ?? name);
      process.seteuid?.(name);
      return work();
    } finally {
      process.seteuid?.(0);
      process.setegid?.(own.gid);
      process.setgroups?.(own.groups);
    }
  },
};
