import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { labRoot, run, script, until } from './lab.ts';
import { treeOf } from './needs.ts';
import { stopPid } from './process.ts';

export type Server = 's1' | 'm1' | 'm2' | 'm3';

export const clusterMembers = ['m1', 'm2', 'm3'] as const;

/** Types of client certificates; `unknown` is not trusted by any server. */
export type CertificateKind = 'client' | 'metrics' | 'restricted' | 'metrics-restricted' | 'unknown' | 'expired';

const folder = join(labRoot, 'lxd');
const addresses = { s1: '10.199.0.10', m1: '10.199.0.11', m2: '10.199.0.12', m3: '10.199.0.13' } as const;

export const endpoint = (server: Server): string => `https://${addresses[server]}:8443`;
export const metricsPort = 8444;
export const socket = (server: Server): string => join(folder, server, 'unix.socket');

/** Certificate of a server. All members of a cluster have the same. */
export function serverCertificate(server: Server): string {
  const clusterCertificate = join(folder, server, 'cluster.crt');
  return existsSync(clusterCertificate) ? clusterCertificate : join(folder, server, 'server.crt');
}

export const clientCertificate = (kind: CertificateKind) => ({
  certificate: join(folder, 'certs', `${kind}.crt`),
  key_file: join(folder, 'certs', `${kind}.key`),
});

/** Configuration below `sources: lxd:` for these servers with this certificate. */
export const lxdSource = (servers: readonly Server[], kind: CertificateKind = 'client') => ({
  endpoints: servers.map(endpoint),
  ...clientCertificate(kind),
  server_certificate: serverCertificate(servers[0] ?? 's1'),
});

export const startSingle = (): Promise<string> => script('lxd', 'single.sh');

/** An FRR that accepts routes of `s1`, and the folder of its sockets. It stops with `s1`. */
export async function startRouter(): Promise<string> {
  await script('lxd', 'router.sh');
  return routerSockets;
}

const routerSockets = join(folder, 'r1', 'run');

/** Runs vtysh of this FRR. */
export const vtysh = (...commands: string[]): Promise<string> =>
  run('vtysh', ['--vty_socket', routerSockets, '-d', 'bgpd', ...commands.flatMap((command) => ['-c', command])]);

/** Starts the cluster, or restarts its killed members. */
export const startCluster = (env: { readonly MEMBER_NAMES?: string } = {}): Promise<string> =>
  script('lxd', 'cluster.sh', { env, timeoutMs: 400_000 });

/**
 * Creates a bridge `br-mgmt` on each member, in the network of their API, and an image `systemd`. Requires a running
 * cluster.
 */
export const startManagement = (): Promise<string> =>
  script('lxd', 'cluster-management.sh', { args: [treeOf('minimal12')] });

/** Makes the members announce routes to r1, r2 and r3 of the FRR lab, version 8. Both must be running. */
export const startUplink = (): Promise<string> => script('lxd', 'cluster-uplink.sh');

export const stopSingle = (): Promise<string> => script('lxd', 'down.sh', { args: ['single'] });

export const stopCluster = (): Promise<string> => script('lxd', 'down.sh', { args: ['cluster'] });

/** Runs `lxc` at the server's own socket. */
export const lxc = (server: Server, ...args: string[]): Promise<string> =>
  run('lxc', ['-q', ...args], { env: { LXD_DIR: join(folder, server) } });

/** Runs shell commands on a server; stops at the first error. */
export function shell(server: Server, commands: string, cwd: string): Promise<string> {
  const quietLxc = 'lxc() { command lxc -q "$@"; }';
  const text = `${quietLxc}\ncd "$0"\n${commands}`;
  return run('bash', ['-euo', 'pipefail', '-c', text, cwd], { env: { LXD_DIR: join(folder, server) } });
}

/** Sends a request from the network of a server's host; rejects for any status but 200. */
export const askFrom = (server: Server, url: string): Promise<string> =>
  run('ip', ['netns', 'exec', `rwlxd-${server}`, 'curl', '-sf', '--max-time', '15', url]);

/** `GET path` at the server's own socket, for comparison. An empty output is an empty object. */
export async function ask<T>(server: Server, path: string): Promise<T> {
  return JSON.parse((await lxc(server, 'query', path)) || '{}') as T;
}

/**
 * Starts to evacuate or restore a member without waiting for the end, because `lxc` waits for an event, which is lost
 * after the members' event connections were interrupted.
 */
export const moveInstances = (server: Server, action: 'evacuate' | 'restore'): Promise<string> =>
  lxc(server, 'query', '-X', 'POST', '-d', JSON.stringify({ action }), `/1.0/cluster/members/${server}/state`);

/**
 * Restores a member and waits for it. Repeats the request if LXD fails, as it does until all members have connected to
 * a restarted one.
 */
export async function restoreMember(server: Server): Promise<void> {
  const isRestored = async () => {
    const operations = await ask<{ running?: { description: string }[] }>('m1', '/1.0/operations?recursion=1');
    if (operations.running?.some(({ description }) => description === 'Restoring cluster member')) return false;
    const { status } = await ask<{ status: string }>('m1', `/1.0/cluster/members/${server}`);
    if (status === 'Evacuated') await moveInstances(server, 'restore');
    return status === 'Online';
  };
  await until(isRestored, { what: `${server} is restored`, everyMs: 500, timeoutMs: 180_000 });
}

/** LXD's metrics of a server. 5.0.2 can print samples twice. */
export const ownMetrics = (server: Server): Promise<string> =>
  run('curl', ['-sS', '--unix-socket', socket(server), 'http://lxd/1.0/metrics']);

/** Kills the daemon, like a crash. Its containers keep running. */
export const killServer = (server: Server): Promise<void> => stopPid(pidOf(server), 'SIGKILL');

/** After SIGSTOP, the kernel accepts connections for the daemon, but it does not answer. */
export const freezeServer = (server: Server): boolean => process.kill(pidOf(server), 'SIGSTOP');

export const thawServer = (server: Server): boolean => process.kill(pidOf(server), 'SIGCONT');

export const cutNetwork = (server: Server): Promise<string> => run('ip', ['link', 'set', `rwlxd-${server}`, 'down']);

export const healNetwork = (server: Server): Promise<string> => run('ip', ['link', 'set', `rwlxd-${server}`, 'up']);

const pidOf = (server: Server): number => Number(readFileSync(join(folder, 'run', `${server}.pid`), 'utf8'));
