type Filesystem = readonly [mountpoint: string, device: string, fstype: string, size: number, available: number];

export interface DiskCase {
  readonly type?: 'virtual-machine';
  readonly status?: 'Stopped';
  readonly filesystems?: readonly Filesystem[];
  /** `state.disk` of the root disk. */
  readonly disk: { readonly usage: number; readonly total?: number };
  /** The key `size` of the root disk. */
  readonly quota?: number;
  /** Expected used bytes and size. */
  readonly shown: readonly [used?: number, size?: number];
  readonly isFull?: true;
}

const pool: Filesystem = ['/', '', 'btrfs', 1024, 32];
const [half, full] = [32, 60].map((usage) => ({ usage, total: 64 })) as [DiskCase['disk'], DiskCase['disk']];
const type = 'virtual-machine';

/** By the name of the instance. Pages and the check are tested with the same cases. */
export const diskCases = Object.entries<DiskCase>({
  'btrfs-lxd': { filesystems: [pool], disk: half, shown: [32, 64] },
  'btrfs-incus': { disk: full, shown: [60, 64], isFull: true },
  'btrfs-without-total': { filesystems: [pool], disk: { usage: 60 }, quota: 64, shown: [60, 64], isFull: true },
  'btrfs-without-quota': { filesystems: [pool], disk: { usage: 60, total: 0 }, shown: [60] },
  'btrfs-with-volume': { filesystems: [pool, ['/data', 'vol1', 'btrfs', 1024, 32]], disk: half, shown: [32, 64] },
  'dir-lxd': { filesystems: [['/', '', 'ext4', 1024, 32]], disk: { usage: 0, total: 64 }, shown: [] },
  'dir-incus': { disk: { usage: -1, total: 0 }, shown: [] },
  'zfs-with-snapshots': { filesystems: [['/', 'tank/containers/c', 'zfs', 8, 4]], disk: full, shown: [4, 8] },
  ceph: { filesystems: [['/', '/dev/rbd0', 'ext4', 64, 2]], disk: half, shown: [62, 64], isFull: true },
  stopped: { status: 'Stopped', disk: half, shown: [32, 64] },
  vm: {
    type,
    filesystems: [
      ['/', '/dev/sda2', 'btrfs', 64, 48],
      ['/snap/core', '/dev/loop0', 'squashfs', 8, 0],
    ],
    disk: full,
    shown: [16, 64],
  },
  'with-images': {
    filesystems: [
      ['/', '/dev/rbd1', 'ext4', 64, 48],
      ...['0x73717368', '0x9660', '0x-1f0a1e1e'].map(
        (fstype): Filesystem => [`/${fstype}`, '/srv/image', fstype, 8, 0],
      ),
      ['/snap/core', 'snapfuse', '0x65735546', 8, 0],
    ],
    disk: half,
    shown: [16, 64],
  },
  'on-cephfs': { filesystems: [['/', 'admin@.fs=/', '0xc36400', 64, 0]], disk: half, shown: [64, 64], isFull: true },
  'vm-on-f2fs': {
    type,
    filesystems: [['/', '/dev/sda', '0x-d0adff0', 64, 2]],
    disk: half,
    shown: [62, 64],
    isFull: true,
  },
  windows: {
    type,
    filesystems: [
      ['C:', 'C:', 'NTFS', 64, 48],
      ['D:', 'D:', 'CDFS', 8, 0],
      ['E:', 'E:', 'UDF', 8, 0],
    ],
    disk: full,
    shown: [16, 64],
  },
  'vm-without-agent': { type, disk: full, shown: [] },
  'vm-stopped': { type, status: 'Stopped', disk: full, shown: [60, 64] },
});

/** Labels and values of `lxd_filesystem_FIELD_bytes`. */
export const filesystemSamples = (field: string) =>
  diskCases.flatMap(([name, { filesystems = [] }]) =>
    filesystems.map(([mountpoint, device, fstype, size, available]) => ({
      labels: `device="${device}",fstype="${fstype}",mountpoint="${mountpoint}",name="${name}",project="web"`,
      value: field === 'size' ? size : available,
    })),
  );
