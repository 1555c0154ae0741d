import type { WallClock } from '../../engine/clock.ts';
import { type Memory, rememberNames } from '../../engine/memory.ts';
import type { SteadyCounter } from '../../engine/steady-counter.ts';
import { DAY_MS } from '../../engine/units.ts';
import { decodeHost, listUnreadMounts } from './decode.ts';
import type { FilesystemFacts, NodeFacts } from './facts.ts';
import { WRITABLE_DISK } from './facts.ts';

/** The part of a text from the first family of node_exporter on. Undefined if it has none. */
export function findHostPage(text: Buffer): Buffer | undefined {
  const start = text.indexOf('# TYPE node_');
  return start < 0 ? undefined : text.subarray(start);
}

export const hostEntryKeys = { hostFilesystems: ['mountpoint'] } as const;

const HOST_VALUE = 'host_value';
const MOUNT = 'mount';

/** After this time, the host is taken to have no such value any more, as without its last ZFS pool. */
const MAX_UNREAD_MS = DAY_MS;

interface Reader {
  readonly memory: Memory;
  readonly clock: WallClock;
  reportUnread(item: string, lists: readonly string[]): void;
}

/**
 * Reads a page of a host. node_exporter reports a failed collector like one for a missing kernel module, and IncusOS
 * omits the whole page without an error. So a value counts as unread if an earlier page had it.
 */
export function readHost(page: Buffer | undefined, { clock, memory, reportUnread }: Reader): Partial<NodeFacts> {
  const facts = page ? decodeHost(page) : {};
  const values = new Map(Object.keys(facts).map((name) => [name, '']));
  for (const [name, stored] of memory.get(HOST_VALUE)) {
    const lostAtMs = Number(stored) || clock.now();
    if (values.has(name) || clock.now() - lostAtMs > MAX_UNREAD_MS) continue;
    values.set(name, String(lostAtMs));
    reportUnread(name, [name]);
  }
  memory.set(HOST_VALUE, values);
  if (!page || !facts.hostFilesystems) return facts;
  // Release 0.6 has only stored the system disks.
  const known = new Set([...memory.get(MOUNT).keys(), ...memory.get(WRITABLE_DISK).keys()]);
  const unread = listUnreadMounts(page).filter((mountpoint) => known.has(mountpoint));
  for (const mountpoint of unread) reportUnread(mountpoint, ['hostFilesystems']);
  rememberNames(memory, MOUNT, [...unread, ...facts.hostFilesystems.map(({ mountpoint }) => mountpoint)]);
  const isImage = ({ availableBytes, isReadOnly, mountpoint }: FilesystemFacts) =>
    mountpoint === '/' && isReadOnly && availableBytes === 0 && !memory.get(WRITABLE_DISK).has(mountpoint);
  // An image-based system, such as one with composefs, has a root that is always full.
  return { ...facts, hostFilesystems: facts.hostFilesystems.filter((disk) => !isImage(disk)) };
}

/** @param counter must belong to this host */
export function withSteadyCpuTime(facts: Partial<NodeFacts>, counter: SteadyCounter): Partial<NodeFacts> {
  const { hostCpu } = facts;
  if (!hostCpu) return facts;
  // The sum of another number of CPUs is another counter.
  counter.update(new Map([[String(hostCpu.cpus), hostCpu.busySeconds]]));
  return { ...facts, hostCpu: { ...hostCpu, steadyBusySeconds: counter.total } };
}
