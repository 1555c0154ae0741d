import { defineFacts } from '../../engine/insight.ts';
import type { MdsDaemon } from '../../protocols/ceph/manager/daemons.ts';
import type { Health, HealthCheck } from '../../protocols/ceph/manager/health.ts';
import type { RbdImage } from '../../protocols/ceph/manager/images.ts';
import type { ManagerAnswer } from '../../protocols/ceph/manager/managers.ts';
import type { Osd } from '../../protocols/ceph/manager/osds.ts';
import type { Pool } from '../../protocols/ceph/manager/pools.ts';
import type { Eviction, LogLine } from '../../protocols/ceph-monitor/answers/log.ts';
import type { DriveReport } from '../../protocols/drive.ts';
import type { CertificateFacts } from '../../protocols/tls/certificate-facts.ts';
import type { Conflict, Evaluation, StaleReason } from './evaluate.ts';
import type { LxdVolume } from './lxd-volume.ts';
import type { PoolLayout } from './pool-layout.ts';

/** Facts of a Ceph cluster. `undefined` and missing fields are unknown. */
export interface CephFacts {
  readonly certificates: readonly CertificateFacts[];
  /** Why the other facts are outdated; they are dropped after `stale_after`. Always present, and empty if current. */
  readonly staleReasons: readonly StaleReason[];
  /** Whether the monitors have a quorum. Always present, like `conflicts`. */
  readonly quorum: Evaluation['quorum'];
  readonly conflicts: readonly Conflict[];
  readonly health: {
    readonly status: Health['status'];
    /** Active health checks that are not muted. */
    readonly checks: readonly CephCheckFacts[];
    /** Active health checks that are muted. */
    readonly muted?: readonly CephCheckFacts[];
    /** Flags that are set, such as noout. Some, such as pauserd, are only known from the monitors. */
    readonly flags: readonly string[];
    /** Number of operations that exceed `osd_op_complaint_time`, by daemon. */
    readonly slowOps?: ReadonlyMap<string, number>;
    readonly unfoundObjects?: number | undefined;
    /** Number of inactive placement groups of all pools according to the monitors. */
    readonly inactivePgs?: number | undefined;
    /** Number of placement groups in each state according to the monitors. */
    readonly pgStates?: ReadonlyMap<string, number>;
    /** Number of placement groups that block operations because their OSDs do not answer each other. */
    readonly laggyPgs?: number | undefined;
  };
  /** Whether the manager reads the pools in each collection, as it does since 20.2. Blocked pools then freeze its metrics. */
  readonly managerReadsPools: boolean;
  /** Id of the cluster. Only known from the monitors. */
  readonly fsid: string | undefined;
  /** Grows with each election of the monitors. Only known from them. */
  readonly electionEpoch: number | undefined;
  /** Warnings and errors of the cluster log, and crashes. Pass the texts through `systemMessage`. */
  readonly log: readonly (LogLine & { readonly member?: string | undefined })[];
  /** The evictions that are still in the log. `member` is empty without a host, and may be no member of the cluster. */
  readonly evictions: readonly (Eviction & { readonly member: string })[];
  readonly blocklist: readonly string[];
  /** Write operations that clients have completed in all pools. */
  readonly completedWrites: number | undefined;
  readonly osds: readonly CephOsdFacts[];
  /** Their id is Ceph's `devid`. */
  readonly drives: readonly (DriveReport & { readonly member: string })[];
  /** Numbers of the OSDs that were destroyed or have not started yet. Only the monitors list them. */
  readonly reservedOsds?: readonly string[];
  /** Fill levels at which Ceph warns about an OSD, and at which it refuses writes. */
  readonly fullRatios: { readonly nearfull?: number | undefined; readonly full?: number | undefined };
  readonly pools: readonly CephPoolFacts[];
  readonly mons: {
    /** Number of monitors required for a quorum; undefined while the total is unknown. */
    readonly majority: number | undefined;
    readonly mons: readonly CephMonitorFacts[];
  };
  readonly mgrs: readonly (Pick<CephMonitorFacts, 'name' | 'member' | 'host'> & {
    readonly active: boolean | undefined;
  })[];
  /** Always present: states of the configured managers, by address with port. */
  readonly managers: readonly {
    readonly manager: string;
    readonly state: ManagerAnswer['state'];
    /** Set if it does not answer, and is only a standby according to the active manager. */
    readonly isSilent?: boolean;
  }[];
  /**
   * Exporters that were read, by address with port; absent if the managers have the performance counters. The member is
   * that of the monitor with the same address, or empty if there is none.
   */
  readonly exporters: readonly { readonly exporter: string; readonly member: string; readonly up: boolean }[];
  /** Admin sockets of daemons, such as `osd.3`, according to the exporters; absent unless all exporters answer. */
  readonly sockets: readonly { readonly daemon: string; readonly member: string; readonly isSocketUp: boolean }[];
  readonly mdss: readonly (Pick<CephMonitorFacts, 'name' | 'member'> & Pick<MdsDaemon, 'filesystem' | 'rank'>)[];
  /** Number of ranks by file system, including failed ranks if the monitors are read. Each rank needs an MDS. */
  readonly rankCounts: ReadonlyMap<string, number>;
  /** All file systems, including those without an active MDS. */
  readonly filesystems: readonly string[];
  readonly images: readonly (RbdImage & { readonly volume: LxdVolume | undefined })[];
  /** Data that the cluster does not report because of its settings. */
  readonly unreported: readonly UnreportedValue[];
  /** Optional commands that the key does not allow. */
  readonly refusedCommands: readonly {
    readonly subject: string;
    readonly reason: string;
    readonly remedy: string;
    readonly alerts: readonly string[];
  }[];
}

