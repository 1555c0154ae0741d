import { type Counts, shiftCounts } from '../checks/counts.ts';
import { needsEvidence } from '../checks/evidence.ts';
import type { DatedFinding } from '../checks/finding.ts';
import type { TargetView } from '../engine/target.ts';
import { HOUR_MS } from '../engine/units.ts';
import { timing } from '../model/timing.ts';
import { EndedAlerts } from './alerts/ended-alerts.ts';
import type { LastSeenIn } from './findings/evidence/evidence.ts';
import { allFindingsOf, findingsOf, type PreviousVerdict, shiftVerdict, type Verdict } from './incidents/verdict.ts';
import { Outages } from './outages/lifecycle.ts';
import { Recoveries } from './silences/acceptances/recoveries.ts';
import { restoreCounts, storeCounts } from './store/stored-counts.ts';
import type { StoredVerdict } from './store/verdict-format.ts';

/** What one verdict passes on to the next, also across a restart or a reload. */
export class EvaluatorState {
  verdict: PreviousVerdict | undefined;
  counts: Counts = new Map();
  lastSeenIn: LastSeenIn = new Map();
  readonly outages: Outages = new Outages();
  readonly recoveries: Recoveries = new Recoveries();
  readonly endedAlerts: EndedAlerts = new EndedAlerts();
  /** See `listUnread`. */
  unread: readonly string[] = [];
  /** See `CheckInput.countedSinceMs`. */
  readonly countedSinceMs: number | undefined;
  /** Set from a restart or a reload until each target has been read. */
  #resumption: { before: PreviousVerdict; sinceMs?: number } | undefined;
  /** The starts that are from the clock of an earlier process. */
  #storedStarts: ReadonlySet<number> = new Set();

  constructor(stored: StoredVerdict | undefined, nowMs: number) {
    if (!stored) return;
    const absentMs = nowMs - stored.atMs;
    // After a long absence, a second sighting is no proof that a fault has lasted.
    const mayContinue = ({ isUnconfirmed }: DatedFinding) => !isUnconfirmed || absentMs <= timing.startup.maxGap;
    const parts = stored.verdict.parts.map((part) => ({ ...part, findings: part.findings.filter(mayContinue) }));
    this.verdict = { ...stored.verdict, parts, switchedOff: stored.switchedOff, atMs: stored.atMs, isStored: true };
    // A host without a battery boots in the past, until it has set its clock.
    if (absentMs < -HOUR_MS) this.verdict = shiftVerdict(this.verdict, absentMs);
    else this.#storedStarts = new Set(this.findings.map(({ sinceMs }) => sinceMs));
    const { list = [], waits = [] } = stored.outages ?? {};
    this.outages = new Outages({ list, waits: absentMs <= timing.startup.maxGap ? waits : [] }, this.findings);
    if (absentMs < HOUR_MS) this.endedAlerts = new EndedAlerts(stored.endedAlerts, nowMs);
    this.recoveries = new Recoveries(stored.recoveries);
    if (absentMs < 0) this.outages.followClock(absentMs);
    this.unread = stored.unread ?? [];
    this.counts = restoreCounts(stored.counts ?? [], this.findings, absentMs);
    this.countedSinceMs = stored.counts ? stored.countedSinceMs : nowMs;
    this.#resumption = { before: this.verdict };
  }

  get findings(): readonly DatedFinding[] {
    return this.verdict ? allFindingsOf(this.verdict) : [];
  }

  /** For a reload. The sources that it opens again have to be read anew, as after a restart. */
  interrupt(): void {
    this.#resumption ??= this.verdict && { before: this.verdict };
  }

  /** Until all targets have been read again, each verdict continues the one from before the interruption. */
  advance(
    next: { verdict: Verdict; counts: Counts; lastSeenIn: LastSeenIn; unread: readonly string[] },
    views: readonly TargetView[],
    nowMs: number,
  ): void {
    this.counts = next.counts;
    const sinceMs = this.#resumption?.sinceMs ?? nowMs;
    // A target that nobody scrapes may never be read.
    const isAwaited = ({ lastCycle, maxAgeMs }: TargetView) => !lastCycle && Math.abs(nowMs - sinceMs) < maxAgeMs;
    if (this.#resumption && views.some(isAwaited)) {
      this.#resumption.sinceMs = sinceMs;
      this.verdict = withNewFindings(this.#resumption.before, next.verdict);
      return;
    }
    this.#resumption = undefined;
    this.verdict = next.verdict;
    this.lastSeenIn = next.lastSeenIn;
    this.unread = next.unread;
  }

  followClock(stepMs: number): void {
    this.verdict &&= shiftVerdict(this.verdict, stepMs, this.#storedStarts);
    if (this.#resumption) this.#resumption.before = shiftVerdict(this.#resumption.before, stepMs, this.#storedStarts);
    this.counts = shiftCounts(this.counts, stepMs);
    this.outages.followClock(stepMs);
    this.endedAlerts.followClock(stepMs);
    this.recoveries.interrupt();
  }

  /** Undefined until this process has a verdict of its own. */
  toStored(): StoredVerdict | undefined {
    const { countedSinceMs, unread, verdict } = this;
    if (!verdict || verdict.isStored) return undefined;
    const { atMs = 0, switchedOff } = verdict;
    const counts = storeCounts(this.counts, this.findings);
    const outages = this.outages.toStored();
    const recoveries = this.recoveries.toStored();
    const endedAlerts = this.endedAlerts.toStored();
    return { atMs, verdict, switchedOff, unread, counts, countedSinceMs, outages, recoveries, endedAlerts };
  }
}

/** Adds the faults that have begun meanwhile, so that they keep their starts. A renamed one is not new. */
function withNewFindings(before: PreviousVerdict, next: Verdict): PreviousVerdict {
  const known = new Set(allFindingsOf(before).map(({ key }) => key));
  const added = findingsOf(next).filter(
    (finding) => needsEvidence(finding) && !known.has(finding.key) && !finding.formerId,
  );
  const parts = before.parts.map((earlierPart) => ({
    ...earlierPart,
    findings: [...earlierPart.findings, ...added.filter(({ part }) => part === earlierPart.part)],
  }));
  return { ...before, parts };
}
