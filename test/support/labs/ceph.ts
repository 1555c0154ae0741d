import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { labRoot, run, until } from './lab.ts';
import { newerFolder } from './needs.ts';
import { stopPid } from './process.ts';

/** Releases that `newer/tree.sh` can build, in addition to the installed one. */
export type NewerCeph = '18' | '20';

/** A cluster of three monitors, two managers, four OSDs and two MDS. ceph/common.sh defines their hosts. */
export interface CephLab {
  readonly conf: string;
  readonly adminSockets: string;
  /** URL of the prometheus module of each manager. */
  readonly managers: Readonly<Record<'x' | 'y', string>>;
  readonly monitors: readonly { readonly name: string; readonly addresses: readonly string[] }[];
  /** Starts the cluster and waits until it is healthy and its active manager answers. */
  start(): Promise<void>;
  stop(): Promise<string>;
  /** Runs Ceph's own client to get expected values. */
  command(...args: string[]): Promise<string>;
  json<T>(...args: string[]): Promise<T>;
  /** Writes small objects for this time, and resolves when the last write is complete. */
  write(pool: string, seconds: number): Promise<string>;
  /** Freezes a client of CephFS until it is evicted, which takes half a minute. */
  evictClient(): Promise<void>;
  /** Replaces the monitor b with a monitor d on the same host. */
  replaceMonitor(addresses: readonly string[]): Promise<string>;
  pid(daemon: string): number;
  kill(daemon: string, signal: NodeJS.Signals): Promise<void>;
  /** @param aheadBy clock offset in seconds, which requires libfaketime */
  startDaemon(daemon: string, aheadBy?: number): Promise<void>;
}

const managersOnLoopback = (release?: NewerCeph) => ({
  x: `http://127.0.${release ?? 0}.11:9283`,
  y: `http://127.0.${release ?? 0}.12:9283`,
});

/** @param managers their URLs with CEPH_ON_MEMBERS */
export function cephLab(release?: NewerCeph, managers = managersOnLoopback(release)): CephLab {
  const folder = release ? join(newerFolder, `ceph${release}`) : join(labRoot, 'ceph');
  const bash = (name: string, args: readonly string[] = [], timeoutMs = 60_000, env = {}) => {
    const path = fileURLToPath(new URL(`ceph/${name}`, import.meta.url));
    return run('bash', [path, ...args], { timeoutMs, env: { ...env, ...(release ? { CEPH_RELEASE: release } : {}) } });
  };
  const [conf, adminSockets] = [join(folder, 'ceph.conf'), join(folder, 'run')];
  const firstPort = 10_100 + Number(release ?? 0) * 10;
  const ceph = ['ceph', '-c', conf, '--connect-timeout', '20'];
  const command = (...args: string[]) =>
    release ? bash('cli.sh', [...ceph, ...args]) : run('ceph', [...ceph.slice(1), ...args], { timeoutMs: 60_000 });
  const pid = (daemon: string) => Number(readFileSync(join(adminSockets, `${daemon}.pid`), 'utf8'));
  return {
    conf,
    adminSockets,
    managers,
    command,
    write: (pool, seconds) =>
      bash('cli.sh', ['rados', 'bench', '-p', pool, String(seconds), 'write', '-b', '4096', '-t', '8'], 400_000),
    async evictClient() {
      for (const key of ['session_timeout', 'session_autoclose']) await command('fs', 'set', 'labfs', key, '30');
      const client = readFileSync(new URL('ceph/frozen-client.py', import.meta.url), 'utf8');
      await bash('cli.sh', ['/usr/bin/python3', '-c', client], 200_000);
    },
    replaceMonitor: (addresses) => bash('replace-monitor.sh', [`[${addresses.join()}]`], 200_000),
    pid,
    monitors: ['a', 'b', 'c'].map((name, i) => ({
      name,
      addresses: [`v2:127.0.0.1:${firstPort + i}`, `v1:127.0.0.1:${firstPort + 100 + i}`],
    })),
    async start() {
      await bash('up.sh', [], 300_000);
      // Since release 18, the port of a standby is closed.
      for (const url of release ? [managers.x] : Object.values(managers)) {
        await until(async () => (await fetch(`${url}/metrics`)).ok, { what: `${url} answers`, timeoutMs: 120_000 });
      }
    },
    stop: () => bash('down.sh', ['--wipe']),
    async json<T>(...args: string[]) {
      const output = await command(...args, '-f', 'json');
      return JSON.parse(output.slice(output.search(/[[{]/))) as T;
    },
    kill: (daemon, signal) => stopPid(pid(daemon), signal),
    async startDaemon(daemon, aheadBy) {
      const clock = { LD_PRELOAD: '/usr/$LIB/faketime/libfaketime.so.1', FAKETIME_DONT_FAKE_MONOTONIC: '1' };
      const env = aheadBy === undefined ? {} : { ...clock, FAKETIME: `${aheadBy}s` };
      await bash('daemon.sh', daemon.split('.'), undefined, env);
    },
  };
}

/** The installed release. */
export const hostCeph = cephLab();
export const { adminSockets, conf: cephConf, managers: managerUrls, monitors, startDaemon } = hostCeph;
export const { command: cephCommand, json: cephJson, pid: daemonPid, kill: killDaemon } = hostCeph;
export const { start: startCeph, stop: stopCeph } = hostCeph;
