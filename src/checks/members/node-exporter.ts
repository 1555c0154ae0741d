import { thingOf } from '../../model/things.ts';
import { type LxdFacts, lxdFacts } from '../../sources/lxd/facts.ts';
import { withZfs } from '../applies.ts';
import { type CheckInput, type Find, forEachTarget } from '../check.ts';
import { defineFault, type FaultDefinition } from '../definition.ts';
import type { Fault } from '../finding.ts';
import { amountLimit, ratioLimit } from '../limit.ts';
import { oneOf } from '../pattern.ts';
import { heldPerInstance } from '../recordings.ts';
import { delay, promql, template } from '../template.ts';
import { percent } from '../units.ts';

/** Only for servers that relay node_exporter, as IncusOS does. The alerts also work if Prometheus scrapes one. */
const forEachHost = (find: (host: LxdFacts['hostStorage'], input: CheckInput) => readonly Fault[]): Find =>
  forEachTarget(lxdFacts, ({ hostStorage }, input) => (hostStorage ? find(hostStorage, input) : []));

const maxDiskUsed = ratioLimit(0.9, 'Used space of a file system of a host, as a ratio.');

/** File systems of the operating system and of Ceph's monitors. */
const systemMountpoints = oneOf('/', '/var(/log|/lib|/lib/ceph)?');

const hostDiskUsed = heldPerInstance(
  'host:node_filesystem_used:ratio',
  promql`max without (replica, job) (1 - node_filesystem_avail_bytes{mountpoint=~"${systemMountpoints}", fstype!="tmpfs"} / (node_filesystem_size_bytes > 0))`,
);

const hostDiskNearlyFull = defineFault({
  name: 'HostDiskNearlyFull',
  action: 'Make room on NAME',
  stableText: 'NAME is nearly full',
  subject: 'full system disks',
  inputs: ['node-exporter', 'node-filesystem'],
  limit: maxDiskUsed,
  check: {
    part: 'members',
    find: forEachHost(({ filesystems, member }, { limits }) =>
      filesystems
        .filter(
          ({ fstype, mountpoint, usedRatio }) =>
            systemMountpoints.matches(mountpoint) && fstype !== 'tmpfs' && usedRatio > limits.of(maxDiskUsed),
        )
        .map(({ mountpoint, usedRatio }) => ({
          state: 'degraded',
          thing: thingOf('disk', member, mountpoint),
          name: `${mountpoint} of ${member}`,
          member,
          labels: { mountpoint },
          text: `the system disk of ${member} is ${percent(usedRatio)} full (${mountpoint})`,
        })),
    ),
  },
  alert: {
    file: 'hosts',
    component: 'lxd',
    severity: 'warning',
    comment: [
      "File systems of the operating system and of Ceph's monitors. Instances have their own disks and alerts.",
    ],
    expr: promql`${hostDiskUsed} > ${maxDiskUsed}`,
    for: ['5m', 'unpacking a package temporarily needs space'],
    thingLabels: ['member', 'mountpoint'],
    summary:
      '{{ $labels.mountpoint }} of {{ or $labels.member $labels.instance }} is {{ $value | humanizePercentage }} full',
    description: template`
      {{ $labels.mountpoint }} on {{ or $labels.member $labels.instance }} is {{ $value | humanizePercentage }} full.
      When it is full, the log, the database of LXD and upgrades stop. Ceph's monitor stops at 95 %. du -xh -d2
      {{ $labels.mountpoint }} shows the large directories.
    `,
    dashboard: ['rackwatch-server', 'File systems'],
  },
});

const unsynchronisedError = amountLimit(
  16,
  'Maximum error of the kernel clock at which it counts as not synchronised, in seconds.',
);

const timexSyncStatus = heldPerInstance(
  'host:node_timex_sync_status:newest',
  'max without (replica, job) (node_timex_sync_status)',
);

const timexMaxerrorSeconds = heldPerInstance(
  'host:node_timex_maxerror_seconds:newest',
  'max without (replica, job) (node_timex_maxerror_seconds)',
);

