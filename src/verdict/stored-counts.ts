import { type Count, type Counter, type Counts, countsOf, idOfCount, shiftCount } from '../checks/counts.ts';
import type { DatedFinding } from '../checks/finding.ts';
import { faults, faultsByName } from '../checks/index.ts';
import type { StoredCount } from './verdict-format.ts';

const checksOf = (findings: readonly DatedFinding[]) => new Set<string>(findings.map(({ check }) => check));

/** The counts with steps. A check with a single count may have found that it stands still, so that is stored too. */
export function storeCounts(counts: Counts, findings: readonly DatedFinding[]): readonly StoredCount[] {
  const withFindings = checksOf(findings);
  const stored: StoredCount[] = [];
  for (const { check, name } of faults)
    for (const count of check?.counter ? countsOf(counts, check.counter) : [])
      if (count.steps.length > 0 || (count.keys.length === 0 && withFindings.has(name)))
        stored.push({ ...count, check: name });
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
    if (!counter || (!withFindings.has(check) && absentMs > 60_000 * counter.windowMinutes)) continue;
    const isPaused = withFindings.has(check) && (counter.counts === 'changes' || counter.isOfRackwatch);
    const own = counts.get(counter) ?? new Map<string, Count>();
    counts.set(counter, own.set(idOfCount(count.keys), shiftCount(count, isPaused ? absentMs : Math.min(0, absentMs))));
  }
  return counts;
}
