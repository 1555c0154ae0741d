import type { FilesystemFacts, NodeFacts } from '../../../src/sources/node/facts.ts';

export const disk = (more: Partial<FilesystemFacts> = {}): FilesystemFacts => ({
  mountpoint: '/',
  device: `/dev/of${more.mountpoint ?? '/'}`,
  fstype: 'ext4',
  sizeBytes: 100e9,
  availableBytes: 40e9,
  inodes: 1000,
  freeInodes: 900,
  isReadOnly: false,
  ...more,
});

/** A healthy host. */
export const host = (more: Partial<NodeFacts> = {}): Partial<NodeFacts> => ({
  hostCpu: { cpus: 8, busySeconds: 100, totalSeconds: 1000 },
  hostFilesystems: [disk()],
  zpools: [{ name: 'local', state: 'online' }],
  arrays: [],
  packagesNeedReboot: false,
  ...more,
});
