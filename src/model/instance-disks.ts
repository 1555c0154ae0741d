import { type DiskFacts, lxdFacts } from '../sources/lxd/facts.ts';
import { instanceName, instancesByName } from './index-of-instances.ts';
import { currentList } from './known-list.ts';
import { oncePerView } from './once-per-view.ts';

/**
 * The disk usage of all instances. File systems are exact and current, so disk devices only count if an instance
 * reports no root file system of its own: on dir and btrfs, or while it is stopped. The usage of a virtual machine
 * that runs without its agent is unknown. `checks/instances/disk-queries.ts` has the same values in PromQL.
 */
export const instanceDisks = oncePerView((facts): readonly DiskFacts[] => {
  const filesystems = currentList(facts, lxdFacts, 'filesystems');
  const withRoot = new Set(filesystems.filter(({ isRoot }) => isRoot).map(instanceName));
  const devices = currentList(facts, lxdFacts, 'disks').filter((disk) => {
    const name = instanceName(disk);
    return !withRoot.has(name) && (!disk.isUpperBound || instancesByName(facts).get(name)?.state === 'stopped');
  });
  return [...filesystems, ...devices];
});
