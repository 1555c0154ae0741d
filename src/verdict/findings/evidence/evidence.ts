import { type Evidence, needsEvidence } from '../../../checks/framework/evidence.ts';
import {
  type DatedFinding,
  type Finding,
  findingKey,
  isWorse,
  type OldEvidence,
} from '../../../checks/framework/finding.ts';
import type { TargetView } from '../../../engine/target.ts';
import type { KnownThing } from '../../../model/inventories/things.ts';
import { thingId } from '../../../model/things.ts';
import type { Cluster } from './after-restart.ts';
import { gapsAfterRestart, withUndiscovered } from './after-restart.ts';
import { type Gap, hasGap, type Variant, withLostFacts, withoutOldFacts, withoutSamples } from './gaps.ts';

/** For each finding, by its key, the targets with the facts from which it followed. */
export type LastSeenIn = ReadonlyMap<string, readonly TargetView[]>;

export interface EvidenceInput extends Cluster {
  readonly views: readonly TargetView[];
  readonly undiscovered: readonly KnownThing[];
  readonly nowMs: number;
  /** The stored memory is one more read that can fail. A finding that began before this time may rest on it. */
  readonly lacksMemoryBeforeMs: number;
  /** The last verdict. */
  readonly past: {
    readonly atMs: number;
    readonly findings: readonly DatedFinding[];
    readonly lastSeenIn: LastSeenIn;
    readonly unread: readonly string[];
  };
  /** Runs all checks on other facts. */
  findWith(views: readonly TargetView[]): readonly Finding[];
}

/** Limits the runs of the checks for old findings. The others stay while their reads fail. */
const MAX_RUNS_FOR_EXPIRED = 3;

/**
 * Finds out on which reads a finding rests, by running the checks again: without the old facts that sources still have, or
 * with those that they have lost. That only happens if there is both a finding and a failed read.
 */
export class EvidenceOfReads implements Evidence {
  readonly #input: EvidenceInput;
  readonly #hasGaps: boolean;
  readonly #expectedViews: readonly TargetView[];
  #withoutOld: Variant | undefined;
  readonly #withLost = new Map<readonly TargetView[], Variant>();
  readonly #results = new Map<Variant, ReadonlyMap<string, Finding>>();
  readonly #foundOnOldFacts = new Set<string>();

  constructor(input: EvidenceInput) {
    this.#input = input;
    this.#expectedViews = withUndiscovered(input.views, input.undiscovered);
    this.#hasGaps = input.views.some((view) => hasGap(view, input.profiles));
  }

  ofFound(finding: Finding): OldEvidence | undefined {
    if (!this.#hasGaps) return undefined;
    this.#withoutOld ??= withoutOldFacts(this.#input.views);
    const { gaps } = this.#withoutOld;
    if (gaps.length === 0 || this.#shows(this.#withoutOld, finding)) return undefined;
    this.#foundOnOldFacts.add(findingKey(finding));
    return { readAtMs: this.#input.nowMs - ageOf(gaps), unread: gaps.map(({ id }) => id), isExpired: false };
  }

  ofLost(finding: DatedFinding): OldEvidence | undefined {
    const { nowMs, past } = this.#input;
    const { key, oldEvidence } = finding;
    const memoryGaps = this.#memoryGapsOf(finding);
    if (!this.#hasGaps && memoryGaps.length === 0) return undefined;
    const variant = this.#variantFor(key);
    const gaps = variant?.gaps ?? [...gapsAfterRestart(finding, past, this.#expectedViews, this.#input), ...memoryGaps];
    const isOverLimit = oldEvidence?.isExpired && this.#results.size >= MAX_RUNS_FOR_EXPIRED;
    if (gaps.length === 0 || (variant && !isOverLimit && !this.#shows(variant, finding))) return undefined;
    const readAtMs = oldEvidence?.readAtMs ?? past.atMs - ageOf(gaps);
    const isExpired = oldEvidence?.isExpired || gaps.every(({ maxAgeMs }) => nowMs - readAtMs >= maxAgeMs);
    return { readAtMs, unread: gaps.map(({ id }) => id), isExpired };
  }

  /** For the next verdict: the reads that have last shown each finding. */
  lastSeenInOf(findings: readonly DatedFinding[]): LastSeenIn {
    const lastSeenIn = new Map<string, readonly TargetView[]>();
    const { views } = this.#input;
    // Findings with the same views share the copy, and so one run of the checks.
    const copies = new Map<readonly TargetView[], readonly TargetView[]>();
    // After a pause, checks do not see the targets that have not been asked again.
    const isResuming = views.some(({ isOutdated }) => isOutdated);
    for (const { key, oldEvidence } of findings.filter(needsEvidence)) {
      const isKept = oldEvidence && !this.#foundOnOldFacts.has(key);
      const variant = isKept || isResuming ? this.#variantFor(key) : undefined;
      if (isKept && !variant) continue;
      const seen = variant?.views ?? views;
      const copy = copies.get(seen) ?? seen.map(withoutSamples);
      copies.set(seen, copy);
      lastSeenIn.set(key, copy);
    }
    return lastSeenIn;
  }

  /** A finding that this process has seen itself doesn't need what is stored. */
  #memoryGapsOf({ key, sinceMs }: DatedFinding): readonly Gap[] {
    const { lacksMemoryBeforeMs, past, views } = this.#input;
    if (sinceMs >= lacksMemoryBeforeMs || past.lastSeenIn.has(key)) return [];
    const maxAgeMs = views.reduce((max, view) => Math.max(max, view.maxAgeMs), 0);
    return [{ id: thingId('program', 'rackwatch'), ageMs: 0, maxAgeMs }];
  }

  /** Undefined for a finding of an earlier process. */
  #variantFor(key: string): Variant | undefined {
    const { past, profiles } = this.#input;
    const lastViews = past.lastSeenIn.get(key);
    if (lastViews && !this.#withLost.has(lastViews))
      this.#withLost.set(lastViews, withLostFacts(this.#expectedViews, lastViews, profiles));
    return lastViews && this.#withLost.get(lastViews);
  }

  #shows(variant: Variant, finding: Finding): boolean {
    const results =
      this.#results.get(variant) ??
      new Map(this.#input.findWith(variant.views).map((fault) => [findingKey(fault), fault]));
    this.#results.set(variant, results);
    const found = results.get(findingKey(finding));
    return found !== undefined && !isWorse(finding.state, (found.ifConfirmed ?? found).state);
  }
}

/** It is not known which of several gaps matters, so the oldest counts. */
const ageOf = (gaps: readonly Gap[]): number => gaps.reduce((max, { ageMs }) => Math.max(max, ageMs), 0);
