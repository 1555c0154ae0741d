import type { HwmonFacts } from './hwmon.ts';
import type { SmartDrive } from './smart/host-drives.ts';

/** What node_exporter reports about a host, directly or through IncusOS. */
export interface NodeFacts extends HwmonFacts {
  /** Sums of all CPUs since the boot. */
  readonly hostCpu: {
    readonly cpus: number;
    readonly busySeconds: number;
    readonly totalSeconds: number;
    /** Counts from the first read, and does not jump when a CPU goes offline. `withSteadyCpuTime` adds it. */
    readonly steadyBusySeconds?: number;
  };
  readonly hostMemory: {
    readonly totalBytes: number;
    /** All that is not available, as `free` counts it. */
    readonly usedBytes: number;
    /** The part of `usedBytes` that is the cache of ZFS. */
    readonly zfsCacheBytes: number | undefined;
    /** The size below which that cache does not shrink. */
    readonly zfsMinCacheBytes?: number | undefined;
  };
  /** The average of one minute. */
  readonly hostLoad: number;
  /** In seconds since the epoch. */
  readonly hostBootTime: number;
  readonly hostClock: { readonly isSynchronised: boolean; readonly maxErrorSeconds: number };
  /** The kernel's connection tracking table. `failedInserts` counts the packets for which NAT had no free port. */
  readonly hostConnections: { readonly usedRatio: number; readonly failedInserts: number | undefined };
  /** Without those in memory, and those of instances. */
  readonly hostFilesystems: readonly FilesystemFacts[];
  /** `state` is `online`, `degraded`, `faulted`, `offline`, `removed`, `unavail` or `suspended`. */
  readonly zpools: readonly { readonly name: string; readonly state: string }[];
  /** Software RAID, with numbers of disks. */
  readonly arrays: readonly { readonly device: string; readonly active: number; readonly required: number }[];
  /** From the smartmon and nvme collectors, which IncusOS lacks. */
  readonly smartDrives?: readonly SmartDrive[];
  /** By network device. */
  readonly carriers: ReadonlyMap<string, boolean>;
  /** From `node_reboot_required` of a textfile collector. Present for every host that reports anything. */
  readonly packagesNeedReboot: boolean;
  /** An ext4 that refuses writes after an error may still be reported as writable. */
  readonly missesExt4Errors: boolean;
  /** The same for btrfs. */
  readonly missesBtrfsErrors: boolean;
}

export interface FilesystemFacts {
  readonly mountpoint: string;
  readonly device: string;
  readonly fstype: string;
  readonly sizeBytes: number;
  /** Without the blocks that are reserved for root. */
  readonly availableBytes: number;
  /** The free blocks that only root may use. */
  readonly reservedBytes?: number | undefined;
  /** Both are 0 if the number is not fixed, as with btrfs. */
  readonly inodes: number;
  readonly freeInodes: number;
  readonly isReadOnly: boolean;
}

/** The kind of the expected things that are system disks. */
export const WRITABLE_DISK = 'writable_disk';
