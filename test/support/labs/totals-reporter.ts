import type { Reporter, SerializedError, TestCase, TestModule } from 'vitest/node';
import { seed } from '../seed.ts';
import { explainSkippedLabs } from './skipped-labs.ts';

/** Cheaper and quicker files are only counted in the sum of their area. */
const MIN_LISTED_CPU_SECONDS = 1;
const MIN_LISTED_WALL_SECONDS = 10;
const CAUSE_LENGTH = 3000;

/**
 * Prints a final line with the totals: `N passed, N failed`, and `, N skipped` if there are any. Before it, lists the
 * cost of each file, skipped labs with the reason, and the seed of the property tests.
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
      ...listCosts(modules),
      ...listCpuTimes(modules),
      ...explainSkippedLabs(suites),
      `Property tests: RACKWATCH_SEED=${seed}`,
      countTests(modules, unhandled.length),
    ];
    // At exit, so that it is printed after the summaries of other reporters.
    process.on('exit', () => console.log(lines.join('\n')));
  }
}

function countTests(modules: readonly TestModule[], otherFailures: number): string {
  const counts = { passed: 0, failed: otherFailures, skipped: 0 };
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

/** The most expensive files come last, where the output ends. */
function listCosts(modules: readonly TestModule[]): readonly string[] {
  const formatRow = (cells: readonly string[], name: string) =>
    `${cells.map((cell) => cell.padStart(8)).join('')}  ${name}`;
  const rows = modules
    .filter((module) => cpuSecondsOf(module) >= MIN_LISTED_CPU_SECONDS || secondsOf(module) >= MIN_LISTED_WALL_SECONDS)
    .sort((a, b) => cpuSecondsOf(a) - cpuSecondsOf(b))
    .map((module) =>
      formatRow([cpuSecondsOf(module).toFixed(1), secondsOf(module).toFixed(1)], module.relativeModuleId),
    );
  return rows.length === 0 ? [] : [formatRow(['CPU s', 'wall s'], 'file'), ...rows, ''];
}

const cpuSecondsOf = (module: TestModule): number => module.meta().cpuSeconds ?? 0;

const secondsOf = (module: TestModule): number =>
  (module.diagnostic().collectDuration + module.diagnostic().duration) / 1000;

function listCpuTimes(modules: readonly TestModule[]): readonly string[] {
  const byArea = new Map<string, number>();
  for (const module of modules) {
    const { cpuSeconds } = module.meta();
    const area =
      /^test\/(?:(?:integration|labs|system|explore)\/)?([^/]+)\//.exec(module.relativeModuleId)?.[1] ?? 'other';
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
