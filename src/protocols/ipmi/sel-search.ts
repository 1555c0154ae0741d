import { codeOf } from '../../engine/errors.ts';
import type { Ask } from './sdr-repository.ts';
import { decodeSelEntry, getSelEntry, SEL_END } from './sel.ts';
import { CompletionError, completionCodes } from './status.ts';

export type StoredEntry = Awaited<ReturnType<typeof readEntry>>;

/** Returns an entry, its undecoded record, and the id of the next entry. */
async function readEntry(ask: Ask, id: number) {
  const data = await ask(getSelEntry(id));
  // `Buffer.from` would keep a whole block of Node's pool alive.
  return { ...decodeSelEntry(data), record: Buffer.alloc(16, data.subarray(2, 18)) };
}

/** Whether the error only concerns one entry. */
const isEntryError = (error: unknown): boolean =>
  ['not_found', 'protocol'].includes(codeOf(error)) ||
  (error instanceof CompletionError && error.completionCode === completionCodes.invalidField);

/** Undefined if the entry does not exist or is unreadable. */
export async function tryEntry(ask: Ask, id: number): Promise<StoredEntry | undefined> {
  try {
    return await readEntry(ask, id);
  } catch (error) {
    if (isEntryError(error)) return undefined;
    throw error;
  }
}

/** Number of ids after an unreadable entry that are tried. Ids need not be consecutive (IPMI 2.0 §31.5). */
const MAX_GAP = 512;
const MAX_PROBES_PER_CALL = 64;

/** Follows the chain of entries. After an unreadable entry, it searches for the next one, over several calls if necessary. */
export class SelSearch {
  /** The unreadable id, and the number of following ids that were tried. */
  #gap = { id: -1, tried: 0 };

  /**
   * Returns the entry with this id, or the next readable one. If none is near, that is the last entry of the log.
   * @returns `pending` if the search has to be continued; undefined if no later entry is readable
   */
  async find(ask: Ask, id: number): Promise<StoredEntry | 'pending' | undefined> {
    const stored = this.#gap.id === id ? undefined : await tryOnce(ask, id);
    if (stored) return stored;
    const last = await tryEntry(ask, SEL_END);
    if (this.#gap.id !== id) this.#gap = { id, tried: 0 };
    const lastId = last?.entry.recordId ?? Number.POSITIVE_INFINITY;
    // Without a readable last entry, the unreadable one is probably the last.
    const end = last ? Math.min(id + MAX_GAP, lastId > id ? lastId : SEL_END - 1) : id + MAX_PROBES_PER_CALL / 4;
    for (let probes = 0; id + this.#gap.tried < end; probes++) {
      if (probes >= MAX_PROBES_PER_CALL) return 'pending';
      const candidate = await tryEntry(ask, id + this.#gap.tried + 1);
      this.#gap.tried++;
      if (candidate) return this.#finish(candidate);
    }
    return this.#finish(last);
  }

  #finish(stored: StoredEntry | undefined): StoredEntry | undefined {
    this.#gap = { id: -1, tried: 0 };
    return stored;
  }
}

/** Some boards do not answer for a damaged entry. If the BMC is gone, the next request fails as well. */
const tryOnce = (ask: Ask, id: number): Promise<StoredEntry | undefined> =>
  tryEntry(ask, id).catch((error: unknown) => {
    if (codeOf(error) === 'timeout') return undefined;
    throw error;
  });

/** The id of the entry after this one; undefined at the end of the log. */
export async function idAfter(ask: Ask, { entry, next }: StoredEntry): Promise<number | undefined> {
  // Some boards mark the last entry by returning its own id.
  if (next === SEL_END || next === entry.recordId) return undefined;
  if (next !== 0) return next;
  // 0 would mean the first entry. Some boards return it once in a while, and others for the last entry.
  const again = await tryEntry(ask, entry.recordId);
  if (again?.next) return idAfter(ask, again);
  const last = await tryEntry(ask, SEL_END);
  return last && last.entry.recordId !== entry.recordId ? entry.recordId + 1 : undefined;
}
