import type { DatedFinding, VerdictState } from '../../checks/framework/finding.ts';
import type { ClusterPart } from '../../engine/cluster-part.ts';
import { isLostInstance } from '../incidents/states/availability.ts';
import { lookOf } from '../incidents/states/looks.ts';
import { findingsOf, type Verdict } from '../incidents/verdict.ts';
import { hasUnreadTargets } from '../startup.ts';
import { IncidentLog } from './incident-log.ts';
import type { Interval } from './intervals.ts';
import type { LogEntry } from './log-entry.ts';

/** A period in which a part or the cluster had one state. It ends at the start of the next one. */
export interface Span {
  readonly state: VerdictState;
  readonly isMaintenance?: true | undefined;
  /** The state is ok only because an outage is accepted. */
  readonly hasAcceptedOutage?: true | undefined;
  readonly fromMs: number;
}

export type HistoryScope = ClusterPart | 'cluster';

export const HISTORY_MS = 24 * 60 * 60_000;

/** Maximum number of spans for each part, and for the cluster. */
const MAX_SPANS = 500;

/** A shorter time between a restored past and the next verdict is no gap. */
const MIN_GAP_MS = 1000;

/** A history up to a moment. */
export interface Past {
  readonly atMs: number;
  readonly entries: readonly LogEntry[];
  readonly spans: Readonly<Partial<Record<HistoryScope, readonly Span[]>>>;
}

function listAcceptedScopes({ acceptedOutages }: Verdict): ReadonlySet<HistoryScope> {
  const scopes = new Set<HistoryScope>();
  for (const { findings, losses } of acceptedOutages) {
    scopes.add('cluster');
    for (const { part } of findings) scopes.add(part);
    if (losses.some(isLostInstance)) scopes.add('instances');
  }
  return scopes;
}

/** Records the states of the last 24 hours, and the incidents of the last month. */
export class VerdictHistory {
  readonly #spans = new Map<HistoryScope, Span[]>();
  readonly #log = new IncidentLog();
  /** The end of a restored past, until all targets have been read. */
  #restoredAtMs: number | undefined;
  /** The same, until the next verdict. */
  #gapFromMs: number | undefined;

  /** The newest first. */
  get entries(): readonly LogEntry[] {
    return this.#log.entries;
  }

  get ended(): readonly LogEntry[] {
    return this.#log.ended;
  }

  /** @param isYoung whether an instance is in its first day */
  add(verdict: Verdict, interval: Interval, isYoung: (name: string) => boolean = () => false): void {
    const nowMs = interval.toMs;
    if (this.#gapFromMs !== undefined && nowMs - this.#gapFromMs > MIN_GAP_MS)
      for (const scope of this.#spans.keys()) this.#addState(scope, { state: 'unknown' }, this.#gapFromMs);
    this.#gapFromMs = undefined;
    const isReading = hasUnreadTargets(findingsOf(verdict));
    const confirmed = verdict.allIncidents.filter(({ cause, state }) => !cause.isUnconfirmed || state === 'broken');
    // An incident that is gone after a restart was last seen before it.
    this.#log.update(
      confirmed,
      interval,
      isReading ? undefined : (this.#restoredAtMs ?? nowMs),
      isYoung,
      verdict.states,
    );
    if (!isReading) this.#restoredAtMs = undefined;
    const accepted = listAcceptedScopes(verdict);
    this.#addState('cluster', verdict, nowMs, accepted.has('cluster'));
    for (const part of verdict.parts) this.#addState(part.part, part, nowMs, accepted.has(part.part));
    // A part that no source monitors is in `parts` only while it has a finding. Afterwards, its state is unknown.
    for (const part of verdict.unwatched) if (this.#spans.has(part)) this.#addState(part, { state: 'unknown' }, nowMs);
  }

  /** What still lasts keeps its duration. What has ended keeps its times, unless they would come after that. */
  followClock(stepMs: number): void {
    this.#log.followClock(stepMs);
    for (const [scope, spans] of this.#spans) {
      const last = spans.pop();
      if (!last) continue;
      const fromMs = Math.max(0, last.fromMs + stepMs);
      this.#spans.set(scope, [...spans.filter((span) => span.fromMs < fromMs), { ...last, fromMs }]);
    }
  }

  /** Sorted by time, oldest first. The last span lasts until now. */
  of(subject: HistoryScope): readonly Span[] {
    return this.#spans.get(subject) ?? [];
  }

  toPast(atMs: number): Past {
    return { atMs, entries: this.entries, spans: Object.fromEntries(this.#spans) };
  }

  /** Continues an earlier history. The states between its end and the next verdict are unknown. */
  restore({ atMs, entries, spans }: Past, findings: readonly DatedFinding[] = []): void {
    this.#restoredAtMs = atMs;
    this.#log.restore(entries, findings);
    for (const [scope, earlier] of Object.entries(spans) as [HistoryScope, readonly Span[]][])
      this.#spans.set(scope, [...earlier]);
    this.#gapFromMs = atMs;
  }

  #addState(
    subject: HistoryScope,
    now: { state: VerdictState; isMaintenance?: boolean },
    nowMs: number,
    isAccepted = false,
  ): void {
    const spans = this.#spans.getOrInsert(subject, []);
    const hasAcceptedOutage = (isAccepted && now.state === 'ok') || undefined;
    const span: Span = {
      state: now.state,
      isMaintenance: now.isMaintenance || undefined,
      hasAcceptedOutage,
      fromMs: nowMs,
    };
    const last = spans.at(-1);
    if (!last || lookOf(last) !== lookOf(span) || last.state !== span.state) spans.push(span);
    // Removes spans that ended more than 24 hours ago. A span ends when the next one starts.
    while ((spans[1] && spans[1].fromMs < nowMs - HISTORY_MS) || spans.length > MAX_SPANS) spans.shift();
  }
}
