import type { FactsView } from '../../engine/insight.ts';
import { type DiskFacts, driverOf, type LxdFacts, lxdFacts } from '../../sources/lxd/facts.ts';
import { instanceName, instancesByName } from '../instances/index-of-instances.ts';
import { instanceDisks } from '../instances/instance-disks.ts';
import { currentList, knownList } from '../known-list.ts';
import { oncePerView } from '../once-per-view.ts';

export interface Volume {
  /** `PROJECT/NAME` for a root disk. `PROJECT/POOL/NAME` for a custom volume, and `/MEMBER` if it has one. */
  readonly id: string;
  readonly kind: 'root' | 'custom';
  readonly project: string;
  readonly name: string;
  readonly pool: string | undefined;
  /** For a custom volume, only set if the volume is in a local pool of a cluster. */
  readonly member: string | undefined;
  readonly usedBytes: number;
  /** Undefined if only the pool limits the volume's size. */
  readonly sizeBytes: number | undefined;
  /** Set if `usedBytes` counts allocated blocks, which can include deleted data. */
  readonly isUpperBound?: boolean | undefined;
}

/** The root disks and custom volumes whose usage is known, the largest first. */
export const listVolumes = oncePerView((facts): readonly Volume[] =>
  [...rootDisks(facts), ...customVolumes(facts)].sort((a, b) => b.usedBytes - a.usedBytes || (a.id < b.id ? -1 : 1)),
);

const devicesByInstance = oncePerView((facts) => Map.groupBy(currentList(facts, lxdFacts, 'disks'), instanceName));
const mountsByInstance = oncePerView((facts) => Map.groupBy(currentList(facts, lxdFacts, 'filesystems'), instanceName));

/** Without a quota, the size of a ZFS dataset is its usage plus the free space of the pool. */
const quotaOrSize = (disk: DiskFacts, device: DiskFacts | undefined) =>
  disk.isDataset && device?.sizeBytes === undefined ? undefined : disk.sizeBytes;

function rootDisks(facts: FactsView): Iterable<Volume> {
  // Two members can report an instance that has just moved.
  const byId = new Map<string, Volume>();
  for (const disk of instanceDisks(facts)) {
    if (!disk.isRoot) continue;
    const { isUpperBound, name, project, usedBytes } = disk;
    const id = instanceName(disk);
    const { kind, member, pools } = instancesByName(facts).get(id) ?? {};
    const devices = devicesByInstance(facts).get(id);
    const device = devices?.find(({ isRoot }) => isRoot);
    const sizeBytes = kind === 'virtual-machine' ? disk.sizeBytes : quotaOrSize(disk, device);
    byId.set(id, { id, kind: 'root', project, name, pool: pools?.[0], member, usedBytes, sizeBytes, isUpperBound });
  }
  return byId.values();
}

/** As for root disks, a mounted file system has precedence over the values of the storage driver. */
function customVolumes(facts: FactsView): Iterable<Volume> {
  const { ofDevices, ofMounts } = attachedVolumes(facts);
  const byId = new Map<string, Volume>();
  for (const volume of [...ofDevices, ...currentList(facts, lxdFacts, 'volumeUse'), ...ofMounts]) {
    const id = idOf(volume);
    byId.set(id, {
      ...volume,
      id,
      isUpperBound: volume.isUpperBound ?? byId.get(id)?.isUpperBound,
      kind: 'custom',
      member: volume.member || undefined,
    });
  }
  return byId.values();
}

const idOf = ({ member, name, pool, project }: AttachmentFacts['volume']): string =>
  [project, pool, name, member].filter(Boolean).join('/');

/** A root disk or a custom volume of an instance. Its usage may be unknown. */
export interface InstanceVolume extends Pick<Volume, 'id' | 'kind' | 'name' | 'pool'> {
  /** Undefined for a block volume. */
  readonly path: string | undefined;
  readonly volume: Volume | undefined;
}

/** By `PROJECT/NAME`, the root disk first. */
export const volumesByInstance = oncePerView((facts): ReadonlyMap<string, readonly InstanceVolume[]> => {
  const volumes = new Map(listVolumes(facts).map((volume) => [volume.id, volume]));
  const shared = new Set(knownList(facts, lxdFacts, 'pools')?.flatMap(({ name, shared }) => (shared ? name : [])));
  const all = new Map<string, InstanceVolume[]>();
  for (const [id, { pools }] of instancesByName(facts))
    all.set(id, [{ id, kind: 'root', name: 'root', pool: pools?.[0], path: '/', volume: volumes.get(id) }]);
  for (const { instance, path, volume: key } of currentList(facts, lxdFacts, 'attachments')) {
    const id = idOf(shared.has(key.pool) ? { ...key, member: '' } : key);
    all.get(instance)?.push({ id, kind: 'custom', name: key.name, pool: key.pool, path, volume: volumes.get(id) });
  }
  return all;
});

/** The instances to which each custom volume is attached, by the id of the volume. */
export const instancesByVolume = oncePerView((facts): ReadonlyMap<string, readonly string[]> => {
  const instances = new Map<string, string[]>();
  for (const [instance, volumes] of volumesByInstance(facts))
    for (const { id, kind } of volumes) if (kind === 'custom') instances.getOrInsert(id, []).push(instance);
  return instances;
});

type AttachmentFacts = LxdFacts['attachments'][number];
type VolumeUse = LxdFacts['volumeUse'][number];

/**
 * The usage of custom volumes as their instances report it. On LXD and on Ceph, a pool's volume list includes no usage.
 */
function attachedVolumes(facts: FactsView) {
  const pools = new Map(knownList(facts, lxdFacts, 'pools')?.map((pool) => [pool.name, pool]));
  const ofDevices: VolumeUse[] = [];
  const ofMounts: VolumeUse[] = [];
  for (const { device: deviceName, instance, path, volume } of currentList(facts, lxdFacts, 'attachments')) {
    const pool = pools.get(volume.pool);
    // For CephFS, the server reports the quota as the usage.
    if (!pool || pool.driver === 'cephfs') continue;
    const key = pool.shared ? { ...volume, member: '' } : volume;
    const device = findDisk(devicesByInstance(facts).get(instance), deviceName);
    if (device)
      ofDevices.push({
        ...key,
        usedBytes: device.usedBytes,
        sizeBytes: device.sizeBytes,
        isUpperBound: !path || undefined,
      });
    // With some drivers, a mount shows the usage of the whole pool. A virtual machine doesn't report the type of its
    // mounts.
    if (driverOf(pool).mountsShowPool || device?.isUpperBound) continue;
    const mount = findDisk(mountsByInstance(facts).get(instance), path);
    if (mount) ofMounts.push({ ...key, usedBytes: mount.usedBytes, sizeBytes: quotaOrSize(mount, device) });
  }
  return { ofDevices, ofMounts };
}

const findDisk = (disks: readonly DiskFacts[] | undefined, name: string | undefined) =>
  disks?.find(({ mountOrDevice }) => mountOrDevice === name);
