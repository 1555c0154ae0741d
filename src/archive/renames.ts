import { type Journal, tryAll } from './journal.ts';

const FILE = 'renames';
/** A CI system can rename each of its instances. */
const MAX_YOUNG_RENAMES = 10_000;

/** Of an instance, or its move to another project. The names are `PROJECT/NAME`. */
export interface Rename {
  readonly atMs: number;
  readonly from: string;
  readonly to: string;
}

/** For the past of a deleted instance whose name a renamed one has taken. */
const replacedName = (name: string): string => `${name} (replaced)`;

interface Index {
  /** Oldest first, like the lists of `byName`. */
  readonly times: readonly number[];
  /** By the old and by the new name. */
  readonly byName: ReadonlyMap<string, readonly Rename[]>;
}

/** Records keep the names of their time. This finds the present ones. */
export class Renames {
  readonly #lasting: Journal;
  readonly #young: Journal;
  #stored: { lasting: readonly Rename[]; young: readonly Rename[] } | undefined;
  #index: Index | undefined;

  constructor(lasting: Journal, young: Journal) {
    this.#lasting = lasting;
    this.#young = young;
  }

  /** 0 if there is none. */
  get latestMs(): number {
    return this.#getIndex().times.at(-1) ?? 0;
  }

  /** @throws an error of `Journal.append` */
  add(renames: readonly Rename[], isYoung: (name: string) => boolean): void {
    const stored = this.#getStored();
    const { lasting = [], young = [] } = Object.groupBy(renames, ({ to }) => (isYoung(to) ? 'young' : 'lasting'));
    this.#stored = {
      lasting: [...stored.lasting, ...lasting],
      young: [...stored.young, ...young].slice(-MAX_YOUNG_RENAMES),
    };
    this.#index = undefined;
    tryAll(renames, (rename) =>
      (isYoung(rename.to) ? this.#young : this.#lasting).append(FILE, rename.atMs, () => [rename]),
    );
  }

  /** Reads the files again when they are needed. */
  invalidate(): void {
    this.#stored = undefined;
    this.#index = undefined;
  }

  /** The time of the first rename after `atMs`. Records with the same result translate their names alike. */
  nextAfter(atMs: number): number | undefined {
    const { times } = this.#getIndex();
    let low = 0;
    for (let high = times.length; low < high;) {
      const middle = (low + high) >> 1;
      if ((times[middle] as number) > atMs) high = middle;
      else low = middle + 1;
    }
    return times[low];
  }

  /** The present name of the instance that had this name at `atMs`. */
  follow(name: string, atMs: number): string {
    const later =
      this.#getIndex()
        .byName.get(name)
        ?.filter((rename) => rename.atMs > atMs) ?? [];
    // Two instances can swap their names between two reads.
    const next = later.find((rename) => rename.from === name && rename.atMs === later[0]?.atMs);
    if (next) return this.follow(next.to, next.atMs);
    return later.length > 0 ? replacedName(name) : name;
  }

  /** The name, and all others under which the instance may have records. */
  aliasesOf(name: string): ReadonlySet<string> {
    const names = new Set([name]);
    for (const alias of names)
      for (const { from, to } of this.#getIndex().byName.get(alias) ?? []) if (to === alias) names.add(from);
    return names;
  }

  #getStored() {
    this.#stored ??= { lasting: readLatest(this.#lasting), young: readLatest(this.#young, MAX_YOUNG_RENAMES) };
    return this.#stored;
  }

  #getIndex(): Index {
    if (this.#index) return this.#index;
    const { lasting, young } = this.#getStored();
    const all = [...lasting, ...young].sort((a, b) => a.atMs - b.atMs);
    const byName = new Map<string, Rename[]>();
    for (const rename of all) for (const name of [rename.from, rename.to]) byName.getOrInsert(name, []).push(rename);
    this.#index = { times: all.map(({ atMs }) => atMs), byName };
    return this.#index;
  }
}

function readLatest(journal: Journal, max = Number.POSITIVE_INFINITY): readonly Rename[] {
  let renames: readonly Rename[] = [];
  for (const weekMs of journal.weeks().toReversed())
    if (renames.length < max) renames = journal.read<Rename>(FILE, weekMs).concat(renames);
  return renames.slice(-max);
}
