import type { FactsView } from '../../engine/insight.ts';
import { DAY_MS, percent } from '../../engine/units.ts';
import { instanceName } from '../../model/instances/index-of-instances.ts';
import { instanceDisks } from '../../model/instances/instance-disks.ts';
import { lacksAgent } from '../../model/instances/machines.ts';
import { overdueSnapshots } from '../../model/instances/upkeep.ts';
import { currentList } from '../../model/known-list.ts';
import { oncePerView } from '../../model/once-per-view.ts';
import { thingOf } from '../../model/things.ts';
import { instanceThing } from '../../model/things-of-facts.ts';
import { type LxdFacts, lxdFacts } from '../../sources/lxd/facts.ts';
import { type CheckInput, forEachTarget } from '../framework/check.ts';
import { defineFault, type FaultDefinition } from '../framework/definition.ts';
import { type Fault, type Labels, ofMember } from '../framework/finding.ts';
import { amountLimit, ratioLimit } from '../framework/limit.ts';
import { unreadIf } from '../framework/missing-input.ts';

const maxImageDays = amountLimit(45, 'Maximum time since the server last updated its images, in days.');

const imagesNotUpdated = defineFault({
  name: 'ImagesNotUpdated',
  action: 'Check the access to the image server',
  stableText: 'images have not been updated',
  limit: maxImageDays,
  metrics: ['lxd_project_images_auto_updated_timestamp_seconds'],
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
          value: (days * DAY_MS) / 1000,
          text: `images of project ${project} have not been updated for ${Math.floor(days)} days`,
        })),
    ),
  },
  alert: {
    group: 'lxd',
    component: 'lxd',
    severity: 'info',
    thingLabels: ['project'],
    dashboard: ['rackwatch-instances', 'Newest image by project'],
  },
});

const maxQuotaUsed = ratioLimit(0.9, 'Used part of a project limit, as a ratio.');

const projectQuotaNear = defineFault({
  name: 'ProjectQuotaNear',
  action: 'Raise the limit of the project, or delete something',
  command: 'lxc project edit PROJECT',
  stableText: 'a project is near its limit',
  limit: maxQuotaUsed,
  metrics: ['lxd_project_usage'],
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
          value: usedRatio,
          text: `project ${project} uses ${percent(usedRatio)} of its ${resource} limit`,
        })),
    ),
  },
  alert: {
    group: 'lxd',
    component: 'instances',
    severity: 'info',
    for: ['30m', 'builds and migrations temporarily need space'],
    thingLabels: ['project', 'resource'],
    dashboard: ['rackwatch-instances', 'Limits of the projects'],
  },
});

const snapshotOverdue = defineFault({
  name: 'SnapshotOverdue',
  allowsExceptions: true,
  action: 'Create a snapshot of NAME',
  metrics: ['lxd_instance_snapshot_deadline_timestamp_seconds', 'lxd_volume_snapshot_deadline_timestamp_seconds'],
  check: {
    part: 'instances',
    find: ({ facts, nowMs }) =>
      overdueSnapshots(facts, nowMs).map(({ deadline, member, name, pool, project }) => ({
        thing:
          pool === undefined ? instanceThing({ name, project }) : thingOf('volume', member ?? '', pool, project, name),
        state: 'degraded',
        name: `${project}/${name}`,
        labels: pool === undefined ? { project, name, member: '' } : { project, pool, volume: name },
        plural: 'snapshots are overdue',
        ...ofMember(member),
        text: `the snapshots of ${project}/${name} are overdue`,
        sinceMs: deadline * 1000,
      })),
  },
  alert: {
    group: 'lxd',
    component: 'instances',
    severity: 'warning',
    for: ['1h', 'the server creates its snapshots one after the other'],
    thingLabels: ['project', 'name', 'pool', 'volume'],
    otherLabels: ['member'],
    dashboard: ['rackwatch-instances', 'Snapshots by schedule'],
  },
});

const maxDiskUsed = ratioLimit(0.9, 'Used space of a file system or disk of an instance, as a ratio.');

const instanceDiskNearlyFull = defineFault({
  name: 'InstanceDiskNearlyFull',
  allowsExceptions: true,
  action: 'Make room in NAME',
  stableText: 'NAME has a nearly full disk',
  limit: maxDiskUsed,
  metrics: ['lxd_filesystem_avail_bytes', 'lxd_instance_disk_usage_bytes'],
  check: {
    part: 'instances',
    lacksInput: unreadIf(({ name }, { facts }) => lacksAgent(facts, name)),
    find: findFullDisks,
  },
  alert: {
    group: 'lxd',
    component: 'instances',
    severity: 'warning',
    for: ['30m', 'a build or a database dump temporarily needs space'],
    thingLabels: ['project', 'name'],
    otherLabels: ['type', 'device', 'fstype', 'mountpoint'],
    dashboard: ['rackwatch-instance', 'File systems'],
  },
});

const filesystems = oncePerView((facts) => new Set(currentList(facts, lxdFacts, 'filesystems')));

function labelsOfDisk(disk: LxdFacts['disks'][number], facts: FactsView): Labels {
  const { mountOrDevice, name, project } = disk;
  return filesystems(facts).has(disk)
    ? { project, name, mountpoint: mountOrDevice }
    : { project, name, device: mountOrDevice, type: '', fstype: '', mountpoint: '' };
}

/** Reports the fullest disk of each instance. StoragePoolNearlyFull covers disks without a quota. */
function findFullDisks({ facts, limits }: CheckInput): readonly Fault[] {
  const fullDisks = instanceDisks(facts).flatMap((disk) => {
    if (disk.sizeBytes === undefined || disk.isUpperBound) return [];
    const usedRatio = disk.usedBytes / disk.sizeBytes;
    return usedRatio > limits.of(maxDiskUsed, disk) ? { ...disk, usedRatio, labels: labelsOfDisk(disk, facts) } : [];
  });
  const fullest = new Map(
    fullDisks.toSorted((a, b) => a.usedRatio - b.usedRatio).map((disk) => [instanceName(disk), disk]),
  );
  const disksByInstance = Map.groupBy(fullDisks, instanceName);
  return [...fullest].map(([name, disk]) => ({
    state: 'degraded',
    thing: instanceThing(disk),
    labels: (disksByInstance.get(name) ?? []).map(({ labels }) => labels),
    value: disksByInstance.get(name)?.map(({ usedRatio }) => usedRatio),
    items: (disksByInstance.get(name) ?? []).map(({ mountOrDevice }) => mountOrDevice),
    name,
    plural: 'instances have a nearly full disk',
    text: `${name}'s disk (${disk.mountOrDevice}) is ${percent(disk.usedRatio)} full`,
  }));
}

export const resourceFaults: readonly FaultDefinition[] = [
  imagesNotUpdated,
  projectQuotaNear,
  snapshotOverdue,
  instanceDiskNearlyFull,
];