const hostClockFree = defineFault({
  name: 'HostClockFree',
  subject: 'unsynchronised clocks',
  inputs: ['node-exporter'],
  limit: unsynchronisedError,
  alert: {
    file: 'hosts',
    component: 'lxd',
    severity: 'warning',
    comment: [
      "Without `rtcsync`, chrony does not set the kernel's sync status, so the rule also checks the maximum error.",
      'That reaches 16 s, the limit of the kernel, only if nothing adjusts the clock.',
    ],
    expr: promql`${timexSyncStatus} == 0 unless ${timexMaxerrorSeconds} < ${unsynchronisedError}`,
    for: ['15m', 'after a boot, synchronisation takes some time'],
    summary: 'The clock of {{ or $labels.member $labels.instance }} is not synchronised',
    description: template`
      The kernel of {{ or $labels.member $labels.instance }} has reported for ${delay} that its clock is not
      synchronised. It drifts by up to some seconds a day, and Ceph's monitors tolerate 0.05 s. chronyc sources on the
      member shows which time servers respond.
    `,
    dashboard: ['rackwatch-server', 'NTP sync', 92003],
  },
});

const mdDisksMissing = heldPerInstance(
  'host:node_md_disks:missing',
  'max without (replica, job) (node_md_disks_required - ignoring (state) node_md_disks{state="active"})',
);

const hostArrayDegraded = defineFault({
  name: 'HostArrayDegraded',
  subject: 'degraded RAID arrays',
  inputs: ['node-exporter'],
  alert: {
    file: 'hosts',
    component: 'hardware',
    severity: 'warning',
    expr: promql`${mdDisksMissing} > 0`,
    for: ['5m', 'ignores a disk that returns after a reset'],
    summary: '{{ $labels.device }} of {{ or $labels.member $labels.instance }} lacks {{ $value }} of its disks',
    description: template`
      The array {{ $labels.device }} on {{ or $labels.member $labels.instance }} lacks {{ $value }} of its disks, and
      may not survive the loss of another one. /proc/mdstat shows the missing disk, and whether the array is being
      rebuilt.
    `,
    dashboard: ['rackwatch-server', 'Software RAID'],
  },
});

const zpoolNotOnline = heldPerInstance(
  'host:node_zfs_zpool_state:not_online',
  'max without (replica, job, state) (node_zfs_zpool_state{state!="online"})',
);

const hostZfsPoolUnhealthy = defineFault({
  name: 'HostZfsPoolUnhealthy',
  action: 'Replace the failed disk of the ZFS pool(s) NAME',
  subject: 'the health of ZFS pools',
  applies: withZfs,
  inputs: ['node-exporter', 'node-zfs'],
  check: {
    part: 'members',
    find: forEachHost(({ member, zpools }) =>
      zpools
        .filter(({ state }) => state !== 'online')
        .map(({ name, state }) => ({
          // A degraded pool has lost a disk, and still serves all data.
          state: state === 'degraded' ? 'degraded' : 'broken',
          thing: thingOf('disk', member, 'zpool', name),
          name: `${name} of ${member}`,
          member,
          labels: { zpool: name },
          text: `the ZFS pool ${name} of ${member} is ${state === 'unavail' ? 'unavailable' : state}`,
        })),
    ),
  },
  alert: {
    file: 'hosts',
    component: 'hardware',
    severity: 'warning',
    comment: ['Aggregated over the states, so that a pool that gets worse remains one alert.'],
    expr: promql`${zpoolNotOnline} == 1`,
    for: ['5m', 'ignores a disk that returns after a reset'],
    thingLabels: ['member', 'zpool'],
    summary: 'The ZFS pool {{ $labels.zpool }} of {{ or $labels.member $labels.instance }} is not online',
    description: template`
      The pool has lost a disk, and may not survive the loss of another one, or it serves no data at all. zpool status
      {{ $labels.zpool }} shows the disks.
    `,
    dashboard: ['rackwatch-server', 'ZFS pools'],
  },
});

export const nodeExporterFaults: readonly FaultDefinition[] = [
  hostZfsPoolUnhealthy,
  hostDiskNearlyFull,
  hostClockFree,
  hostArrayDegraded,
];
