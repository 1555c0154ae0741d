import type { Period } from '../archive/calendar.ts';
import { type Journal, startOfWeek } from '../archive/journal.ts';
import type { LogEntry } from './log-entry.ts';

const FILE = 'incidents';

/** A fault that was accepted for a while ends twice, with the same key. */
const keyOf = ({ check, fromMs, thing }: LogEntry): string => `${fromMs} ${check} ${thing}`;
const versionOf = (entry: LogEntry): string => `${keyOf(entry)} ${entry.toMs}`;

/** Keeps each incident that has ended in all weeks in which it lasted. */
export class IncidentArchive {
  readonly #journal: Journal;
  #written: readonly LogEntry[] = [];

  readonly #write: (append: () => void) => void;

  /** @param write runs a write, and handles its error */
  constructor(journal: Journal, write: (append: () => void) => void) {
    this.#journal = journal;
    this.#write = write;
  }

  /** Appends those that are missing, such as the history of an earlier release, or after a full disk. */
  add(ended: readonly LogEntry[]): void {
    if (ended !== this.#written && ended.length > 0) this.#write(() => this.#append(ended));
  }

  #append(ended: readonly LogEntry[]): void {
    const known = new Set(this.#written.map(versionOf));
    const added = ended.filter((one) => !known.has(versionOf(one)));
    // An incident that spans a wrong date must not add all those weeks, which would displace the real ones.
    for (const weekMs of new Set([...this.#journal.weeks(), ...added.map(({ toMs = 0 }) => startOfWeek(toMs))])) {
      const within = added.filter(({ fromMs, toMs = 0 }) => startOfWeek(fromMs) <= weekMs && weekMs <= toMs);
      if (within.length === 0) continue;
      const stored = new Set(this.#journal.read<LogEntry>(FILE, weekMs).map(versionOf));
      const missing = within.filter((entry) => !stored.has(versionOf(entry)));
      if (missing.length > 0) this.#journal.append(FILE, weekMs, () => missing);
    }
    this.#written = ended;
  }

  /** The newest week first. */
  *read(period: Period): Generator<readonly LogEntry[]> {
    for (const weekMs of this.#journal.weeks(period).toReversed()) yield this.#journal.read<LogEntry>(FILE, weekMs);
  }
}

/** No further week is read for a list that has this many. */
export const MAX_LISTED = 2000;

/** Joins the entries in memory with those of the archive, the newest first. */
export function mergeEntries(
  recent: readonly LogEntry[],
  weeks: Iterable<readonly LogEntry[]>,
  isWanted: (entry: LogEntry) => boolean,
): readonly LogEntry[] {
  const found = new Map(recent.filter(isWanted).map((entry) => [keyOf(entry), entry]));
  const endOf = ({ toMs = Number.POSITIVE_INFINITY }: LogEntry) => toMs;
  for (const entries of weeks) {
    // With the same end, the archive wins: it has all names.
    for (const entry of entries.filter(isWanted))
      if (endOf(entry) >= endOf(found.get(keyOf(entry)) ?? entry)) found.set(keyOf(entry), entry);
    if (found.size >= MAX_LISTED) break;
  }
  return [...found.values()].sort((a, b) => b.fromMs - a.fromMs);
}