/** An active health check. `summary` and `details` are only known if `monitor_keyring` is set. */
export interface CephCheckFacts extends HealthCheck {
  readonly summary?: string;
  /** One sentence for each affected item, such as an OSD. */
  readonly details?: readonly string[];
}

export interface CephOsdFacts extends Pick<Osd, 'id' | 'up' | 'in' | 'sizeBytes' | 'usedBytes' | 'pgs'> {
  /** Member on which the OSD runs; empty if unknown. */
  readonly member: string;
  /** Ceph's name of the host; absent if unknown. */
  readonly host?: string;
  /** IP address on the public network. */
  readonly address?: string | undefined;
  readonly deviceClass: string;
  /** For an OSD that is down but still in, its last known usage: the data that Ceph would have to recover. */
  readonly lastUsedBytes?: number;
  /** CRUSH location: the name of the OSD's bucket by bucket type, such as `rack`. Only known from the monitors. */
  readonly place?: ReadonlyMap<string, string>;
}

export interface CephPoolFacts
  extends PoolLayout,
    Pick<Pool, 'name' | 'redundancy' | 'storedBytes' | 'usedBytes' | 'availableBytes' | 'pgs'> {
  readonly filesystem?: Pool['filesystem'];
  /** Used fraction of the byte or object quota, whichever is higher; undefined without a quota. */
  readonly usedQuota?: number | undefined;
  /** Numbers of placement groups by state. `undersizedPgs` counts those with too few copies. */
  readonly inactivePgs: number | undefined;
  readonly undersizedPgs: number | undefined;
  readonly inconsistentPgs?: number | undefined;
  /** Number of placement groups in each state, such as `degraded`; absent without current metrics of a manager. */
  readonly pgStates?: ReadonlyMap<string, number>;
  /** The layout without assumed values, and with precedence of Ceph over the configuration. */
  readonly knownLayout?: PoolLayout;
}

export interface CephMonitorFacts {
  readonly name: string;
  readonly member: string;
  readonly host?: string;
  /** Whether `host` comes from the monitors. A manager can report the host of another monitor. */
  readonly isHostConfirmed?: boolean;
  /** IP address on the public network. */
  readonly address?: string | undefined;
  /** Whether the monitor answered rackwatch; undefined if it is not configured. */
  readonly reachable: boolean | undefined;
  readonly hasTimedOut?: boolean;
  /** Whether it is in the quorum; undefined without current data. */
  readonly inQuorum: boolean | undefined;
  /** Whether it does not answer, and no manager reports it as part of the quorum. */
  readonly isDown: boolean;
}

export const cephFacts = defineFacts<CephFacts>('ceph');

/** Data that the cluster does not report because of its settings. */
export interface UnreportedValue {
  /** Value of the label `subject`, such as `osd_usage`. */
  readonly subject: string;
  /** Description, such as `how full each OSD is`. */
  readonly what: string;
  /** Missing metrics. Alerts that use them cannot fire. */
  readonly metrics: readonly string[];
  /** Command or configuration key that enables the missing metrics. */
  readonly remedy: string;
}

export const KEYRING_REMEDY =
  'run `rackwatch init` again, which asks for a key and sets `sources.ceph.monitor_keyring`';
