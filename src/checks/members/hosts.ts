import type { FactsView } from '../../engine/insight.ts';
import { gibibytes, percent } from '../../engine/units.ts';
import { instanceName } from '../../model/instances/index-of-instances.ts';
import { type HostMemory, hostMemories, memoryNeeds, usesMemory } from '../../model/members/host-memory.ts';
import { currentNodeFacts, hasNodeExporter } from '../../model/members/hosts.ts';
import { thingOf } from '../../model/things.ts';
import { lxdFacts } from '../../sources/lxd/facts.ts';
import { withSeveralServers } from '../framework/applies.ts';
import type { CheckContext, CheckInput } from '../framework/check.ts';
import { defineFault, type FaultDefinition, mutedWithMember } from '../framework/definition.ts';
import { enumerate, type Fault } from '../framework/finding.ts';
import { amountLimit, ratioLimit } from '../framework/limit.ts';
import { groupSeries, type Measured, measuredCheck } from '../framework/measured.ts';
import { unreadIf } from '../framework/missing-input.ts';

const maxMemoryUsed = ratioLimit(0.95, 'Used memory of a host without caches, as a ratio.');

const memberMemoryFull = defineFault({
  name: 'MemberMemoryFull',
  action: 'Free memory on NAME',
  stableText: 'the memory of NAME is nearly full',
  inputs: ['host-memory'],
  limit: maxMemoryUsed,
  collectors: ['hosts'],
  check: {
    part: 'members',
    lacksInput: unreadIf(({ name }, input) => mayStillBeFull(name, input)),
    find: findFullMemory,
  },
  alert: {
    group: 'lxd',
    component: 'lxd',
    severity: 'warning',
    for: ['10m', 'an evacuation causes a peak'],
    thingLabels: ['member'],
    dashboard: ['rackwatch-cluster', 'Memory by member'],
  },
});

const usedRatioOf = ({ totalBytes, usedBytes = 0 }: HostMemory): number => usedBytes / totalBytes;

function findFullMemory({ facts, limits }: CheckInput): readonly Fault[] {
  return [...hostMemories(facts).values()]
    .filter((memory) => !memory.isUpperBound && usedRatioOf(memory) > limits.of(maxMemoryUsed))
    .map((memory) => ({
      state: 'degraded',
      thing: thingOf('server', memory.member),
      name: memory.member,
      member: memory.member,
      text: `${memory.member} has ${percent(usedRatioOf(memory))} of its memory in use`,
      value: usedRatioOf(memory),
      ...describeLargestInstances(facts, memory.member),
    }));
}

/** While node_exporter reports no memory, the value of the server refutes a finding only if it is below the limit. */
function mayStillBeFull(member: string, { facts, limits }: CheckInput): boolean {
  if (!hasNodeExporter(facts, member) || currentNodeFacts(facts, member).hostMemory) return false;
  const memory = hostMemories(facts).get(member);
  return memory?.usedBytes === undefined || usedRatioOf(memory) > limits.of(maxMemoryUsed);
}

const MAX_NAMED_INSTANCES = 3;

function describeLargestInstances(facts: FactsView, member: string): Pick<Fault, 'hint' | 'details'> {
  const largest = [...memoryNeeds(facts)]
    .filter(([instance]) => instance.member === member && usesMemory(instance))
    .map(([instance, need]) => ({ ...need, name: instanceName(instance) }))
    .sort((a, b) => b.bytes - a.bytes)
    .slice(0, MAX_NAMED_INSTANCES);
  if (largest.length === 0) return {};
  // The hint becomes a label, which must not change whenever two instances swap places.
  const names = largest.map(({ name }) => name).sort();
  return {
    hint: `Its largest ${names.length === 1 ? 'instance is' : 'instances are'} ${enumerate(names)}`,
    details: largest.map(({ bytes, isExact, name }) => `${name}: ${isExact ? '' : 'up to '}${gibibytes(bytes)}`),
  };
}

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
    group: 'lxd',
    component: 'lxd',
    severity: 'warning',
    for: ['5m', 'a host contacts its time servers after a boot'],
    labels: mutedWithMember,
    thingLabels: ['member'],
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

type SoftwareLabel = 'member' | 'architecture' | 'version' | 'kernel' | 'os';

/** Only compares members with the same architecture, because others have other kernels. */
function findDifferentVersions(series: readonly Measured<SoftwareLabel>[], { limits }: CheckContext): readonly Fault[] {
  const members = series.filter(({ metric }) => metric === 'lxd_cluster_member_info');
  const architectures = new Map(members.map(({ labels }) => [labels.member, labels.architecture]));
  const software = series.filter(({ metric }) => metric === 'lxd_cluster_member_software_info');
  const comparable = [...Map.groupBy(software, ({ labels }) => architectures.get(labels.member)).values()];
  const count = Math.max(0, ...comparable.map((group) => groupSeries(group, 'version', 'kernel', 'os').length));
  if (count <= limits.of(maxVersions)) return [];
  return [
    {
      state: 'info',
      thing: thingOf('program', 'versions'),
      name: 'versions',
      value: count,
      text: `the members have ${count} different sets of versions`,
      details: software.map(({ labels: { kernel, member, os, version } }) => `${member}: ${version}, ${kernel}, ${os}`),
    },
  ];
}

const memberVersionsDiffer = defineFault({
  name: 'MemberVersionsDiffer',
  action: 'Upgrade and reboot the members with older versions',
  stableText: 'the members have different versions',
  applies: withSeveralServers,
  limit: maxVersions,
  metrics: ['lxd_cluster_member_software_info', 'lxd_cluster_member_info'],
  check: measuredCheck({
    part: 'members',
    source: lxdFacts,
    metrics: ['lxd_cluster_member_software_info', 'lxd_cluster_member_info'],
    labels: ['member', 'architecture', 'version', 'kernel', 'os'],
    find: findDifferentVersions,
  }),
  alert: {
    group: 'lxd',
    component: 'lxd',
    severity: 'info',
    for: ['2d', 'an upgrade with its reboots takes less time'],
    thingLabels: [],
    dashboard: ['rackwatch-maintenance', 'Versions and clocks'],
  },
});

export const hostFaults: readonly FaultDefinition[] = [memberMemoryFull, memberClockOff, memberVersionsDiffer];
