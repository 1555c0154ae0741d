import { addDays, coveredMs, lastDays, type Period } from '../archive/calendar.ts';
import { keyOfSubject, MONITORING, type Subject, sumTimes, type Times, type UptimeByDay } from '../archive/uptime.ts';
import { hasLoneProject } from '../checks/framework/lone-project.ts';
import { listProbeTitles } from '../checks/probes/titles.ts';
import { DAY_MS } from '../engine/units.ts';
import { listDrives } from '../model/hardware/drives/drives.ts';
import { instanceName, knownInstances } from '../model/instances/index-of-instances.ts';
import { type InstanceCopies, listCopies } from '../model/instances/upkeep.ts';
import { listVolumes } from '../model/storage/volumes.ts';
import { WHOLE } from '../usage/measures.ts';
import type { Archive } from '../verdict/history/archive.ts';
import { addDowntime, downtimeOf } from '../verdict/history/downtime.ts';
import { type LogEntry, outagesOf } from '../verdict/history/log-entry.ts';
import { isLostInstance } from '../verdict/incidents/states/availability.ts';
import { isFine } from '../verdict/incidents/states/looks.ts';
import type { LatestResult, Records } from '../verdict/records.ts';
import { describeUnreadLayers } from '../verdict/text/headline.ts';
import { type Expiry, listExpiries } from './expiries.ts';
import { addGrowth, listOutlooks, listSpaces, type Outlook, type Space, type WithGrowth } from './spaces.ts';
import { listTasks, type Task } from './todo.ts';
import { type UsageRow, usageTableOf } from './usage.ts';
import type { Week } from './weeks.ts';
import { inWordsOf, titleOfSubject } from './words.ts';

export interface ReportedIncident extends Omit<LogEntry, 'causeKeys' | 'isYoung' | 'size' | 'wasServerDown'> {
  /** How long it was an outage within the period. Absent if it was none. */
  readonly outageMs: number | undefined;
}

export interface ReportedUptime extends Subject {
  readonly title: string;
  readonly times: Times;
  readonly noDataMs: number;
  readonly outageCount: number;
  /** True for an instance that the cluster no longer lists. */
  readonly isDeleted: boolean;
}

/** What is compared with the week before. */
interface Totals {
  readonly instances: Times;
  readonly probes: Times;
}

/** What happened in a period, and what is to do at `atMs`. */
export interface Report extends Period {
  /** Absent for the last seven days. */
  readonly week: Week | undefined;
  readonly atMs: number;
  readonly probeTitles: ReadonlyMap<string, string>;
  /** Whether its words omit the project `default`. */
  readonly hasLoneProject: boolean;
  readonly monitored: readonly Period[];
  readonly monitoredMs: number;
  /** Time with at least one outage. */
  readonly outageMs: number;
  readonly todo: readonly Task[];
  /** A target has not been read yet, or a fault waits for its confirmation. */
  readonly mayHaveMoreTodo: boolean;
  /** A clause about the layers that the report cannot cover. */
  readonly unreadLayers: string | undefined;
  /** The oldest first. */
  readonly incidents: readonly ReportedIncident[];
  readonly totals: Totals;
  readonly totalsBefore: Totals;
  /** Of the time in which all servers have reported their power. */
  readonly energy: { readonly wattHours: number; readonly measuredMs: number } | undefined;
  /** The three instances with the most CPU hours. */
  readonly largestUsers: readonly UsageRow[];
  /** The worst first. */
  readonly uptime: readonly ReportedUptime[];
  /** The first to be full comes first. */
  readonly filling: readonly WithGrowth<Outlook>[];
  /** Numbers of the other pools and volumes with a size. */
  readonly notFilling: { readonly steady: number; readonly tooNew: number };
  readonly largestVolumes: readonly WithGrowth<Space>[];
  /** Of the running instances, the most urgent first. */
  readonly copies: readonly InstanceCopies[];
  /** Number of instances that `copies` lacks because they are down. */
  readonly downCount: number;
  readonly certificates: readonly Expiry[];
  /** Numbers of physical disks. */
  readonly disks: { readonly healthy: number; readonly faulty: number; readonly unknown: number };
}

const MAX_VOLUMES = 8;

type Sources = Pick<Records, 'archive' | 'entries' | 'lastKnown' | 'usage'>;

/** All weeks of the archive fit. */
const MAX_REPORTS = 64;

const cache = new WeakMap<LatestResult, { readonly present: Present; readonly reports: Map<string, Report> }>();

/** Reads the archive and the result, and nothing else. All readers of a result and a week get the same report. */
export function reportOf(records: Sources, result: LatestResult, week?: Week): Report {
  const shared = cache.get(result) ?? { present: readPresent(records, result), reports: new Map<string, Report>() };
  cache.set(result, shared);
  const id = week?.id ?? '';
  const report = shared.reports.get(id) ?? createReport(records, result, shared.present, week);
  if (shared.reports.size < MAX_REPORTS) shared.reports.set(id, report);
  return report;
}

function createReport(records: Sources, { input }: LatestResult, present: Present, week: Week | undefined): Report {
  const { fromMs, toMs } = week ?? lastDays(7, present.atMs);
  const elapsed = { fromMs, toMs: Math.min(toMs, present.atMs + 1) };
  const question = { period: { fromMs, toMs }, by: 'instance', valuesPerTurn: Number.POSITIVE_INFINITY } as const;
  const users = usageTableOf(records, input, question)?.rows.filter(({ cpuHours }) => cpuHours) ?? [];
  return {
    ...present,
    largestUsers: users.slice(0, 3),
    ...{ week, fromMs, toMs },
    ...readPast(records, { fromMs, toMs }, present),
    filling: addGrowth(records.archive, present.filling, elapsed),
    largestVolumes: addGrowth(records.archive, present.largestVolumes, elapsed),
  };
}

