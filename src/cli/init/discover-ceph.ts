import { isIP } from 'node:net';
import { bracketIPv6, stripBrackets } from '../../engine/brackets.ts';
import { unique } from '../../engine/lists.ts';
import { shortName } from '../../model/members/joins/match-members.ts';
import type { Lookups } from './lookups.ts';

/** A member, or an instance that may run daemons of Ceph. */
export interface Machine {
  /** Its own name, and those of the instances on it. */
  readonly names: readonly string[];
  /** Address of the API; absent for an instance. */
  readonly host?: string | undefined;
  readonly otherAddresses: readonly string[];
}

export interface FoundCeph {
  /** `http://HOST:9283` of every manager. */
  readonly managers: readonly string[];
  /** `http://HOST:9926` of every ceph-exporter, if the managers lack the counters of the OSDs. */
  readonly exporters: readonly string[];
  readonly monitors: readonly string[];
  /** Monitors that Ceph lists, if none of them answers from this host. */
  readonly unreachableMonitors: readonly string[];
  /** Public and cluster addresses of the OSDs. */
  readonly addresses: readonly string[];
}

/** Default port of the manager module `prometheus`. */
export const MANAGER_PORT = 9283;
const EXPORTER_PORT = 9926;

export const managerUrl = (host: string): string => `http://${bracketIPv6(host)}:${MANAGER_PORT}`;

interface Answer {
  readonly machine: Machine;
  readonly host: string;
  /** Empty for a standby. */
  readonly text: string;
}

/** Tries Ceph's default ports on the addresses of the API and, if the cluster uses Ceph, on all other addresses. */
export async function discoverCeph(
  machines: readonly Machine[],
  isInUse: boolean,
  lookups: Lookups,
  signal: AbortSignal,
): Promise<FoundCeph> {
  const apiHostOf = ({ host }: Machine) => (host === undefined ? [] : [host]);
  const atApi = await askManagers(machines, apiHostOf, lookups);
  const needsMore = isInUse && atApi.every(({ text }) => text === '');
  const silent = machines.filter((machine) => atApi.every((answer) => answer.machine !== machine));
  const answers = [...atApi, ...(needsMore ? await askManagers(silent, (one) => one.otherAddresses, lookups) : [])];
  const text = answers.map((answer) => answer.text).join('\n');
  const listed = unique(listDaemons(text, 'mon').flatMap(({ addresses }) => addresses));
  const reachable = await lookups.findMonitors(listed.length > 0 ? listed : machines.flatMap(apiHostOf), signal);
  return {
    managers: listManagers(machines, answers, text).map(managerUrl),
    exporters: await findExporters(machines, text, lookups),
    // Includes a monitor that is down now.
    monitors: listed.length > 0 && reachable.length > 0 ? listed : reachable,
    unreachableMonitors: reachable.length === 0 ? listed : [],
    addresses: unique(listDaemons(text, 'osd').flatMap(({ addresses }) => addresses)),
  };
}

/** The first address of each machine at which a manager answers. */
async function askManagers(
  machines: readonly Machine[],
  addressesOf: (machine: Machine) => readonly string[],
  lookups: Lookups,
): Promise<readonly Answer[]> {
  const ask = async (machine: Machine) => {
    const answers = addressesOf(machine).map(async (host) => {
      const text = await lookups.readManager(managerUrl(host));
      return text === undefined ? [] : [{ machine, host, text }];
    });
    return (await Promise.all(answers)).flat().slice(0, 1);
  };
  return (await Promise.all(machines.map(ask))).flat();
}

/** The machines that match a host name of Ceph, and the addresses of Ceph's daemons there. */
function locateHost(hostname: string, machines: readonly Machine[], text: string) {
  const daemons = [...listDaemons(text, 'mon'), ...listDaemons(text, 'osd')];
  const cephAddresses = daemons.filter((daemon) => daemon.hostname === hostname).flatMap((one) => one.addresses);
  const candidates = machines.filter(
    ({ host = '', names, otherAddresses }) =>
      names.some((name) => shortName(name) === shortName(hostname)) ||
      [host, ...otherAddresses].some((address) => cephAddresses.includes(address)),
  );
  return { apiHost: candidates.find(({ host }) => host !== undefined)?.host, candidates, cephHost: cephAddresses[0] };
}

/** Since Ceph 18.2, standby managers refuse connections, but the active manager lists their host names. */
function listManagers(machines: readonly Machine[], answers: readonly Answer[], text: string): readonly string[] {
  const listensOnApi = answers.some(({ host, machine }) => host === machine.host);
  const listed = listDaemons(text, 'mgr').flatMap(({ hostname }) => {
    const { apiHost, candidates, cephHost } = locateHost(hostname, machines, text);
    if (answers.some(({ machine }) => candidates.includes(machine))) return [];
    return (listensOnApi ? (apiHost ?? cephHost) : (cephHost ?? apiHost)) ?? [];
  });
  return unique([...answers.map(({ host }) => host), ...listed]).toSorted();
}

const hasOsdCounters = (page = ''): boolean => /^ceph_osd_stat_bytes\{/m.test(page);

/** Since Ceph 18, the managers leave the counters of the OSDs to a ceph-exporter on each host. */
async function findExporters(machines: readonly Machine[], text: string, lookups: Lookups): Promise<readonly string[]> {
  if (hasOsdCounters(text)) return [];
  const found = unique(listDaemons(text, 'osd').map(({ hostname }) => hostname)).map(async (hostname) => {
    const { apiHost, cephHost } = locateHost(hostname, machines, text);
    const hosts = unique([apiHost, cephHost].filter((host) => host !== undefined));
    const urls = hosts.map((host) => `http://${bracketIPv6(host)}:${EXPORTER_PORT}`);
    const pages = await Promise.all(urls.map((url) => lookups.readMetrics(url)));
    return urls.find((_, index) => hasOsdCounters(pages[index]));
  });
  return (await Promise.all(found)).filter((url) => url !== undefined).toSorted();
}

/** The daemons in `ceph_TYPE_metadata`. Ceph writes IPv6 addresses in brackets. The public address comes first. */
function listDaemons(text: string, type: 'mgr' | 'mon' | 'osd') {
  return [...text.matchAll(new RegExp(`^ceph_${type}_metadata\\{.*\\}`, 'gm'))].map(([series]) => {
    const label = (name: string) => new RegExp(`[{,]${name}="([^"]*)"`).exec(series)?.[1] ?? '';
    const addresses = [label('public_addr'), label('cluster_addr')].map(stripBrackets);
    return { hostname: label('hostname'), addresses: addresses.filter((address) => isIP(address) !== 0) };
  });
}
