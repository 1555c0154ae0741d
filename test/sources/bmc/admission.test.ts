import { performance } from 'node:perf_hooks';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { Admission } from '../../../src/sources/bmc/admission.ts';

beforeEach(() => {
  vi.useFakeTimers();
});

afterEach(() => {
  vi.useRealTimers();
});

const silent = () => 0;
const alwaysIdle = () => Date.now();

test('admits no more than the limit, in the order of arrival', async () => {
  const admission = new Admission(2, alwaysIdle);
  const order: number[] = [];
  const releases = [await admission.enter(silent), await admission.enter(silent)];
  const waiting = [1, 2].map(async (n) => {
    const release = await admission.enter(silent);
    order.push(n);
    return release;
  });
  await vi.advanceTimersByTimeAsync(0);
  expect(order).toEqual([]);
  releases[0]?.();
  releases[0]?.();
  await waiting[0];
  await vi.advanceTimersByTimeAsync(0);
  expect(order).toEqual([1]);
  releases[1]?.();
  await waiting[1];
  expect(order).toEqual([1, 2]);
});

test('a BMC without progress loses its slot, and does not release that of another BMC when it ends', async () => {
  const admission = new Admission(1, alwaysIdle);
  const releaseSilent = await admission.enter(silent);
  const second = admission.enter(silent);
  await vi.advanceTimersByTimeAsync(100);
  const release = await second;
  releaseSilent();
  let hasSlot = false;
  const third = admission.enter(silent).then((releaseThird) => {
    hasSlot = true;
    return releaseThird;
  });
  await vi.advanceTimersByTimeAsync(0);
  expect(hasSlot).toBe(false);
  release();
  (await third)();
  expect(vi.getTimerCount()).toBe(0);
});

test('a BMC with progress keeps its slot', async () => {
  const admission = new Admission(1, alwaysIdle);
  let steps = 0;
  await admission.enter(() => steps);
  let hasSlot = false;
  void admission.enter(silent).then(() => {
    hasSlot = true;
  });
  for (; steps < 50; steps++) await vi.advanceTimersByTimeAsync(99);
  expect(hasSlot).toBe(false);
  await vi.advanceTimersByTimeAsync(200);
  expect(hasSlot).toBe(true);
});

test('a BMC keeps its slot while rackwatch is too busy to read its answers', async () => {
  let idleMs = 0;
  const admission = new Admission(1, () => idleMs);
  await admission.enter(silent);
  let hasSlot = false;
  void admission.enter(silent).then(() => {
    hasSlot = true;
  });
  for (; idleMs < 50; idleMs += 10) await vi.advanceTimersByTimeAsync(1000);
  expect(hasSlot).toBe(false);
  await vi.advanceTimersByTimeAsync(100);
  expect(hasSlot).toBe(true);
});

test('the idle time of the real event loop frees the slot of a silent BMC', async () => {
  vi.useRealTimers();
  const admission = new Admission(1);
  await admission.enter(silent);
  const { idle } = performance.eventLoopUtilization();
  (await admission.enter(silent))();
  expect(performance.eventLoopUtilization().idle - idle).toBeGreaterThanOrEqual(50);
});
