import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { labRoot, run, script } from './lab.ts';
import { slowdown } from './slowdown.ts';

/** Three QEMU guests that form a cluster of Incus. `guest/up.sh` describes the lab. */
export const guests = ['abydos', 'langara', 'orilla'] as const;
export type Guest = (typeof guests)[number];

/** All addresses of the lab only exist in this network namespace. */
export const rackNamespace = 'rwg-rack';

const state = join(labRoot, 'guest', 'state');

/** Whether `guest/up.sh` has completed, and no guest has lost its power since. */
export const areGuestsReady = (): boolean => existsSync(join(state, 'ready'));

export const startGuests = (): Promise<string> => script('guest', 'up.sh', { timeoutMs: 1_800_000 * slowdown });
export const stopGuests = (): Promise<string> => script('guest', 'down.sh');

const runScript = fileURLToPath(new URL('guest/run.sh', import.meta.url));
const lab = (...args: readonly string[]) => run('bash', [runScript, ...args], { timeoutMs: 600_000 * slowdown });

/** Runs `incus`. Each member is a remote; send commands that wait for an operation to the member that runs it. */
export const incus = (...args: readonly string[]): Promise<string> => lab('cli', ...args);

/** A folder with `incus`, `ceph` and `ssh` for this lab. */
export const guestPrograms = fileURLToPath(new URL('guest/bin', import.meta.url));

export const inGuest = (guest: Guest, shellCommand: string): Promise<string> => lab('on', guest, shellCommand);

/** eth0 and eth1 are the legs of bond-sw01, eth2 and eth3 of bond-mesh01, eth4 and eth5 of bond-mesh02. */
export async function setCables(guest: Guest, ports: readonly string[], carrier: 'on' | 'off'): Promise<void> {
  for (const port of ports) await lab('cable', guest, port, carrier);
}

export const cutPower = (guest: Guest): Promise<string> => lab('kill', guest);

export const signalNorthd = (signal: NodeJS.Signals): boolean =>
  process.kill(Number(readFileSync(join(state, 'run', rackNamespace, 'ovn', 'ovn-northd.pid'), 'utf8')), signal);

/** Requests a page from the Internet's side of the router. The containers answer with their name. */
export const fetchFromProvider = async (address: string): Promise<string> =>
  (await lab('provider', 'curl', '--silent', '--max-time', '10', `http://${address}/`)).trim();

/** Emulated members need seconds for a request that takes a real server milliseconds. */
export const SCRAPE_TIMEOUT_SECONDS = 200;

const sources = {
  incus: {
    endpoints: [1, 2, 3].map((number) => `https://[fd00:77::1${number}]:8443`),
    certificate: join(state, 'client', 'client.crt'),
    key_file: join(state, 'client', 'client.key'),
    server_certificate: join(state, 'client', 'cluster.crt'),
    timeout: `${SCRAPE_TIMEOUT_SECONDS - 10}s`,
    stale_after: '10m',
    links: [
      { device: 'bond-sw01', role: 'switch' },
      { device: 'br-uplink', role: 'uplink' },
      { device: 'br-hosts', role: 'hosts' },
      { device: 'bond-mesh*', role: 'mesh' },
    ],
  },
  ceph: {
    managers: ['http://10.77.101.21:9283', 'http://10.77.101.22:9283'],
    monitors: ['10.77.101.21', '10.77.101.22', '10.77.101.23'],
    monitor_keyring: join(state, 'ceph', 'rackwatch.keyring'),
  },
  ovn: {
    northbound: ['tcp:10.77.101.1:6641'],
    southbound: ['tcp:10.77.101.1:6642'],
    answer_timeout: '15s',
    timeout: '30s',
    vswitches: guests.map((member, index) => ({ member, database: `tcp:10.77.101.1${index + 1}:6640` })),
  },
  frr: {
    routers: [{ name: 'frr01', sockets: join(state, 'run', 'rwg-frr01', 'frr') }],
    roles: { transit: ['CORE'], host: ['HOSTS'] },
  },
  switch: {
    targets: [{ name: 'sw01', address: '10.77.101.1', user: 'monitor', password_file: join(state, 'snmp.password') }],
    min_age: '15s',
    // The agent is Net-SNMP, which reports no power supplies.
    collectors: { environment: false },
  },
};

export const guestConfig = { scrape_timeout: `${SCRAPE_TIMEOUT_SECONDS}s`, sources };

const slowCollectors = [
  ...['native', 'software', 'local-storage', 'volumes', 'buckets', 'projects', 'images'],
  ...['local-networks', 'certificates', 'warnings', 'links'],
];

/** A round needs nine yeses, and each reads the members twice. With all collectors, one read takes minutes. */
export const rebootConfig = {
  ...guestConfig,
  read_interval: false,
  // The databases of OVN and the router run outside the guests.
  insights: { survival: { servers: { '10.77.101.1': 'rack', frr01: 'rack' } } },
  sources: {
    ...sources,
    incus: { ...sources.incus, collectors: Object.fromEntries(slowCollectors.map((name) => [name, false])) },
  },
};
