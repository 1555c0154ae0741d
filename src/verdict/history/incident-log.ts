import { unite } from '../../archive/calendar.ts';
import { type DatedFinding, findingKey, isAbsence, isWorse } from '../../checks/framework/finding.ts';
import { faultsByName } from '../../checks/index.ts';
import { DAY_MS } from '../../engine/units.ts';
import { timing } from '../../model/timing.ts';
import { type Incident, mergeIncidents } from '../incidents/incidents.ts';
import type { States } from '../incidents/states/states.ts';
import { addAffected, joinAffected } from './affected.ts';
import type { Interval, Observed } from './intervals.ts';
import { extendOutages, type LogEntry, shiftEntry } from './log-entry.ts';

type ServerStates = Pick<States, 'isServerRunning'>;

interface OpenEntry {
  entry: LogEntry;
  /** Keys of all its findings at the last update. */
  keys: ReadonlySet<string>;
  /** A server was out of service. */
  hasAbsence?: boolean;
  /** Whether it was an outage at the last update. */
  wasOutage?: boolean;
  /** The observations that it explained at the last update. */
  held?: readonly Observed[];
  /** Its start is from the clock of an earlier process. */
  readonly isRestored?: true;
}

export const MAX_ENTRIES = 500;
const MAX_AGE_MS = 30 * DAY_MS;
const MAX_TEXT_LENGTH = 300;
const MAX_CAUSE_KEYS = 50;
/** Older entries keep their names only in the archive. */
const MAX_NAMES = 10_000;

/**
 * One entry per incident. An incident stays the same one while its cause becomes known, and while its effects outlast
 * that cause.
 */
export class IncidentLog {
  #open: OpenEntry[] = [];
  #ended: readonly LogEntry[] = [];
  /** The incidents of whole servers, and when they last changed. */
  #absences = { servers: '', changedAtMs: Number.NEGATIVE_INFINITY };

