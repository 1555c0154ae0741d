import { beforeEach, describe, expect, test } from 'vitest';
import { failure } from '../../sources/bmc/hardware/failure.ts';
import { deadline, useSimulated } from '../../support/fakes/bmc/simulated.ts';
import { startFastTimers } from '../../support/fast-timers.ts';

const deviceId = { netFn: 6, command: 0x01 };
const readingOf = (number: number) => ({ netFn: 4, command: 0x2d, data: [number] });

const start = useSimulated();

describe('an unreliable network', () => {
  // With real timers, a busy machine would cause further retries.
  beforeEach(startFastTimers);

  test('a lost request is sent again, and gets the response', async () => {
    const { client, loopback } = start();
    await client.request(deviceId, deadline());
    let lost = 0;
    loopback.network = (datagram) => (lost++ < 2 ? [] : [datagram]);
    expect((await client.request(readingOf(0x01), deadline()))[0]).toBe(47);
    expect(client.statistics.retries).toBe(2);
  });

  test('every response reaches its own request, despite loss, duplicates and reordering', async () => {
    const { board, client, loopback } = start({}, { retry: { attempts: 12, firstMs: 30, growth: 1 } });
    await client.request(deviceId, deadline());
    let count = 0;
    let delayed: Buffer[] = [];
    loopback.network = (datagram, direction) => {
      count++;
      if (count % 7 === 0) return [];
      if (direction === 'to-bmc') return [datagram];
      if (count % 5 === 0) {
        delayed.push(datagram);
        return [];
      }
      const arrived = [datagram, ...delayed];
      delayed = [];
      return count % 3 === 0 ? [...arrived, datagram] : arrived;
    };
    for (let round = 0; round < 4; round++) {
      const temperatures = board.sensors.filter(({ type, value }) => type === 1 && value !== undefined);
      const readings = await Promise.all(
        temperatures.map(({ number }) => client.request(readingOf(number), deadline())),
      );
      expect(readings.map((data) => data[0])).toEqual(temperatures.map(({ value }) => value));
    }
    expect(client.statistics.dropped.duplicate).toBeGreaterThan(0);
    expect(client.statistics.sessions).toBe(1);
  });

  test('a second response to a repeated request is counted as late', async () => {
    const { client, loopback } = start();
    await client.request(deviceId, deadline());
    const delayed: Buffer[] = [];
    loopback.network = (datagram, direction) => {
      if (direction === 'to-bmc' || delayed.length > 0) return [datagram];
      delayed.push(datagram);
      return [];
    };
    expect((await client.request(readingOf(0x01), deadline()))[0]).toBe(47);
    loopback.inject(delayed[0] as Buffer);
    expect(client.statistics.dropped.late).toBe(1);
    expect((await client.request(readingOf(0x02), deadline()))[0]).toBe(49);
  });

  test('a request without a response does not end the session', async () => {
    const { client, server } = start();
    await client.request(deviceId, deadline());
    const answer = server.answer.bind(server);
    // Only the long request is longer than this.
    server.answer = (datagram) => (datagram.length > 82 ? undefined : answer(datagram));
    const long = failure(client.request({ netFn: 10, command: 0x11, data: Buffer.alloc(24) }, deadline()));
    const busy = (async () => {
      for (let i = 0; i < 40; i++) {
        await client.request(deviceId, deadline());
        await new Promise((resolve) => setTimeout(resolve, 10));
      }
    })();
    expect((await long).code).toBe('timeout');
    await busy;
    expect(client.statistics.sessions).toBe(1);
  });

  test('drops and counts invalid, foreign and forged datagrams', async () => {
    const { client, loopback } = start();
    await client.request(deviceId, deadline());
    loopback.network = (datagram, direction) => {
      if (direction === 'to-bmc') return [datagram];
      const foreign = Buffer.from(datagram);
      foreign.writeUInt32LE(0x1234, 6);
      const forged = Buffer.from(datagram);
      forged[forged.length - 1] = (forged[forged.length - 1] as number) ^ 1;
      return [Buffer.from('garbage'), foreign, forged, datagram];
    };
    expect((await client.request(readingOf(0x01), deadline()))[0]).toBe(47);
    expect(client.statistics.dropped).toMatchObject({ malformed: 1, foreign: 1, forged: 1 });
  });

  test('rejects a forged RAKP 2', async () => {
    const { client, loopback } = start();
    loopback.network = (datagram, direction) => {
      if (direction === 'to-bmc' || datagram[5] !== 0x13) return [datagram];
      const forged = Buffer.from(datagram);
      forged[30] = (forged[30] as number) ^ 0xff;
      return [forged];
    };
    expect((await failure(client.request(deviceId, deadline()))).code).toBe('auth');
  });

  test('a late response to the first RAKP 1 does not break the login', async () => {
    const { client, loopback } = start();
    const responses: Buffer[] = [];
    loopback.network = (datagram, direction) => {
      if (direction === 'to-bmc' || datagram[5] !== 0x13) return [datagram];
      responses.push(datagram);
      if (responses.length === 1) return [];
      // The first response arrives in place of the second, and the BMC has already chosen another random number.
      return responses.length === 2 ? responses.slice(0, 1) : [datagram];
    };
    await client.request(deviceId, deadline());
    expect(responses).toHaveLength(3);
    expect(client.statistics.sessions).toBe(1);
  });

  test('rejects a forged RAKP 4', async () => {
    const { client, loopback } = start();
    loopback.network = (datagram, direction) => {
      if (direction === 'to-bmc' || datagram[5] !== 0x15) return [datagram];
      const forged = Buffer.from(datagram);
      forged[25] = (forged[25] as number) ^ 0xff;
      return [forged];
    };
    expect(await failure(client.request(deviceId, deadline()))).toEqual({
      code: 'auth',
      text: expect.stringContaining('RAKP 4'),
    });
  });
});
