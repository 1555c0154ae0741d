import { completeFacts, type FactsView, type HasSeen, type TargetFacts } from '../../engine/insight.ts';
import { type HostFacts, lxdFacts } from '../../sources/lxd/facts.ts';
import { type FilesystemFacts, type NodeFacts, nodeFacts, WRITABLE_DISK } from '../../sources/node/facts.ts';
import { oncePerView } from '../once-per-view.ts';
import { type Thing, thingOf } from '../things.ts';
import { hostsByMember, isIncusCluster, membersByName } from './index-of-members.ts';

/** The last values of node_exporter by member: from the source `node`, or else relayed by the server. */
export const nodesByMember = oncePerView((facts): ReadonlyMap<string, TargetFacts<NodeFacts>> => {
  const relaying = facts.of(lxdFacts).filter((member) => member.facts.packagesNeedReboot !== undefined);
  return new Map([...relaying, ...facts.of(nodeFacts)].map((node) => [node.target, node]));
});

export const answeringNodes = (facts: FactsView): readonly TargetFacts<NodeFacts>[] =>
  [...nodesByMember(facts).values()].filter(({ up }) => up);

/** Stays true while node_exporter doesn't answer. */
export const hasNodeExporter = (facts: FactsView, member: string): boolean =>
  nodesByMember(facts).has(member) || facts.reachability(nodeFacts).some(({ target }) => target === member);

/** The values from node_exporter's last read, without any that were kept from earlier reads. */
export function currentNodeFacts(facts: FactsView, member: string): Partial<NodeFacts> {
  const node = nodesByMember(facts).get(member);
  return node ? completeFacts(node) : {};
}

/** Whether a name matches no member. A target whose `member` is misspelled must not count as another server. */
export const isStranger = (facts: FactsView, name: string): boolean =>
  membersByName(facts).size > 0 && !membersByName(facts).has(name);

export type HostSize = Pick<HostFacts, 'member' | 'cpus' | 'memoryTotalBytes'>;

/** The totals to which the usage of each host refers, by member. */
export const hostSizes = oncePerView((facts): ReadonlyMap<string, HostSize> => {
  const sizes = new Map<string, HostSize>(hostsByMember(facts));
  for (const [member, node] of nodesByMember(facts)) {
    if (isStranger(facts, member)) continue;
    const cpus = node.facts.hostCpu?.cpus ?? sizes.get(member)?.cpus;
    const memoryTotalBytes = node.facts.hostMemory?.totalBytes ?? sizes.get(member)?.memoryTotalBytes;
    if (cpus && memoryTotalBytes) sizes.set(member, { member, cpus, memoryTotalBytes });
  }
  return sizes;
});

/** Patterns for the file systems of the operating system, of Ceph's monitors, and of the database of LXD or Incus. */
export const SYSTEM_MOUNTPOINTS = [
  '/',
  '/var(/log|/lib|/lib/ceph|/snap|/snap/lxd|/snap/lxd/common)?',
  '/var/(lib/lxd|lib/incus|snap/lxd/common/lxd)(/database)?',
].join('|');

const systemMountpoint = new RegExp(`^(?:${SYSTEM_MOUNTPOINTS})$`);

export const isSystemDisk = ({ mountpoint }: FilesystemFacts): boolean => systemMountpoint.test(mountpoint);

export const filesystemThing = (member: string, mountpoint: string): Thing => thingOf('disk', member, mountpoint);

export const zpoolThing = (member: string, name: string): Thing => thingOf('disk', member, 'zpool', name);

export const arrayThing = (member: string, device: string): Thing => thingOf('disk', member, 'array', device);

/** Sorted by mount point. Further mounts of a device are omitted, because they have the same values. */
export function distinctFilesystems(all: readonly FilesystemFacts[] = []): readonly FilesystemFacts[] {
  const byDevice = new Map<string, FilesystemFacts>();
  for (const filesystem of all.toSorted((a, b) => (a.mountpoint < b.mountpoint ? -1 : 1))) {
    const key = `${filesystem.device} ${filesystem.sizeBytes}`;
    const first = byDevice.get(key);
    if (!first || (isSystemDisk(filesystem) && !isSystemDisk(first))) byDevice.set(key, filesystem);
  }
  return [...byDevice.values()];
}

