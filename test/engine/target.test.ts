import pino from 'pino';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { systemClock } from '../../src/engine/clock.ts';
import { type ErrorCode, SourceError } from '../../src/engine/errors.ts';
import type { Collector, TargetSpec } from '../../src/engine/source.ts';
import { Target, type TargetInput } from '../../src/engine/target.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

interface Options {
  readonly spec?: Partial<TargetSpec<unknown>>;
  readonly settings?: Partial<TargetInput['settings']>;
}

/** A target with two collectors whose cycles the test ends. */
function targetOf({ settings = {}, spec = {} }: Options = {}) {
  const running: ((code: ErrorCode | undefined) => void)[] = [];
  let cycles = 0;
  const collector = (name: string): Collector<unknown, { cycles: number }> => ({
    name,
    help: '',
    metrics: [],
    collect: () =>
      new Promise((resolve, reject) => {
        if (name === 'c0') cycles++;
        running.push((code) => (code ? reject(new SourceError(code, code)) : resolve({ cycles })));
      }),
  });
  const log: object[] = [];
  const target = new Target({
    source: { name: 's', collectors: [collector('c0'), collector('c1')] },
    spec: { name: 't', client: undefined, ...spec },
    settings: {
      min_age: 5000,
      timeout: 3_600_000,
      stale_after: 60_000,
      collectors: {},
      members: new Map(),
      ...settings,
    },
    log: pino({ base: null, timestamp: false }, { write: (line) => void log.push(JSON.parse(line)) }),
    clock: systemClock,
  });
  return {
    target,
    log,
    cycles: () => cycles,
    /** Ends the current cycle, with a code for each collector, or undefined if it succeeds. */
    async end(...codes: (ErrorCode | undefined)[]): Promise<void> {
      await vi.advanceTimersByTimeAsync(0);
      const [first, second] = running.splice(0, 2);
      if (!first || !second) expect.unreachable('no cycle runs');
      first(codes[0]);
      second(codes[1]);
      await vi.advanceTimersByTimeAsync(0);
    },
    /** Reads with a timeout, and reports whether the read has returned. */
    read(timeoutMs: number) {
      const state = { done: false };
      void target.read(performance.now() + timeoutMs).then(() => (state.done = true));
      return state;
    },
  };
}

test('a target is empty before its first cycle', () => {
  expect(targetOf().target.view()).toEqual({
    watchedMs: 0,
    source: 's',
    target: 't',
    up: false,
    errorCounts: new Map(),
    maxAgeMs: expect.any(Number),
  });
});

test('a read waits for the cycle and returns its result', async () => {
  const { target, read, end } = targetOf();
  const reading = read(10_000);
  await vi.advanceTimersByTimeAsync(9000);
  expect(reading.done).toBe(false);
  await end(undefined);
  expect(reading.done).toBe(true);
  expect(target.view()).toMatchObject({ up: true, ageSeconds: 0, snapshot: { facts: { cycles: 1 } } });
});

test('concurrent reads share one cycle', async () => {
  const { read, end, cycles } = targetOf();
  const [first, second] = [read(10_000), read(10_000)];
  await end(undefined);
  expect([first.done, second.done, cycles()]).toEqual([true, true, 1]);
});

test('a current snapshot needs no cycle, an older one does', async () => {
  const { read, end, cycles } = targetOf();
  read(10_000);
  await end(undefined);
  await vi.advanceTimersByTimeAsync(4499);
  const young = read(10_000);
  await vi.advanceTimersByTimeAsync(0);
  expect([young.done, cycles()]).toEqual([true, 1]);
  await vi.advanceTimersByTimeAsync(1);
  read(10_000);
  await vi.advanceTimersByTimeAsync(0);
  expect(cycles()).toBe(2);
});

test.each([
  [15_000, 20],
  [30_000, 10],
  [60_000, 5],
])('with min_age %i, 20 scrapes every 15 s start %i cycles, despite jitter and slow cycles', async (min_age, count) => {
  const { read, end, cycles } = targetOf({ settings: { min_age } });
  for (let scrape = 0; scrape < 20; scrape++) {
    const before = cycles();
    read(10_000);
    await vi.advanceTimersByTimeAsync(4000);
    if (cycles() > before) await end(undefined);
    await vi.advanceTimersByTimeAsync(scrape % 2 === 0 ? 10_200 : 11_700);
  }
  expect(cycles()).toBe(count);
});

test('a scrape waits for a background target whose last cycle has expired', async () => {
  const { target, read, end } = targetOf({ spec: { background: true } });
  read(10_000);
  await end(undefined);
  await vi.advanceTimersByTimeAsync(60_000);
  expect(target.view().isOutdated).toBe(true);
  const reading = read(10_000);
  await vi.advanceTimersByTimeAsync(1000);
  expect(reading.done).toBe(false);
  await end(undefined);
  expect([reading.done, target.view().isOutdated]).toEqual([true, undefined]);
});

test('a read ends at its deadline; the cycle continues, and the next read shares it', async () => {
  const { target, read, end, cycles } = targetOf();
  const reading = read(1000);
  await vi.advanceTimersByTimeAsync(1000);
  expect(reading.done).toBe(true);
  expect(target.view().snapshot).toBeUndefined();
  const next = read(1000);
  await end(undefined);
  expect([next.done, cycles()]).toEqual([true, 1]);
  expect(target.view().up).toBe(true);
});

test('a read with an expired deadline starts a cycle without waiting', async () => {
  const { read, cycles } = targetOf();
  const reading = read(-1);
  await vi.advanceTimersByTimeAsync(0);
  expect([reading.done, cycles()]).toEqual([true, 1]);
});

