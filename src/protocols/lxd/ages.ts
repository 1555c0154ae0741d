/** How long responses are cached, in milliseconds. An LXD event can invalidate a response earlier. */
export const maxAge = {
  /** Members, metrics, warnings and operations. The collectors of one scrape share these responses. */
  scrape: 1000,
  /** Lists, storage pools, and memory and load of the hosts. */
  list: 60_000,
  /** States of instances and usage of volumes. To read them, the server starts a process per instance or volume. */
  state: 300_000,
  /** Usage of projects without limits. */
  unlimitedUsage: 3_600_000,
} as const;
