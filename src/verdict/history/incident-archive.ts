import type { Period } from '../../archive/calendar.ts';
import { type Journal, tryAll } from '../../archive/journal.ts';
import type { Journals } from '../../archive/journals.ts';
import { startOfWeek } from '../../archive/week-folders.ts';
import { DAY_MS } from '../../engine/units.ts';
import { timing } from '../../model/timing.ts';
import { hasLastedIn, type LogEntry } from './log-entry.ts';

const FILE = 'incidents';

/** A fault that was accepted for a while ends twice, with the same key. */
const keyOf = ({ check, fromMs, thing }: LogEntry): string => `${fromMs} ${check} ${thing}`;
const versionOf = (entry: LogEntry): string => `${keyOf(entry)} ${entry.toMs}`;

/** Keeps each incident that has ended in all weeks in which it lasted. */
export class IncidentArchive {
  readonly #journals: Journals;
  #written: readonly LogEntry[] = [];

  readonly #write: (append: () => void) => void;

  /** @param write runs a write, and handles its error */
  constructor(journals: Journals, write: (append: () => void) => void) {
    this.#journals = journals;
    this.#write = write;
  }

  /** Appends those that are missing, such as the history of an earlier release, or after a full disk. */
  add(ended: readonly LogEntry[]): void {
    if (ended !== this.#written && ended.length > 0) this.#write(() => this.#append(ended));
  }

  #append(ended: readonly LogEntry[]): void {
    const known = new Set(this.#written.map(versionOf));
    const added = ended.filter((entry) => !known.has(versionOf(entry)));
    const { lasting, young } = this.#journals;
    const byJournal = Map.groupBy(added, ({ isYoung }) => (isYoung ? young : lasting));
    tryAll(byJournal, ([journal, entries]) => appendMissing(journal, entries));
    this.#written = ended;
  }

  /** The newest week first. Those of young instances come last, so they only fill the rest of a list. */
  *read(period: Period): Generator<readonly LogEntry[]> {
    for (const journal of this.#journals.all)
      for (const weekMs of journal.weeks(period).toReversed()) yield journal.read<LogEntry>(FILE, weekMs);
  }
}

function appendMissing(journal: Journal, entries: readonly LogEntry[]): void {
  // An incident that spans a wrong date must not add all those weeks, which would displace the real ones.
  for (const weekMs of new Set([...journal.weeks(), ...entries.map(({ toMs = 0 }) => startOfWeek(toMs))])) {
    const within = entries.filter((entry) => hasLastedIn(entry, { fromMs: weekMs, toMs: weekMs + 7 * DAY_MS }));
    if (within.length === 0) continue;
    const stored = new Set(journal.read<LogEntry>(FILE, weekMs).map(versionOf));
    const missing = within.filter((entry) => !stored.has(versionOf(entry)));
    if (missing.length > 0) journal.append(FILE, weekMs, () => missing);
  }
}

/** No further week is read for a list that has this many. */
export const MAX_LISTED = 2000;

const endOf = ({ toMs = Number.POSITIVE_INFINITY }: LogEntry): number => toMs;

/** Two processes of 0.5.0 could share an archive, and each has noticed a fault at its own time. */
const isCopy = (earlier: LogEntry, later: LogEntry): boolean =>
  later.fromMs < endOf(earlier) &&
  Math.max(later.fromMs - earlier.fromMs, Math.abs(endOf(later) - endOf(earlier))) <= timing.finding.sameEvent;

function withoutCopies(entries: Iterable<LogEntry>): LogEntry[] {
  const kept: LogEntry[] = [];
  const lastOfFault = new Map<string, LogEntry>();
  for (const entry of [...entries].sort((a, b) => a.fromMs - b.fromMs)) {
    const fault = `${entry.check} ${entry.thing}`;
    const last = lastOfFault.get(fault);
    if (last && isCopy(last, entry)) continue;
    lastOfFault.set(fault, entry);
    kept.push(entry);
  }
  return kept;
}

/** Joins the entries in memory with those of the archive, the newest first. */
export function mergeEntries(
  recent: readonly LogEntry[],
  weeks: Iterable<readonly LogEntry[]>,
  select: (entries: readonly LogEntry[]) => readonly LogEntry[],
): readonly LogEntry[] {
  const found = new Map(select(recent).map((entry) => [keyOf(entry), entry]));
  for (const entries of weeks) {
    // With the same end, the archive wins: it has all names.
    for (const entry of select(entries))
      if (endOf(entry) >= endOf(found.get(keyOf(entry)) ?? entry)) found.set(keyOf(entry), entry);
    if (found.size >= MAX_LISTED) break;
  }
  return withoutCopies(found.values()).sort((a, b) => b.fromMs - a.fromMs);
}
