import { readdirSync, readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { test } from 'vitest';
import { run } from '../support/labs/lab.ts';

const folder = fileURLToPath(new URL('.', import.meta.url));

/** Benchmarks with real daemons. The lab test that starts these daemons also runs them. */
export const measuring = {
  rack: ['bmc', 'ceph-monitor', 'frr', 'watched'],
  services: ['control', 'services'],
} as const;

/** Benchmarks that start everything they need. */
export function listIndependent(): readonly string[] {
  const measuringAreas: readonly string[] = Object.values(measuring).flat();
  return readdirSync(folder)
    .filter(
      (file) => file !== 'run.mjs' && /^export (const|async function) run\b/m.test(readFileSync(folder + file, 'utf8')),
    )
    .map((file) => file.replace('.mjs', ''))
    .filter((area) => !measuringAreas.includes(area));
}

/** Runs short versions of benchmarks to detect broken ones. */
export function testBenchmarks(areas: readonly string[]): void {
  test.each(areas)('the benchmark %s runs', { timeout: 300_000 }, async (area) => {
    const args = ['--expose-gc', `${folder}run.mjs`, '--short', area];
    process.stdout.write(await run(process.execPath, args, { env: { BENCH_LABS: 'running' }, timeoutMs: 280_000 }));
  });
}
