/** Values that checks compare with a threshold. Times are in seconds since the epoch. */
export interface LimitFacts {
  /** Only pools that report their size. */
  readonly poolUse: readonly PoolUseFacts[];
  readonly projectUse: readonly ProjectUseFacts[];
  /** For each project, when the newest image with `auto_update` was stored. */
  readonly imageUpdates: readonly { readonly project: string; readonly at: number }[];
  readonly certificates: readonly CertificateFacts[];
  /** Oldest running operation of each type. */
  readonly operations: readonly { readonly member: string; readonly description: string; readonly startedAt: number }[];
  /** Unresolved and unacknowledged warnings of the server by type. */
  readonly warnings: readonly { readonly member: string; readonly type: string; readonly count: number }[];
  /** Time by which the schedule of an instance or volume must have created another snapshot. */
  readonly snapshotDeadlines: readonly SnapshotDeadlineFacts[];
  /** File systems of a member's running instances, from its `/1.0/metrics`. */
  readonly filesystems: readonly FilesystemFacts[];
  /** Disk devices of containers with a quota. */
  readonly disks: readonly FilesystemFacts[];
  /** Clock of a member minus that of rackwatch. */
  readonly clock: { readonly member: string; readonly offsetSeconds: number };
}

export interface PoolUseFacts {
  readonly name: string;
  readonly driver: string;
  /** Missing for shared pools. */
  readonly member?: string;
  /** Usage of space or inodes, whichever is higher. */
  readonly usedRatio: number;
}

export interface ProjectUseFacts {
  readonly project: string;
  readonly resource: string;
  /** Share of the limit. */
  readonly usedRatio: number;
}

export interface CertificateFacts {
  /** `cluster`, `own`, `client`, `metrics`, `server`, `identity`. */
  readonly kind: string;
  readonly name: string;
  readonly fingerprint: string;
  readonly expiresAt: number;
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

export interface FilesystemFacts {
  readonly project: string;
  readonly name: string;
  readonly mountOrDevice: string;
  readonly usedRatio: number;
  /** Whether the size is that of the whole storage pool. */
  readonly hasPoolSize?: boolean;
}
