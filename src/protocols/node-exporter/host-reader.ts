import { type Memory, rememberNames } from '../../engine/memory.ts';
import { decodeHost, listUnreadMounts } from './decode.ts';
import type { NodeFacts } from './facts.ts';
import { WRITABLE_DISK } from './facts.ts';

/** The part of a text from the first family of node_exporter on. Undefined if it has none. */
export function findHostPage(text: Buffer): Buffer | undefined {
  const start = text.indexOf('# TYPE node_');
  return start < 0 ? undefined : text.subarray(start);
}

export const hostEntryKeys = { hostFilesystems: ['mountpoint'] } as const;

const HOST_VALUE = 'host_value';
const MOUNT = 'mount';

interface Reader {
  readonly memory: Memory;
  reportUnread(item: string, lists: readonly string[]): void;
}

/**
 * Reads a page of a host. node_exporter reports a failed collector like one for a missing kernel module, and IncusOS
 * omits the whole page without an error. So a value counts as unread if an earlier page had it.
 */
export function readHost(page: Buffer | undefined, { memory, reportUnread }: Reader): Partial<NodeFacts> {
  const facts = page ? decodeHost(page) : {};
  const lost = [...memory.get(HOST_VALUE).keys()].filter((name) => !(name in facts));
  for (const name of lost) reportUnread(name, [name]);
  rememberNames(memory, HOST_VALUE, [...lost, ...Object.keys(facts)]);
  if (!page || !facts.hostFilesystems) return facts;
  // Release 0.6 has only stored the system disks.
  const known = new Set([...memory.get(MOUNT).keys(), ...memory.get(WRITABLE_DISK).keys()]);
  const unread = listUnreadMounts(page).filter((mountpoint) => known.has(mountpoint));
  for (const mountpoint of unread) reportUnread(mountpoint, ['hostFilesystems']);
  rememberNames(memory, MOUNT, [...unread, ...facts.hostFilesystems.map(({ mountpoint }) => mountpoint)]);
  return facts;
}
