import { percent } from '../../engine/units.ts';
import { thingOf } from '../../model/things.ts';
import { lxdFacts } from '../../sources/lxd/facts.ts';
import { withSeveralServers } from '../applies.ts';
import { type CheckInput, forEachTarget } from '../check.ts';
import { defineFault, type FaultDefinition, mutedWithMember } from '../definition.ts';
import type { Fault } from '../finding.ts';
import { amountLimit, ratioLimit } from '../limit.ts';
import { heldAs, lxdOrIncus } from '../recordings.ts';
import { cluster, delay, promql, template } from '../template.ts';

const maxMemoryUsed = ratioLimit(0.95, 'Used memory of a host without caches, as a ratio.');

const memberMemoryFull = defineFault({
  name: 'MemberMemoryFull',
  action: 'Free memory on NAME',
  stableText: 'the memory of NAME is nearly full',
  inputs: ['host-resources'],
  limit: maxMemoryUsed,
  metrics: ['lxd_cluster_member_memory_used_bytes'],
  check: {
    part: 'members',
    find: forEachTarget(lxdFacts, ({ host }, { limits }) => {
      if (host?.memoryUsedBytes === undefined) return [];
      const { member, memoryTotalBytes, memoryUsedBytes } = host;
      const ratio = memoryUsedBytes / memoryTotalBytes;
      if (ratio <= limits.of(maxMemoryUsed)) return [];
      const text = `${member} has ${percent(ratio)} of its memory in use`;
      return [{ state: 'degraded', thing: thingOf('server', member), name: member, member, text, value: ratio }];
    }),
  },
  alert: {
    file: 'lxd',
    component: 'lxd',
    severity: 'warning',
    for: ['10m', 'an evacuation causes a peak'],
    thingLabels: ['member'],
    summary: '{{ $labels.member }} has {{ $value | humanizePercentage }} of its memory in use',
    description: template`
      At {{ $value | humanizePercentage }}, the kernel of {{ $labels.member }} will soon kill processes.
      Free memory there: lxc (or incus) list --all-projects -c nm shows how much each instance uses.
    `,
    dashboard: ['rackwatch-cluster', 'Memory by member'],
  },
});

/** At 5 s, the other members treat it as offline. */
const maxClockOffset = amountLimit(
  3,
  'Maximum offset of the clock of a member from the median of all members, in seconds.',
);

const memberClockOff = defineFault({
  name: 'MemberClockOff',
  action: 'Check the time server of NAME',
  stableText: 'the clock of NAME is off',
  applies: withSeveralServers,
  limit: maxClockOffset,
  metrics: ['lxd_cluster_member_clock_offset_seconds'],
  check: {
    part: 'members',
    needs: { source: lxdFacts, collectors: ['hosts'], subject: 'the state of the hosts' },
    find: findWrongClocks,
  },
  alert: {
    file: 'lxd',
    component: 'lxd',
    severity: 'warning',
    for: ['5m', 'a host contacts its time servers after a boot'],
    labels: mutedWithMember,
    thingLabels: ['member'],
    summary: 'The clock of {{ $labels.member }} is wrong by {{ $value | humanizeDuration }}',
    description: template`
      The clock of {{ $labels.member }} differs from the median of all members by {{ $value | humanizeDuration }}. At an
      offset of 5 s, the others treat it as offline, and its Ceph monitor leaves the quorum much earlier. chronyc
      tracking on the member shows whether it has a time server.
    `,
    dashboard: ['rackwatch-maintenance', 'Versions and clocks'],
  },
});

/** Compares each clock with the median of all members, because rackwatch's own clock can be wrong as well. */
export function findWrongClocks({ facts, limits }: CheckInput): readonly Fault[] {
  const clocks = facts.of(lxdFacts).flatMap(({ facts: { clock }, up }) => (up && clock ? [clock] : []));
  const sorted = clocks.map(({ offsetSeconds }) => offsetSeconds).toSorted((a, b) => a - b);
  const [low = 0, high = 0] = [sorted[Math.floor((sorted.length - 1) / 2)], sorted[Math.floor(sorted.length / 2)]];
  return clocks.flatMap(({ member, offsetSeconds }): Fault[] => {
    const deviation = Math.abs(offsetSeconds - (low + high) / 2);
    if (deviation <= limits.of(maxClockOffset)) return [];
    const text = `the clock of ${member} is ${Math.round(deviation)} s off`;
    return [{ state: 'degraded', thing: thingOf('server', member), name: member, member, text, value: deviation }];
  });
}

const maxVersions = amountLimit(1, 'Maximum number of different sets of versions among the members.');

const memberSoftwareInfo = heldAs('member_software_info', lxdOrIncus('cluster_member_software_info'));

const memberArchitecture = heldAs(
  'member_architecture',
  promql`max without (failure_domain) (${lxdOrIncus('cluster_member_info')})`,
);

const memberVersionsDiffer = defineFault({
  name: 'MemberVersionsDiffer',
  applies: withSeveralServers,
  limit: maxVersions,
  alert: {
    file: 'lxd',
    component: 'lxd',
    severity: 'info',
    comment: [
      'Only compares members with the same architecture, because others have other kernels. Uses one architecture',
      'per member, because two rackwatch replicas may report different labels. Aggregated over members, to count',
      'the different versions.',
    ],
    expr: promql`
      max by (${cluster}) (count by (${cluster}, architecture) (count by (${cluster}, architecture, version, kernel, os) (
      ${memberSoftwareInfo}
      * on (${cluster}, member) group_left (architecture) topk by (${cluster}, member) (1, ${memberArchitecture})
      or ignoring (architecture) ${memberSoftwareInfo}
      ))) > ${maxVersions}
    `,
    for: ['2d', 'an upgrade with its reboots takes less time'],
    summary: 'The members have {{ $value }} different sets of versions',
    description: template`
      Members have had different versions of the server, the kernel or the operating system for ${delay}. One of them
      was not upgraded, or not rebooted afterwards. The table of versions on the dashboard about maintenance shows
      which.
    `,
    dashboard: ['rackwatch-maintenance', 'Versions and clocks'],
  },
});

export const hostFaults: readonly FaultDefinition[] = [memberMemoryFull, memberClockOff, memberVersionsDiffer];
