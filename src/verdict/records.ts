import type { Logger } from 'pino';
import { lastDays, type Period } from '../archive/calendar.ts';
import { keyOfSubject, type Subject, type UptimeByDay } from '../archive/uptime.ts';
import { UPTIME_DAYS } from '../archive/uptime-recorder.ts';
import type { CheckInput } from '../checks/framework/check.ts';
import { causesFirst, type DatedFinding } from '../checks/framework/finding.ts';
import { describeError } from '../engine/errors.ts';
import type { TargetView } from '../engine/target.ts';
import type { SystemEvent } from '../model/events/event.ts';
import { knownInstances } from '../model/instances/index-of-instances.ts';
import type { Measure } from '../usage/measures.ts';
import type { RangeName, Trace } from '../usage/ring.ts';
import { Usage } from '../usage/usage.ts';
import { followEventRenames } from './events/renames.ts';
import { Archive } from './history/archive.ts';
import { addDowntime } from './history/downtime.ts';
import { type Past, VerdictHistory } from './history/history.ts';
import { HistoryFile } from './history/history-file.ts';
import { mergeEntries } from './history/incident-archive.ts';
import { Intervals, withNewNames } from './history/intervals.ts';
import { followRenames, hasLastedIn, type LogEntry } from './history/log-entry.ts';
import { type LastKnown, shiftLastKnown, updateLastKnown } from './incidents/states/last-known.ts';
import { listUnmeasuredPools } from './incidents/states/readings.ts';
import type { States } from './incidents/states/states.ts';
import { findingsOf, type Verdict } from './incidents/verdict.ts';

/** The input and the result of one run of the checks. */
export interface Evaluation {
  readonly input: CheckInput;
  readonly verdict: Verdict;
}

export interface Result extends Evaluation {
  readonly views: readonly TargetView[];
  /** The newest first. */
  readonly events?: readonly SystemEvent[];
}

/** Has no views, because their samples would stay in memory beside those of the next read. */
export interface LatestResult extends Omit<Result, 'views'> {
  /** When most targets were read. Slow ones, such as switches, have their own ages on the page `monitoring`. */
  readonly readAtMs: number;
  /** Causes first. */
  readonly findings: readonly DatedFinding[];
  readonly states: States;
}

/** Only the writer stores the past. A follower shows what the writer stores. A command leaves the stored history alone. */
type Role = 'writer' | 'follower' | 'command';

/** The last result, and what is kept of the earlier ones. Apart from single samples, the pages read nothing else. */
export class Records {
  history = new VerdictHistory();
  readonly usage = new Usage();
  /** Undefined before the first read. */
  latest: LatestResult | undefined;
  lastKnown: LastKnown = {};
  archive: Archive;
  readonly #log: Logger;
  #file: HistoryFile;
  readonly #intervals = new Intervals();
  #stateFile: string;
  #role: Role = 'command';
  #needsRestore = true;
  #unrestored: Past | undefined;

  constructor(stateFile: string, log: Logger) {
    this.#stateFile = stateFile;
    this.archive = new Archive(stateFile, this.usage, log);
    this.#log = log;
    this.#file = new HistoryFile(log);
  }

