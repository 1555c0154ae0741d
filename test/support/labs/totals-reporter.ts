import { writeFileSync } from 'node:fs';
import type { Reporter, SerializedError, TestCase, TestModule } from 'vitest/node';
import { explainSkippedLabs } from './skipped-labs.ts';

/**
 * Prints a final line with the totals: `N passed, N failed`, and `, N skipped` if there are any. Before it, lists
 * skipped labs with the reason. Writes failed files to `RACKWATCH_FAILED_FILES`, one per line, if it is sufficient to
 * repeat them.
 */
export default class TotalsReporter implements Reporter {
  onTestRunEnd(modules: readonly TestModule[], unhandled: readonly SerializedError[]): void {
    const counts = { passed: 0, failed: unhandled.length, skipped: 0 };
    // A skipped lab stays skipped when it is repeated. Tests of a file whose setup failed may run then.
    let canRepeat = unhandled.length === 0;
    for (const module of modules) {
      const failedBefore = counts.failed;
      if (module.ok() && [...module.children.allTests('skipped')].length > 0) canRepeat = false;
      for (const test of module.children.allTests()) {
        const { state } = test.result();
        if (state !== 'pending') counts[state]++;
      }
      // A file that cannot be loaded or whose hook throws has no failed test.
      if (!module.ok() && counts.failed === failedBefore) counts.failed++;
    }
    const listFile = process.env.RACKWATCH_FAILED_FILES;
    const failed = canRepeat ? modules.filter((module) => !module.ok()) : [];
    if (listFile) writeFileSync(listFile, failed.map(({ relativeModuleId }) => `${relativeModuleId}\n`).join(''));
    const skipped = counts.skipped > 0 ? `, ${counts.skipped} skipped` : '';
    const suites = modules.flatMap((module) => [...module.children.allTests('skipped')].map(outermostSuite));
    const lines = [...explainSkippedLabs(suites), `${counts.passed} passed, ${counts.failed} failed${skipped}`];
    // At exit, so that it is printed after the summaries of other reporters.
    process.on('exit', () => console.log(lines.join('\n')));
  }
}

function outermostSuite(test: TestCase): string {
  let name = '';
  for (let suite = test.parent; suite.type === 'suite'; suite = suite.parent) name = suite.name;
  return name;
}
