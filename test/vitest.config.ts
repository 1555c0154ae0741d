import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { defineConfig } from 'vitest/config';
import { FileOrder } from './support/labs/file-order.ts';
import { slowdown } from './support/labs/slowdown.ts';

// Temporary folder of the tests, which build.ts deletes at the end.
process.env.RACKWATCH_TEST_FOLDER ??= mkdtempSync(join(tmpdir(), 'rackwatch-tests-'));

// Tests do not depend on additional CA certificates of the machine, which each started program would parse.
delete process.env.NODE_EXTRA_CA_CERTS;

const node = ['test/**/*.test.ts'];
/** Tests of packages that test/preview has installed. */
const installed = '**/node_modules/**';
const labs = 'test/**/*.lab.test.ts';
/** These tests play scenarios with shortened intervals, which must not be delayed by other tests. */
const scenarios = [
  'test/alerts/{dead-member,delivery,every-alert,newest-delivery,real-faults,rolling-reboot}.lab.test.ts',
  'test/bundle/bundle.lab.test.ts',
  'test/dashboards/live.lab.test.ts',
];
/** This file only computes, with the CPU time that the scenarios leave (labs/priority.ts). */
const computation = 'test/alerts/shipped.lab.test.ts';
/** These tests only need Node, but spend their time in other processes, such as the built program. */
const processes = [
  'test/cli/{commands,doctor,init,serve,serve-parts}.test.ts',
  'test/{healthy,bench/loading,demo/size,demo/slow,packaging/secrets,released/released}.test.ts',
];
/** For tests that only need Node. */
const withoutDaemons = {
  // Only for hanging tests. A busy machine can be a hundred times slower than an idle one.
  testTimeout: 600_000,
  hookTimeout: 600_000,
  expect: { poll: { timeout: 300_000 } },
  maxWorkers: 3,
  // Workers load modules once, so test files must restore changed globals and modules.
  isolate: false,
  // A larger young generation needs fewer garbage collections.
  execArgv: ['--min-semi-space-size=32', '--max-semi-space-size=64'],
  env: { TMPDIR: process.env.RACKWATCH_TEST_FOLDER },
};
/** For tests with real daemons. */
const timeouts = { testTimeout: 120_000 * slowdown, hookTimeout: 180_000 * slowdown };

/**
 * `unit` and `processes` only need Node. `labs` starts real daemons (requires root and Debian packages). Most of them wait, so more
 * files than cores run concurrently, but only one per lab (labs/lock.ts). `scenarios` also runs concurrently, with
 * priority for its daemons (labs/priority.ts).
 */
export default defineConfig({
  test: {
    root: fileURLToPath(new URL('..', import.meta.url)),
    globalSetup: [fileURLToPath(new URL('build.ts', import.meta.url))],
    sequence: { sequencer: FileOrder },
    // Keeps translated modules for the next run.
    experimental: { fsModuleCache: true },
    reporters: ['default', fileURLToPath(new URL('support/labs/totals-reporter.ts', import.meta.url))],
    projects: [
      { test: { name: 'unit', include: node, exclude: [labs, installed, ...processes], ...withoutDaemons } },
      { test: { name: 'processes', include: processes, ...withoutDaemons } },
      {
        test: {
          name: 'labs',
          include: [labs],
          exclude: [...scenarios, computation],
          ...timeouts,
          // Includes the workers that wait for a lab. labs/lock.ts limits the number of running suites.
          maxWorkers: 9,
          sequence: { groupOrder: 1 },
        },
      },
      {
        test: {
          name: 'scenarios',
          include: [...scenarios, computation],
          ...timeouts,
          // Two scenarios (labs/lock.ts) and the computation.
          maxWorkers: 3,
          env: { RACKWATCH_TEST_PROJECT: 'scenarios' },
          sequence: { groupOrder: 2 },
        },
      },
    ],
  },
});
