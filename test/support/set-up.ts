import * as fc from 'fast-check';
import { afterAll } from 'vitest';
import { readCpuSeconds } from './cpu-time.ts';
import { seed } from './seed.ts';

// Vitest runs this file before each test file.
fc.configureGlobal({ seed });

const cpuSecondsBefore = readCpuSeconds();

// biome-ignore lint/correctness/noEmptyPattern: Vitest requires a pattern for its fixtures.
afterAll(({}, { meta }) => {
  meta.cpuSeconds = readCpuSeconds() - cpuSecondsBefore;
});
