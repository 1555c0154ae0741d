import type { TargetFacts } from '../../engine/insight.ts';
import { percent } from '../../engine/units.ts';
import {
  answeringNodes,
  blockedDatabaseDisks,
  filesystemThing,
  isSystemDisk,
  sharesSpace,
  wasWritable,
} from '../../model/members/hosts.ts';
import type { FilesystemFacts, NodeFacts } from '../../sources/node/facts.ts';
import type { CheckInput, Find } from '../framework/check.ts';
import { defineFault, type FaultDefinition } from '../framework/definition.ts';
import type { Fault } from '../framework/finding.ts';
import { ratioLimit } from '../framework/limit.ts';

/** Completes a sentence about a system disk that is or was writable. Undefined without a fault. */
type Describe = (disk: FilesystemFacts, input: CheckInput) => string | undefined;

const forEachSystemDisk =
  (describe: Describe): Find =>
  (input) =>
    answeringNodes(input.facts).flatMap((node) => findOnHost(node, describe, input));

/** Reports the first mount point of the disks that share their space, such as subvolumes of btrfs. */
function findOnHost(node: TargetFacts<NodeFacts>, describe: Describe, input: CheckInput): readonly Fault[] {
  const { facts, target: member } = node;
  const disks = (facts.hostFilesystems ?? []).filter(
    (disk) => isSystemDisk(disk) && wasWritable(node, disk, input.hasSeen),
  );
  const reported: FilesystemFacts[] = [];
  const faults: Fault[] = [];
  for (const disk of disks.sort((a, b) => (a.mountpoint < b.mountpoint ? -1 : 1))) {
    const predicate = describe(disk, input);
    if (!predicate || reported.some((other) => sharesSpace(disk, other))) continue;
    reported.push(disk);
    faults.push(createFault(input, member, disk.mountpoint, predicate));
  }
  return faults;
}

function createFault({ facts }: CheckInput, member: string, mountpoint: string, predicate: string): Fault {
  const thing = filesystemThing(member, mountpoint);
  const title = `${member}'s system disk (${mountpoint})`;
  return {
    state: 'degraded',
    thing,
    name: `${mountpoint} of ${member}`,
    title,
    member,
    labels: { mountpoint },
    text: `${title} ${predicate}`,
    isEarlyWarning: true,
    blocksDatabase: blockedDatabaseDisks(facts, member).includes(thing.id),
  };
}

const maxDiskUsed = ratioLimit(0.9, 'Used space or inodes of a file system of a host, as a ratio.');

const hostDiskNearlyFull = defineFault({
  name: 'HostDiskNearlyFull',
  action: 'Make room on NAME',
  stableText: 'NAME is nearly full',
  subject: 'full system disks',
  inputs: ['node-exporter', 'node-filesystem', 'zpool-space'],
  limit: maxDiskUsed,
  check: {
    part: 'members',
    find: forEachSystemDisk(({ availableBytes, freeInodes, inodes, sizeBytes }, { limits }) => {
      const usedRatio = 1 - availableBytes / sizeBytes;
      if (usedRatio > limits.of(maxDiskUsed)) return `is ${percent(usedRatio)} full`;
      const inodeRatio = inodes === 0 ? 0 : 1 - freeInodes / inodes;
      return inodeRatio > limits.of(maxDiskUsed) ? `has used ${percent(inodeRatio)} of its inodes` : undefined;
    }),
  },
  alert: {
    group: 'hosts',
    component: 'lxd',
    severity: 'warning',
    for: ['5m', 'unpacking a package temporarily needs space'],
    thingLabels: ['member', 'mountpoint'],
    otherLabels: ['check', 'thing', 'name'],
    dashboard: ['rackwatch-server', 'File systems'],
  },
});

const hostDiskReadOnly = defineFault({
  name: 'HostDiskReadOnly',
  action: 'Check and repair NAME',
  subject: 'read-only system disks',
  inputs: ['node-exporter', 'node-filesystem', 'node-read-only'],
  check: {
    part: 'members',
    find: forEachSystemDisk(({ isReadOnly }) => (isReadOnly ? 'has become read-only' : undefined)),
  },
  alert: {
    group: 'hosts',
    component: 'hardware',
    severity: 'critical',
    for: ['5m', 'a shutdown also remounts the disks'],
    dashboard: ['rackwatch-server', 'Faults'],
  },
});

export const systemDiskFaults: readonly FaultDefinition[] = [hostDiskNearlyFull, hostDiskReadOnly];