  /** The newest first. */
  get entries(): readonly LogEntry[] {
    // The archive has those that have ended.
    const open = this.#open.map(({ entry }) => entry).sort(youngLast);
    return [...open, ...this.#ended].slice(0, MAX_ENTRIES).sort((a, b) => b.fromMs - a.fromMs);
  }

  /** The same array until an entry ends or continues. */
  get ended(): readonly LogEntry[] {
    return this.#ended;
  }

  /** @param findings those of the same moment. An effect that outlasts its cause continues the entry. */
  restore(entries: readonly LogEntry[], findings: readonly DatedFinding[]): void {
    this.#ended = [...this.#ended, ...entries.filter(({ toMs }) => toMs !== undefined)];
    const byCause = Map.groupBy(findings, ({ cause }) => cause && findingKey(cause));
    for (const entry of entries.filter(({ toMs }) => toMs === undefined)) {
      const { causeKeys = [] } = entry;
      const effects = causeKeys.flatMap((key) => byCause.get(key) ?? []).map(({ key }) => key);
      this.#open.push({ entry, keys: new Set([...causeKeys, ...effects]), isRestored: true });
    }
  }

  followClock(stepMs: number): void {
    this.#absences.changedAtMs += stepMs;
    for (const open of this.#open) if (!open.isRestored) open.entry = shiftEntry(open.entry, stepMs);
  }

  /** @param endMs the end of the incidents that are gone. Undefined while unread targets may still report them. */
  update(
    incidents: readonly Incident[],
    interval: Interval,
    endMs: number | undefined,
    isYoung: (name: string) => boolean,
    states?: ServerStates,
  ): void {
    const servers = incidents
      .flatMap(({ cause, key }) => (isAbsence(cause) ? key : []))
      .sort()
      .join();
    if (servers !== this.#absences.servers) this.#absences = { servers, changedAtMs: interval.toMs };
    const assigned = this.#assign(incidents.filter(({ cause }) => !cause.awaitsFirstRead));
    const effectOf = new Map(incidents.flatMap((incident) => incident.findings.map(({ key }) => [key, incident])));
    const isOfYoung = ({ subject }: DatedFinding) =>
      subject.kind === 'instance' && isYoung(subject.keys.slice(0, 2).join('/'));
    for (const [open, ofEntry] of assigned) {
      const staysYoung = open.entry.isYoung && ofEntry.every(({ findings }) => findings.every(isOfYoung));
      continueEntry(open, ofEntry, interval, states);
      open.entry = { ...open.entry, isYoung: staysYoung || undefined };
    }
    this.#open = this.#open.filter((open) => {
      if (assigned.has(open)) return true;
      addInterval(open, interval, [], false);
      const { causeKeys = [], fromMs } = open.entry;
      const explaining = causeKeys.map((key) => effectOf.get(key)).find((incident) => incident !== undefined);
      // An effect that was seen before its cause leaves no entry. An older fault keeps its own.
      if (explaining && isSameEvent(fromMs, explaining) && explains(explaining, open.entry)) {
        inheritOutages([...assigned].find(([, ofEntry]) => ofEntry.includes(explaining))?.[0], open.entry);
        return false;
      }
      if (explaining) return true;
      if (endMs !== undefined && !this.#isRipple(open, endMs)) this.#end(open, endMs);
      return endMs === undefined;
    });
  }

  /** While a server leaves or returns, the sources disagree for a moment. That is part of the server's own entry. */
  #isRipple({ entry, hasAbsence, isRestored }: OpenEntry, endMs: number): boolean {
    const isBrief = endMs - entry.fromMs <= timing.finding.sameEvent;
    const isNearby = Math.abs(entry.fromMs - this.#absences.changedAtMs) <= timing.finding.sameEvent;
    return isBrief && isNearby && !entry.outages && !hasAbsence && !isRestored;
  }

  /** Finds or opens the entry of each incident. */
  #assign(incidents: readonly Incident[]): ReadonlyMap<OpenEntry, readonly Incident[]> {
    const owners = new Map(this.#open.flatMap((open) => [...open.keys].map((key) => [key, open] as const)));
    // Otherwise a repaired part would look faulty for as long as its log entry is reported.
    for (const { cause, key } of incidents) if (faultsByName.get(cause.check)?.reportsPastEvents) owners.delete(key);
    for (const open of this.#open) for (const key of open.entry.causeKeys ?? []) owners.set(key, open);
    const assigned = new Map<OpenEntry, Incident[]>();
    for (const incident of incidents) {
      const { formerId } = incident.cause;
      const formerOwner = formerId && owners.get(findingKey(formerId));
      const open =
        // A server that was silent and is now known to be off, or that was evacuated and now reboots.
        (isAbsence(incident.cause)
          ? this.#open.find(({ entry }) => entry.thing === incident.cause.thing)
          : undefined) ??
        owners.get(incident.key) ??
        (formerOwner?.isRestored ? formerOwner : undefined) ??
        this.#open.find(({ entry }) => continues(entry, incident)) ??
        this.#begin(incident);
      assigned.getOrInsert(open, []).push(incident);
    }
    return assigned;
  }

  #begin(incident: Incident): OpenEntry {
    const { check, sinceMs, thing } = incident.cause;
    // A fault that was explained or switched off for a while continues its entry.
    const isEarlierPart = (entry: LogEntry) =>
      entry.check === check && entry.thing === thing && entry.fromMs === sinceMs;
    const { toMs: _, ...earlier } = this.#ended.find(isEarlierPart) ?? { toMs: undefined };
    this.#ended = this.#ended.filter((entry) => !isEarlierPart(entry));
    const entry: LogEntry = { ...summarize([incident]), fromMs: sinceMs, isYoung: true, ...earlier };
    const open = { entry, keys: new Set<string>() };
    this.#open.push(open);
    return open;
  }

  #end(open: OpenEntry, toMs: number): void {
    const { causeKeys: _, wasServerDown: __, ...entry } = open.entry;
    const recent = this.#ended.filter((other) => (other.toMs ?? 0) > toMs - MAX_AGE_MS);
    let nameCount = 0;
    this.#ended = [{ ...entry, toMs: Math.max(toMs, entry.fromMs) }, ...recent].slice(0, MAX_ENTRIES).map((ended) => {
      for (const { names } of ended.affected ?? []) nameCount += names.length;
      return ended.affected && nameCount > MAX_NAMES && ended.toMs !== toMs ? { ...ended, affected: undefined } : ended;
    });
  }
}

const youngLast = (a: LogEntry, b: LogEntry): number => Number(a.isYoung ?? false) - Number(b.isYoung ?? false);

const isSameEvent = (fromMs: number, { cause }: Incident): boolean =>
  Math.abs(cause.sinceMs - fromMs) <= timing.finding.sameEvent;

/** Whether an incident explains an entry that has just begun, or is the same fault of another thing. */
function continues(entry: LogEntry, incident: Incident): boolean {
  const { cause } = incident;
  if (!isSameEvent(entry.fromMs, incident)) return false;
  const isSameFault = cause.check === entry.check && cause.plural !== undefined && !isAbsence(cause);
  return isSameFault || explains(incident, entry);
}

