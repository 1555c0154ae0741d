import { decodeHost, listUnreadMounts } from './decode.ts';
import type { NodeFacts } from './facts.ts';

/** The part of a text from the first family of node_exporter on. Undefined if it has none. */
export function findHostPage(text: Buffer): Buffer | undefined {
  const start = text.indexOf('# TYPE node_');
  return start < 0 ? undefined : text.subarray(start);
}

export const hostEntryKeys = { hostFilesystems: ['mountpoint'] } as const;

/**
 * Reads the pages of one host. node_exporter reports a failed collector like one for a missing kernel module, and IncusOS
 * omits the whole page without an error. So a value counts as unread if an earlier page had it.
 */
export class HostReader {
  readonly #knownFacts = new Set<string>();
  #knownMounts = new Set<string>();

  read(page: Buffer | undefined, reportUnread: (item: string, lists: readonly string[]) => void): Partial<NodeFacts> {
    const facts = page ? decodeHost(page) : {};
    for (const name of Object.keys(facts)) this.#knownFacts.add(name);
    for (const name of this.#knownFacts) if (!(name in facts)) reportUnread(name, [name]);
    if (!page || !facts.hostFilesystems) return facts;
    const unread = listUnreadMounts(page).filter((mountpoint) => this.#knownMounts.has(mountpoint));
    for (const mountpoint of unread) reportUnread(mountpoint, ['hostFilesystems']);
    this.#knownMounts = new Set([...unread, ...facts.hostFilesystems.map(({ mountpoint }) => mountpoint)]);
    return facts;
  }
}
