import { type LabName, labNames, missingFor } from './needs.ts';

const PREFIX = 'lab ';

/** Name of a suite that starts the daemons of these labs. */
export const suiteName = (labs: readonly LabName[]): string => PREFIX + labs.join(' + ');

/**
 * Lists the skipped labs with their number of tests, missing requirements and the command to install them.
 * @param suites suite of each skipped test
 */
export function explainSkippedLabs(
  suites: readonly string[],
  missing: (lab: LabName) => readonly string[] = missingFor,
): readonly string[] {
  const counts = new Map<string, number>();
  for (const suite of suites) if (suite.startsWith(PREFIX)) counts.set(suite, (counts.get(suite) ?? 0) + 1);
  const skipped = [...counts].sort().flatMap(([suite, count]) => {
    const labs = suite.slice(PREFIX.length).split(' + ');
    const programs = new Set(labNames.filter((lab) => labs.includes(lab)).flatMap((lab) => missing(lab)));
    return programs.size === 0 ? [] : [`  ${suite}: ${count} skipped, missing: ${[...programs].join(' ')}`];
  });
  if (skipped.length === 0) return [];
  return [
    'These tests need root or other programs, and were skipped:',
    ...skipped,
    'On Debian 12, `.ci/run` as root installs what they need and runs them. See docs/development/testing.md.',
    '',
  ];
}
