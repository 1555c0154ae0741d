import type { SelEntry } from './sel.ts';

/** Number of entries in the system event log (SEL) that have the same kind and severity. */
export interface SelGroup extends Pick<SelEntry, 'kind' | 'severity'> {
  readonly entries: number;
}

/**
 * Stores the kind and severity of each log entry. The order is kept, because a full log overwrites its oldest entries.
 * Uses one byte per entry, because a thousand boards can have thousands of entries each.
 */
export class SelContents {
  /** Each entry is stored as an index into this list. One byte is enough, as there are fewer than 256 combinations. */
  readonly #groups: Pick<SelEntry, 'kind' | 'severity'>[] = [];
  #olderEntries: Uint8Array = Buffer.alloc(0);
  #newerEntries = Buffer.alloc(0);

  /** Adds an entry that was written after the log was first read. */
  addNewer(entry: SelEntry): void {
    this.#newerEntries = Buffer.concat([this.#newerEntries, this.#encode(entry)]);
  }

  /** Adds an entry that already existed when the log was first read. Must be called in the order of the log. */
  addOlder(entry: SelEntry): void {
    this.#olderEntries = Buffer.concat([this.#olderEntries, this.#encode(entry)]);
  }

  clear(): void {
    this.#olderEntries = Buffer.alloc(0);
    this.#newerEntries = Buffer.alloc(0);
  }

  /** Counts the last `size` entries by group, and drops earlier entries, which the BMC has overwritten. */
  countLatest(size: number): readonly SelGroup[] {
    const allEntries = Buffer.concat([this.#olderEntries, this.#newerEntries]);
    // A copy, because a slice would keep a whole block of Node's pool alive.
    this.#olderEntries = new Uint8Array(allEntries.subarray(Math.max(0, allEntries.length - size)));
    this.#newerEntries = Buffer.alloc(0);
    const counts = this.#groups.map(() => 0);
    for (const index of this.#olderEntries) counts[index] = (counts[index] ?? 0) + 1;
    const groups = this.#groups.map((group, index) => ({ ...group, entries: counts[index] ?? 0 }));
    return groups.filter(({ entries }) => entries > 0);
  }

  /** Returns the index of the group as one byte. */
  #encode({ kind, severity }: SelEntry): Buffer {
    const index = this.#groups.findIndex((group) => group.kind === kind && group.severity === severity);
    return Buffer.of(index < 0 ? this.#groups.push({ kind, severity }) - 1 : index);
  }
}
