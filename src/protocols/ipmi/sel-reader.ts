import { codeOf, SourceError } from '../../engine/errors.ts';
import type { Ask } from './sdr-repository.ts';
import { decodeSelInfo, getSelInfo, SEL_END, type SelInfo } from './sel.ts';
import { SelContents } from './sel-contents.ts';
import { idAfter, SelSearch, type StoredEntry, tryEntry } from './sel-search.ts';

/** If the log has more entries than this at the first read, the counters start at 0 and only count later entries. */
const MAX_COUNTED_AT_START = 64;
/** Limits the new entries per call of `read`, because a slow BMC needs half a minute for a full log. */
const MAX_NEWER_PER_READ = 64;
/** Limits the older entries (see `SelReader`) per call of `read`. A log of 8,191 entries takes 64 calls. */
const MAX_OLDER_PER_READ = 128;
/** Number of the newest entries that are remembered, to find the place again after some were deleted. */
const KNOWN_ENTRIES = 4;

type IdRange = Readonly<Record<'next' | 'last', number>>;
/** Called once for each entry. @param isNew whether it was written after the first read */
type OnEntry = (stored: StoredEntry, isNew: boolean) => void;

/**
 * Reads the system event log (SEL) without ever clearing it. `read` fetches the log's state and any new entries. The
 * counters restart when another program clears the log. If the log is long at the first read, its existing ("older")
 * entries are fetched over several reads. They are not counted, because they would look like new events.
 */
export class SelReader {
  readonly #counts = new Map<string, number>();
  readonly #contents = new SelContents();
  #previousInfo: SelInfo | undefined;
  /** State of the log when the reader last reached its end. */
  #caughtUpInfo: SelInfo | undefined;
  /** The newest entries that were read, the newest first. */
  #known: readonly StoredEntry[] = [];
  /** The oldest entry, if it was read. */
  #first: StoredEntry | undefined;
  #overwrites = false;
  readonly #newerSearch = new SelSearch();
  readonly #olderSearch = new SelSearch();
  /** Ids of the next and the last older entry to read. Undefined if none are left. */
  #unreadOlder: IdRange | undefined;
  readonly #onEntry: OnEntry | undefined;
  /** Whether all entries from before the first read have been fetched. */
  #hasReadAll = false;

  constructor(onEntry?: OnEntry) {
    this.#onEntry = onEntry;
  }

