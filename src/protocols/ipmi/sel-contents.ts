import type { SelEntry } from './sel.ts';

/** Entries with the same kind and severity. */
export interface SelGroup extends Pick<SelEntry, 'kind' | 'severity'> {
  readonly entries: number;
}

/**
 * Kind and severity of the entries in a log, oldest first, because a full log overwrites its oldest entries. Stores one
 * byte per entry, because a thousand boards can have thousands of entries each.
 */
export class SelContents {
  /** The byte of an entry is an index into this list. There are fewer than 256 combinations. */
  readonly #groups: Pick<SelEntry, 'kind' | 'severity'>[] = [];
  #older = Buffer.alloc(0);
  #newer = Buffer.alloc(0);

  /** Adds an entry that was written after the log was first read. */
  addNewer(entry: SelEntry): void {
    this.#newer = Buffer.concat([this.#newer, this.#encode(entry)]);
  }

  /** Adds an entry that already existed when the log was first read. Must be called in the order of the log. */
  addOlder(entry: SelEntry): void {
    this.#older = Buffer.concat([this.#older, this.#encode(entry)]);
  }

  clearOlder(): void {
    this.#older = Buffer.alloc(0);
  }

  clear(): void {
    this.clearOlder();
    this.#newer = Buffer.alloc(0);
  }

  /** Counts the last `size` entries by group, and drops earlier entries, which the BMC has overwritten. */
  group(size: number): readonly SelGroup[] {
    const all = Buffer.concat([this.#older, this.#newer]);
    this.#older = all.subarray(Math.max(0, all.length - size));
    this.#newer = Buffer.alloc(0);
    const counts = this.#groups.map(() => 0);
    for (const index of this.#older) counts[index] = (counts[index] ?? 0) + 1;
    const groups = this.#groups.map((group, index) => ({ ...group, entries: counts[index] ?? 0 }));
    return groups.filter(({ entries }) => entries > 0);
  }

  /** Returns the index of the group as one byte. */
  #encode({ kind, severity }: SelEntry): Buffer {
    const index = this.#groups.findIndex((group) => group.kind === kind && group.severity === severity);
    return Buffer.of(index < 0 ? this.#groups.push({ kind, severity }) - 1 : index);
  }
}
