import * as fc from 'fast-check';
import { afterAll } from 'vitest';
import { seed } from './seed.ts';
import { noWork } from './work/counts.ts';
import { readCpuSeconds } from './work/cpu-time.ts';

// Vitest runs this file before each test file.
fc.configureGlobal({ seed });

const cpuSecondsBefore = readCpuSeconds();
globalThis.simulatedWork = noWork();

// biome-ignore lint/correctness/noEmptyPattern: Vitest requires a pattern for its fixtures.
afterAll(({}, { meta }) => {
  meta.cpuSeconds = readCpuSeconds() - cpuSecondsBefore;
  meta.work = simulatedWork;
});
