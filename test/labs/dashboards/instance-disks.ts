import { queryOf } from '../../dashboards/built.ts';
import { diskCases, filesystemSamples } from '../../usage/disk-cases.ts';
import { toTestFile } from './cases.ts';

export function instanceDisks(): string {
  const series: Record<string, string> = {};
  const add = (metric: string, labels: string, value = 0) => {
    for (const replica of ['a', 'b'])
      series[`lxd_${metric}{job="rackwatch",instance="${replica}",${labels}}`] = `${value}x10`;
  };
  for (const field of ['avail', 'size'])
    for (const { labels, value } of filesystemSamples(field))
      add(`filesystem_${field}_bytes`, `${labels},member="m1"`, value);
  const expected: Record<string, number> = {};
  for (const [name, { disk, quota, shown, status, type = 'container' }] of diskCases) {
    const labels = `project="web",name="${name}"`;
    add('instance_info', `${labels},member="m1",kind="${type}"`, 1);
    add('instance_state', `${labels},state="stopped"`, status ? 1 : 0);
    if (disk.usage > 0) add('instance_disk_usage_bytes', `${labels},device="root"`, disk.usage);
    add('instance_disk_size_bytes', `${labels},device="root"`, disk.total ?? quota);
    const [used, size] = shown;
    if (used && size) expected[`{${labels}}`] = used / size;
  }
  const ofInstance = (title: string, name: string) => queryOf('instance', title, { project: 'web', name });
  return toTestFile({
    series,
    results: [
      [queryOf('instances', 'All instances', { member: 'm1' }, 'E'), expected],
      [queryOf('instances', 'Fullest disks').replace('topk(10,', 'topk(99,'), expected],
      [queryOf('instances', 'Fullest disks', { member: 'm2' }), {}],
      [ofInstance('Fullest disk', 'stopped'), { '{project="web",name="stopped"}': 0.5 }],
      [ofInstance('File systems', 'btrfs-with-volume'), { '{mountpoint="root"}': 0.5 }],
      [ofInstance('File systems', 'vm'), { '{mountpoint="/"}': 0.25 }],
    ],
  });
}
