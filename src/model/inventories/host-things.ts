import { type NodeFacts, nodeFacts, WRITABLE_DISK } from '../../sources/node/facts.ts';
import { isSystemDisk } from '../members/hosts.ts';
import { createLister, type Inventory } from './things.ts';

/**
 * Some operating systems always have a read-only root, so a read-only disk is only a fault if it was writable before.
 */
export function listWritableDisks({ hostFilesystems }: Partial<NodeFacts>): readonly Inventory[] {
  if (!hostFilesystems) return [];
  const writable = hostFilesystems.filter((disk) => isSystemDisk(disk) && !disk.isReadOnly);
  return [{ kind: WRITABLE_DISK, things: writable.map(({ mountpoint }) => ({ name: mountpoint })), unread: 'others' }];
}

export const nodeThings = createLister(nodeFacts, listWritableDisks);
