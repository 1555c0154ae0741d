/** Something that can have a fault: an OSD, an instance, a power supply. */
export interface Thing {
  readonly kind: ThingKind;
  /** Its names in the monitored system, from the whole to the part: member and device, for example. */
  readonly keys: readonly string[];
  /** See `thingId`. */
  readonly id: string;
}

/**
 * The id of a thing in findings, metrics and files, as in `osd.5` and `instance.default.www1`. It never changes. Print
 * and compare it, but do not parse it: keys contain dots too.
 */
export const thingId = (kind: ThingKind, ...keys: readonly string[]): string => [kind, ...keys].join('.');

export const thingOf = (kind: ThingKind, ...keys: readonly string[]): Thing => ({
  kind,
  keys,
  id: thingId(kind, ...keys),
});

export const partOf = (whole: Thing, ...keys: readonly string[]): Thing => thingOf(whole.kind, ...whole.keys, ...keys);

/** The ids of the thing and of everything that contains it. A thing without keys stands for all things of its kind. */
export const idsOfWholes = ({ id, keys, kind }: Thing): readonly string[] => [
  id,
  ...keys.map((_, length) => thingId(kind, ...keys.slice(0, length))),
];

/** A thing of which only the id is known, as in the files of earlier releases. */
export const opaqueThing = (id: string): Thing => ({ kind: 'opaque', keys: [], id });

export type ThingKind =
  /** A member of the cluster, or another machine with a BMC. */
  | 'server'
  | 'target'
  | 'collector'
  | 'instance'
  | 'nic'
  | 'pool'
  /** A file system, ZFS pool or RAID array of a host. */
  | 'disk'
  /** A physical disk. */
  | 'drive'
  | 'project'
  | 'profile'
  | 'acl'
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
  /** A forward or load balancer of a network. */
  | 'listener'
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
  | 'probe'
  | 'redundancy'
  /** A thing that existed earlier or is configured, and is gone. */
  | 'missing'
  | 'opaque';