/** The pool of a ZFS dataset. The size of a dataset is only its own data plus the free space of that pool. */
export const zpoolOf = ({ device, fstype }: FilesystemFacts): string | undefined =>
  fstype === 'zfs' ? device.split('/')[0] : undefined;

/**
 * Whether two file systems are mounts of one device, or ZFS datasets that only their common pool limits. The comparison
 * has a tolerance, because node_exporter reads datasets at slightly different times.
 */
export const sharesSpace = (a: FilesystemFacts, b: FilesystemFacts): boolean =>
  (a.device === b.device && a.sizeBytes === b.sizeBytes) ||
  (zpoolOf(a) !== undefined && zpoolOf(a) === zpoolOf(b) && Math.abs(a.availableBytes - b.availableBytes) < MIN_BYTES);

export const systemDisksOf = (facts: FactsView, member: string): readonly FilesystemFacts[] =>
  distinctFilesystems(nodesByMember(facts).get(member)?.facts.hostFilesystems).filter(isSystemDisk);

const databaseFolders = {
  lxd: ['/var/lib/lxd/database/', '/var/snap/lxd/common/lxd/database/'],
  incus: ['/var/lib/incus/database/'],
};

/** Some space remains when the database fails, because it allocates several files of some MB at once. */
const MIN_BYTES = 64 * 2 ** 20;
const MIN_INODES = 16;

export const hasSpace = ({ availableBytes, freeInodes, inodes }: FilesystemFacts): boolean =>
  availableBytes >= MIN_BYTES && (inodes === 0 || freeInodes >= MIN_INODES);

/** A sandboxed node_exporter sees a healthy disk as read-only, so a disk only counts if it is or was writable. */
export const wasWritable = (node: TargetFacts<NodeFacts>, disk: FilesystemFacts, hasSeen: HasSeen): boolean =>
  !disk.isReadOnly ||
  hasSeen({ source: node.source ?? nodeFacts.source, target: node.target, kind: WRITABLE_DISK, name: disk.mountpoint });

/** The file system that holds a member's database, if it is full or read-only. Undefined while the host doesn't answer. */
export function blockedDatabaseDisk(facts: FactsView, member: string): FilesystemFacts | undefined {
  const node = nodesByMember(facts).get(member);
  const folders = databaseFolders[isIncusCluster(facts) ? 'incus' : 'lxd'];
  const [disk] = ((node?.up && node.facts.hostFilesystems) || [])
    .filter(({ mountpoint }) => mountpoint === '/' || folders.some((folder) => folder.startsWith(`${mountpoint}/`)))
    .sort((a, b) => b.mountpoint.length - a.mountpoint.length);
  return disk && (disk.isReadOnly || !hasSpace(disk)) ? disk : undefined;
}

/** The ids of all mounts of `blockedDatabaseDisk`. */
export function blockedDatabaseDisks(facts: FactsView, member: string): readonly string[] {
  const disk = blockedDatabaseDisk(facts, member);
  if (!disk) return [];
  const disks = nodesByMember(facts).get(member)?.facts.hostFilesystems ?? [];
  const mounts = disks.filter((other) => sharesSpace(disk, other) && (other.isReadOnly || !hasSpace(disk)));
  return mounts.map(({ mountpoint }) => filesystemThing(member, mountpoint).id);
}

/**
 * The system disk that contains a local pool as a folder. Matched by size, because the server reports the disk's size
 * for such a pool.
 */
export function diskOfPool(facts: FactsView, member: string, poolBytes: number | undefined): Thing | undefined {
  const disks = distinctFilesystems(nodesByMember(facts).get(member)?.facts.hostFilesystems);
  const [disk, ...others] = disks.filter(({ sizeBytes }) => sizeBytes === poolBytes);
  return disk && others.length === 0 && isSystemDisk(disk) ? filesystemThing(member, disk.mountpoint) : undefined;
}