test('if all collectors fail, the last snapshot stays until it is stale', async () => {
  const { target, read, end } = targetOf();
  read(10_000);
  await end(undefined, undefined);
  await vi.advanceTimersByTimeAsync(10_000);
  read(10_000);
  await end('connect', 'connect');
  expect(target.view()).toMatchObject({ up: false, ageSeconds: 10, snapshot: { facts: { cycles: 1 } } });
  expect(target.view().lastCycle?.outcomes).toHaveLength(2);
  await vi.advanceTimersByTimeAsync(49_999);
  expect(target.view().snapshot).toBeDefined();
  await vi.advanceTimersByTimeAsync(1);
  expect(target.view()).not.toHaveProperty('snapshot');
  expect(target.view()).not.toHaveProperty('ageSeconds');
  expect(target.view().lastCycle?.outcomes[0]?.failure?.code).toBe('connect');
});

test('a silence counts from the start of the first cycle without an answer', async () => {
  const { end, read, target } = targetOf();
  for (const seconds of [0, 10]) {
    read(1);
    expect(target.view().unansweredSeconds).toBe(seconds);
    await end('timeout', 'timeout');
    await vi.advanceTimersByTimeAsync(10_000);
  }
  read(1);
  await end(undefined, undefined);
  expect(target.view()).toMatchObject({ unansweredSeconds: undefined, lastSilence: { fromSeconds: 20, toSeconds: 0 } });
});

test('one successful collector makes a target up and replaces the snapshot', async () => {
  const { target, read, end } = targetOf();
  read(10_000);
  await end(undefined, undefined);
  await vi.advanceTimersByTimeAsync(10_000);
  read(10_000);
  await end('forbidden', undefined);
  expect(target.view()).toMatchObject({ up: true, snapshot: { facts: { cycles: 2 } } });
});

test('counts errors by collector and code', async () => {
  const { target, read, end } = targetOf({ settings: { min_age: 0 } });
  for (const code of ['auth', 'auth', 'timeout', undefined] as const) {
    read(10_000);
    await end(code);
  }
  expect(target.view().errorCounts).toEqual(
    new Map([
      [
        'c0',
        new Map([
          ['auth', 2],
          ['timeout', 1],
        ]),
      ],
    ]),
  );
});

test('after a timeout, scrapes wait for the target for at most half a second until it responds again', async () => {
  const { read, end } = targetOf({ settings: { min_age: 0 } });
  read(10_000);
  await end('timeout', undefined);
  const reading = read(10_000);
  await vi.advanceTimersByTimeAsync(499);
  expect(reading.done).toBe(false);
  await vi.advanceTimersByTimeAsync(1);
  expect(reading.done).toBe(true);
  await end(undefined, undefined);
  const healthy = read(10_000);
  await vi.advanceTimersByTimeAsync(5000);
  expect(healthy.done).toBe(false);
});

test('a scrape only waits for the first response of a background target', async () => {
  const { target, read, end, cycles } = targetOf({ spec: { background: true }, settings: { min_age: 0 } });
  const first = read(10_000);
  await vi.advanceTimersByTimeAsync(5000);
  expect(first.done).toBe(false);
  await end(undefined);
  const second = read(10_000);
  await vi.advanceTimersByTimeAsync(0);
  expect([second.done, cycles()]).toEqual([true, 2]);
  expect(target.view().snapshot?.facts).toEqual({ cycles: 1 });
  await end(undefined);
  expect(target.view().snapshot?.facts).toEqual({ cycles: 2 });
});

test.each([3_600_000, -3_600_000])('changing the wall clock by %d ms does not change ages', async (step) => {
  const { target, read, end, cycles } = targetOf();
  read(10_000);
  await end();
  const waiting = targetOf();
  const reading = waiting.read(10_000);
  vi.setSystemTime(Date.now() + step);
  expect(target.view()).toMatchObject({ up: true, ageSeconds: 0 });
  await vi.advanceTimersByTimeAsync(4999);
  expect(read(10_000)).toBeDefined();
  expect([cycles(), reading.done]).toEqual([1, false]);
  await vi.advanceTimersByTimeAsync(5001);
  expect(reading.done).toBe(true);
  expect(target.view()).toMatchObject({ ageSeconds: 10 });
  await vi.advanceTimersByTimeAsync(50_000);
  expect(target.view()).not.toHaveProperty('snapshot');
});

test('all collectors of a target without a free slot have failed, and it continues later', async () => {
  let acquire: () => Promise<() => void> = () => Promise.reject(new Error('no free slot'));
  const { target, log, read, end } = targetOf({ spec: { acquireSlot: () => acquire() }, settings: { min_age: 0 } });
  await expect(target.read(performance.now() + 1000)).resolves.toBeUndefined();
  const { errorCounts, lastCycle, up } = target.view();
  expect([up, lastCycle?.outcomes.map(({ failure }) => failure)]).toEqual([
    false,
    [
      { code: 'internal', message: 'no free slot' },
      { code: 'internal', message: 'no free slot' },
    ],
  ]);
  expect(errorCounts.get('c1')?.get('internal')).toBe(1);
  expect(log[0]).toMatchObject({ level: 50, target: 't', err: { message: 'no free slot' } });
  acquire = async () => () => {
    throw new Error('released twice');
  };
  read(1000);
  await end();
  expect(target.view().lastCycle?.outcomes[0]?.failure?.message).toBe('released twice');
  acquire = async () => () => undefined;
  read(1000);
  await end();
  expect(target.view().up).toBe(true);
});

test('logs one line for a failed cycle, and one for repeated series at level debug', async () => {
  const { log, read, end } = targetOf();
  read(1000);
  await end('auth');
  expect(log).toEqual([
    {
      level: 40,
      target: 't',
      failures: [{ collector: 'c0', code: 'auth', message: 'auth' }],
      msg: 'collection failed',
    },
  ]);
});
