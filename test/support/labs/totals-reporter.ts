import type { Reporter, SerializedError, TestCase, TestModule } from 'vitest/node';
import { seed } from '../seed.ts';
import { explainSkippedLabs } from './skipped-labs.ts';

const SLOWEST_FILES = 10;
const CAUSE_LENGTH = 3000;

/**
 * Prints a final line with the totals: `N passed, N failed`, and `, N skipped` if there are any. Before it, lists the
 * slowest files, skipped labs with the reason, and the seed of the property tests.
 */
export default class TotalsReporter implements Reporter {
  /** Vitest only gives the causes at the end, which can be an hour later. */
  onTestModuleEnd(module: TestModule): void {
    const errors = [
      ...[module, ...module.children.allSuites()].flatMap((suite) => suite.errors()),
      ...[...module.children.allTests('failed')].flatMap((test) => test.result().errors ?? []),
    ];
    for (const { diff = '', message, stack = message } of errors)
      console.log(`Failure in ${module.relativeModuleId}: ${stack}\n${diff}`.slice(0, CAUSE_LENGTH));
  }

  onTestRunEnd(modules: readonly TestModule[], unhandled: readonly SerializedError[]): void {
    const suites = modules.flatMap((module) => [...module.children.allTests('skipped')].map(outermostSuite));
    const lines = [
      ...listSlowest(modules),
      ...listCpuTimes(modules),
      ...explainSkippedLabs(suites),
      `Property tests: RACKWATCH_SEED=${seed}`,
      countTests(modules, unhandled),
    ];
    // At exit, so that it is printed after the summaries of other reporters.
    process.on('exit', () => console.log(lines.join('\n')));
  }
}

function countTests(modules: readonly TestModule[], unhandled: readonly SerializedError[]): string {
  const counts = { passed: 0, failed: unhandled.length, skipped: 0 };
  for (const module of modules) {
    const failedBefore = counts.failed;
    for (const test of module.children.allTests()) {
      const { state } = test.result();
      if (state !== 'pending') counts[state]++;
    }
    // A file that cannot be loaded or whose hook throws has no failed test.
    if (!module.ok() && counts.failed === failedBefore) counts.failed++;
  }
  const skipped = counts.skipped > 0 ? `, ${counts.skipped} skipped` : '';
  return `${counts.passed} passed, ${counts.failed} failed${skipped}`;
}

function listSlowest(modules: readonly TestModule[]): readonly string[] {
  if (modules.length < 2) return [];
  const lines = modules
    .toSorted((a, b) => secondsOf(b) - secondsOf(a))
    .slice(0, SLOWEST_FILES)
    .map((module) => `${secondsOf(module).toFixed(0).padStart(6)} s  ${module.relativeModuleId}`);
  return ['Slowest files:', ...lines, ''];
}

const secondsOf = (module: TestModule): number =>
  (module.diagnostic().collectDuration + module.diagnostic().duration) / 1000;

/** Only labs that run as root know their CPU time. */
function listCpuTimes(modules: readonly TestModule[]): readonly string[] {
  const byArea = new Map<string, number>();
  for (const module of modules) {
    const { cpuSeconds } = module.meta();
    const area = module.relativeModuleId.split('/')[2] ?? '';
    if (cpuSeconds) byArea.set(area, (byArea.get(area) ?? 0) + cpuSeconds);
  }
  const times = [...byArea].sort(([, a], [, b]) => b - a).map(([area, seconds]) => `${area} ${seconds.toFixed(0)} s`);
  return times.length === 0 ? [] : [`CPU time: ${times.join(', ')}`, ''];
}

function outermostSuite(test: TestCase): string {
  let name = '';
  for (let suite = test.parent; suite.type === 'suite'; suite = suite.parent) name = suite.name;
  return name;
}
