import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { labRoot, run, script, until } from './lab.ts';
import { treeOf } from './needs.ts';
import { Page } from './page.ts';
import { stopPid } from './process.ts';

export type Db = 'nb' | 'sb';
export type Host = 1 | 2 | 3;
export const hosts: readonly Host[] = [1, 2, 3];

const folder = join(labRoot, 'ovn');
const net = '127.0.40';
export const schemas = { nb: 'OVN_Northbound', sb: 'OVN_Southbound' } as const;
const ports = { nb: 6641, sb: 6642 } as const;

/** Address of a server as in the metrics. */
export const serverName = (db: Db, host: Host): string => `${net}.${host}:${ports[db]}`;
export const remote = (db: Db, host: Host): string => `tcp:${serverName(db, host)}`;
export const tlsRemote = (db: Db, host: Host): string => `ssl:${net}.${host}:1${ports[db]}`;
export const socketPath = (host: Host, name: string): string => join(folder, 'run', `h${host}`, name);
export const tlsFile = (name: string): string => join(folder, 'pki', name);

/** TLS keys of a client: of the lab's CA, expired, or of another CA. */
export const tlsKeys = (name: 'client' | 'expired' | 'foreign') => ({
  certificate: tlsFile(`${name}-cert.pem`),
  key_file: tlsFile(`${name}-key.pem`),
});

/** Configuration below `sources: ovn:` for all six servers. */
export const ovnSource = () => ({
  northbound: hosts.map((host) => remote('nb', host)),
  southbound: hosts.map((host) => remote('sb', host)),
});

/** Configuration to read both databases through the relay of a host. */
export const relaySource = (host: Host) => ({
  northbound: [`tcp:${net}.${host}:6645`],
  southbound: [`tcp:${net}.${host}:6645`],
});

/** Configuration below `vswitches` for Open vSwitch of the hypervisors. */
export const vswitchSources = () =>
  hosts.map((host) => ({
    member: `lab-h${host}`,
    database: `unix:${join(folder, 'run', `hv${host}`, 'db.sock')}`,
    vswitchd: hypervisorSocket(host, 'vswitchd'),
    controller: join(folder, 'run', `hv${host}`, 'ovn-controller.*.ctl'),
  }));

/** The releases of Debian 12, and of Debian 13 with Open vSwitch 3.5. */
export type OvnRelease = '23.03' | '25.03';

/** Selects the release of the daemons that are started afterwards. */
export function useOvn(release: OvnRelease): void {
  process.env['RW_OVN_TREE'] = release === '23.03' ? '' : treeOf('ovn25');
}

/** Starts three servers for each database; also restarts killed ones. */
export const startDatabases = (env: Readonly<Record<string, string>> = {}): Promise<string> =>
  script('ovn', 'databases.sh', { env });

/** Starts a stopped server or northd without waiting until it is ready. */
export const startOne = (
  host: Host,
  server: Db | 'northd' | 'relay',
  env: Readonly<Record<string, string>> = {},
): Promise<string> => script('ovn', 'databases.sh', { env: { ...env, ONLY: `${host} ${server}` } });

export const startHypervisors = (env: { readonly NEW_SYSTEM_ID?: string } = {}): Promise<string> =>
  script('ovn', 'hypervisors.sh', { env });
/** Creates one or three networks with 20 instances each, or PORTS, of which 12 have an interface. */
export const populate = (env: { readonly SMALL?: '1'; readonly PORTS?: string } = {}): Promise<string> =>
  script('ovn', 'populate.sh', { env });
export const stopOvn = (): Promise<string> => script('ovn', 'down.sh');

const remotesOf = (db: Db): string => hosts.map((host) => remote(db, host)).join(',');
export const nbctl = (...args: string[]): Promise<string> =>
  run('ovn-nbctl', [`--db=${remotesOf('nb')}`, '-t', '60', ...args]);
export const sbctl = (...args: string[]): Promise<string> =>
  run('ovn-sbctl', [`--db=${remotesOf('sb')}`, '-t', '60', ...args]);
/** Runs ovs-vsctl on a hypervisor. */
export const vsctl = (host: Host, ...args: string[]): Promise<string> =>
  run('ovs-vsctl', [`--db=unix:${join(folder, 'run', `hv${host}`, 'db.sock')}`, '-t', '30', ...args]);
/** Makes a hypervisor drop packets of another one, like a faulty switch. */
export const refusePackets = (host: Host, from: Host): Promise<string> =>
  ofctl(host, 'add-flow', `priority=100,ip,nw_src=10.99.0.${from},actions=drop`);
export const takePackets = (host: Host, from: Host): Promise<string> =>
  ofctl(host, 'del-flows', `ip,nw_src=10.99.0.${from}`);
const ofctl = (host: Host, command: string, flow: string): Promise<string> =>
  run('ovs-ofctl', [command, `unix:${join(folder, 'run', `hv${host}`, 'br-ex.mgmt')}`, flow]);
/** Metrics of node_exporter after a number of connections through a source NAT with ten ports, see `ovn/nat.sh`. */
export const natPage = async (connections: number): Promise<Page> =>
  new Page(await script('ovn', 'nat.sh', { args: [String(connections)] }));
/** Runs a command at the control socket of a server, of northd or of a daemon on a hypervisor. */
export const appctl = (socket: string, ...args: string[]): Promise<string> =>
  run('ovs-appctl', ['-t', socket, ...args]);
export const hypervisorSocket = (host: Host, daemon: 'controller' | 'vswitchd'): string =>
  join(folder, 'run', `hv${host}`, `${daemon}.ctl`);

/** Rows of a table on one server, read with ovsdb-client, in the wire format. */
export async function dump(
  db: Db,
  host: Host,
  table: string,
  columns: readonly string[],
): Promise<Readonly<Record<string, unknown>>[]> {
  const args = ['-t', '60', '-f', 'json', 'dump', remote(db, host), schemas[db], table, '_uuid', ...columns];
  const { data, headings } = JSON.parse(await run('ovsdb-client', args)) as { data: unknown[][]; headings: string[] };
  return data.map((row) => Object.fromEntries(row.map((value, index) => [headings[index], value])));
}

export async function waitConnected(db: Db, host: Host): Promise<void> {
  const probe = () =>
    run('ovsdb-client', ['-t', '20', 'wait', `unix:${socketPath(host, `${db}.sock`)}`, schemas[db], 'connected']);
  await until(() => probe().then(() => true), { what: `${db} ${host} is connected to its cluster` });
}

const pidOf = (path: string): number => Number(readFileSync(path, 'utf8'));
export const serverPid = (host: Host, server: Db | 'northd' | 'relay'): number =>
  pidOf(socketPath(host, `${server}.pid`));
export const hypervisorPid = (host: Host, daemon: 'controller' | 'vswitchd'): number =>
  pidOf(join(folder, 'run', `hv${host}`, `${daemon}.pid`));

/** Kills a daemon. */
export const kill = (pid: number): Promise<void> => stopPid(pid, 'SIGKILL');
export const freeze = (pid: number): boolean => process.kill(pid, 'SIGSTOP');
export const thaw = (pid: number): boolean => process.kill(pid, 'SIGCONT');
/** Disconnects a server from its cluster. It still answers clients, and rejoins after a restart. */
export const isolate = (db: Db, host: Host): Promise<string> =>
  appctl(socketPath(host, `${db}.ctl`), 'cluster/failure-test', 'stop-raft-rpc');
