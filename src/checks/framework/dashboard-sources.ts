const servers = ['lxd', 'incus'];

/** By UID: a dashboard needs one of these sources. Those that are not listed suit every configuration. */
const sourcesByDashboard: Readonly<Record<string, readonly string[]>> = {
  'rackwatch-dns': ['dns', 'nsd', 'unbound'],
  'rackwatch-haproxy': ['haproxy'],
  // IncusOS reports the temperatures and drives of its hosts.
  'rackwatch-hardware': ['bmc', 'node', 'incus'],
  'rackwatch-instance': servers,
  'rackwatch-instances': servers,
  'rackwatch-maintenance': servers,
  'rackwatch-network': [...servers, 'ovn', 'switch'],
  'rackwatch-probes': ['probes'],
  'rackwatch-routing': ['frr'],
  'rackwatch-server': [...servers, 'bmc', 'node'],
  'rackwatch-storage': ['ceph'],
  'rackwatch-switch': ['switch'],
};

/** @param configured the settings by source */
export const isDashboardUsed = (uid: string, configured: Readonly<Record<string, unknown>>): boolean =>
  sourcesByDashboard[uid]?.some((name) => configured[name] !== undefined) ?? true;
