import { connect } from 'node:net';
import { fetch } from 'undici';
import { parseMonitor } from '../../protocols/ceph/monitor/address.ts';
import { MonitorProbe } from '../../protocols/ceph/monitor/probe.ts';

/** A member of LXD or Incus with its address. */
interface MemberAddress {
  readonly name: string;
  readonly host: string;
}

export interface FoundCeph {
  /** `http://HOST:9283` of every manager. */
  readonly managers: readonly string[];
  readonly monitors: readonly string[];
  /** Public and cluster addresses of the OSDs. */
  readonly addresses: readonly string[];
}

/** Default port of the manager module `prometheus`. */
const MANAGER_PORT = 9283;
export const enableModuleHint =
  'run `ceph mgr module enable prometheus` (MicroCeph: `microceph.ceph …`, cephadm: `cephadm shell -- ceph …`)';
const TIMEOUT_MS = 3000;

/** Tries Ceph's default ports on the addresses of the members. */
export async function discoverCeph(
  members: readonly MemberAddress[],
  signal: AbortSignal,
  port = MANAGER_PORT,
): Promise<FoundCeph> {
  const hosts = members.map(({ host }) => host);
  const urls = hosts.map((host) => `http://${bracketIPv6(host)}:${port}`);
  const metricsTexts = await Promise.all(urls.map(readManager));
  const candidates = hosts.map((host) => ({ label: host, addresses: parseMonitor(bracketIPv6(host)) }));
  const probes = await new MonitorProbe(candidates).run(signal);
  const monitors = probes.filter(({ reachable }) => reachable.includes(true)).map(({ monitor }) => monitor.label);
  // Since Ceph 18.2, standby managers refuse connections, but the active manager lists them.
  const listedManagers = metricsTexts.flatMap((text = '') => managerHosts(text));
  return {
    managers: urls.filter((_, i) => metricsTexts[i] !== undefined || listedManagers.includes(members[i]?.name ?? '')),
    monitors,
    addresses: [...new Set(metricsTexts.flatMap((text = '') => osdAddresses(text)))],
  };
}

export async function findListeningHosts(hosts: readonly string[], port: number): Promise<readonly string[]> {
  const results = await Promise.all(hosts.map((host) => acceptsConnection(host, port)));
  return hosts.filter((_, index) => results[index]);
}

/** Reads the addresses of the OSDs from `ceph_osd_metadata`. */
export const osdAddresses = (text: string): readonly string[] =>
  [...text.matchAll(/^ceph_osd_metadata\{.*\}/gm)].flatMap(([series]) =>
    [...series.matchAll(/\b(?:cluster|public)_addr="([^"]+)"/g)].map(([, address = '']) => address),
  );

const managerHosts = (text: string): readonly string[] =>
  [...text.matchAll(/^ceph_mgr_metadata\{.*\bhostname="([^"]+)"/gm)].map(([, host = '']) => host);

/** Returns the metrics text of a manager: empty for a standby, undefined if no manager answers. */
async function readManager(url: string): Promise<string | undefined> {
  try {
    const response = await fetch(`${url}/metrics`, { signal: AbortSignal.timeout(TIMEOUT_MS) });
    const body = await response.text();
    return response.ok && (body === '' || body.includes('ceph_health_status')) ? body : undefined;
  } catch {
    return undefined;
  }
}

function acceptsConnection(host: string, port: number): Promise<boolean> {
  return new Promise((resolve) => {
    const socket = connect({ host, port, timeout: TIMEOUT_MS });
    const finish = (accepted: boolean) => {
      socket.destroy();
      resolve(accepted);
    };
    socket.once('connect', () => finish(true));
    socket.once('timeout', () => finish(false));
    socket.once('error', () => finish(false));
  });
}

const bracketIPv6 = (host: string): string => (host.includes(':') ? `[${host}]` : host);
