import { expect, test } from 'vitest';
import { factsView } from '../../src/engine/insight.ts';
import { Usage } from '../../src/usage/usage.ts';
import { findingsOf } from '../checks/judging.ts';
import { collectOnce } from '../sources/lxd/collect.ts';
import { cluster, instance } from '../sources/lxd/fake-cluster.ts';
import { diskCases, filesystemSamples } from './disk-cases.ts';

const metrics = ['avail', 'size'].flatMap((field) => [
  `# TYPE lxd_filesystem_${field}_bytes gauge`,
  ...filesystemSamples(field).map(({ labels, value }) => `lxd_filesystem_${field}_bytes{${labels}} ${value}`),
]);
const instances = diskCases.map(([name, { disk, quota, status = 'Running', type = 'container' }]) =>
  instance(name, {
    status,
    type,
    expanded_devices: { system: { type: 'disk', path: '/', pool: 'local', size: quota && `${quota}B` } },
    state: { disk: { system: disk, data: { usage: 1, total: 64 } } },
  }),
);
const { page, views } = await collectOnce({
  ...cluster,
  '/1.0/metrics?target=m1': [...metrics, '# EOF\n'].join('\n'),
  '/1.0/instances?recursion=2&all-projects=true': instances,
});
const findings = findingsOf({}, { facts: factsView(views) }).filter(({ check }) => check === 'InstanceDiskNearlyFull');

test.each(diskCases)('pages and check agree on the disk of %s', (name, { isFull = false, shown: [used, size] }) => {
  const usage = new Usage();
  usage.record(views, 1000);
  const id = `web/${name}`;
  expect([usage.now('instanceDiskUsed', id), usage.now('instanceDiskSize', id)]).toEqual([used, size]);
  expect(findings.some((finding) => finding.name === id)).toBe(isFull);
});

test('the metric has the configured quota if the state lacks it', () => {
  expect(page).toContain('lxd_instance_disk_size_bytes{project="web",name="btrfs-without-total",device="system"} 64\n');
});

test('the usage is unknown while the server does not answer', () => {
  const usage = new Usage();
  const silent = views.map((view) => ({ ...view, up: false }));
  usage.record(views, 1000);
  usage.record(silent, 2000);
  expect(usage.top('instanceDiskUsed', 1)).toEqual([]);
});
