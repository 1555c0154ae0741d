import {
  type Count,
  type Counter,
  type Counts,
  countsOf,
  idOfCount,
  shiftCount,
} from '../../checks/framework/counts.ts';
import type { DatedFinding } from '../../checks/framework/finding.ts';
import { faults, faultsByName } from '../../checks/index.ts';
import type { StoredCount } from './verdict-format.ts';

const checksOf = (findings: readonly DatedFinding[]) => new Set<string>(findings.map(({ check }) => check));

const isOfSystem = ({ counts, isOfRackwatch }: Counter): boolean => counts === 'increase' && !isOfRackwatch;

/** The next reads replace such counts. */
const isShortLived = ({ counts, isStored }: Counter): boolean =>
  !isStored && (counts === 'value' || counts === 'readings');

/** Keeps the file of a very large cluster within its limits. */
const MAX_WITHOUT_STEPS = 5000;

/** A count without steps matters if a system keeps it, or if its check has found that it stands still. */
export function storeCounts(counts: Counts, findings: readonly DatedFinding[]): readonly StoredCount[] {
  const withFindings = checksOf(findings);
  const stored: StoredCount[] = [];
  for (const { check, name } of faults) {
    if (!check?.counter || isShortLived(check.counter)) continue;
    const room = isOfSystem(check.counter) || check.counter.isStored || withFindings.has(name) ? MAX_WITHOUT_STEPS : 0;
    for (const [index, count] of countsOf(counts, check.counter).entries())
      if (count.steps.length > 0 || index < room) stored.push({ ...count, check: name });
  }
  return stored;
}

/**
 * The next value of a system's own counter shows what has happened in the absence of rackwatch. For other counts, that
 * time is no evidence of a repair, so it does not count towards the window of a finding.
 */
export function restoreCounts(
  stored: readonly StoredCount[],
  findings: readonly DatedFinding[],
  absentMs: number,
): Counts {
  const withFindings = checksOf(findings);
  const counts = new Map<Counter, Map<string, Count>>();
  for (const { check, ...count } of stored) {
    const counter = faultsByName.get(check)?.check?.counter;
    const mayBeOfFinding = withFindings.has(check) && (count.steps.length > 0 || count.keys.length === 0);
    if (!counter || (!mayBeOfFinding && absentMs > 60_000 * counter.windowMinutes)) continue;
    const isPaused = mayBeOfFinding && !isOfSystem(counter) && !counter.isStored;
    const shifted = shiftCount(count, isPaused ? absentMs : Math.min(0, absentMs));
    const ofCounter = counts.getOrInsertComputed(counter, () => new Map<string, Count>());
    ofCounter.set(idOfCount(count.keys), { ...shifted, isStored: true });
  }
  return counts;
}
