import { IGNORED_FILESYSTEM_DEVICES, IGNORED_FILESYSTEM_TYPES } from '../../sources/lxd/facts.ts';

// The values of `model/instance-disks.ts` in PromQL, for the alert and the dashboards.

const select = (metric: string, ...matchers: readonly string[]): string =>
  `{${[`__name__=~"(lxd|incus)_${metric}"`, ...matchers].join(', ')}}`;

/**
 * Used part of each file system. A root file system with an empty `device` is that of the whole pool; volumes that
 * repeat it are omitted. Aggregated over members, because a moved instance has series on two members.
 */
export function filesystemUsed(...matchers: readonly string[]): string {
  const bytes = (field: string, ...more: readonly string[]) =>
    select(`filesystem_${field}_bytes`, ...matchers, ...more);
  return [
    `1 - max without (member) (${bytes('avail', `fstype!~"${IGNORED_FILESYSTEM_TYPES}"`, `device!~"${IGNORED_FILESYSTEM_DEVICES}"`)})`,
    `/ (max without (member) (${bytes('size')}) > 0)`,
    `unless max without (member) (${bytes('size', 'device!=""')})`,
    `== ignoring (device, mountpoint) group_left max without (member, device, mountpoint) (${bytes('size', 'device=""')})`,
  ].join('\n');
}

/** Used part of each disk device that has a quota. */
export const deviceUsed = (...matchers: readonly string[]): string =>
  `${select('instance_disk_usage_bytes', ...matchers)} / (${select('instance_disk_size_bytes', ...matchers)} > 0)`;

/** Used part of the file systems of the instances of one cluster, or else of their disk devices. */
export function disksUsed(matchers: string): string {
  const types = `fstype!~"${IGNORED_FILESYSTEM_TYPES}"`;
  const root = select('filesystem_size_bytes', matchers, 'mountpoint="/"', 'device!=""', types);
  const machines = select('instance_info', matchers, 'kind="virtual-machine"');
  const stopped = select('instance_state', matchers, 'state="stopped"');
  return [
    filesystemUsed(matchers).replaceAll('\n', ' '),
    `unless ignoring (member) ${select('filesystem_size_bytes', matchers, 'device=""')}`,
    `or ${deviceUsed(matchers)}`,
    `unless on (project, name) (${root} > 0 or ${machines} unless on (project, name) ${stopped} == 1)`,
  ].join(' ');
}
