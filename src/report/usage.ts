import { overlapMs, type Period } from '../archive/calendar.ts';
import { type Sums, sumNames, type UsageSums } from '../archive/usage-sums.ts';
import type { FactsView } from '../engine/insight.ts';
import { sum } from '../engine/lists.ts';
import { DAY_MS } from '../engine/units.ts';
import { isRunning } from '../model/cluster-view.ts';
import { instanceName } from '../model/instances/index-of-instances.ts';
import { listVolumes, volumesByInstance } from '../model/storage/volumes.ts';
import type { InstanceFacts } from '../sources/lxd/facts.ts';
import type { Records } from '../verdict/records.ts';

/** What an instance or a project has used. A value is undefined if it was never reported. */
export interface UsageRow {
  readonly project: string;
  /** Absent for a project. */
  readonly name?: string;
  readonly isDeleted?: boolean;
  readonly cpuHours: number | undefined;
  readonly meanMemoryBytes: number | undefined;
  /** The highest hourly mean. */
  readonly peakMemoryBytes: number | undefined;
  /** At the end of the period, with attached volumes. */
  readonly diskBytes: number | undefined;
  readonly readBytes: number | undefined;
  readonly writtenBytes: number | undefined;
  readonly receivedBytes: number | undefined;
  readonly sentBytes: number | undefined;
  /** The time that is left out. For a project, the longest of its instances. */
  readonly unreadMs: number;
}

export const groupings = ['instance', 'project'] as const;
export type Grouping = (typeof groupings)[number];

/** It ends at the latest now. */
export interface UsageTable extends Period {
  readonly by: Grouping;
  /** The time in which the cluster was not read. */
  readonly unreadMs: number;
  /** Whether some hours were stored without their exact totals. */
  readonly isEstimated: boolean;
  /** The most CPU hours first. */
  readonly rows: readonly UsageRow[];
}

type Sources = Pick<Records, 'archive' | 'lastKnown'>;

interface Question {
  readonly period: Period;
  readonly by: Grouping;
  /** Infinite for a result at once. */
  readonly valuesPerTurn?: number;
}

/** Undefined while a long period is being read. */
export function usageTableOf(
  records: Sources,
  { facts, nowMs }: { readonly facts: FactsView; readonly nowMs: number },
  { by, period, valuesPerTurn }: Question,
): UsageTable | undefined {
  const sums = records.archive.usage.read(period, nowMs, valuesPerTurn);
  if (!sums) return undefined;
  const elapsedMs = overlapMs(period, { fromMs: 0, toMs: nowMs });
  const unreadMs = Math.max(0, Math.round(elapsedMs - sums.readMs));
  const listed = new Map(records.lastKnown.instances?.items.map((instance) => [instanceName(instance), instance]));
  const isCurrent = period.toMs > nowMs;
  const ids = [...new Set([...sums.instances.keys(), ...(isCurrent ? listed.keys() : [])])];
  const disks = isCurrent ? currentDisks(facts) : storedDisks(records, facts, ids, period);
  const instances = ids.map((id): UsageRow => {
    const volumes = new Set([id, ...(volumesByInstance(facts).get(id) ?? []).map((volume) => volume.id)]);
    const isDeleted = listed.size > 0 && !listed.has(id);
    const diskBytes = sumKnown([...volumes].map((volume) => disks.get(volume)));
    return { ...toRow(id, sums, listed.get(id), unreadMs), isDeleted, diskBytes };
  });
  const rows = by === 'project' ? toProjects(instances, sums, disks) : instances;
  rows.sort((a, b) => (b.cpuHours ?? -1) - (a.cpuHours ?? -1));
  return { by, fromMs: period.fromMs, toMs: period.fromMs + elapsedMs, unreadMs, isEstimated: sums.isEstimated, rows };
}

const valueIn = (sums: Sums | undefined, name: (typeof sumNames)[number]): number | undefined => {
  const value = sums?.[sumNames.indexOf(name)];
  return Number.isNaN(value) ? undefined : value;
};

