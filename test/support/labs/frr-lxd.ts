import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { freePort } from '../free-port.ts';
import { labRoot, run, script } from './lab.ts';

const folder = join(labRoot, 'frr-lxd');

export const lxdSocket = join(folder, 'lxd', 'unix.socket');

/** Starts LXD with FRR in the container `frrlab-r1` of the project `infra`; returns the address of its API. */
export async function startFrrLxd(): Promise<string> {
  const port = await freePort();
  await script('frr', 'lxd-down.sh');
  await script('frr', 'lxd-up.sh', { args: [String(port)] });
  return `https://127.0.0.1:${port}`;
}

export const stopFrrLxd = (): Promise<string> => script('frr', 'lxd-down.sh');

/**
 * Configuration below `frr: lxd:`. The clients `infra` and `other` have access to one project each, `client` to all.
 */
export const lxdAccess = (endpoint: string, client: 'client' | 'infra' | 'other') => ({
  endpoints: [endpoint],
  certificate: join(folder, 'certs', `${client}.crt`),
  key_file: join(folder, 'certs', `${client}.key`),
  server_certificate: join(folder, 'lxd', 'server.crt'),
});

export const otherCertificate = join(folder, 'certs', 'other.crt');

/** Runs `lxc` in the project `infra`. */
export const lxc = (...args: string[]): Promise<string> =>
  run('lxc', ['-q', '--project', 'infra', ...args], { env: { LXD_DIR: join(folder, 'lxd') } });

export const lxdPid = (): number => Number(readFileSync(join(folder, 'lxd.pid'), 'utf8'));

/** `GET path` at LXD's own socket; an empty output is an empty object. */
export const query = async <T>(path: string): Promise<T> =>
  JSON.parse((await run('lxc', ['query', path], { env: { LXD_DIR: join(folder, 'lxd') } })) || '{}') as T;

/** Creates the container `router` with FRR in the project `infra`, on member m1 of the LXD lab. */
export const addClusterRouter = (): Promise<string> => script('frr', 'lxd-cluster.sh', { timeoutMs: 200_000 });
