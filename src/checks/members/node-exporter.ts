import { answeringNodes, arrayThing, zpoolThing } from '../../model/members/hosts.ts';
import { thingOf } from '../../model/things.ts';
import type { NodeFacts } from '../../sources/node/facts.ts';
import { withZfs } from '../framework/applies.ts';
import type { Find } from '../framework/check.ts';
import { defineFault, type FaultDefinition } from '../framework/definition.ts';
import { untilItsAlert } from '../framework/delay-rules.ts';
import type { Fault } from '../framework/finding.ts';
import { amountLimit } from '../framework/limit.ts';
import { hostCpuSaturated } from './cpu.ts';

const forEachHost =
  (find: (host: Partial<NodeFacts>, member: string) => readonly Fault[]): Find =>
  ({ facts }) =>
    answeringNodes(facts).flatMap((node) => find(node.facts, node.target));

const unsynchronisedError = amountLimit(
  16,
  'Maximum error of the kernel clock at which it counts as not synchronised, in seconds.',
);

const hostClockFree = defineFault({
  name: 'HostClockFree',
  action: 'Check the time servers of NAME',
  subject: 'unsynchronised clocks',
  inputs: ['node-exporter'],
  limit: unsynchronisedError,
  delays: [untilItsAlert],
  check: {
    part: 'members',
    find: ({ facts, limits }) =>
      answeringNodes(facts).flatMap(({ facts: { hostClock }, target: member }): Fault | [] => {
        // Without `rtcsync`, chrony does not set the status. The error only reaches its limit if nothing adjusts the clock.
        if (!hostClock || hostClock.isSynchronised || hostClock.maxErrorSeconds < limits.of(unsynchronisedError))
          return [];
        const text = `the clock of ${member} is not synchronised`;
        return { state: 'degraded', thing: thingOf('server', member), name: member, member, text };
      }),
  },
  alert: {
    group: 'hosts',
    component: 'lxd',
    severity: 'warning',
    for: ['15m', 'after a boot, synchronisation takes some time'],
    thingLabels: ['member'],
    dashboard: ['rackwatch-server', 'NTP sync'],
  },
});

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
    group: 'hosts',
    component: 'hardware',
    severity: 'warning',
    for: ['5m', 'ignores a disk that returns after a reset'],
    thingLabels: ['member', 'device'],
    otherLabels: ['check', 'thing', 'name'],
    dashboard: ['rackwatch-server', 'Software RAID'],
  },
});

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
    group: 'hosts',
    component: 'hardware',
    severity: 'warning',
    for: ['5m', 'ignores a disk that returns after a reset'],
    thingLabels: ['member', 'zpool'],
    otherLabels: ['check', 'thing', 'name'],
    dashboard: ['rackwatch-server', 'ZFS pools'],
  },
});

export const nodeExporterFaults: readonly FaultDefinition[] = [
  hostZfsPoolUnhealthy,
  hostClockFree,
  hostArrayDegraded,
  hostCpuSaturated,
];
