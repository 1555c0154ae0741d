import { posix } from 'node:path';
import { type DiskFacts, type LxdFacts, lxdFacts } from '../../sources/lxd/facts.ts';
import { currentList, knownList } from '../known-list.ts';
import { oncePerView } from '../once-per-view.ts';
import { instanceName, instancesByName } from './index-of-instances.ts';

/**
 * The disk usage of all instances. File systems are exact and current, so disk devices only count if an instance
 * reports no root file system of its own: on dir and btrfs, or while it is stopped. The usage of a virtual machine
 * that runs without its agent is unknown.
 * Omits the disks that are attached read-only, because an instance can neither fill them nor make room on them.
 */
export const instanceDisks = oncePerView((facts): readonly DiskFacts[] => {
  const filesystems = currentList(facts, lxdFacts, 'filesystems');
  const withRoot = new Set(filesystems.filter(({ isRoot }) => isRoot).map(instanceName));
  const devices = currentList(facts, lxdFacts, 'disks').filter((disk) => {
    const name = instanceName(disk);
    return !withRoot.has(name) && (!disk.isUpperBound || instancesByName(facts).get(name)?.state === 'stopped');
  });
  const readOnly = Map.groupBy(knownList(facts, lxdFacts, 'readOnlyDisks') ?? [], ({ instance }) => instance);
  const isWritable = (disk: DiskFacts, matches: (attached: ReadOnlyDisk) => boolean) =>
    disk.isRoot || !readOnly.get(instanceName(disk))?.some(matches);
  return [
    ...filesystems.filter((disk) => isWritable(disk, ({ path }) => posix.resolve('/', path) === disk.mountOrDevice)),
    ...devices.filter((disk) => isWritable(disk, ({ device }) => device === disk.mountOrDevice)),
  ];
});

/** By `PROJECT/NAME`. */
export const rootDisks = oncePerView((facts): ReadonlyMap<string, DiskFacts> => {
  const roots = instanceDisks(facts).filter(({ isRoot }) => isRoot);
  return new Map(roots.map((disk) => [instanceName(disk), disk]));
});

type ReadOnlyDisk = LxdFacts['readOnlyDisks'][number];
