/** Maximum ages of responses in milliseconds. Events can cause an earlier read, but not a later one. */
export const maxAge = {
  /** Members, metrics, warnings and operations. The collectors of one scrape share these responses. */
  scrape: 1000,
  /** Lists, storage pools, and memory and load of the hosts. */
  list: 60_000,
  /** States of instances and usage of volumes. The server starts a process for each instance or volume. */
  state: 300_000,
} as const;
