import { codeOf } from '../../engine/errors.ts';
import type { Ask } from './sdr-repository.ts';
import { decodeSelEntry, decodeSelInfo, getSelEntry, getSelInfo, SEL_END, type SelEntry, type SelInfo } from './sel.ts';
import { SelContents } from './sel-contents.ts';
import { CompletionError, completionCodes } from './status.ts';

/** If the log has more entries than this at the first read, the counters start at 0 and only count later entries. */
const MAX_COUNTED_AT_START = 64;
/** Limits the new entries per call of `read`, because a slow BMC needs half a minute for a full log. */
const MAX_NEWER_PER_READ = 64;
/** Limits the older entries (see `SelReader`) per call of `read`. A log of 8,191 entries takes 64 calls. */
const MAX_OLDER_PER_READ = 128;
/** Number of following ids to try when searching for the entry after an unreadable one. */
const MAX_ID_GAP = 16;

type StoredEntry = Awaited<ReturnType<typeof readEntry>>;
export type SelState = Awaited<ReturnType<SelReader['read']>>;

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
  #lastId = 0;
  #lastRecord: Buffer | undefined;
  /** Ids of the next and the last older entry to read. Undefined if none are left. */
  #unreadOlder: { next: number; readonly last: number } | undefined;

  /**
   * In the result, `counts` is the number of events by kind since the log was cleared, excluding deassertions. It is
   * absent until the reader first reaches the end of the log. `held` is the number of entries that the log holds now,
   * by kind and severity. It is absent while some entries are unread.
   * @param createAskForOlder returns an `Ask` for older entries. If it times out, the next call continues.
   */
  async read(ask: Ask, createAskForOlder = () => ask) {
    const info = decodeSelInfo(await ask(getSelInfo));
    if (await this.#isCleared(ask, info)) this.#reset();
    this.#previousInfo = info;
    if (!this.#caughtUpInfo && info.entries > MAX_COUNTED_AT_START) await this.#skipToEnd(ask, info);
    else if (this.#hasChanged(info) && (await this.#readNewer(ask, info))) this.#caughtUpInfo = info;
    if (this.#unreadOlder) await this.#readOlder(createAskForOlder(), this.#unreadOlder);
    const isComplete = !this.#unreadOlder && !this.#hasChanged(info);
    return {
      info,
      ...(this.#caughtUpInfo ? { counts: new Map(this.#counts) } : {}),
      ...(isComplete ? { held: this.#contents.countLatest(info.entries) } : {}),
    };
  }

  /**
   * Some boards do not store the erasure time, so fewer entries or more free space also indicate a cleared log. The
   * exception is OpenBMC, which drops its oldest entries; in that case, the last known entry still exists.
   */
  async #isCleared(ask: Ask, { entries, freeBytes, lastErasure }: SelInfo): Promise<boolean> {
    const previous = this.#previousInfo;
    if (!previous) return false;
    if (previous.lastErasure !== lastErasure) return true;
    if (entries >= previous.entries && freeBytes <= previous.freeBytes) return false;
    try {
      const last = this.#lastRecord && (await this.#get(ask, this.#lastId));
      return !last || !this.#lastRecord?.equals(last.record);
    } catch (error) {
      if (isEntryError(error)) return true;
      throw error;
    }
  }

  #reset(): void {
    this.#lastId = 0;
    this.#lastRecord = undefined;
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
    let id = 0;
    if (this.#lastId !== 0) {
      const last = await this.#get(ask, this.#lastId);
      if (!last) return this.#handleMissingLastEntry(ask, info);
      if (isLast(last, this.#lastId)) return true;
      id = last.next;
    }
    for (let count = 0; count < MAX_NEWER_PER_READ; count++) {
      const stored = await this.#findReadable(ask, id);
      if (!stored) return true;
      this.#addNewEntry(stored.entry);
      this.#lastId = stored.entry.recordId;
      this.#lastRecord = stored.record;
      if (isLast(stored, id)) return true;
      id = stored.next;
    }
    return false;
  }

  /**
   * If the log has free space, it was cleared, and all its entries are new. If it is full, the last known entry was
   * overwritten, and the reader skips to the end to avoid counting entries twice.
   */
  async #handleMissingLastEntry(ask: Ask, info: SelInfo): Promise<boolean> {
    if (info.freeBytes > 0) {
      this.#reset();
      return this.#readNewer(ask, info);
    }
    await this.#skipToEnd(ask, info);
    return true;
  }

  /** Skips to the end of a long log, because reading it would take minutes. `#readOlder` reads the skipped entries. */
  async #skipToEnd(ask: Ask, info: SelInfo): Promise<void> {
    this.#contents.clear();
    const last = await this.#get(ask, SEL_END);
    this.#lastId = last?.entry.recordId ?? 0;
    this.#lastRecord = last?.record;
    this.#unreadOlder = { next: 0, last: this.#lastId };
    this.#caughtUpInfo = info;
  }

  async #readOlder(ask: Ask, older: { next: number; readonly last: number }): Promise<void> {
    try {
      for (let count = 0; count < MAX_OLDER_PER_READ; count++) {
        const stored = await this.#findReadable(ask, older.next);
        if (!stored) {
          // A full log has overwritten the next entry, so reading starts again at the first one.
          older.next = 0;
          this.#contents.clearOlder();
          return;
        }
        this.#contents.addOlder(stored.entry);
        if (stored.entry.recordId === older.last || isLast(stored, older.next)) {
          this.#unreadOlder = undefined;
          return;
        }
        older.next = stored.next;
      }
    } catch (error) {
      if (codeOf(error) !== 'timeout') throw error;
    }
  }

  async #get(ask: Ask, id: number): Promise<StoredEntry | undefined> {
    try {
      return await readEntry(ask, id);
    } catch (error) {
      if (error instanceof CompletionError && error.code === 'not_found') return undefined;
      throw error;
    }
  }

  /** Returns the entry with this id, or the next readable one. */
  async #findReadable(ask: Ask, id: number): Promise<StoredEntry | undefined> {
    let timeouts = 0;
    for (let candidate = id; candidate <= id + MAX_ID_GAP && candidate < SEL_END; candidate++) {
      try {
        return await readEntry(ask, candidate);
      } catch (error) {
        const isFirstTimeout = codeOf(error) === 'timeout' && ++timeouts === 1;
        if (!isFirstTimeout && !isEntryError(error)) throw error;
      }
    }
    return undefined;
  }

  #addNewEntry(entry: SelEntry): void {
    this.#contents.addNewer(entry);
    if (!entry.isDeassertion) this.#counts.set(entry.kind, (this.#counts.get(entry.kind) ?? 0) + 1);
  }
}

/** Returns an entry, its undecoded record, and the id of the next entry. */
async function readEntry(ask: Ask, id: number) {
  const data = await ask(getSelEntry(id));
  return { ...decodeSelEntry(data), record: data.subarray(2, 18) };
}

/** Some boards mark the last entry by returning its own id as the next id. */
const isLast = ({ next }: StoredEntry, id: number): boolean => next === SEL_END || next === id;

/** Whether the error only concerns one entry. */
const isEntryError = (error: unknown): boolean =>
  ['not_found', 'protocol'].includes(codeOf(error)) ||
  (error instanceof CompletionError && error.completionCode === completionCodes.invalidField);
