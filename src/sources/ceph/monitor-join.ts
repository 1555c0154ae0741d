import { isIP } from 'node:net';
import { normalizeHost } from '../../protocols/address.ts';
import type { MonDaemon } from '../../protocols/ceph/manager/daemons.ts';
import type { ProbedMonitor } from '../../protocols/ceph/monitor/probe.ts';

/** Pairs each configured monitor with the daemon that the cluster reports, and appends unconfigured daemons. */
export function joinMonitors(monitors: readonly ProbedMonitor[], daemons: readonly MonDaemon[] = []) {
  const joined = monitors.map((probed) => ({ probed, daemon: findDaemon(probed, monitors, daemons) }));
  const unconfigured = daemons.filter((daemon) => !joined.some((monitor) => monitor.daemon === daemon));
  return [...joined, ...unconfigured.map((daemon) => ({ probed: undefined, daemon }))].map(({ probed, daemon }) => ({
    /** Name in the cluster, or the configured one until a manager has reported it. */
    name: daemon?.id ?? probed?.monitor.label ?? '',
    host: daemon?.host,
    /** Result of the connection probe; undefined if the monitor is not configured. */
    probed,
    /** Latest data that the cluster reported about this monitor; undefined if it never listed the monitor. */
    daemon,
  }));
}

/** Finds a monitor by its configured name, or by its address if no other monitor has the same address. */
function findDaemon(
  probed: ProbedMonitor,
  monitors: readonly ProbedMonitor[],
  daemons: readonly MonDaemon[],
): MonDaemon | undefined {
  const byName = daemons.find(({ id }) => id === probed.monitor.label);
  if (byName) return byName;
  const hosts = new Set(hostsOf(probed));
  const monitorsAtAddress = monitors.filter((monitor) => hostsOf(monitor).some((host) => hosts.has(host)));
  const byAddress = daemons.filter(({ address }) => address !== undefined && hosts.has(address));
  return monitorsAtAddress.length === 1 && byAddress.length === 1 ? byAddress[0] : undefined;
}

/** Configured host, which can be a name, and the addresses at which it was reached. */
const hostsOf = ({ monitor, resolvedAddresses }: ProbedMonitor): readonly string[] => [
  ...monitor.addresses.map(({ host }) => host),
  ...resolvedAddresses,
];

/**
 * Returns configured monitors that do not answer because they were removed from the cluster. MicroCeph, for example,
 * leaves them in its ceph.conf. Returns [] if no configured monitor has an address in `monmapHosts`.
 * @param monmapHosts monitor addresses that the cluster reports
 */
export function findRemovedMonitors(
  monitors: readonly ProbedMonitor[],
  monmapHosts: readonly (string | undefined)[],
): readonly ProbedMonitor[] {
  const listedHosts = monmapHosts.map((host) => host && normalizeHost(host));
  const isAt = (probed: ProbedMonitor, host: string | undefined) =>
    hostsOf(probed).some((candidate) => normalizeHost(candidate) === host);
  const isListed = (probed: ProbedMonitor) => listedHosts.some((host) => isAt(probed, host));
  if (!monitors.some(isListed)) return [];
  // The address of a name is unknown until it answers, so it may be any listed monitor that is not configured otherwise.
  const areAllFound = listedHosts.every(
    (host) =>
      monitors.filter((probed) => isAt(probed, host)).length >= listedHosts.filter((other) => other === host).length,
  );
  return monitors.filter(
    (probed) =>
      !isListed(probed) &&
      !probed.reachable.includes(true) &&
      (areAllFound || probed.monitor.addresses.every(({ host }) => isIP(host))),
  );
}
