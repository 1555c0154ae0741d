/**
 * Returns the id that identifies a thing in findings, in metrics and on the status page. The id consists of the kind
 * and the thing's names in the monitored system, as in `osd.5` and `instance.default.www1`. It never changes.
 */
export const thingId = (kind: ThingKind, ...keys: readonly string[]): string => [kind, ...keys].join('.');

export type ThingKind =
  /** A member of the cluster, or another machine with a BMC. */
  | 'server'
  | 'target'
  | 'collector'
  | 'instance'
  | 'nic'
  | 'pool'
  /** A file system or ZFS pool of a host. */
  | 'disk'
  | 'project'
  | 'volume'
  | 'certificate'
  | 'operation'
  | 'warning'
  | 'voter'
  | 'link'
  | 'supply'
  | 'fan'
  | 'temperature'
  /** An OVN chassis, or a chassis fault that a BMC reports. */
  | 'chassis'
  /** A sensor of a BMC that has a reading, except for fans. */
  | 'sensor'
  /** A discrete sensor or the event log of a BMC. */
  | 'sensors'
  /** Any other hardware component that a BMC reports, such as a drive. Unrelated to `ClusterPart`. */
  | 'part'
  /** A Ceph cluster, or one of its flags and health checks. */
  | 'ceph'
  | 'osd'
  | 'mon'
  | 'mgr'
  | 'mds'
  | 'cephpool'
  | 'filesystem'
  | 'network'
  | 'northbound'
  | 'southbound'
  | 'database'
  | 'gateway'
  | 'northd'
  | 'controller'
  | 'vswitch'
  /** The connection tracking table of a member. */
  | 'connections'
  | 'tunnel'
  /** A virtual address of a load balancer. */
  | 'balanced'
  | 'router'
  | 'daemon'
  | 'session'
  | 'bfd'
  | 'vrrp'
  | 'route'
  | 'prefix'
  | 'switch'
  | 'port'
  | 'dns'
  | 'zone'
  /** Monitored software in an instance, such as HAProxy. */
  | 'program'
  | 'backend'
  | 'redundancy'
  /** A thing that existed earlier or is configured, and is gone. */
  | 'missing';
