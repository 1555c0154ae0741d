/**
 * Returns the id that identifies a thing in findings, in metrics and on the status page. The id consists of the kind
 * and the thing's names in the monitored system, as in `osd.5` and `instance.default.www1`. It never changes.
 */
export const thingId = (kind: ThingKind, ...keys: readonly string[]): string => [kind, ...keys].join('.');

/** The singular and plural noun for each kind of thing. */
const nouns = {
  /** A member of the cluster, or another machine with a BMC. */
  server: ['server', 'servers'],
  target: ['target', 'targets'],
  collector: ['collector', 'collectors'],
  instance: ['instance', 'instances'],
  nic: ['port of an instance', 'ports of instances'],
  pool: ['storage pool', 'storage pools'],
  /** A file system or ZFS pool of a host. */
  disk: ['disk of a server', 'disks of servers'],
  project: ['project', 'projects'],
  volume: ['volume', 'volumes'],
  certificate: ['certificate', 'certificates'],
  operation: ['operation', 'operations'],
  warning: ['warning', 'warnings'],
  voter: ['database voter', 'database voters'],
  link: ['link', 'links'],
  supply: ['power supply', 'power supplies'],
  fan: ['fan', 'fans'],
  temperature: ['temperature', 'temperatures'],
  /** An OVN chassis, or a chassis fault that a BMC reports. */
  chassis: ['chassis', 'chassis'],
  /** A sensor of a BMC that has a reading, except for fans. */
  sensor: ['sensor', 'sensors'],
  /** A discrete sensor or the event log of a BMC. */
  sensors: ['report of a BMC', 'reports of BMCs'],
  /** Any other hardware component that a BMC reports, such as a drive. Unrelated to `ClusterPart`. */
  part: ['part', 'parts'],
  /** A Ceph cluster, or one of its flags and health checks. */
  ceph: ['Ceph problem', 'Ceph problems'],
  osd: ['OSD', 'OSDs'],
  mon: ['monitor', 'monitors'],
  mgr: ['manager', 'managers'],
  mds: ['MDS', 'MDS'],
  cephpool: ['Ceph pool', 'Ceph pools'],
  filesystem: ['file system', 'file systems'],
  network: ['network', 'networks'],
  northbound: ['northbound database server', 'northbound database servers'],
  southbound: ['southbound database server', 'southbound database servers'],
  database: ['database', 'databases'],
  gateway: ['gateway', 'gateways'],
  northd: ['ovn-northd', 'ovn-northds'],
  controller: ['ovn-controller', 'ovn-controllers'],
  /** The connection tracking table of a member. */
  connections: ['connection table', 'connection tables'],
  tunnel: ['tunnel', 'tunnels'],
  /** A virtual address of a load balancer. */
  balanced: ['load balancer', 'load balancers'],
  router: ['router', 'routers'],
  daemon: ['daemon', 'daemons'],
  session: ['session', 'sessions'],
  bfd: ['BFD session', 'BFD sessions'],
  vrrp: ['virtual address', 'virtual addresses'],
  route: ['route', 'routes'],
  prefix: ['prefix', 'prefixes'],
  switch: ['switch', 'switches'],
  port: ['switch port', 'switch ports'],
  dns: ['DNS server', 'DNS servers'],
  zone: ['zone', 'zones'],
  /** Monitored software in an instance, such as HAProxy. */
  program: ['program', 'programs'],
  backend: ['backend', 'backends'],
  redundancy: ['loss of redundancy', 'losses of redundancy'],
  /** A thing that existed earlier or is configured, and is gone. */
  missing: ['missing thing', 'missing things'],
} as const;
export type ThingKind = keyof typeof nouns;

/** Returns one text per kind, the most frequent first: `['19 instances', '4 OSDs', '1 session']`. */
export function countByKind(ids: readonly string[]): readonly string[] {
  const counts = new Map<string, number>();
  for (const id of ids) {
    // `>>> 0` turns -1 into a large number, so an id without a dot is used whole.
    const kind = id.slice(0, id.indexOf('.') >>> 0);
    counts.set(kind, (counts.get(kind) ?? 0) + 1);
  }
  return [...counts]
    .toSorted(([, a], [, b]) => b - a)
    .map(([kind, count]) => {
      const [singular, plural] = nouns[kind as ThingKind] ?? ['thing', 'things'];
      return `${count} ${count === 1 ? singular : plural}`;
    });
}
