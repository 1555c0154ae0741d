import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { cephConf, managerUrls, monitors, startCeph, stopCeph } from './ceph.ts';
import { socketsOf, startFrr, stopFrr } from './frr.ts';
import { labRoot, script } from './lab.ts';
import { clusterMembers, lxdSource, socket, startCluster, startUplink, stopCluster } from './lxd.ts';
import { hosts, ovnSource, populate, startDatabases, startHypervisors, stopOvn, useOvn } from './ovn.ts';
import { type Running, start } from './process.ts';

/** Three servers that can be rebooted. `reboot/member.sh` lists their daemons. */
export const servers = ['abydos', 'langara', 'orilla'] as const;
export type Server = (typeof servers)[number];

export async function startServers(): Promise<void> {
  // Open vSwitch 3.1 in user space crashes while it translates addresses.
  useOvn('25.03');
  await Promise.all([
    startOvn(),
    startFrr('8', { CONFIG: 'healthy' }),
    startCluster({ MEMBER_NAMES: servers.join(' ') }),
    startCeph(),
  ]);
  await startUplink();
  await script('reboot', 'up.sh');
}

async function startOvn(): Promise<void> {
  await startDatabases({ NORTHD: '3' });
  await startHypervisors();
  await populate({ SMALL: '1', PORTS: '12' });
}

export async function stopServers(): Promise<void> {
  await script('reboot', 'down.sh');
  await Promise.all([stopOvn(), stopCluster(), stopCeph()]);
  await stopFrr('8');
  useOvn('23.03');
}

/** Changes with each reboot; undefined while the server is off. */
export function bootIdOf(server: Server): string | undefined {
  try {
    return readFileSync(join(labRoot, 'reboot', String(servers.indexOf(server) + 1), 'boot_id'), 'utf8');
  } catch {
    return undefined;
  }
}

export function rackwatchConfig(): object {
  const uncached = { min_age: '0s' };
  return {
    members: Object.fromEntries(servers.map((name, index) => [name, { chassis: `lab-h${index + 1}` }])),
    insights: {
      survival: {
        servers: Object.fromEntries(
          servers.flatMap((name, index) => [`127.0.40.${hosts[index]}`, `r${index + 1}`].map((host) => [host, name])),
        ),
      },
    },
    sources: {
      lxd: { ...lxdSource(clusterMembers), ...uncached },
      ceph: {
        managers: Object.values(managerUrls),
        monitors,
        pool_defaults: { failure_domain: 'host', min_size: 1 },
        ...uncached,
      },
      ovn: { ...ovnSource(), ...uncached },
      frr: {
        routers: ['r1', 'r2', 'r3'].map((name) => ({ name, sockets: socketsOf('8', name) })),
        roles: { transit: ['CORE'], host: ['HOSTS'] },
        ...uncached,
      },
    },
  };
}

export const rebootProgram = fileURLToPath(new URL('../../../bin/rackwatch-reboot', import.meta.url));

export const rebootFile = (name: string): string => fileURLToPath(new URL(`reboot/${name}`, import.meta.url));

/**
 * Runs the loop like on a host outside of the cluster, with the real `lxc` and `ceph`, and with `ssh` of `reboot/bin`.
 * @param maxWait replaces the 30 minutes of `--wait`
 */
export function runOutside(command: string, url: string, maxWait = '30m'): Running {
  return start('rolling-reboot', 'bash', ['-c', `${command.trim()} --url ${url} --wait ${maxWait}`], {
    env: {
      CEPH_CONF: cephConf,
      LXD_DIR: join(socket('m1'), '..'),
      PATH: `${rebootFile('bin')}:${process.env['PATH']}`,
    },
  });
}

export interface Losses {
  readonly requests: number;
  readonly lost: number;
  /** Longest time until a response or a timeout. */
  readonly longestMs: number;
}

/** Service and location of each client: next to a provider's router, on OVN's uplink network, or anywhere. */
const serviceClients = {
  'DNS: a resolver on each server, with one address that LXD announces to FRR by BGP': [
    ...['ip', 'netns', 'exec', 'frr8-p1', process.execPath],
    ...[rebootFile('client.mjs'), 'resolve', '10.98.0.53'],
  ],
  "HTTP: a web server on each server, behind OVN's gateway and load balancer": [
    ...['ip', 'netns', 'exec', 'rwovn-fabric', process.execPath],
    ...[rebootFile('client.mjs'), 'fetch', 'http://192.0.2.60/'],
  ],
  'Ceph: writes to a pool with two copies': [process.execPath, rebootFile('client.mjs'), 'write', 'rbd_ssd'],
} as const;

/**
 * Starts clients that send requests continuously.
 * @returns a function that stops them and returns their lost requests
 */
export function startClients(
  clients: Readonly<Record<string, readonly [string, ...string[]]>> = serviceClients,
): () => Promise<Readonly<Record<string, Losses>>> {
  const running = Object.entries(clients).map(([name, [command, ...args]]) => {
    return [name, start('client', command, args, { env: { CEPH_CONF: cephConf } })] as const;
  });
  return async () => {
    for (const [, client] of running) client.signal('SIGTERM');
    await Promise.all(running.map(([, client]) => client.ended));
    return Object.fromEntries(
      running.map(([name, client]) => [name, JSON.parse(client.output().trim().split('\n').at(-1) ?? '') as Losses]),
    );
  };
}
