import type { Period } from '../archive/calendar.ts';
import type { Finding } from '../checks/finding.ts';
import { isWorse, type VerdictState } from '../checks/finding.ts';
import { DAY_MS } from '../checks/units.ts';
import type { Affected } from './affected.ts';
import { addAffected } from './affected.ts';
import { describeIncident } from './describe.ts';
import type { Incident } from './incidents.ts';
import type { Interval } from './intervals.ts';

/** An incident or a maintenance, as it was at its worst. */
export interface LogEntry {
  /** The check and the thing of its cause. */
  readonly check: string;
  readonly thing: string;
  readonly cause: string;
  readonly worstEffect?: string | undefined;
  readonly state: VerdictState;
  readonly isMaintenance: boolean;
  /** Number of its findings. */
  readonly size: number;
  readonly fromMs: number;
  /** Absent while it lasts. */
  readonly toMs?: number | undefined;
  /** When clients had lost something. Earlier releases did not record it; see `outagesOf`. */
  readonly outages?: readonly Period[] | undefined;
  readonly affected?: readonly Affected[] | undefined;
  /** While it lasts: the keys of its causes, by which a restarted process recognises it. */
  readonly causeKeys?: readonly string[] | undefined;
}

export const outagesOf = ({ fromMs, outages, state, toMs }: Omit<LogEntry, 'size'>, nowMs: number): readonly Period[] =>
  outages ?? (state === 'broken' ? [{ fromMs, toMs: toMs ?? nowMs }] : []);

interface OpenEntry {
  entry: LogEntry;
  /** Keys of all its findings at the last update. */
  keys: ReadonlySet<string>;
  /** A server was out of service. */
  hasAbsence?: boolean;
  /** Whether it was an outage at the last update. */
  wasBroken?: boolean;
  /** Its start is from the clock of an earlier process. */
  readonly isRestored?: true;
}

export const MAX_ENTRIES = 500;
const MAX_AGE_MS = 30 * DAY_MS;
const MAX_TEXT_LENGTH = 300;
const MAX_CAUSE_KEYS = 50;
/** Further outages of one incident extend the last one. */
const MAX_OUTAGES = 100;
/** Older entries keep their names only in the archive. */
const MAX_NAMES = 10_000;

/** Sources notice one event at different times. Faults that start within this time can become one entry. */
const SAME_EVENT_MS = 180_000;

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
    return [...this.#open.map(({ entry }) => entry), ...this.#ended]
      .sort((a, b) => b.fromMs - a.fromMs)
      .slice(0, MAX_ENTRIES);
  }

  /** The same array until an entry ends or continues. */
  get ended(): readonly LogEntry[] {
    return this.#ended;
  }

  restore(entries: readonly LogEntry[]): void {
    this.#ended = [...this.#ended, ...entries.filter(({ toMs }) => toMs !== undefined)];
    for (const entry of entries)
      if (entry.toMs === undefined) this.#open.push({ entry, keys: new Set(entry.causeKeys), isRestored: true });
  }

  followClock(stepMs: number): void {
    this.#absences.changedAtMs += stepMs;
    for (const open of this.#open) if (!open.isRestored) open.entry = shiftEntry(open.entry, stepMs);
  }

  /** @param endMs the end of the incidents that are gone. Undefined while unread targets may still report them. */
  update(incidents: readonly Incident[], interval: Interval, endMs: number | undefined): void {
    const servers = incidents
      .flatMap(({ cause, key }) => (isAbsence(cause) ? key : []))
      .sort()
      .join();
    if (servers !== this.#absences.servers) this.#absences = { servers, changedAtMs: interval.toMs };
    const assigned = this.#assign(incidents.filter(({ cause }) => !cause.isPending));
    const effectOf = new Map(incidents.flatMap((incident) => incident.effects.map(({ key }) => [key, incident])));
    const observations = interval.observations.filter(({ faults }) => faults?.length);
    this.#open = this.#open.filter((open) => {
      const own = assigned.get(open);
      if (own) return continueEntry(open, own, { ...interval, observations });
      const { causeKeys = [], fromMs } = open.entry;
      const explaining = causeKeys.map((key) => effectOf.get(key)).find((incident) => incident !== undefined);
      // An effect that was seen before its cause leaves no entry. An older fault keeps its own.
      if (explaining) return !isSameEvent(fromMs, explaining);
      if (endMs !== undefined && !this.#isRipple(open, endMs)) this.#end(open, endMs);
      return endMs === undefined;
    });
  }

  /** While a server leaves or returns, the sources disagree for a moment. That is part of the server's own entry. */
  #isRipple({ entry, hasAbsence, isRestored }: OpenEntry, endMs: number): boolean {
    const isBrief = endMs - entry.fromMs <= SAME_EVENT_MS;
    const isNearby = Math.abs(entry.fromMs - this.#absences.changedAtMs) <= SAME_EVENT_MS;
    return isBrief && isNearby && entry.state !== 'broken' && !hasAbsence && !isRestored;
  }

  /** Finds or opens the entry of each incident. */
  #assign(incidents: readonly Incident[]): ReadonlyMap<OpenEntry, readonly Incident[]> {
    const owners = new Map(this.#open.flatMap((open) => [...open.keys].map((key) => [key, open] as const)));
    for (const open of this.#open) for (const key of open.entry.causeKeys ?? []) owners.set(key, open);
    const assigned = new Map<OpenEntry, Incident[]>();
    for (const incident of incidents) {
      const open =
        // A server that was silent and is now known to be off, or that was evacuated and now reboots.
        (isAbsence(incident.cause)
          ? this.#open.find(({ entry }) => entry.thing === incident.cause.thing)
          : undefined) ??
        owners.get(incident.key) ??
        this.#open.find(({ entry }) => continues(entry, incident)) ??
        this.#begin(incident);
      assigned.set(open, [...(assigned.get(open) ?? []), incident]);
    }
    return assigned;
  }

  #begin(incident: Incident): OpenEntry {
    const { check, sinceMs, thing } = incident.cause;
    // A fault that was accepted or explained for a while continues its entry.
    const isEarlierPart = (entry: LogEntry) =>
      entry.check === check && entry.thing === thing && entry.fromMs === sinceMs;
    const { toMs: _, ...earlier } = this.#ended.find(isEarlierPart) ?? { toMs: undefined };
    this.#ended = this.#ended.filter((entry) => !isEarlierPart(entry));
    const open = { entry: { ...summarize([incident]), fromMs: sinceMs, ...earlier }, keys: new Set<string>() };
    this.#open.push(open);
    return open;
  }

  #end(open: OpenEntry, toMs: number): void {
    const outages = open.wasBroken ? extendOutages(open, toMs) : open.entry.outages;
    const { causeKeys: _, ...entry } = { ...open.entry, outages };
    const recent = this.#ended.filter((other) => (other.toMs ?? 0) > toMs - MAX_AGE_MS);
    let nameCount = 0;
    this.#ended = [{ ...entry, toMs: Math.max(toMs, entry.fromMs) }, ...recent].slice(0, MAX_ENTRIES).map((one) => {
      for (const { names } of one.affected ?? []) nameCount += names.length;
      return one.affected && nameCount > MAX_NAMES && one.toMs !== toMs ? { ...one, affected: undefined } : one;
    });
  }
}

