import { expect, test } from 'vitest';
import { findingsOf } from '../judging.ts';

test.each([
  [1, 98, false],
  [60, 39, false],
  [94, 5, true],
  [98, 0, true],
])(
  'a container with %d %% for processes and %d %% for the kernel is at its limit: %s',
  (bytes, kernelBytes, isAtLimit) => {
    const memoryWithoutCache = [{ project: 'p', name: 'i', bytes, kernelBytes, totalBytes: 100 }];
    const findings = findingsOf({ lxd: [{ target: 'a', facts: { memoryWithoutCache } }] });
    expect(findings.some(({ check }) => check === 'InstanceMemoryExhausted')).toBe(isAtLimit);
  },
);
