import { job } from './shared.ts';

export type Direction = 'receive' | 'transmit';

/**
 * Bytes per second on the links of all members, by role. LXD and Incus have a selector each, because rate() removes the
 * metric name: after a migration, one selector for both would return duplicate series.
 */
export function linkTraffic(direction: Direction, role?: string): string {
  const matchers = role === undefined ? job : `${job}, role="${role}"`;
  const rates = ['lxd', 'incus'].map((server) => `rate(${server}_link_${direction}_bytes_total{${matchers}}[5m])`);
  return `(sum by (cluster, role) (max without (instance, replica, job) (${rates.join(' or ')})))`;
}
