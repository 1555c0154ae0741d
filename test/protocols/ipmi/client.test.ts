import { getEventListeners } from 'node:events';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { IpmiClient } from '../../../src/protocols/ipmi/client.ts';
import { failure } from '../../sources/bmc/hardware/failure.ts';
import { clockOf } from '../../support/clock.ts';
import { deadline, PASSWORD, useSimulated } from '../../support/fakes/bmc/simulated.ts';
import { withFastTimers } from '../../support/fast-timers.ts';

const deviceId = { netFn: 6, command: 0x01 };
const readingOf = (number: number) => ({ netFn: 4, command: 0x2d, data: [number] });

const start = useSimulated();

describe('a persistent session', () => {
  test('is opened again once after a restart of the BMC', async () => {
    const { client, server } = start();
    await client.request(deviceId, deadline());
    server.restart();
    await client.request(deviceId, deadline());
    expect(client.statistics.sessions).toBe(2);
  });

  test('is not opened a third time if the second session does not answer either', async () => {
    const { client, server, loopback } = start();
    await client.request(deviceId, deadline());
    server.restart();
    loopback.network = (datagram) => [...[datagram].filter(() => datagram[5] !== 0xc0)];
    expect((await withFastTimers(() => failure(client.request(deviceId, deadline())))).code).toBe('timeout');
    expect(client.statistics.sessions).toBe(2);
  });

  test('is not used if the BMC must have closed it', async () => {
    let now = 0;
    const { client } = start({ now: () => now }, { clock: clockOf(() => now) });
    await client.request(deviceId, deadline());
    now = 60_000;
    const { sent } = client.statistics;
    await client.request(deviceId, deadline());
    expect(client.statistics.sessions).toBe(2);
    expect(client.statistics.retries).toBe(0);
    expect(client.statistics.sent - sent).toBe(4);
  });

  test('is kept alive by a request every 20 s, and closed when it is not used', async () => {
    vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'Date', 'performance'] });
    const { client, server } = start({}, { idle: 'keep' });
    await client.request(deviceId, deadline());
    for (let second = 0; second < 300; second += 20) await vi.advanceTimersByTimeAsync(20_000);
    expect(server.sessionCount).toBe(1);
    expect(client.statistics.sessions).toBe(1);
    for (let second = 0; second < 400; second += 20) await vi.advanceTimersByTimeAsync(20_000);
    expect(server.sessionCount).toBe(0);
  });

  test('is closed after two idle seconds by default', async () => {
    vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'Date', 'performance'] });
    const { client, server } = start();
    await client.request(deviceId, deadline());
    await vi.advanceTimersByTimeAsync(1_500);
    expect(server.sessionCount).toBe(1);
    await vi.advanceTimersByTimeAsync(1_000);
    expect(server.sessionCount).toBe(0);
  });

  test('is closed at the BMC when the client closes', async () => {
    const { client, server, loopback } = start();
    await client.request(deviceId, deadline());
    await client.close();
    expect(server.sessionCount).toBe(0);
    expect(loopback.openCount).toBe(0);
    expect((await failure(client.request(deviceId, deadline()))).code).toBe('closed');
  });

  test('closing rejects active requests', async () => {
    const { client, loopback } = start({}, { retry: { attempts: 3, firstMs: 60_000, growth: 1 } });
    await client.request(deviceId, deadline());
    loopback.network = () => [];
    const pending = failure(client.request(deviceId, deadline()));
    await Promise.resolve();
    await client.close();
    expect((await pending).code).toBe('closed');
  });
});

describe('answers', () => {
  test('a rejection has a suitable error code', async () => {
    const { client } = start();
    expect(
      (await failure(client.request({ netFn: 6, command: 0x52, data: [7, 0x78, 2, 0x97] }, deadline()))).code,
    ).toBe('forbidden');
    expect((await failure(client.request({ netFn: 0x30, command: 0x70 }, deadline()))).code).toBe('unsupported');
    expect((await failure(client.request(readingOf(0xee), deadline()))).code).toBe('not_found');
  });

  test('repeats requests to a busy BMC', async () => {
    let busy = 2;
    const { client } = start(
      {},
      {},
      (run) =>
        (...args) =>
          args[1] === 0x2d && busy-- > 0 ? [0xc0] : run(...args),
    );
    expect((await client.request(readingOf(0x01), deadline()))[0]).toBe(47);
  });

  test('a BMC that stays busy is unavailable', async () => {
    const { client } = start(
      {},
      {},
      (run) =>
        (...args) =>
          args[1] === 0x2d ? [0xc0] : run(...args),
    );
    expect((await failure(client.request(readingOf(0x01), deadline()))).code).toBe('unavailable');
  });

  test('an aborted request is a timeout, and releases its slot', async () => {
    const { client, loopback } = start({}, { window: 1, retry: { attempts: 3, firstMs: 60_000, growth: 1 } });
    await client.request(deviceId, deadline());
    const { network } = loopback;
    loopback.network = () => [];
    const abort = new AbortController();
    const [first, second] = [
      failure(client.request(deviceId, abort.signal)),
      failure(client.request(deviceId, abort.signal)),
    ];
    await new Promise((resolve) => setImmediate(resolve));
    abort.abort();
    expect([(await first).code, (await second).code]).toEqual(['timeout', 'timeout']);
    loopback.network = network;
    await client.request(deviceId, deadline());
  });

  test('a signal only ends its own active and queued requests', async () => {
    const { client, loopback } = start({}, { window: 1, retry: { attempts: 3, firstMs: 60_000, growth: 1 } });
    await client.request(deviceId, deadline());
    const { network } = loopback;
    loopback.network = () => [];
    const abort = new AbortController();
    const ended = [deviceId, deviceId, deviceId].map((request) => failure(client.request(request, abort.signal)));
    const other = client.request(deviceId, deadline());
    await new Promise((resolve) => setImmediate(resolve));
    loopback.network = network;
    abort.abort();
    expect((await Promise.all(ended)).map(({ code }) => code)).toEqual(['timeout', 'timeout', 'timeout']);
    expect((await other).length).toBeGreaterThan(10);
    expect(getEventListeners(abort.signal, 'abort')).toEqual([]);
  });

  test('no listener remains on a signal that outlives many requests', async () => {
    const { client } = start({}, { window: 2 });
    const { signal } = new AbortController();
    for (let round = 0; round < 3; round++)
      await Promise.all([deviceId, deviceId, deviceId].map((request) => client.request(request, signal)));
    expect(getEventListeners(signal, 'abort')).toEqual([]);
  });

  test('there are never more active requests than the window allows', async () => {
    let active = 0;
    let maxActive = 0;
    // On a busy machine, a retry would count as another request.
    vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
    onTestFinished(() => void vi.useRealTimers());
    const { client, loopback } = start({}, { window: 2 });
    await client.request(deviceId, deadline());
    loopback.network = (datagram, direction) => {
      active += direction === 'to-bmc' ? 1 : 0;
      maxActive = Math.max(maxActive, active);
      if (direction === 'to-client') setImmediate(() => active--);
      return [datagram];
    };
    await Promise.all(Array.from({ length: 20 }, () => client.request(deviceId, deadline())));
    expect(maxActive).toBe(2);
  });
});

test('no property of the client contains the credentials', () => {
  const { client } = start();
  expect(JSON.stringify(client)).not.toContain(PASSWORD);
  expect(client).toBeInstanceOf(IpmiClient);
});
