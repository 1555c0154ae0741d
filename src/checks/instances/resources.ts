import { groupBy } from '../../engine/list-at.ts';
import { DAY_MS, percent } from '../../engine/units.ts';
import { instanceName } from '../../model/index-of-instances.ts';
import { instanceDisks } from '../../model/instance-disks.ts';
import { lacksAgent } from '../../model/machines.ts';
import { thingOf } from '../../model/things.ts';
import { instanceThing } from '../../model/things-of-facts.ts';
import { overdueSnapshots } from '../../model/upkeep.ts';
import { lxdFacts } from '../../sources/lxd/facts.ts';
import { type CheckInput, forEachTarget } from '../check.ts';
import { defineFault, type FaultDefinition, inProject, projectOption, projectSuffix } from '../definition.ts';
import { type Fault, ofMember } from '../finding.ts';
import { amountLimit, ratioLimit } from '../limit.ts';
import { unreadIf } from '../missing-input.ts';
import { heldAs, heldLxd, lxdOrIncus } from '../recordings.ts';
import { cluster, promql, template } from '../template.ts';
import { deviceUsed, filesystemUsed } from './disk-queries.ts';

const maxImageDays = amountLimit(45, 'Maximum time since the server last updated its images, in days.');

const imagesNotUpdated = defineFault({
  name: 'ImagesNotUpdated',
  action: 'Check the access to the image server',
  stableText: 'images have not been updated',
  limit: maxImageDays,
  check: {
    part: 'instances',
    find: forEachTarget(lxdFacts, ({ imageUpdates = [] }, { limits, nowMs }) =>
      imageUpdates
        .map(({ at, project }) => ({ project, days: (nowMs - at * 1000) / DAY_MS }))
        .filter(({ days }) => days > limits.of(maxImageDays))
        .map(({ days, project }) => ({
          state: 'info',
          thing: thingOf('project', project, 'images'),
          name: project,
          labels: { project },
          text: `images of project ${project} have not been updated for ${Math.floor(days)} days`,
        })),
    ),
  },
  alert: {
    file: 'lxd',
    component: 'lxd',
    severity: 'info',
    comment: [
      template`Image servers have a new version every day, or at least every two or three weeks, so ${maxImageDays} days without one`,
      'indicate a fault.',
    ],
    expr: promql`time() - ${heldLxd('project_images_auto_updated_timestamp_seconds')} > ${maxImageDays} * 86400`,
    thingLabels: ['project'],
    summary: template`Images${inProject} have not been updated for {{ $value | humanizeDuration }}`,
    description: template`
      The server searches for new images every few hours, but has stored none for {{ $value | humanizeDuration }}. New
      instances start with old packages and their vulnerabilities. Check in the log whether the server reaches the image
      server: journalctl -u snap.lxd.daemon (or incus).
    `,
    dashboard: ['rackwatch-instances', 'Newest image by project'],
  },
});

const maxQuotaUsed = ratioLimit(0.9, 'Used part of a project limit, as a ratio.');

const projectUsedRatio = heldAs(
  'project_used_ratio',
  promql`${lxdOrIncus('project_usage')} / (${lxdOrIncus('project_limit')} > 0)`,
);

const projectQuotaNear = defineFault({
  name: 'ProjectQuotaNear',
  action: 'Raise the limit of the project, or delete something',
  stableText: 'a project is near its limit',
  limit: maxQuotaUsed,
  check: {
    part: 'instances',
    find: forEachTarget(lxdFacts, ({ projectUse = [] }, { limits }) =>
      projectUse
        .filter(({ usedRatio }) => usedRatio > limits.of(maxQuotaUsed))
        .map(({ project, resource, usedRatio }) => ({
          state: 'info',
          thing: thingOf('project', project, resource),
          name: `${resource} of ${project}`,
          labels: { project, resource },
          text: `project ${project} uses ${percent(usedRatio)} of its limit of ${resource}`,
        })),
    ),
  },
  alert: {
    file: 'lxd',
    component: 'instances',
    severity: 'info',
    comment: [template`Above ${maxQuotaUsed}, LXD may reject the next instance or volume.`],
    expr: promql`${projectUsedRatio} > ${maxQuotaUsed}`,
    for: ['30m', 'builds and migrations temporarily need space'],
    thingLabels: ['project', 'resource'],
    summary: 'Project {{ $labels.project }} uses {{ $value | humanizePercentage }} of its {{ $labels.resource }}',
    description: template`
      Project {{ $labels.project }} uses {{ $value | humanizePercentage }} of its limit for {{ $labels.resource }}. The
      server rejects anything above the limit. lxc (or incus) project info {{ $labels.project }} shows all limits.
    `,
    dashboard: ['rackwatch-instances', 'Limits of the projects'],
  },
});

const snapshotDeadline = heldAs(
  'snapshot_deadline_timestamp_seconds',
  '{__name__=~"(lxd|incus)_(instance|volume)_snapshot_deadline_timestamp_seconds"}',
);

