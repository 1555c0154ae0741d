import { mkdtempSync, readdirSync, readFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { defineConfig } from 'vitest/config';
import { FileOrder } from './support/labs/file-order.ts';
import { isolatedPool } from './support/labs/isolated-pool.ts';
import { slowdown } from './support/labs/slowdown.ts';
// Rejects an invalid seed before anything starts.
import './support/seed.ts';

// Temporary folder of the tests, which support/build.ts deletes at the end.
process.env.RACKWATCH_TEST_FOLDER ??= mkdtempSync(join(tmpdir(), 'rackwatch-tests-'));

// Tests do not depend on additional CA certificates of the machine, which each started program would parse.
delete process.env.NODE_EXTRA_CA_CERTS;

// `init` would offer the proxy of the machine.
for (const name of ['https_proxy', 'HTTPS_PROXY', 'no_proxy', 'NO_PROXY']) delete process.env[name];

const pathOf = (file: string): string => fileURLToPath(new URL(file, import.meta.url));
const setupFiles = [pathOf('support/set-up.ts')];
const labSetupFiles = [pathOf('support/labs/set-up.ts'), ...setupFiles];

/**
 * A larger young generation needs fewer garbage collections, and most files end before inlining pays off.
 * `--no-opt` would make the files that compute a lot, such as password hashes, up to ten times slower.
 */
const execArgv = ['--min-semi-space-size=32', '--max-semi-space-size=64', '--no-turbo-inlining'];

/** Tests that only need Node. */
const unit = {
  name: 'unit',
  include: ['test/**/*.test.ts'],
  exclude: ['test/{integration,labs,system,explore}/**', '**/node_modules/**'],
  setupFiles,
  // Only for hanging tests. A busy machine can be a hundred times slower than an idle one.
  testTimeout: 600_000,
  hookTimeout: 600_000,
  expect: { poll: { timeout: 300_000 } },
  maxWorkers: 3,
  // Workers load modules once, so test files must restore changed globals and modules.
  isolate: false,
  execArgv,
  // Some tests start npm, which would ask its registry for a new version.
  env: { TMPDIR: process.env.RACKWATCH_TEST_FOLDER, npm_config_update_notifier: 'false' },
};

/** Tests that also need only Node, but are too expensive for `npm test`. */
const integration = { ...unit, name: 'integration', include: ['test/integration/**/*.test.ts'], exclude: [] };

/** Each of these areas needs both cores for QEMU, and would delay other labs. */
const emulatedAreas = ['guest', 'vm'];
const filesOf = (area: string): string => `test/system/${area}/**/*.test.ts`;

/**
 * This file runs the daemons of three servers, and expects each to answer a single read within the default timeout.
 * They don't when four other files compete for two cores.
 */
const SECOND_DAY = 'test/system/cli/second-day.test.ts';

/** They take an hour and a half, so only `test:faults` runs them. */
const GENERATED_FAULTS = 'test/explore/faults/**/*.test.ts';

const generatedFaults = {
  name: 'faults',
  include: [GENERATED_FAULTS],
  setupFiles: labSetupFiles,
  testTimeout: 1_800_000,
  hookTimeout: 900_000,
  env: { RACKWATCH_TEST_TIER: 'explore' },
  sequence: { groupOrder: 40 },
};

/** The long forms of the scenario replays. No release needs them, so only `test:replays` runs them. */
const LONG_REPLAYS = 'test/explore/replays/**/*.test.ts';

const longReplays = {
  ...generatedFaults,
  name: 'replays',
  include: [LONG_REPLAYS],
  execArgv,
  maxWorkers: 3,
  sequence: { groupOrder: 41 },
};

/** `.ci/run` sets the variable if the area `reads` is named. */
const omittedReads = process.env.RACKWATCH_READS === 'all' ? [] : ['test/system/reads/rest/**'];

/**
 * Tests with other programs. Most of them wait, so more files than cores run concurrently. Files in a folder `scenarios`
 * use shortened intervals, which other tests must not delay. They run afterwards, and the emulated servers last. Both
 * share the isolation of the run, which has the real-time priority and the labs that were started by hand.
 */
function labProjects(tier: 'labs' | 'system' | 'explore', groupOrder: number, otherFiles: readonly string[] = []) {
  const scenarios = [
    `test/${tier}/*/scenarios/**/*.test.ts`,
    ...otherFiles.filter((file) => file.includes('/scenarios/')),
  ];
  // Only for hanging tests: each wait and each program has a timeout of its own, whose error names the cause.
  const timeout = 900_000 * slowdown;
  const common = {
    execArgv,
    setupFiles: labSetupFiles,
    testTimeout: timeout,
    hookTimeout: timeout,
    env: { RACKWATCH_TEST_TIER: tier },
  };
  const isolated = {
    ...common,
    env: {
      ...common.env,
      RACKWATCH_TEST_POOL: isolatedPool.name,
      RACKWATCH_TEST_LOGS: join(tmpdir(), 'rackwatch-lab/logs'),
    },
    pool: isolatedPool,
    setupFiles,
  };
  const later = [...scenarios, SECOND_DAY, ...emulatedAreas.map(filesOf)];
  const onlyInSystem = [
    { ...isolated, name: 'system alone', include: [SECOND_DAY], maxWorkers: 1 },
    ...emulatedAreas.map((area) => ({ ...common, name: `system ${area}`, include: [filesOf(area)], maxWorkers: 2 })),
  ];
  return [
    {
      ...isolated,
      name: tier,
      include: [`test/${tier}/**/*.test.ts`, ...otherFiles],
      exclude: [...later, GENERATED_FAULTS, LONG_REPLAYS, ...omittedReads],
      maxWorkers: 5,
      sequence: { groupOrder },
    },
    {
      ...common,
      name: `${tier} scenarios`,
      include: scenarios,
      // Each scenario uses more than half a core, and with three on two cores, Alertmanagers send messages twice.
      maxWorkers: 2,
      sequence: { groupOrder: groupOrder + 1 },
    },
    ...(tier === 'system' ? onlyInSystem : []).map((project, index) => ({
      ...project,
      sequence: { groupOrder: groupOrder + 2 + index },
    })),
  ];
}

/** Files of test/system with a lab `newest …`. `test:explore` runs them with the programs of sid. */
const withNewestPrograms = readdirSync(pathOf('system'), { recursive: true, encoding: 'utf8' })
  .filter((file) => file.endsWith('.test.ts') && readFileSync(pathOf(`system/${file}`), 'utf8').includes("'newest "))
  .map((file) => `test/system/${file}`);

/** The folder of a test decides its tier: test/integration, test/labs, test/system and test/explore have their own scripts, and `npm test` the rest. */
export default defineConfig({
  test: {
    root: pathOf('..'),
    globalSetup: [pathOf('support/build.ts')],
    sequence: { sequencer: FileOrder },
    reporters: ['default', pathOf('support/labs/totals-reporter.ts')],
    projects: [
      unit,
      integration,
      ...labProjects('labs', 10),
      ...labProjects('system', 20),
      ...labProjects('explore', 30, withNewestPrograms),
      generatedFaults,
      longReplays,
    ].map((test) => ({ test })),
  },
});
