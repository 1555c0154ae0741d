import { answeringNodes, arrayThing, zpoolThing } from '../../model/members/hosts.ts';
import type { NodeFacts } from '../../sources/node/facts.ts';
import { withZfs } from '../framework/applies.ts';
import type { Find } from '../framework/check.ts';
import { defineFault, type FaultDefinition } from '../framework/definition.ts';
import type { Fault } from '../framework/finding.ts';
import { amountLimit } from '../framework/limit.ts';
import { heldPerInstance } from '../framework/recordings.ts';
import { delay, promql, template } from '../framework/template.ts';
import { hostCpuSaturated } from './cpu.ts';

const forEachHost =
  (find: (host: Partial<NodeFacts>, member: string) => readonly Fault[]): Find =>
  ({ facts }) =>
    answeringNodes(facts).flatMap((node) => find(node.facts, node.target));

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
      synchronised. It drifts by up to some seconds a day. chronyc sources on that server
      shows which time servers respond.
    `,
    dashboard: ['rackwatch-server', 'NTP sync'],
  },
});

const mdDisksMissing = heldPerInstance(
  'host:node_md_disks:missing',
  'max without (replica, job) (node_md_disks_required - ignoring (state) node_md_disks{state="active"})',
);

const MAX_LOST_DISKS = 8;

const hostArrayDegraded = defineFault({
  name: 'HostArrayDegraded',
  action: 'Replace the failed disk of the RAID array(s) NAME',
  stableText: 'the RAID array NAME is degraded',
  subject: 'degraded RAID arrays',
  inputs: ['node-exporter'],
  check: {
    part: 'members',
    find: forEachHost(({ arrays = [] }, member) =>
      arrays
        .filter(({ active, required }) => active < required)
        .map(({ active, device, required }) => ({
          state: 'degraded',
          thing: arrayThing(member, device),
          name: `${device} of ${member}`,
          member,
          labels: { device },
          // An acceptance does not cover the loss of another disk.
          items: Array.from({ length: Math.min(required - active, MAX_LOST_DISKS) }, (_, index) => `disk ${index + 1}`),
          text: `the RAID array ${device} of ${member} lacks ${required - active} of its ${required} disks`,
        })),
    ),
  },
  alert: {
    file: 'hosts',
    component: 'hardware',
    severity: 'warning',
    expr: promql`${mdDisksMissing} > 0`,
    for: ['5m', 'ignores a disk that returns after a reset'],
    thingLabels: ['member', 'device'],
    otherLabels: ['check', 'thing', 'name'],
    summary:
      "{{ or $labels.member $labels.instance }}'s RAID array {{ $labels.device }} {{ if $labels.check }}is degraded{{ else }}lacks {{ $value }} of its disks{{ end }}",
    description: template`
      This RAID array may not survive the loss of another disk. /proc/mdstat shows the missing disk, and whether the
      array is being rebuilt.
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
    find: forEachHost(({ zpools = [] }, member) =>
      zpools
        .filter(({ state }) => state !== 'online')
        .map(({ name, state }) => ({
          // A degraded pool has lost a disk, and still serves all data.
          state: state === 'degraded' ? 'degraded' : 'broken',
          thing: zpoolThing(member, name),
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
    otherLabels: ['check', 'thing', 'name'],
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
  hostClockFree,
  hostArrayDegraded,
  hostCpuSaturated,
];
