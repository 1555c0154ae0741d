import { expect, test, vi } from 'vitest';
import { SourceError } from '../../../src/engine/errors.ts';
import { ResponseTimes, requestHedged } from '../../../src/protocols/lxd/hedged-request.ts';

/**
 * Servers whose name sets their behaviour: "good" answers, "dead" refuses the connection, "mute" never responds, "strict"
 * denies access.
 */
function createServers() {
  const contacted: string[] = [];
  const send = async (name: string) => {
    contacted.push(name);
    if (name.startsWith('good')) return `hello from ${name}`;
    if (name.startsWith('mute')) return new Promise<never>(() => undefined);
    throw new SourceError(name.startsWith('strict') ? 'forbidden' : 'connect', name);
  };
  return { send, contacted };
}

test('uses no other server if the first one responds', async () => {
  const { contacted, send } = createServers();
  expect(await requestHedged(['good1', 'good2'], send)).toEqual({ server: 'good1', response: 'hello from good1' });
  expect(contacted).toEqual(['good1']);
});

test('leaves no timer after the response', async () => {
  vi.useFakeTimers();
  try {
    await requestHedged(['good1', 'good2'], createServers().send);
    expect(vi.getTimerCount()).toBe(0);
  } finally {
    vi.useRealTimers();
  }
});

test('skips an unreachable server immediately', async () => {
  const { contacted, send } = createServers();
  expect((await requestHedged(['dead1', 'dead2', 'good'], send, 1e9)).server).toBe('good');
  expect(contacted).toEqual(['dead1', 'dead2', 'good']);
});

test('tries another server if the first one does not respond', async () => {
  const { contacted, send } = createServers();
  expect((await requestHedged(['mute', 'good1', 'good2'], send, 5)).server).toBe('good1');
  expect(contacted).toEqual(['mute', 'good1']);
});

test('uses no other server after a permanent rejection', async () => {
  const { contacted, send } = createServers();
  await expect(requestHedged(['strict', 'good'], send)).rejects.toMatchObject({ code: 'forbidden' });
  expect(contacted).toEqual(['strict']);
});

test('throws the error of the first server if all fail', async () => {
  const { send } = createServers();
  await expect(requestHedged(['dead1', 'dead2', 'dead3'], send)).rejects.toThrow('dead1');
});

test('if all forty servers are slow, only a few get the same request', async () => {
  vi.useFakeTimers();
  try {
    const contacted: number[] = [];
    const sendSlowly = (server: number) => {
      contacted.push(server);
      return new Promise((resolve) => setTimeout(resolve, 9000, 'a long list'));
    };
    const result = requestHedged(
      Array.from({ length: 40 }, (_, server) => server),
      sendSlowly,
    );
    await vi.advanceTimersByTimeAsync(9000);
    expect(await result).toEqual({ server: 0, response: 'a long list' });
    expect(contacted).toEqual([0, 1, 2]);
  } finally {
    vi.useRealTimers();
  }
});

test('waits longer for a request that was slow before', async () => {
  vi.useFakeTimers();
  try {
    const times = new ResponseTimes();
    expect(times.hedgeDelayMs('/1.0/instances')).toBe(1500);
    const measured = times.measure('/1.0/instances', new Promise((resolve) => setTimeout(resolve, 4000, 'all')));
    await vi.advanceTimersByTimeAsync(4000);
    expect(await measured).toBe('all');
    expect(times.hedgeDelayMs('/1.0/instances')).toBe(8000);
    expect(times.hedgeDelayMs('/1.0')).toBe(1500);
  } finally {
    vi.useRealTimers();
  }
});

test('counts the delay from the last answer of the server to any request', async () => {
  vi.useFakeTimers();
  try {
    const { contacted, send } = createServers();
    const answeredAt = performance.now() + 1000;
    void requestHedged(['mute', 'good'], send, 1500, () => answeredAt);
    await vi.advanceTimersByTimeAsync(2499);
    expect(contacted).toEqual(['mute']);
    await vi.advanceTimersByTimeAsync(1);
    expect(contacted).toEqual(['mute', 'good']);
  } finally {
    vi.useRealTimers();
  }
});
