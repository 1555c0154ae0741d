/** Settings that restrict the exposed series of a target. */
export interface SeriesLimitSettings {
  readonly max_series?: number | undefined;
  /** Families to expose, with `*` as a wildcard; all by default. */
  readonly keep_families?: readonly string[] | undefined;
  /** Families to drop, even if they match `keep_families`. */
  readonly drop_families?: readonly string[] | undefined;
}

/** Applies the family filters and `max_series` to all collectors of a target during one cycle. */
export class SeriesLimit {
  /** Number of series dropped by `max_series`. */
  droppedSeries = 0;
  #remaining: number;
  readonly #keep: readonly RegExp[];
  readonly #drop: readonly RegExp[];

  constructor({ drop_families = [], keep_families = [], max_series }: SeriesLimitSettings = {}) {
    this.#remaining = max_series ?? Number.POSITIVE_INFINITY;
    this.#keep = keep_families.map(globToRegExp);
    this.#drop = drop_families.map(globToRegExp);
  }

  exposes(family: string): boolean {
    const matches = (pattern: RegExp) => pattern.test(family);
    return (this.#keep.length === 0 || this.#keep.some(matches)) && !this.#drop.some(matches);
  }

  get isReached(): boolean {
    return this.#remaining <= 0;
  }

  countOneSeries(): void {
    this.#remaining--;
  }
}

/** Converts a pattern with `*` to a RegExp. Consecutive wildcards become one, which avoids slow matches. */
export const globToRegExp = (pattern: string): RegExp => new RegExp(`^${pattern.replaceAll(/\*+/g, '.*')}$`);
