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

const coretemp = {
  id: 'platform_coretemp_0',
  driver: 'coretemp',
  temperatures: [{ id: 'temp1', label: 'Package id 0', value: 45, critical: 100 }],
  fans: [],
};

/** A healthy host. */
export const host = (more: Partial<NodeFacts> = {}): Partial<NodeFacts> => ({
  hostCpu: { cpus: 8, busySeconds: 100, totalSeconds: 1000 },
  hostFilesystems: [disk()],
  zpools: [{ name: 'local', state: 'online' }],
  arrays: [],
  hostSensors: { chips: [coretemp], isComplete: true },
  packagesNeedReboot: false,
  ...more,
});