const snapshotOverdue = defineFault({
  name: 'SnapshotOverdue',
  action: 'Create a snapshot of NAME',
  check: {
    part: 'instances',
    find: ({ facts, nowMs }) =>
      overdueSnapshots(facts, nowMs).map(({ deadline, member, name, pool, project }) => ({
        thing:
          pool === undefined ? instanceThing({ name, project }) : thingOf('volume', member ?? '', pool, project, name),
        state: 'degraded',
        name: `${project}/${name}`,
        labels: pool === undefined ? { project, name } : { project, pool, volume: name },
        plural: 'snapshots are overdue',
        ...ofMember(member),
        text: `the snapshots of ${project}/${name} are overdue`,
        sinceMs: deadline * 1000,
      })),
  },
  alert: {
    file: 'lxd',
    component: 'instances',
    severity: 'warning',
    comment: [
      'The deadline is two intervals of the schedule after the last snapshot, so a single failed snapshot is not',
      'reported.',
    ],
    expr: promql`time() - ${snapshotDeadline} > 0`,
    for: ['1h', 'the server creates its snapshots one after the other'],
    thingLabels: ['project', 'name', 'pool', 'volume'],
    summary: template`Snapshots of {{ $labels.name }}{{ $labels.volume }}${projectSuffix} are overdue`,
    description: template`
      According to the schedule, {{ with $labels.name }}instance {{ . }}{{ end }}{{ with $labels.volume }}volume
      {{ . }}{{ end }}${inProject} has missed two snapshots. Changes since the last snapshot are
      not protected. The log of the server shows the reason.
    `,
    dashboard: ['rackwatch-instances', 'Snapshots by schedule'],
  },
});

const maxDiskUsed = ratioLimit(0.9, 'Used space of a file system or disk of an instance, as a ratio.');

const filesystemUsedRatio = heldAs('filesystem_used_ratio', filesystemUsed());
const instanceDiskUsedRatio = heldAs('instance_disk_used_ratio', deviceUsed());

const instanceDiskNearlyFull = defineFault({
  name: 'InstanceDiskNearlyFull',
  action: 'Make room in NAME',
  stableText: 'a disk of NAME is nearly full',
  limit: maxDiskUsed,
  check: {
    part: 'instances',
    lacksInput: unreadIf(({ name }, { facts }) => lacksAgent(facts, name)),
    find: findFullDisks,
  },
  alert: {
    file: 'lxd',
    component: 'instances',
    severity: 'warning',
    comment: [
      template`${maxDiskUsed} leaves time to react. Uses the file systems that the kernel of the instance reports. If the root disk`,
      'has no file system of its own, the rule uses the disk devices and their quotas. This applies to containers',
      'on dir and btrfs: Incus reports no file system for them, and LXD reports the whole pool with an empty label',
      '`device`. StoragePoolNearlyFull covers the pool. The disk usage of a virtual machine is ignored, because',
      'deleted data still counts, and snapshots may count as well. Aggregated over members, because a moved',
      'instance has series on two members.',
    ],
    expr: promql`
      ${filesystemUsedRatio}{device!=""} > ${maxDiskUsed}
      or ${instanceDiskUsedRatio} > ${maxDiskUsed}
      unless on (${cluster}, project, name) (${filesystemUsedRatio}{mountpoint="/", device!=""} or ${heldLxd('instance_info')}{kind="virtual-machine"})
    `,
    for: ['30m', 'a build or a database dump temporarily needs space'],
    thingLabels: ['project', 'name'],
    summary: template`{{ $labels.name }}${projectSuffix} uses {{ $value | humanizePercentage }} of a disk`,
    description: template`
      {{ with $labels.mountpoint }}{{ . }}{{ else }}Disk {{ $labels.device }}{{ end }} of {{ $labels.name }}${inProject}
      is {{ $value | humanizePercentage }} full. When it is full, programs in the instance fail at
      their next write. Run df there, then lxc (or incus) config device show {{ $labels.name }}${projectOption}.
    `,
    dashboard: ['rackwatch-instance', 'File systems'],
  },
});

/** Reports the fullest disk of each instance. StoragePoolNearlyFull covers disks without a quota. */
function findFullDisks({ facts, limits }: CheckInput): readonly Fault[] {
  const fullDisks = instanceDisks(facts).flatMap((disk) => {
    if (disk.sizeBytes === undefined || disk.isUpperBound) return [];
    const usedRatio = disk.usedBytes / disk.sizeBytes;
    return usedRatio > limits.of(maxDiskUsed) ? { ...disk, usedRatio } : [];
  });
  const fullest = new Map(
    fullDisks.toSorted((a, b) => a.usedRatio - b.usedRatio).map((disk) => [instanceName(disk), disk]),
  );
  const disksByInstance = groupBy(fullDisks, instanceName);
  return [...fullest].map(([name, disk]) => ({
    state: 'degraded',
    thing: instanceThing(disk),
    labels: { project: disk.project, name: disk.name },
    items: (disksByInstance.get(name) ?? []).map(({ mountOrDevice }) => mountOrDevice),
    name,
    plural: 'instances have a nearly full disk',
    text: `${disk.mountOrDevice} of ${name} is ${percent(disk.usedRatio)} full`,
  }));
}

export const resourceFaults: readonly FaultDefinition[] = [
  imagesNotUpdated,
  projectQuotaNear,
  snapshotOverdue,
  instanceDiskNearlyFull,
];
