/** How long responses are cached, in milliseconds. An LXD event can invalidate a response earlier. */
export const maxAge = {
  /** Members, warnings and operations, counted back from the start of the scrape. */
  scrape: 1000,
  /** Lists, storage pools, and memory and load of the hosts. */
  list: 60_000,
  /** States of instances and usage of volumes. To read them, the server starts a process per instance or volume. */
  state: 300_000,
  /** Usage of projects without limits. */
  unlimitedUsage: 3_600_000,
} as const;

/** The maximum ages that depend on what happens in a cluster, in milliseconds. */
export class CacheAges {
  #scrapeStartedAt: number | undefined;

  startScrape(): void {
    this.#scrapeStartedAt = performance.now();
  }

  /** For responses that the collectors of one scrape share, however long it takes. */
  get scrape(): number {
    const now = performance.now();
    return Math.min(maxAge.scrape + now - (this.#scrapeStartedAt ?? now), maxAge.list);
  }
}