  get failures(): Pick<HistoryFile['failures'], 'messages' | 'retry'> {
    const retry = () => {
      if (this.#role === 'writer') this.#file.failures.retry();
      this.archive.retry();
    };
    return { messages: [...this.#file.failures.messages, ...this.archive.failures.messages], retry };
  }

  /** Continues the stored history with the next result. */
  reopen(role: Role): void {
    if (role !== this.#role) {
      this.archive = new Archive(this.#stateFile, this.usage, this.#log);
      this.#intervals.interrupt();
    }
    this.#file = new HistoryFile(this.#log);
    this.#role = role;
    this.#needsRestore = true;
  }

  /**
   * @param stateFile the history and the archive are stored beside it
   * @param previous the findings before this result
   */
  add(result: Result, stateFile: string, previous?: readonly DatedFinding[]): void {
    const { input, verdict, views } = result;
    const { nowMs } = input;
    const isWriter = this.#role === 'writer';
    if (stateFile !== this.#stateFile) this.#moveTo(stateFile);
    this.#readHistory(previous);
    const newNames = isWriter ? this.archive.beginResult(knownInstances(input.facts), nowMs) : undefined;
    this.#attempt('usage', () => {
      if (isWriter) this.archive.values.advance(nowMs, this.#intervals.isContinuous(nowMs));
      this.usage.record(views, nowMs);
    });
    if (!this.latest)
      this.#attempt('uptime', () => this.#intervals.restore(this.archive.uptime.read(lastDays(2, nowMs))));
    const latest = this.#setLatest(result);
    this.lastKnown = updateLastKnown(this.lastKnown, input, () => this.#lastReadMs(latest));
    const held = withNewNames(this.#intervals.observations, newNames);
    const interval = this.#intervals.next(verdict.availability, nowMs);
    if (this.#role !== 'follower') this.history.add(verdict, interval, this.isYoung);
    if (!isWriter) return;
    this.archive.uptime.add(interval, held);
    this.archive.incidents.add(this.history.ended);
    this.archive.endResult(nowMs);
    this.#file.update(stateFile, this.history.toPast(nowMs));
  }

  /** Whether an instance is in its first day. */
  readonly isYoung = (name: string): boolean => this.archive.isYoung(name);

  /** Undefined if the value has not been reported recently. */
  trace(measure: Measure, id: string, range: RangeName, nowMs: number): Trace | undefined {
    return this.archive.values.trace(measure, id, range, nowMs);
  }

  /** The incidents that have lasted within a period, the newest first. */
  entries(period: Period, isWanted: (entry: LogEntry) => boolean = () => true): readonly LogEntry[] {
    return mergeEntries(this.history.entries, this.archive.incidents.read(period), (entries) =>
      entries
        .filter((entry) => hasLastedIn(entry, period))
        .map((entry) => followRenames(entry, this.archive.renames))
        .filter(isWanted),
    );
  }

  /** The days that the pages show. */
  uptime(subjects: readonly Subject[], nowMs: number): UptimeByDay {
    const keys = new Set(subjects.map(keyOfSubject));
    const isWanted = (subject: Subject) => keys.has(keyOfSubject(subject));
    const entries = this.entries(lastDays(UPTIME_DAYS, nowMs), ({ affected = [] }) =>
      affected.some(({ kind, names }) => names.some((name) => isWanted({ kind, name }))),
    );
    return addDowntime(this.archive.uptime.recent(nowMs, subjects), entries, isWanted);
  }

  followClock(stepMs: number): void {
    this.archive.flush();
    this.#intervals.interrupt();
    this.history.followClock(stepMs);
    this.usage.interrupt();
    this.lastKnown = shiftLastKnown(this.lastKnown, stepMs);
  }

  close(): void {
    this.archive.flush();
    if (this.latest) this.#file.write(this.#stateFile, this.history.toPast(this.latest.input.nowMs));
  }

  #moveTo(stateFile: string): void {
    this.archive.flush();
    this.archive = new Archive(stateFile, this.usage, this.#log);
    this.#stateFile = stateFile;
  }

  #readHistory(findings?: readonly DatedFinding[]): void {
    if (this.#role === 'follower') this.#follow();
    if (this.#role === 'writer' && this.#needsRestore)
      this.#unrestored = this.#file.read(this.#stateFile, (late) => (this.#unrestored = late));
    if (this.#unrestored) this.#restore(this.#unrestored, findings);
    this.#unrestored = undefined;
    this.#needsRestore = false;
  }

  #follow(): void {
    const past = this.#file.readIfChanged(this.#stateFile);
    if (!past) return;
    this.#restore(past);
    // The caches of the archive do not notice the records of another process.
    this.archive = new Archive(this.#stateFile, this.usage, this.#log);
  }

  #restore(past: Past, findings?: readonly DatedFinding[]): void {
    this.history = new VerdictHistory();
    this.history.restore(past, findings);
  }

  #setLatest({ views, ...result }: Result): LatestResult {
    const { input, verdict } = result;
    const ages = views.flatMap(({ ageSeconds, up }) => (up && ageSeconds !== undefined ? ageSeconds : []));
    const readAtMs = input.nowMs - 1000 * (ages.sort((a, b) => a - b)[ages.length >> 1] ?? 0);
    const findings = findingsOf(verdict).toSorted(causesFirst);
    verdict.states.addUnread(listUnmeasuredPools(input.facts, this.usage));
    const events = followEventRenames(result.events ?? [], input.facts, this.archive.renames);
    this.latest = { ...result, events, readAtMs, findings, states: verdict.states };
    return this.latest;
  }

  /** The finding is too young if rackwatch was off at the start of the outage, and the archive has quarters of an hour. */
  #lastReadMs({ findings, input: { nowMs } }: LatestResult): number {
    const monitored = this.#attempt('uptime', () => this.archive.uptime.recent(nowMs, []).monitored.at(-1));
    return Math.min(monitored?.toMs ?? nowMs, findings.find(({ silence }) => silence)?.sinceMs ?? nowMs);
  }

  /** A graph is not worth a failed scrape. */
  #attempt<T>(subject: string, run: () => T): T | undefined {
    try {
      return run();
    } catch (error) {
      this.#log.error({ reason: describeError(error) }, `cannot record the ${subject}`);
      return undefined;
    }
  }
}
