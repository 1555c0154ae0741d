import { getEventListeners } from 'node:events';
import { expect, onTestFinished, test, vi } from 'vitest';
import { runWithSignals, runWithTimeout, withTimeout } from '../../src/protocols/with-timeout.ts';
import { collectGarbage } from '../support/collect-garbage.ts';

test('an unreferenced timeout fires after garbage collection', async () => {
  const stop = new AbortController();
  const aborted = new Promise((resolve) => {
    withTimeout(stop.signal, 50).addEventListener('abort', ({ target }) =>
      resolve((target as AbortSignal).reason.name),
    );
  });
  collectGarbage();
  // The timeout does not keep the process alive.
  const alive = setInterval(() => undefined, 1000);
  expect(await aborted).toBe('TimeoutError');
  clearInterval(alive);
});

test('an abort before the timeout keeps its reason, and is immediate if it has already happened', () => {
  const stop = new AbortController();
  const limited = withTimeout(stop.signal, 60_000);
  stop.abort('stopped');
  expect(limited.reason).toBe('stopped');
  expect(withTimeout(AbortSignal.abort('before'), 60_000).reason).toBe('before');
});

test('work that has succeeded leaves no timer, and work that has failed is still aborted', async () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const { signal } = new AbortController();
  await runWithTimeout(signal, 50, async () => 'done');
  expect(vi.getTimerCount()).toBe(0);
  const ofFailure = await runWithTimeout(signal, 50, (own) => Promise.reject(own)).catch((own: AbortSignal) => own);
  vi.advanceTimersByTime(50);
  expect(ofFailure.aborted).toBe(true);
});

test('work follows the first signal that aborts, and leaves no listener on the others', async () => {
  const lasting = new AbortController();
  const brief = new AbortController();
  const reason = runWithSignals([lasting.signal, brief.signal], async (signal) => {
    brief.abort('too late');
    return signal.reason;
  });
  expect(await reason).toBe('too late');
  expect(getEventListeners(lasting.signal, 'abort')).toEqual([]);
  expect(await runWithSignals([lasting.signal, brief.signal], async (signal) => signal.reason)).toBe('too late');
});