type Present = ReturnType<typeof readPresent>;

/** The part that is the same for all weeks. It has the forecasts, which take the most time. */
function readPresent({ archive, usage }: Sources, result: LatestResult) {
  const { facts, nowMs } = result.input;
  const outlooks = listOutlooks(archive, listSpaces(facts, usage), nowMs);
  const others = outlooks.filter(({ forecast }) => !forecast);
  const tooNew = others.filter(({ hasEnoughHistory }) => !hasEnoughHistory).length;
  const [copies, certificates] = [listCopies(facts, nowMs), listExpiries(result)];
  const looks = listDrives(facts).map(({ thing }) => result.states.of(thing));
  const [healthy, unknown] = [looks.filter(isFine).length, looks.filter((look) => look === 'unknown').length];
  const counted = copies.filter(({ isOverdue, isRunning }) => isRunning || isOverdue);
  const countedIds = new Set(counted.map(({ id }) => id));
  return {
    atMs: nowMs,
    instanceNames: new Set(knownInstances(facts)?.map(instanceName)),
    probeTitles: listProbeTitles(result.input),
    hasLoneProject: hasLoneProject(result.input),
    todo: listTasks(result, { outlooks, certificates }),
    mayHaveMoreTodo: result.findings.some(({ awaitsFirstRead, isUnconfirmed }) => awaitsFirstRead || isUnconfirmed),
    unreadLayers: describeUnreadLayers(result.input.layers),
    filling: outlooks.filter(({ forecast }) => forecast),
    notFilling: { steady: others.length - tooNew, tooNew },
    largestVolumes: listVolumes(facts).slice(0, MAX_VOLUMES),
    downCount: result.verdict.availability.filter((one) => isLostInstance(one) && !countedIds.has(one.name)).length,
    copies: counted.sort(
      (a, b) => Number(b.isOverdue) - Number(a.isOverdue) || (a.lastSnapshotMs ?? 0) - (b.lastSnapshotMs ?? 0),
    ),
    certificates,
    disks: { healthy, faulty: looks.length - healthy - unknown, unknown },
  };
}

export const hasRecentSnapshot = ({ isOverdue, lastSnapshotMs = 0 }: InstanceCopies, nowMs: number): boolean =>
  !isOverdue && nowMs - lastSnapshotMs <= 7 * DAY_MS;

function readPast(records: Sources, period: Period, present: Present) {
  const { archive } = records;
  const nowMs = present.atMs;
  const before = { fromMs: addDays(period.fromMs, -7), toMs: period.fromMs };
  const uptimeOf = (days: Period, all: readonly LogEntry[]) => addDowntime(archive.uptime.read(days), all);
  const entries = records.entries(period);
  const uptime = uptimeOf(period, entries);
  const isWithin = ({ fromMs, toMs }: Period) => fromMs < period.toMs && toMs >= period.fromMs;
  const incidents = entries
    .toReversed()
    .map(({ causeKeys, isYoung, size, wasServerDown, ...entry }): ReportedIncident => {
      const [outages, affected] = [outagesOf(entry, nowMs).filter(isWithin), entry.affected?.filter(isWithin)];
      return { ...entry, outages, affected, outageMs: outages.length > 0 ? coveredMs(outages, period) : undefined };
    });
  return {
    monitored: uptime.monitored,
    // After a step back of the clock, some time is recorded twice.
    monitoredMs: Math.min(
      uptime.of(MONITORING).up,
      coveredMs(uptime.monitored, { ...period, toMs: Math.min(period.toMs, nowMs) }),
    ),
    outageMs: coveredMs(
      incidents.flatMap(({ outages = [] }) => outages),
      period,
    ),
    incidents,
    uptime: listUptime(uptime, incidents, present),
    totals: totalsOf(uptime),
    totalsBefore: totalsOf(uptimeOf(before, records.entries(before))),
    energy: energyOf(archive, period),
  };
}

function listUptime(
  uptime: UptimeByDay,
  entries: readonly ReportedIncident[],
  present: Present,
): readonly ReportedUptime[] {
  const losses = entries.flatMap(({ affected = [], outages }) =>
    affected.filter((loss) => downtimeOf(loss, outages).length > 0),
  );
  const outages = Map.groupBy(
    losses.flatMap(({ kind, names }) => names.map((name) => ({ kind, name }))),
    keyOfSubject,
  );
  return uptime.subjects
    .map((subject) => ({
      ...subject,
      times: uptime.of(subject),
      noDataMs: uptime.noDataMs(subject, present.atMs),
      title: inWordsOf(present, titleOfSubject(subject, present.probeTitles)),
      outageCount: outages.get(keyOfSubject(subject))?.length ?? 0,
      isDeleted: subject.kind === 'instance' && !present.instanceNames.has(subject.name),
    }))
    .filter(({ kind, times }) => (kind === 'instance' || kind === 'probe') && times.up + times.down > 0)
    .sort((a, b) => b.times.down - a.times.down || Number(b.kind === 'probe') - Number(a.kind === 'probe'));
}

function totalsOf(uptime: UptimeByDay): Totals {
  const of = (kind: Subject['kind']) =>
    sumTimes(uptime.subjects.flatMap((one) => (one.kind === kind ? uptime.of(one) : [])));
  return { instances: of('instance'), probes: of('probe') };
}

function energyOf(archive: Archive, { fromMs, toMs }: Period): Report['energy'] {
  const [power] = archive.values.read([['totalPower', WHOLE]], { fromMs, stepMs: toMs - fromMs, steps: 1 });
  return power?.knownMs ? { wattHours: Math.round(power.integral), measuredMs: power.knownMs } : undefined;
}