/** The mean over the time in which the instance was read, stopped or absent. */
export function meanOfInstance(all: UsageSums, id: string, name: (typeof sumNames)[number]): number | undefined {
  const sums = all.instances.get(id);
  const [amount, ms] = [valueIn(sums, name), all.readMs - (valueIn(sums, 'unreadMs') ?? 0)];
  return amount === undefined || ms <= 0 ? undefined : (1000 * amount) / ms;
}

function toRow(id: string, all: UsageSums, instance: InstanceFacts | undefined, unreadMs: number) {
  const sums = all.instances.get(id);
  // A running instance without values, such as a virtual machine without an agent, has not used nothing.
  const idle = instance && !isRunning(instance) && all.readMs > 0 ? 0 : undefined;
  const bytesOf = (value: number | undefined) => (value === undefined ? idle : Math.round(value));
  const [cpuSeconds, meanMemory] = [valueIn(sums, 'instanceCpu'), meanOfInstance(all, id, 'instanceMemory')];
  const slash = id.indexOf('/');
  return {
    project: id.slice(0, slash),
    name: id.slice(slash + 1),
    cpuHours: cpuSeconds === undefined ? idle : cpuSeconds / 3600,
    meanMemoryBytes: bytesOf(meanMemory),
    peakMemoryBytes: bytesOf(meanMemory && Math.max(meanMemory, valueIn(sums, 'peakMemory') ?? 0)),
    readBytes: bytesOf(valueIn(sums, 'instanceRead')),
    writtenBytes: bytesOf(valueIn(sums, 'instanceWrite')),
    receivedBytes: bytesOf(valueIn(sums, 'instanceReceive')),
    sentBytes: bytesOf(valueIn(sums, 'instanceSend')),
    unreadMs: unreadMs + Math.round(valueIn(sums, 'unreadMs') ?? 0),
  };
}

function sumKnown(values: readonly (number | undefined)[]): number | undefined {
  const known = values.filter((value) => value !== undefined);
  return known.length > 0 ? sum(known) : undefined;
}

/** By the id of the volume. */
type Disks = ReadonlyMap<string, number | undefined>;

const currentDisks = (facts: FactsView): Disks =>
  new Map(listVolumes(facts).map(({ id, usedBytes }) => [id, usedBytes]));

/** The means of the last day. The archive doesn't tell which volumes were attached then. */
function storedDisks({ archive }: Sources, facts: FactsView, instances: readonly string[], { toMs }: Period): Disks {
  const ids = [...new Set([...instances, ...listVolumes(facts).map(({ id }) => id)])];
  const means = archive.values.read(
    ids.map((id) => ['volumeUsed', id]),
    { fromMs: toMs - DAY_MS, stepMs: DAY_MS, steps: 1 },
  );
  return new Map(ids.map((id, index) => [id, means[index]?.mean && Math.round(means[index].mean)]));
}

/** Each volume counts once, for the project that owns it, also if it is not attached. */
function toProjects(instances: readonly UsageRow[], { peaks }: UsageSums, disks: Disks): UsageRow[] {
  const volumes = Map.groupBy(disks.keys(), (id) => id.slice(0, id.indexOf('/')));
  return [...Map.groupBy(instances, ({ project }) => project)].map(([project, rows]) => {
    const total = (key: keyof UsageRow & `${string}${'Bytes' | 'Hours'}`) => sumKnown(rows.map((row) => row[key]));
    const meanMemoryBytes = total('meanMemoryBytes');
    return {
      project,
      cpuHours: total('cpuHours'),
      meanMemoryBytes,
      peakMemoryBytes: meanMemoryBytes && Math.max(meanMemoryBytes, Math.round(peaks.get(project) ?? 0)),
      diskBytes: sumKnown((volumes.get(project) ?? []).map((id) => disks.get(id))),
      readBytes: total('readBytes'),
      writtenBytes: total('writtenBytes'),
      receivedBytes: total('receivedBytes'),
      sentBytes: total('sentBytes'),
      unreadMs: rows.reduce((longest, row) => Math.max(longest, row.unreadMs), 0),
    };
  });
}