/** A failed read is only the reason why a fault is unknown. */
const explains = ({ findings }: Incident, { causeKeys }: LogEntry): boolean =>
  findings.some(({ key, oldEvidence }) => causeKeys?.includes(key) && !oldEvidence?.isExpired);

/** What the incidents of an entry say about their server. One that shuts down or boots `runs` without its daemon. */
function conditionOfServer(incidents: readonly Incident[], states?: ServerStates): 'down' | 'runs' | undefined {
  const absence = incidents.map(({ cause }) => cause).find(isAbsence);
  // A server that runs although the cluster has healed it is worse than one that is down.
  if (!absence || absence.planned || absence.check === 'HealedMemberStillPowered') return undefined;
  if (states?.isServerRunning(absence.name)) return 'runs';
  return (absence.work ?? absence).state === 'broken' ? 'down' : undefined;
}

function continueEntry(
  open: OpenEntry,
  incidents: readonly Incident[],
  interval: Interval,
  states?: ServerStates,
): void {
  const now = summarize(incidents);
  const { entry } = open;
  // The line of a server says that it was down, and not how it looked before or afterwards.
  const server = conditionOfServer(incidents, states);
  const isFirstDown = server === 'down' && !entry.wasServerDown;
  const isBooting = server === 'runs' && entry.wasServerDown;
  // The probes of the instances behind a dead daemon only show after a round that they still work.
  const knowsMore = server === 'runs' && !entry.affected?.some(({ condition }) => condition === 'down');
  // Effects that outlast their cause are fewer than before, and do not replace its text.
  const isLarger = now.state === entry.state && (isFirstDown || ((knowsMore || now.size >= entry.size) && !isBooting));
  // The repair of a failed OSD is planned work, but its line stays that of a failure.
  const isRepair = now.isMaintenance && !entry.isMaintenance && now.check === entry.check;
  const isPeak = isWorse(now.state, entry.state) || (isLarger && !isRepair);
  const isPlanned = now.isMaintenance && entry.state === 'unknown';
  const causeKeys = incidents.slice(0, MAX_CAUSE_KEYS).map(({ key }) => key);
  open.hasAbsence ||= incidents.some(({ cause }) => isAbsence(cause));
  open.keys = new Set(incidents.flatMap(({ findings }) => findings.map(({ key }) => key)));
  const ofEntry = interval.observations.filter(({ faults }) => faults?.some(({ key }) => open.keys.has(key)));
  addInterval(open, interval, ofEntry, now.state === 'broken');
  const { affected, outages } = open.entry;
  // A system can report that the cause is older than its first effect.
  const starts = incidents.filter((incident) => isSameEvent(entry.fromMs, incident)).map(({ sinceMs }) => sinceMs);
  const fromMs = starts.reduce((first, sinceMs) => Math.min(first, sinceMs), entry.fromMs);
  const wasServerDown = entry.wasServerDown || isFirstDown || undefined;
  open.entry = { ...(isPeak || isPlanned ? now : entry), fromMs, causeKeys, wasServerDown, outages, affected };
}

/** The outages and the losses get the same time, so an instance is only down within an outage. */
function addInterval(open: OpenEntry, interval: Interval, ofEntry: readonly Observed[], isOutage: boolean): void {
  const down = ofEntry.filter(({ condition }) => condition === 'down');
  const waitedMs = down.reduce((longest, { earlierMs = 0 }) => Math.max(longest, earlierMs), 0);
  open.entry = {
    ...open.entry,
    outages: extendOutages(open, interval, isOutage ? interval.toMs - waitedMs : undefined),
    affected: addAffected(open.entry.affected ?? [], interval, open.held ?? [], ofEntry),
  };
  open.wasOutage = isOutage;
  open.held = ofEntry;
}

function inheritOutages(successor: OpenEntry | undefined, { affected, outages }: LogEntry): void {
  if (!successor || !outages) return;
  successor.entry = {
    ...successor.entry,
    outages: unite([...(successor.entry.outages ?? []), ...outages]),
    affected: joinAffected(successor.entry.affected, affected),
  };
}

/** @param incidents at least one, the worst first */
function summarize(incidents: readonly Incident[]): Omit<LogEntry, 'fromMs'> {
  const { cause, findings, isMaintenance, state, what, worstEffect } = mergeIncidents(incidents);
  return {
    check: cause.check,
    thing: cause.thing,
    cause: what.slice(0, MAX_TEXT_LENGTH),
    worstEffect: worstEffect?.slice(0, MAX_TEXT_LENGTH),
    state,
    isMaintenance,
    size: findings.length,
    causeKeys: [incidents[0]?.key ?? ''],
  };
}
