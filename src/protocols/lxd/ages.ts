import type { ClusterMember, Warning } from './api.ts';

/** How long responses are cached, in milliseconds. An LXD event can invalidate a response earlier. */
export const maxAge = {
  /** Members, warnings and operations, counted back from the start of the scrape. */
  scrape: 1000,
  /** Values that change without an event, and all lists if events may be missing. */
  list: 60_000,
  /** Lists whose changes cause events, and memory and drives of the hosts, while nothing changes. */
  idle: 300_000,
  /** States of instances and usage of volumes. To read them, the server starts a process per instance or volume. */
  state: 300_000,
  /** Usage of projects without limits. */
  unlimitedUsage: 3_600_000,
} as const;

/** The server sends some events before it has stored the change. */
const SETTLE_MS = 5000;

/** A maximum age that is `idle` for responses that were requested after this time, and `list` for the others. */
export const maxAgeAfter = (changedAt: number): number =>
  Math.max(maxAge.list, Math.min(performance.now() - changedAt - 1, maxAge.idle));

/** The maximum ages that depend on what happens in a cluster, in milliseconds. */
export class CacheAges {
  readonly #feed: { readonly isConnected: boolean };
  #scrapeStartedAt: number | undefined;
  #changedAt = Number.NEGATIVE_INFINITY;
  readonly #lastSeen = new Map<string, string>();
  #canReadConfig = false;
  #canReadWarnings = false;
  /** Whether a member was not online when the members were last read. */
  hasAbsentMember = false;

  constructor(feed: { readonly isConnected: boolean }) {
    this.#feed = feed;
  }

  startScrape(): void {
    this.#scrapeStartedAt = performance.now();
  }

  /** For responses that the collectors of one scrape share, however long it takes. */
  get scrape(): number {
    const now = performance.now();
    return Math.min(maxAge.scrape + now - (this.#scrapeStartedAt ?? now), maxAge.list);
  }

  /** For memory and drives of the hosts. */
  get resources(): number {
    return maxAgeAfter(this.#changedAt);
  }

  /**
   * The server silently omits the events that an identity may not see, so only an administrator, who can read both the
   * configuration and the warnings, is certain to get all.
   */
  get getsEvents(): boolean {
    return this.#feed.isConnected && this.#canReadConfig && this.#canReadWarnings;
  }

  /** For lists whose changes cause events. */
  get list(): number {
    return this.getsEvents && !this.hasAbsentMember ? maxAgeAfter(this.#changedAt) : maxAge.list;
  }

  /** Limits all earlier responses to `maxAge.list`, so that no table must know which of them a change affects. */
  noteChange(settleMs = SETTLE_MS): void {
    this.#changedAt = Math.max(this.#changedAt, performance.now() + settleMs);
  }

  noteTopology(members: readonly ClusterMember[], canReadConfig: boolean): void {
    this.#canReadConfig = canReadConfig;
    this.hasAbsentMember = members.some(({ status }) => status !== 'Online');
    const statuses = members.map(({ server_name: name, status }) => `${name} ${status}`);
    this.#compare('members', statuses);
  }

  /** @param warnings undefined if they cannot be read */
  noteWarnings(warnings: readonly Warning[] | undefined): void {
    this.#canReadWarnings = warnings !== undefined;
    const summaries = warnings?.map(({ count, location, status, type }) => `${type} ${location} ${status} ${count}`);
    if (summaries) this.#compare('warnings', summaries);
  }

  #compare(list: string, items: readonly string[]): void {
    const text = items.toSorted().join();
    if (text !== (this.#lastSeen.get(list) ?? text)) this.noteChange();
    this.#lastSeen.set(list, text);
  }
}