  /**
   * In the result, `counts` is the number of events by kind since the log was cleared, excluding deassertions. It is
   * absent until the reader first reaches the end of the log. `held` is the number of entries that the log holds now,
   * by kind and severity. It is absent while some entries are unread. `overwrites` is set if the log is a ring.
   * @param createAskForOlder returns an `Ask` for older entries. If it times out, the next call continues.
   */
  async read(ask: Ask, createAskForOlder = () => ask) {
    const info = decodeSelInfo(await ask(getSelInfo));
    if (this.#hasLostEntries(info)) await this.#findPlace(ask, info);
    this.#overwrites ||= isOverwriting(info, this.#previousInfo);
    this.#previousInfo = info;
    if (!this.#caughtUpInfo && info.entries > MAX_COUNTED_AT_START) await this.#skipToEnd(ask, info);
    else if (this.#hasChanged(info) && (await this.#readNewer(ask, info))) this.#caughtUpInfo = info;
    if (this.#unreadOlder) await this.#readOlder(createAskForOlder());
    const isComplete = !this.#unreadOlder && !this.#hasChanged(info);
    this.#hasReadAll ||= isComplete;
    return {
      info,
      ...(this.#overwrites && { overwrites: true }),
      ...(this.#caughtUpInfo ? { counts: new Map(this.#counts) } : {}),
      ...(isComplete ? { held: this.#contents.countLatest(info.entries) } : {}),
    };
  }

  /** Some boards do not store the erasure time, so fewer entries or more free space also count. */
  #hasLostEntries({ entries, freeBytes, lastErasure }: SelInfo): boolean {
    const previous = this.#previousInfo;
    return (
      previous !== undefined &&
      (previous.lastErasure !== lastErasure || entries < previous.entries || freeBytes > previous.freeBytes)
    );
  }

  /**
   * Continues after the newest known entry that still exists: a ring drops its oldest entries, and a user can delete
   * single ones. If there is none and the log has free space, it was cleared, and all its entries are new.
   */
  async #findPlace(ask: Ask, info: SelInfo): Promise<void> {
    const exists = async ({ entry, record }: StoredEntry) =>
      (await tryEntry(ask, entry.recordId))?.record.equals(record) === true;
    for (const [index, known] of this.#known.entries()) {
      if (!(await exists(known))) continue;
      this.#known = this.#known.slice(index);
      const isOldestGone = this.#first !== undefined && !(await exists(this.#first));
      if (info.freeBytes > 0 && !isOldestGone && info.lastErasure !== this.#previousInfo?.lastErasure)
        this.#readAgainUpTo(known);
      return;
    }
    // To count nothing twice, the reader gives up the new entries if it cannot tell them from the old ones.
    if (info.entries > 0 && (info.freeBytes === 0 || (this.#first && (await exists(this.#first)))))
      return this.#skipToEnd(ask, info);
    this.#known = [];
    this.#first = undefined;
    this.#unreadOlder = undefined;
    this.#counts.clear();
    this.#contents.clear();
  }

  #hasChanged({ entries, lastAddition, lastErasure }: SelInfo): boolean {
    const known = this.#caughtUpInfo;
    return known?.entries !== entries || known.lastAddition !== lastAddition || known.lastErasure !== lastErasure;
  }

  /** Reads the entries after the last known one; returns whether it reached the end. */
  async #readNewer(ask: Ask, info: SelInfo): Promise<boolean> {
    if (info.entries === 0) return true;
    let id = await this.#findNextId(ask, info);
    for (let count = 0; id !== undefined; count++) {
      const stored = count < MAX_NEWER_PER_READ ? await this.#newerSearch.find(ask, id) : 'pending';
      if (stored === 'pending') return false;
      if (!stored || this.#known.some(({ record }) => record.equals(stored.record))) return true;
      if (id === 0) this.#first = stored;
      this.#addNewEntry(stored);
      id = await idAfter(ask, stored);
    }
    return true;
  }

  /** Undefined if there is no entry after the last known one. */
  async #findNextId(ask: Ask, info: SelInfo, isRetry = false): Promise<number | undefined> {
    const [known] = this.#known;
    if (!known) return 0;
    const stored = await tryEntry(ask, known.entry.recordId);
    if (stored?.record.equals(known.record)) return idAfter(ask, stored);
    if (isRetry) return undefined;
    await this.#findPlace(ask, info);
    return this.#findNextId(ask, info, true);
  }

  /** Skips to the end of a long log, because reading it would take minutes. `#readOlder` reads the skipped entries. */
  async #skipToEnd(ask: Ask, info: SelInfo): Promise<void> {
    const last = await tryEntry(ask, SEL_END);
    if (!last) throw new SourceError('protocol', 'the last entry of the event log is unreadable');
    this.#known = [last];
    this.#readAgainUpTo(last);
    this.#caughtUpInfo = info;
  }

  #readAgainUpTo({ entry }: StoredEntry): void {
    this.#contents.clear();
    this.#unreadOlder = { next: 0, last: entry.recordId };
  }

  async #readOlder(ask: Ask): Promise<void> {
    try {
      for (let count = 0; count < MAX_OLDER_PER_READ && this.#unreadOlder; count++) {
        const stored = await this.#olderSearch.find(ask, this.#unreadOlder.next);
        if (stored === 'pending') return;
        this.#unreadOlder = stored && (await this.#addOlderEntry(ask, stored, this.#unreadOlder));
      }
    } catch (error) {
      if (codeOf(error) !== 'timeout') throw error;
    }
  }

  /** Returns the entries that are left. */
  async #addOlderEntry(ask: Ask, stored: StoredEntry, { last, next: id }: IdRange): Promise<IdRange | undefined> {
    const next = stored.entry.recordId === last ? undefined : await idAfter(ask, stored);
    if (id === 0) this.#first = stored;
    this.#contents.addOlder(stored.entry);
    if (!this.#hasReadAll) this.#onEntry?.(stored, false);
    return next === undefined ? undefined : { next, last };
  }

  #addNewEntry(stored: StoredEntry): void {
    const { entry } = stored;
    this.#known = [stored, ...this.#known.slice(0, KNOWN_ENTRIES - 1)];
    this.#contents.addNewer(entry);
    this.#onEntry?.(stored, this.#caughtUpInfo !== undefined);
    if (!entry.isDeassertion) this.#counts.set(entry.kind, (this.#counts.get(entry.kind) ?? 0) + 1);
  }
}

/** A full log is a ring if it still takes entries, or if it has erased an entry at the time at which it added one. */
const isOverwriting = ({ freeBytes, lastAddition, lastErasure }: SelInfo, previous: SelInfo | undefined): boolean =>
  freeBytes === 0 &&
  ((previous?.freeBytes === 0 && previous.lastAddition !== lastAddition) ||
    (lastAddition === lastErasure && lastAddition > 0 && lastAddition < 0xffffffff));
