import type { Entity } from '../../protocols/lxd/entity.ts';
import type { CertificateFacts } from '../../protocols/tls/certificate-facts.ts';

/** Values that checks compare with a threshold. Times are in seconds since the epoch. */
export interface LimitFacts {
  /** Only pools that report their size. */
  readonly poolUse: readonly PoolUseFacts[];
  readonly projectUse: readonly ProjectUseFacts[];
  /** Upload time of the newest image with `auto_update` in each project. */
  readonly imageUpdates: readonly { readonly project: string; readonly at: number }[];
  readonly certificates: readonly CertificateFacts[];
  /** Oldest running operation of each type. */
  readonly operations: readonly { readonly member: string; readonly description: string; readonly startedAt: number }[];
  /** Whether the server can list the operations of all projects at once. LXD 5.0.2 cannot. */
  readonly listsAllOperations: boolean;
  /** The running operations that start or restart an instance. */
  readonly starts: readonly StartFacts[];
  /** The running operations that copy an instance, and so may freeze it. */
  readonly copyOperations: readonly Pick<StartFacts, 'instance' | 'description'>[];
  /** Unresolved and unacknowledged warnings of the server by type. */
  readonly warnings: readonly {
    readonly member: string;
    readonly type: string;
    readonly count: number;
    readonly messages?: readonly WarningMessage[];
  }[];
  /** Time by which the schedule of an instance or volume must have created another snapshot. */
  readonly snapshotDeadlines: readonly SnapshotDeadlineFacts[];
  /** File systems of a member's running instances, from its `/1.0/metrics`, except those of a whole storage pool. */
  readonly filesystems: readonly DiskFacts[];
  /** Disk devices whose usage the storage driver reports. `instanceDisks` chooses between these and `filesystems`. */
  readonly disks: readonly DiskFacts[];
  /** Offset of a member's clock; positive if it is ahead of the clock of rackwatch. */
  readonly clock: { readonly member: string; readonly offsetSeconds: number };
}

export interface PoolUseFacts {
  readonly name: string;
  readonly driver: string;
  /** Missing for shared pools. */
  readonly member?: string;
  /** Usage of space or inodes, whichever is higher. */
  readonly usedRatio: number;
  /** Usage of space, if that of inodes is higher. */
  readonly spaceRatio?: number;
  /** The usage is the space allocated to volumes, however little they have written. */
  readonly isThick?: true;
  /** The settings that decide this are hidden. */
  readonly mayBeThick?: true;
  readonly sizeBytes?: number;
}

export interface ProjectUseFacts {
  readonly project: string;
  readonly resource: string;
  /** Usage of the resource divided by the project's limit. */
  readonly usedRatio: number;
  readonly limit: number;
}

export interface SnapshotDeadlineFacts {
  readonly project: string;
  /** Name of the instance or volume. */
  readonly name: string;
  /** Only for volumes. */
  readonly pool?: string;
  readonly member?: string;
  readonly deadline: number;
}

/** A file system or a disk device of an instance. */
export interface DiskFacts {
  readonly project: string;
  readonly name: string;
  readonly mountOrDevice: string;
  readonly isRoot: boolean;
  readonly usedBytes: number;
  /** Missing for a device without a quota. */
  readonly sizeBytes?: number;
  /** Set for the device of a virtual machine: deleted data still counts as used, and snapshots may count as well. */
  readonly isUpperBound?: true;
  /** Set for a file system of ZFS. */
  readonly isDataset?: true;
}

/** The last occurrence of a warning about one object. */
interface WarningMessage {
  readonly atMs: number;
  readonly count: number;
  readonly text: string;
  readonly entity: Entity | undefined;
}

export interface StartFacts {
  /** `PROJECT/NAME` */
  readonly instance: string;
  readonly member: string;
  readonly description: string;
  readonly startedAt: number;
}