const isAbsence = ({ isOutOfService = false, subject }: Finding): boolean =>
  subject.kind === 'server' && isOutOfService;

const isSameEvent = (fromMs: number, { cause }: Incident): boolean => Math.abs(cause.sinceMs - fromMs) <= SAME_EVENT_MS;

/** Whether an incident explains an entry that has just begun, or is the same fault of another thing. */
function continues(entry: LogEntry, incident: Incident): boolean {
  const { cause, effects } = incident;
  if (!isSameEvent(entry.fromMs, incident)) return false;
  const isSameFault = cause.check === entry.check && cause.plural !== undefined && !isAbsence(cause);
  return isSameFault || effects.some(({ key }) => entry.causeKeys?.includes(key));
}

function shiftEntry(entry: LogEntry, stepMs: number): LogEntry {
  const shift = (atMs: number) => Math.max(0, atMs + stepMs);
  return {
    ...entry,
    fromMs: shift(entry.fromMs),
    outages: entry.outages?.map(({ fromMs, toMs }) => ({ fromMs: shift(fromMs), toMs: shift(toMs) })),
    affected: entry.affected?.map((one) => ({ ...one, fromMs: shift(one.fromMs) })),
  };
}

/** An outage lasts until the first result without it. */
function extendOutages({ entry, wasBroken = entry.state === 'broken' }: OpenEntry, toMs: number): readonly Period[] {
  const outages = outagesOf(entry, toMs);
  const last = outages.at(-1);
  if (last && (wasBroken || outages.length >= MAX_OUTAGES)) return outages.with(-1, { fromMs: last.fromMs, toMs });
  // The first effects of an outage are seen before it is confirmed.
  const isFromStart = !last && !entry.isMaintenance && toMs - entry.fromMs <= SAME_EVENT_MS;
  return [...outages, { fromMs: isFromStart ? entry.fromMs : toMs, toMs }];
}

function continueEntry(open: OpenEntry, incidents: readonly Incident[], interval: Interval): true {
  const now = summarize(incidents);
  const { entry } = open;
  // Effects that outlast their cause are fewer than before, and do not replace its text.
  const isLarger = now.state === entry.state && now.size >= entry.size;
  // The repair of a failed OSD is planned work, but its line stays that of a failure.
  const isRepair = now.isMaintenance && !entry.isMaintenance && now.check === entry.check;
  const isPeak = isWorse(now.state, entry.state) || (isLarger && !isRepair);
  const isPlanned = now.isMaintenance && entry.state === 'unknown';
  const causeKeys = incidents.slice(0, MAX_CAUSE_KEYS).map(({ key }) => key);
  open.hasAbsence ||= incidents.some(({ cause }) => isAbsence(cause));
  open.keys = new Set(incidents.flatMap(({ effects, key }) => [key, ...effects.map((effect) => effect.key)]));
  const observations = interval.observations.filter(({ faults }) => faults?.some(({ key }) => open.keys.has(key)));
  const affected =
    observations.length > 0 ? addAffected(entry.affected ?? [], { ...interval, observations }) : entry.affected;
  const outages = now.state === 'broken' || open.wasBroken ? extendOutages(open, interval.toMs) : entry.outages;
  open.entry = { ...(isPeak || isPlanned ? now : entry), fromMs: entry.fromMs, causeKeys, outages, affected };
  open.wasBroken = now.state === 'broken';
  return true;
}

/** @param incidents at least one, the worst first */
function summarize(incidents: readonly Incident[]): Omit<LogEntry, 'fromMs'> {
  const [{ cause, isMaintenance, state }] = incidents as readonly [Incident];
  const causes = incidents.map((incident) => incident.cause).filter(({ check }) => check === cause.check);
  const effects = incidents.flatMap((incident) => incident.effects);
  return {
    check: cause.check,
    thing: cause.thing,
    cause: describeIncident(causes, []).title.slice(0, MAX_TEXT_LENGTH),
    worstEffect: describeIncident(causes, effects).worstEffect?.slice(0, MAX_TEXT_LENGTH),
    state,
    isMaintenance,
    size: incidents.length + effects.length,
    causeKeys: [incidents[0]?.key ?? ''],
  };
}
