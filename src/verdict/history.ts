import type { DatedFinding, VerdictState } from '../checks/finding.ts';
import type { ClusterPart } from '../engine/cluster-part.ts';
import { listAt } from '../engine/list-at.ts';
import { findingsOf, type Verdict } from './verdict.ts';

/** A period in which a part or the cluster had one state. It ends at the start of the next one. */
export interface Span {
  readonly state: VerdictState;
  readonly fromMs: number;
}

export type HistoryScope = ClusterPart | 'cluster';

export const HISTORY_MS = 24 * 60 * 60_000;

/** Maximum number of spans for each part, and for the cluster. */
const MAX_SPANS = 500;

/** The start or the end of a fault. */
export interface FindingChange {
  readonly atMs: number;
  readonly isOver: boolean;
  readonly finding: DatedFinding;
}

const MAX_CHANGES = 100;

/** Records the states of the last 24 hours, and when recent faults started and ended. Empty after a restart. */
export class VerdictHistory {
  readonly #spans = new Map<HistoryScope, Span[]>();
  #findings: ReadonlyMap<string, DatedFinding> = new Map();
  #changes: readonly FindingChange[] = [];

  /** Sorted by time, newest first. */
  get changes(): readonly FindingChange[] {
    return this.#changes;
  }

  add(verdict: Verdict, nowMs: number): void {
    this.#addChanges(verdict, nowMs);
    this.#addState('cluster', verdict.state, nowMs);
    for (const { part, state } of verdict.parts) this.#addState(part, state, nowMs);
    // A part that no source monitors is in `parts` only while it has a finding. Afterwards, its state is unknown.
    for (const part of verdict.unwatched) if (this.#spans.has(part)) this.#addState(part, 'unknown', nowMs);
  }

  /** Sorted by time, oldest first. The last span lasts until now. */
  of(subject: HistoryScope): readonly Span[] {
    return this.#spans.get(subject) ?? [];
  }

  #addChanges(verdict: Verdict, nowMs: number): void {
    const previous = this.#findings;
    const confirmed = findingsOf(verdict).filter(({ isUnconfirmed }) => !isUnconfirmed);
    const current = new Map(confirmed.map((finding) => [finding.key, finding]));
    this.#findings = current;
    const changes = [
      ...[...previous.values()]
        .filter(({ key }) => !current.has(key))
        .map((finding) => ({ atMs: nowMs, isOver: true, finding })),
      ...[...current.values()]
        .filter(({ key }) => !previous.has(key))
        .map((finding) => ({ atMs: finding.sinceMs, isOver: false, finding })),
    ];
    if (changes.length > 0)
      this.#changes = [...changes, ...this.#changes].toSorted((a, b) => b.atMs - a.atMs).slice(0, MAX_CHANGES);
  }

  #addState(subject: HistoryScope, state: VerdictState, nowMs: number): void {
    const spans = listAt(this.#spans, subject);
    if (spans.at(-1)?.state !== state) spans.push({ state, fromMs: nowMs });
    // Removes spans that ended more than 24 hours ago. A span ends when the next one starts.
    while ((spans[1] && spans[1].fromMs < nowMs - HISTORY_MS) || spans.length > MAX_SPANS) spans.shift();
  }
}
