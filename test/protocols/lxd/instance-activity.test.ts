import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import type { Instance } from '../../../src/protocols/lxd/api.ts';
import { InstanceActivity } from '../../../src/protocols/lxd/instance-activity.ts';
import { readInstanceCpuSeconds } from '../../../src/sources/lxd/collectors/native-facts.ts';

beforeEach(() => void vi.useFakeTimers({ toFake: ['performance'] }));
afterEach(() => void vi.useRealTimers());

/** CPU seconds in four scrapes. The list is read after the second. */
test.each<[string, string, (number | 'absent' | 'error')[], boolean]>([
  ['is busy', 'Running', [1, 2, 3, 4], true],
  ['is often idle', 'Running', [1, 1, 2, 2], true],
  ['stays stopped', 'Stopped', ['absent', 'absent', 'absent', 'absent'], true],
  ['freezes', 'Running', [1, 2, 3, 3], false],
  ['may have thawed', 'Frozen', [1, 1, 1, 1], false],
  ['restarts', 'Running', [5, 6, 1, 2], false],
  ['dies', 'Running', [1, 2, 3, 'absent'], false],
  ['starts', 'Stopped', ['absent', 'absent', 'absent', 1], false],
  ['has unreadable metrics', 'Running', [1, 2, 3, 'error'], false],
])('confirmation of an instance that %s', async (_, status, samples, expected) => {
  const activity = new InstanceActivity();
  const listed = [{ project: 'p', name: 'a', status } as Instance];
  const listedAt = performance.now() + 31_000;
  let isConfirmed: boolean | undefined;
  for (const sample of samples) {
    vi.advanceTimersByTime(15_000);
    const cpuSeconds = new Map(typeof sample === 'number' ? [['p/a', sample]] : []);
    activity.track(sample === 'error' ? Promise.reject(new Error('failed')) : Promise.resolve(cpuSeconds));
    isConfirmed = await activity.confirms(listed, listedAt, 1000);
  }
  expect(isConfirmed).toBe(expected);
});

test.each([
  ['has left the metrics', 'Running', 0, true],
  ['is already listed as stopped', 'Stopped', 0, false],
  ['was listed again since', 'Running', 20_000, false],
])('a loss is reported once: an instance that %s', async (_, status, listedAfterMs, expected) => {
  const activity = new InstanceActivity();
  const listedAt = performance.now() + listedAfterMs;
  const hasLost = () => activity.hasLost(() => [{ project: 'p', name: 'a', status } as Instance], listedAt, 1000);
  activity.track(Promise.resolve(new Map([['p/a', 1]])));
  expect(await hasLost()).toBe(false);
  vi.advanceTimersByTime(15_000);
  activity.track(Promise.resolve(new Map()));
  expect(await hasLost()).toBe(expected);
});

test('the CPU time excludes idle time, and the samples that LXD 5.0.2 repeats', () => {
  const lines = ['user', 'system', 'idle', 'user'].map(
    (mode) => `lxd_cpu_seconds_total{mode="${mode}",name="a",project="p"} 2\n`,
  );
  const text = Buffer.from(`# TYPE lxd_cpu_seconds_total counter\n${lines.join('')}`);
  expect([...readInstanceCpuSeconds(text, 'lxd_')]).toEqual([['p/a', 4]]);
});
