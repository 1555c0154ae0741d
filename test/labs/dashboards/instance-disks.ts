import { queryOf } from '../../dashboards/built.ts';
import { filesystemSamples } from '../../usage/disk-cases.ts';
import { toTestFile } from './cases.ts';

export function instanceDisks(): string {
  const series: Record<string, string> = {};
  const add = (metric: string, labels: string, value = 0) => {
    for (const replica of ['a', 'b'])
      series[`${metric}{job="rackwatch",instance="${replica}",${labels}}`] = `${value}x10`;
  };
  for (const field of ['avail', 'size'])
    for (const { labels, value } of filesystemSamples(field))
      add(`lxd_filesystem_${field}_bytes`, `${labels},member="m1"`, value);
  const database = 'project="web",name="db"';
  const volume = `${database},member="m1",mountpoint="/data",device="/dev/rbd2",fstype="ext4"`;
  add('rackwatch_instance_root_disk_used_bytes', `${database},member="m1"`, 32);
  add('rackwatch_instance_root_disk_size_bytes', `${database},member="m1"`, 64);
  add('lxd_filesystem_avail_bytes', volume, 16);
  add('lxd_filesystem_size_bytes', volume, 64);
  const fileSystems = (name: string, refId: string) =>
    queryOf('instance', 'File systems', { project: 'web', name }, refId);
  const root = { [`{${database}}`]: 0.5 };
  return toTestFile({
    series,
    results: [
      [queryOf('instances', 'All instances', { member: 'm1' }, 'E'), root],
      [queryOf('instances', 'Fullest disks'), root],
      [queryOf('instances', 'Fullest disks', { member: 'm2' }), {}],
      // No instance reports disk I/O, as on ZFS.
      [queryOf('overview', 'Top instances by disk', {}, 'B'), { [`{${database}}`]: 32 }],
      [fileSystems('db', 'A'), root],
      [fileSystems('db', 'B'), { '{mountpoint="/data"}': 0.75 }],
      ...['btrfs-with-volume', 'vm', 'with-images'].map((name) => [fileSystems(name, 'B'), {}] as const),
    ],
  });
}
