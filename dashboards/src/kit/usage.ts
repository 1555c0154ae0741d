import { recentRate } from './rate-window.ts';

/* The usage of instances, from the metrics of `src/insights/usage.ts`. */

const family = (name: string) => (matchers: string) => `rackwatch_instance_${name}{${matchers}}`;

export const cpuTime = family('cpu_seconds_total');
export const cpuLimit = family('cpu_limit_cores');
export const memoryUsed = family('memory_used_bytes');
export const memoryLimit = family('memory_limit_bytes');
export const rootUsed = family('root_disk_used_bytes');
export const rootSize = family('root_disk_size_bytes');
export const received = family('network_receive_bytes_total');
export const sent = family('network_transmit_bytes_total');
export const read = family('disk_read_bytes_total');
export const written = family('disk_written_bytes_total');

/* In these sums, `max` selects one replica of rackwatch. */

/** After a move, the window of a rate contains a series from each member. */
export const perInstance = (rates: string): string => `max by (project, name) (sum without (member) (${rates}))`;
export const perProject = (values: string): string => `max by (project) (sum without (name, member) (${values}))`;
export const ofAllInstances = (values: string): string => `max(sum without (project, name, member) (${values}))`;

/** For gauges, of which an instance has one series at a time. */
export const byInstance = (values: string): string => `max by (project, name) (${values})`;

/* For tiles and tables. */

export const recentCores = (matchers: string): string => perInstance(recentRate(cpuTime(matchers)));
export const recentBits = (matchers: string): string =>
  `8 * ${perInstance(recentRate(received(matchers), sent(matchers)))}`;
export const shareOfMemoryLimit = (matchers: string): string =>
  byInstance(`${memoryUsed(matchers)} / ${memoryLimit(matchers)}`);
export const shareOfRootDisk = (matchers: string): string =>
  byInstance(`${rootUsed(matchers)} / ${rootSize(matchers)}`);
