import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { labRoot, run, script, until } from './lab.ts';
import { isAlive, type Running, start } from './process.ts';

/**
 * 8: FRR 8.4.4 of Debian 12. 10: FRR 10.3 of Debian 13, which crashes if a client disconnects during a large reply.
 * 107: FRR 10.7 of Debian sid.
 */
export type FrrVersion = '8' | '10' | '107';
export const frrVersions: readonly FrrVersion[] = ['8', '10'];

const folder = (version: FrrVersion): string => join(labRoot, 'frr', version);

/** Three routers r1 r2 r3, two providers p1 p2, three hosts h1 (gobgpd) h2 h3, see `frr/up.sh`. */
export const startFrr = (version: FrrVersion, env: { readonly CONFIG?: 'healthy' } = {}): Promise<string> =>
  script('frr', 'up.sh', { args: [version], env, timeoutMs: 400_000 });

export const stopFrr = (version: FrrVersion): Promise<string> => script('frr', 'down.sh', { args: [version] });

/** A router `s` with 200 neighbours, all in the process `t`, 50,000 IPv4 and 10,000 IPv6 routes, see `frr/scale.sh`. */
export const startLargeFrr = (version: FrrVersion): Promise<string> =>
  script('frr', 'scale.sh', { args: [version], timeoutMs: 400_000 });

/** Restarts gobgpd. */
export const startGobgp = (version: FrrVersion): Promise<string> => script('frr', 'gobgp.sh', { args: [version] });

export const socketsOf = (version: FrrVersion, router: string): string => join(folder(version), 'run', router);

/** Runs a command in the network namespace of a router. */
export const inside = (version: FrrVersion, router: string, ...command: string[]): Promise<string> =>
  run(join(folder(version), `in-${router}`), command);

/** Enables or disables a daemon of a router, and restarts FRR. */
export async function setDaemon(version: FrrVersion, router: string, daemon: string, runs: 'yes' | 'no') {
  const file = join(folder(version), 'etc', router, 'daemons');
  writeFileSync(file, readFileSync(file, 'utf8').replace(new RegExp(`^${daemon}=.*$`, 'm'), `${daemon}=${runs}`));
  // Started daemons keep the output open.
  await inside(version, router, 'bash', '-c', '/usr/lib/frr/frrinit.sh restart </dev/null >/dev/null 2>&1');
}

/** Interface for the virtual addresses of VRID 10, which vrrpd finds by its MAC address. */
export async function addVirtualLink(version: FrrVersion, router: string, parent: string, address: string) {
  const ip = (...args: string[]) => run('ip', ['-n', `frr${version}-${router}`, ...args]);
  const name = `vrrp4-${parent}`;
  await ip('link', 'add', name, 'link', parent, 'type', 'macvlan', 'mode', 'bridge');
  await ip('link', 'set', name, 'address', '00:00:5e:00:01:0a');
  await ip('addr', 'add', address, 'dev', name);
  await ip('link', 'set', name, 'up');
}

/** Runs vtysh for comparison. */
export const vtysh = (version: FrrVersion, router: string, ...commands: string[]): Promise<string> =>
  inside(version, router, 'vtysh', ...commands.flatMap((command) => ['-c', command]));

/** JSON output of vtysh. */
export async function ask<T>(version: FrrVersion, router: string, command: string): Promise<T> {
  return JSON.parse(await vtysh(version, router, command)) as T;
}

/** Connects or disconnects a router and one of the bridges `tr` and `uplink`. */
export const setLink = (version: FrrVersion, bridge: string, router: string, state: 'up' | 'down'): Promise<string> =>
  run('ip', ['-n', `frr${version}-sw`, 'link', 'set', `${bridge}-${router}`, state]);

/** Process ids of a router's daemons. */
export function pidsOf(version: FrrVersion, router: string): Readonly<Record<string, number>> {
  const path = socketsOf(version, router);
  const names = readdirSync(path).filter((name) => name.endsWith('.pid'));
  return Object.fromEntries(
    names.map((name) => [name.replace(/\.pid$/, ''), Number(readFileSync(join(path, name), 'utf8'))]),
  );
}

/** Process ids of all daemons in the lab. They show crashes and restarts. */
export function allPids(version: FrrVersion): readonly string[] {
  return livePids(version, ['p1', 'p2', 'r1', 'r2', 'r3', 'h2', 'h3']);
}

/** Process ids of the running daemons of these routers. */
export function livePids(version: FrrVersion, routers: readonly string[]): readonly string[] {
  return routers.flatMap((router) =>
    Object.entries(pidsOf(version, router)).flatMap(([daemon, pid]) =>
      isAlive(pid) ? [`${router} ${daemon} ${pid}`] : [],
    ),
  );
}

/** Starts sshd with access to r1's sockets; version 10 only. Returns the folder with its keys. */
export async function startSshd(port: number): Promise<{ readonly keys: string; readonly server: Running }> {
  const path = fileURLToPath(new URL('frr/sshd.sh', import.meta.url));
  const server = start('frr-sshd', 'bash', [path, '10', String(port)]);
  await until(() => server.output().includes('Server listening'), { what: 'sshd listens' });
  return { keys: join(folder('10'), 'ssh'), server };
}
