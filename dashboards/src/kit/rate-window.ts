// A counter that is updated less often than it is scraped has steps, and its rate over a short window is a square wave.
// Grafana computes `$__rate_interval` as max(interval + scrape interval, 4 × scrape interval), where `interval` is at
// least the minimum interval of the panel. The minimum step of a query replaces the scrape interval in this formula.

const hasRateOf = (families: string, queries: string): boolean =>
  new RegExp(`rate\\((${families})\\w*\\{[^}]*\\}\\[\\$__rate_interval\\]`).test(queries);

/**
 * For counters whose age varies by some seconds. The rate stays above 70 % of its peak if the window is six times as
 * long. A minimum step would hide longer scrape intervals from Grafana, and leave the graph empty.
 */
export function minIntervalOf(queries: string): string | undefined {
  // Probes run at most every 30 s.
  if (hasRateOf('rackwatch_probe_', queries)) return '3m';
  // Ceph's manager caches its page for 15 s, and the others are read at most every 15 s.
  if (hasRateOf('rackwatch_ceph_|unbound_|haproxy_|nginx_', queries)) return '90s';
  // LXD and Incus cache their metrics for 8 s, and Open vSwitch updates its statistics every 5 s.
  return hasRateOf('lxd_|incus_|ovn_', queries) ? '1m' : undefined;
}

/**
 * For NSD and switches, which are read at the first scrape after a minute: every 60 to 120 s, depending on the scrape
 * interval. The window of 8 minutes contains at least three reads.
 */
export const minStepOf = (query: string): string | undefined =>
  hasRateOf('nsd_|if[A-Z]|dot3', query) ? '2m' : undefined;
