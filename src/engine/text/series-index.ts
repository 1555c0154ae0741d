/** V8 keeps typed arrays of up to 64 bytes on its heap, where they are cheap. Most families have few series. */
const FIRST_LENGTH = 16;

/** A hash table of the positions of series, with linear probing. A `Map` takes several times as long to fill. */
export class SeriesIndex {
  /** Pairs of a hash and its position + 1, which is 0 in a free pair. */
  #table: Int32Array = new Int32Array(FIRST_LENGTH);
  #count = 0;
  readonly #isSeriesAt: (position: number, seriesEnd: number) => boolean;

  /** @param isSeriesAt compares a stored series with the one that is being added */
  constructor(isSeriesAt: (position: number, seriesEnd: number) => boolean) {
    this.#isSeriesAt = isSeriesAt;
  }

  /** Returns false for a duplicate. `seriesEnd` is only passed on to `isSeriesAt`. */
  add(hash: number, position: number, seriesEnd: number): boolean {
    if (this.#count * 4 >= this.#table.length) this.#grow();
    const table = this.#table;
    const mask = table.length - 1;
    let at = (hash << 1) & mask;
    for (; table[at + 1] !== 0; at = (at + 2) & mask)
      if (table[at] === hash && this.#isSeriesAt((table[at + 1] as number) - 1, seriesEnd)) return false;
    table[at] = hash;
    table[at + 1] = position + 1;
    this.#count++;
    return true;
  }

  #grow(): void {
    const old = this.#table;
    const table = new Int32Array(old.length * 4);
    const mask = table.length - 1;
    for (let from = 0; from < old.length; from += 2) {
      if (old[from + 1] === 0) continue;
      let at = ((old[from] as number) << 1) & mask;
      while (table[at + 1] !== 0) at = (at + 2) & mask;
      table[at] = old[from] as number;
      table[at + 1] = old[from + 1] as number;
    }
    this.#table = table;
  }
}
