import { lookup } from 'node:dns/promises';
import { existsSync, readdirSync } from 'node:fs';
import { connect, isIPv6, type Socket } from 'node:net';
import { networkInterfaces } from 'node:os';
import { connect as connectWithTls } from 'node:tls';
import { tryReadText } from '../../config/configured-file.ts';
import { parseMonitor } from '../../protocols/ceph/monitor/address.ts';
import { MonitorProbe } from '../../protocols/ceph/monitor/probe.ts';
import { askDns } from '../../protocols/dns/ask.ts';
import { fetchUrl } from '../../protocols/http/fetch.ts';
import { type Network, sourceAddressFor, systemNetwork } from '../../protocols/probe/network.ts';
import { isInImage } from '../configure/shipped.ts';
import { type Trial, trySources } from './try-source.ts';

/** All that `init` tries on its own: default ports on the addresses of the cluster, the user's sources and sites, and files of this host. */
export interface Lookups {
  /** The metrics of a Ceph manager: empty for a standby, undefined if no manager answers. */
  readManager(url: string): Promise<string | undefined>;
  hasNodeExporter(url: string): Promise<boolean>;
  /** Undefined if the request fails. */
  readMetrics(url: string): Promise<string | undefined>;
  /** The hosts on which a Ceph monitor answers. */
  findMonitors(hosts: readonly string[], signal: AbortSignal): Promise<readonly string[]>;
  /** The scheme of an OVN database server, or undefined if none answers. */
  findDatabase(host: string, port: number): Promise<'ssl' | 'tcp' | undefined>;
  /** Whether the port accepts a TCP connection. Nothing is sent. */
  isListening(host: string, port: number): Promise<boolean>;
  /** Reads sources of the user's configuration. */
  readSources(settings: Readonly<Record<string, object>>): Promise<Trial>;
  /** Undefined if the file does not exist or cannot be read. */
  readFile(file: string): string | undefined;
  listFolder(folder: string): readonly string[];
  exists(path: string): boolean;
  /** The addresses at which other hosts can reach this one. */
  listOwnAddresses(): readonly string[];
  /** Empty if the name is unknown. */
  resolve(name: string): Promise<readonly string[]>;
  /** Unlike Node's list of interfaces, this also finds the address of a bridge that has no running instance. */
  sourceAddressFor(address: string): Promise<string | undefined>;
  /** Whether the DNS server has an address for the name. Rejects if it doesn't answer. */
  askResolver(address: string, name: string): Promise<boolean>;
  /** For the web sites. */
  readonly network: Network;
}

/** Bridges of containers, which other hosts do not reach. */
const localBridges = /^(docker|lxdbr|incusbr|virbr|lxdfan|br-[\da-f]{12}$)/;

const TIMEOUT_MS = 3000;
/** A busy manager needs seconds for its metrics. */
const METRICS_TIMEOUT_MS = 10_000;

async function readMetrics(url: string): Promise<string | undefined> {
  try {
    const response = await fetchUrl(`${url}/metrics`, {
      signal: AbortSignal.timeout(METRICS_TIMEOUT_MS),
      redirect: 'error',
    });
    const body = await response.text();
    return response.ok ? body : undefined;
  } catch {
    return undefined;
  }
}

export const systemLookups: Lookups = {
  async readManager(url) {
    const body = await readMetrics(url);
    return body === '' || body?.includes('ceph_health_status') ? body : undefined;
  },
  // NSD has the same default port.
  hasNodeExporter: async (url) => (await readMetrics(url))?.includes('# TYPE node_') === true,
  readMetrics,
  async findMonitors(hosts, signal) {
    const candidates = hosts.map((host) => ({ label: host, addresses: parseMonitor(host) }));
    const results = await new MonitorProbe(candidates).run(signal);
    return results.filter(({ reachable }) => reachable.includes(true)).map(({ monitor }) => monitor.label);
  },
  async findDatabase(host, port) {
    const options = { host, port, timeout: TIMEOUT_MS };
    const echo = connect(options, () => echo.write('{"method":"echo","params":[],"id":0}'));
    const outcome = await firstEvent(echo, 'data');
    if (outcome === 'unreachable') return undefined;
    if (String(outcome).startsWith('{')) return 'tcp';
    // With TLS 1.2, a server ends the handshake with an alert if the client has no certificate.
    const handshake = await firstEvent(connectWithTls({ ...options, rejectUnauthorized: false }), 'secureConnect');
    return handshake === undefined || /alert/i.test(String(handshake)) ? 'ssl' : undefined;
  },
  isListening: async (host, port) =>
    (await firstEvent(connect({ host, port, timeout: TIMEOUT_MS }), 'connect')) !== 'unreachable',
  readSources: trySources,
  readFile: (file) => tryReadText(file).text,
  listFolder(folder) {
    try {
      return readdirSync(folder);
    } catch {
      return [];
    }
  },
  exists: existsSync,
  // The health check of the image and the shipped docker-compose.yml expect rackwatch on loopback.
  listOwnAddresses: () =>
    Object.entries(isInImage ? {} : networkInterfaces())
      .flatMap(([name, addresses = []]) => (localBridges.test(name) ? [] : addresses))
      .flatMap(({ address, internal, scopeid }) => (internal || scopeid ? [] : [address])),
  resolve: async (name) => (await lookup(name, { all: true }).catch(() => [])).map(({ address }) => address),
  sourceAddressFor,
  async askResolver(address, name) {
    const question = { name, type: isIPv6(address) ? 'AAAA' : 'A', recurse: true } as const;
    return (await askDns({ address, port: 53 }, question, AbortSignal.timeout(TIMEOUT_MS))).recordCount > 0;
  },
  network: systemNetwork,
};

/** Closes the socket after the event or a failure. Returns the argument of the event, the error, or `unreachable`. */
function firstEvent(socket: Socket, event: string): Promise<unknown> {
  let isConnected = false;
  return new Promise((resolve) => {
    const fail = (reason: unknown) => resolve(isConnected ? reason : 'unreachable');
    socket.once('connect', () => {
      isConnected = true;
    });
    socket.once(event, resolve).on('error', fail);
    socket.once('timeout', () => fail('timeout')).once('close', () => fail('closed'));
  }).finally(() => socket.destroy());
}
