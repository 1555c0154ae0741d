import type { DriveFault } from './drives.ts';
/** Abnormal states of a power supply, except for a failure, which is recorded in `failedSupplies`. */
export type SupplyState = 'removed' | 'input_lost' | 'failure_predicted';

export type SwitchPortFault =
  | 'down'
  | 'err_disabled'
  | 'half_duplex'
  | 'bad_frames'
  | 'dim' // weak optical signal
  | 'full' // overloaded, so that the switch drops frames
  | 'unbundled' // has a link, but has left its LACP bundle
  | 'misbundled' // in the LACP bundle of another member
  | 'replugged'; // cabled to another member

/** Growth of a Ceph pool that is filling up. */
export interface PoolGrowth {
  readonly sinceMs: number;
  /** Ratio of used space at `sinceMs`. */
  readonly usedRatio: number;
  readonly ratioPerDay: number;
}

/** The active faults, except outages of members, links and instances, which `RackState` tracks itself. */
export type RackFaults = ReturnType<typeof noFaults>;

export const noFaults = () => ({
  // Switch
  /** Switches that do not answer. */
  silentSwitches: new Set<string>(),
  /** Faults by port: `Gi1/0/23`. */
  switchPorts: new Map<string, SwitchPortFault>(),
  /** Possible values: `supply`, `fan`, `temperature`, and `ring` (the cabling of a switch stack). */
  faultySwitchComponents: new Set<string>(),
  /** Switches that drop large packets of the tunnels. */
  smallMtus: new Set<string>(),

  // Hardware
  /** Each entry names a member and a power supply: `abydos/PS1`. */
  failedSupplies: new Set<string>(),
  /** Abnormal states other than a failure, by member and power supply. */
  supplyStates: new Map<string, SupplyState>(),
  /** Abnormal readings by member and sensor: `abydos/CPU1 Temp`. */
  readings: new Map<string, number>(),
  /** Faults that a chassis reports: `abydos/cooling`, `abydos/drive`. */
  chassisFaults: new Set<string>(),
  /** Drives with a predicted failure: `orilla/Disk.Bay.2`. */
  failingDrives: new Set<string>(),
  /** Faults that only the SMART data shows, with the same keys. */
  smartFaults: new Map<string, DriveFault>(),
  /** BMC firmware versions that replace the default, by member. */
  firmwares: new Map<string, string>(),
  /** Members whose BMC has logged a critical event. */
  criticalEvents: new Set<string>(),
  /** Memory modules with the Redfish health `Critical`: `orilla/P1-DIMMA1`. */
  failedModules: new Set<string>(),
  /** Number of logged memory errors, by member. */
  memoryErrors: new Map<string, number>(),
  /** Members with a nearly full event log. */
  fullEventLogs: new Set<string>(),
  /** Members whose BMC does not answer. */
  silentBmcs: new Set<string>(),

  // Hosts, all by member
  /** Ratio of used space. */
  systemDiskRatios: new Map<string, number>(),
  readOnlySystemDisks: new Set<string>(),
  /** Servers whose CPU is at its critical temperature, as node_exporter sees it. */
  overheatedHosts: new Set<string>(),
  degradedZpools: new Set<string>(),
  degradedArrays: new Set<string>(),

  // Ceph
  /** OSDs whose daemon is down, by id. */
  downOsds: new Set<number>(),
  /** Members whose Ceph monitor is down. */
  downMonitors: new Set<string>(),
  /** Members whose MDS is down. */
  downMds: new Set<string>(),
  /** Number of objects of which Ceph cannot find a current copy, by pool. */
  unfoundObjects: new Map<string, number>(),
  /** Number of inconsistent placement groups, by pool. */
  inconsistentPgs: new Map<string, number>(),
  /** Number of slow operations, by OSD id. */
  slowOps: new Map<number, number>(),
  /** Multiplier of the commit latency, by OSD id. */
  slowOsds: new Map<number, number>(),
  /** Ratio of used space, by OSD id. */
  osdUsedRatios: new Map<number, number>(),
  /** Flags of the OSD map: `norebalance`. */
  osdFlags: new Set<string>(),
  /** Time at which a flag that blocks client IO was set, by flag: `pausewr`. */
  pauseFlags: new Map<string, number>(),
  fillingPools: new Map<string, PoolGrowth>(),
  /** Fraction of the quota that is used, by pool. */
  quotaRatios: new Map<string, number>(),

  // Routing
  /** Addresses of peers whose sessions are down on every router: `192.0.2.1`. */
  downPeers: new Set<string>(),
  /** Peers that are administratively shut down on every router. */
  shutdownPeers: new Set<string>(),
  /** Peers that exceeded their prefix limit. */
  peersOverLimit: new Set<string>(),
  /** Expected prefixes that are not announced. */
  withdrawnPrefixes: new Set<string>(),
  /** Unexpected prefixes that a host announces. */
  strayPrefixes: new Set<string>(),
  /** Crashed daemons that do not restart: `frr1/bfdd`. */
  downDaemons: new Set<string>(),
  /** Disabled daemons: `frr1/bgpd`. */
  disabledDaemons: new Set<string>(),
  /** Routers that are VRRP master although another router is master. */
  extraVrrpMasters: new Set<string>(),

  // OVN
  /** Database servers that are down: `OVN_Northbound/abydos`. */
  downDatabases: new Set<string>(),
  /** Database servers that have formed a separate Raft cluster: `OVN_Northbound/abydos`. */
  splitDatabases: new Set<string>(),
  /** Database servers that have joined again with a new id, while the old one is still a member. */
  rejoinedDatabases: new Set<string>(),
  /** Members whose ovn-northd hangs while it holds the lock. */
  stuckNorthds: new Set<string>(),
  /** Members whose ovn-northd crashes and restarts repeatedly. */
  crashingNorthds: new Set<string>(),
  /** Members whose ovn-controller hangs. */
  stuckControllers: new Set<string>(),
  /** Pairs of members with a broken tunnel: `abydos/orilla`. */
  cutTunnels: new Set<string>(),
  /** Names of networks whose gateway is not bound. */
  unboundNetworks: new Set<string>(),
  /** Networks without free addresses. */
  exhaustedNetworks: new Set<string>(),
  /** Members whose datapath is close to its limit of tracked connections. */
  fullConntrackTables: new Set<string>(),
  /** Instances whose logical switch port is bound but not up: `infra/mail`. */
  downPorts: new Set<string>(),
  /** Instances whose port is not bound. */
  unboundPorts: new Set<string>(),
  /** The member on which the port is wrongly bound, by instance. */
  misplacedPorts: new Map<string, string>(),

  // LXD
  /** Time of the last successful heartbeat of a member whose API still answers. */
  failedHeartbeats: new Map<string, number>(),
  /** Members that have an older version than the others. */
  blockedMembers: new Set<string>(),
  /** Ratio of used memory, by member. */
  hostMemoryRatios: new Map<string, number>(),
  /** Number of OOM kills since the start, by instance: `ci/runner1`. */
  oomKills: new Map<string, number>(),
  /** Ratio of used disk space, by instance: `infra/mail`. */
  fullDisks: new Map<string, number>(),
  /** Instances with a malicious NIC name that injects a sample into LXD's metrics: `ci/runner1`. */
  labelInjections: new Set<string>(),
  /** How far the clock of a member is ahead, in milliseconds. */
  clockOffsets: new Map<string, number>(),
  /** Members that were not rebooted after an upgrade. */
  oldKernels: new Set<string>(),
  /** Instances and volumes whose scheduled snapshots fail: `db/mariadb`. */
  failedSnapshots: new Set<string>(),
  /** The errors of instances that cannot start again after their stop: `games/minecraft`. */
  startErrors: new Map<string, string>(),
  /** Overrides of `limits.instances`, by project. */
  instanceLimits: new Map<string, number>(),
  /** Ratio of used space of the local storage pool, by member. */
  localPoolRatios: new Map<string, number>(),
  /** Certificates that expire within days: `cluster`, or the name of a client in the trust store. */
  expiringCertificates: new Set<string>(),
  /** Virtual machines whose agent does not answer: `lab/vm-win`. */
  silentAgents: new Set<string>(),
  /** Networks that LXD could not start on a member: `langara/web/cdn`. */
  failedNetworks: new Set<string>(),
  /** Networks whose outgoing packets keep their private addresses. */
  networksWithoutNat: new Set<string>(),
  /** Networks whose peering was deleted by the peer network: `home/home`. */
  deletedPeers: new Set<string>(),
  /** Start time of deletions that hang, by instance. */
  stuckDeletions: new Map<string, number>(),
  /** Days since the images of a project were last updated, by project. */
  imageAges: new Map<string, number>(),
  /** Members whose local storage pool cannot be read. */
  failedPools: new Set<string>(),

  // Services
  /** Instances whose DNS server is not running: `infra/dns1`. */
  deadDnsServers: new Set<string>(),
  /** Time of the last successful zone transfer in milliseconds since the epoch, by instance. */
  staleZones: new Map<string, number>(),
  /** DNS servers whose zones have expired. */
  expiredZones: new Set<string>(),
  /** NSIDs of unknown servers that answer at the anycast address. */
  foreignDnsServers: new Set<string>(),
  /** Time at which a resolver lost its connection to upstream servers, by instance. */
  cutOffResolvers: new Map<string, number>(),
  /** Names of the instances in which HAProxy is not running. */
  deadBalancers: new Set<string>(),
  /** Number of failed HAProxy reloads, by instance name. */
  failedReloads: new Map<string, number>(),
  /** Days that are left of a certificate of HAProxy that was not renewed, by domain. */
  overdueCertificates: new Map<string, number>(),
  /** Web servers that do not respond to HAProxy or to their proxy device. */
  deadWebServers: new Set<string>(),
  /** Time at which the last server of an HAProxy backend went down, by backend. */
  backendsDownSince: new Map<string, number>(),
  busyBackends: new Set<string>(),
});
