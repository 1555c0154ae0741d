import { afterEach, describe, expect, test } from 'vitest';
import type { RunCommand } from '../../../src/demo/bmc/commands.ts';
import type { IpmiClient } from '../../../src/protocols/ipmi/client.ts';
import { decodeDeviceId, getDeviceId } from '../../../src/protocols/ipmi/device-id.ts';
import { decodeIdString } from '../../../src/protocols/ipmi/id-string.ts';
import { InventoryCache } from '../../../src/protocols/ipmi/inventory.ts';
import { failure } from '../../sources/bmc/hardware/failure.ts';
import { clockOf } from '../../support/clock.ts';
import { deadline, PASSWORD, type Simulated, useSimulated } from '../../support/fakes/bmc/simulated.ts';
import { withFastTimers } from '../../support/fast-timers.ts';

const start = useSimulated();
const timers = new Set<NodeJS.Timeout>();
afterEach(() => {
  for (const timer of timers) clearTimeout(timer);
  timers.clear();
});

/** Delays every response by this time. The board answers all requests. */
function slowDown({ loopback }: Simulated, delayMs: number): { readonly rakp1: () => number } {
  let rakp1 = 0;
  loopback.network = (datagram, direction) => {
    if (direction === 'to-bmc') {
      if (datagram[5] === 0x12) rakp1++;
      return [datagram];
    }
    timers.add(setTimeout(() => loopback.inject(datagram), delayMs));
    return [];
  };
  return { rakp1: () => rakp1 };
}

describe('a board that is always slow', () => {
  test.each([0.5, 1, 2.5, 6])('at %f times the first timeout, the password does not count as wrong', async (times) => {
    const firstMs = 120;
    const simulated = start({}, { retry: { attempts: 5, firstMs, growth: 1.5 } });
    const { rakp1 } = slowDown(simulated, times * firstMs);
    const outcome = await withFastTimers(() =>
      simulated.client.request(getDeviceId, deadline()).then(
        () => 'ok',
        (error: { code: string }) => error.code,
      ),
    );
    expect(['ok', 'timeout']).toContain(outcome);
    // One login, or complete ones in sequence: never a second RAKP 1 within one.
    expect(rakp1()).toBeLessThanOrEqual(3);
  });
});

describe('a rejected login', () => {
  const wrong = { user: 'monitor', password: () => 'guess', privilege: 'user' } as const;

  test('leaves no half-open session', async () => {
    const { client, server } = start({}, { credentials: wrong });
    expect((await failure(client.request(getDeviceId, deadline()))).code).toBe('auth');
    expect(server.sessionCount).toBe(0);
  });

  test('is repeated three times, and then once for each reload and every ten minutes', async () => {
    const time = { now: 0 };
    const { client, loopback } = start({}, { credentials: wrong, clock: clockOf(() => time.now) });
    let logins = 0;
    loopback.network = (datagram, direction) => {
      if (direction === 'to-bmc' && datagram[5] === 0x12) logins++;
      return [datagram];
    };
    for (let i = 0; i < 3; i++) expect((await failure(client.request(getDeviceId, deadline()))).code).toBe('auth');
    const paused = await failure(client.request(getDeviceId, deadline()));
    expect(paused).toEqual({
      code: 'auth',
      text: expect.stringMatching(/password is wrong.*next attempt is in 600 s/),
    });
    expect(logins).toBe(3);
    client.retryLogin();
    for (let i = 0; i < 3; i++) await failure(client.request(getDeviceId, deadline()));
    expect(logins).toBe(4);
    time.now += 600_000;
    await failure(client.request(getDeviceId, deadline()));
    await failure(client.request(getDeviceId, deadline()));
    expect(logins).toBe(5);
  });
});

describe('the suite in the response', () => {
  /** The board uses SHA-1 although SHA-256 was offered, and reports that. */
  const answerWithSha1 = ({ loopback }: Simulated) => {
    loopback.network = (datagram, direction) => {
      if (direction === 'to-client' || datagram[5] !== 0x10) return [datagram];
      const changed = Buffer.from(datagram);
      changed[28] = 1;
      changed[36] = 1;
      return [changed];
    };
  };

  test('is accepted if none is configured', async () => {
    const simulated = start();
    answerWithSha1(simulated);
    expect(await simulated.client.request(getDeviceId, deadline())).toHaveLength(15);
  });

  test('is rejected if another one is configured', async () => {
    const simulated = start({}, { cipherSuite: 17 });
    answerWithSha1(simulated);
    expect((await failure(simulated.client.request(getDeviceId, deadline()))).code).toBe('unsupported');
  });
});

test.each(['6b65792d6f662d7468652d626d630000000000ff', '0x6b65792d6f662d7468652d626d630000000000ff'])(
  'a BMC key in hexadecimal digits: %s',
  async (bmcKey) => {
    const key = Buffer.from(bmcKey.replace('0x', ''), 'hex');
    const credentials = { user: 'monitor', password: () => PASSWORD, privilege: 'user', bmcKey: () => bmcKey } as const;
    const { client } = start({ bmcKey: key }, { credentials });
    expect(await client.request(getDeviceId, deadline())).toHaveLength(15);
  },
);

describe('a repository with an unreadable record', () => {
  const readInventory = async (client: IpmiClient) => {
    const ask: Parameters<InventoryCache['refresh']>[0] = (request) => client.request(request, deadline());
    return new InventoryCache().refresh(ask, decodeDeviceId(await ask(getDeviceId)));
  };
  const isRecord = (netFn: number, command: number, data: Buffer, id: number) =>
    netFn === 10 && command === 0x23 && data.readUInt16LE(2) === id;
  /** Returns this completion code for record 7. */
  const hole =
    (completionCode: number) =>
    (run: RunCommand): RunCommand =>
    (netFn, command, data, privilege) =>
      isRecord(netFn, command, data, 7) ? [completionCode] : run(netFn, command, data, privilege);

  test.each([0xcb, 0xff, 0xcc])('completion code %i: all others are read, and one is counted', async (code) => {
    const { client } = start({}, {}, hole(code));
    const { sensors, skipped } = await readInventory(client);
    expect([sensors.length, skipped.undecodable]).toEqual([42, 1]);
  });

  test('no response: all others are read over the same session', async () => {
    const { client, server } = start({}, {}, hole(0));
    const answer = server.answer.bind(server);
    let asked: Buffer | undefined;
    const run = client.request.bind(client);
    client.request = (request, signal) => {
      const data = Buffer.from(request.data ?? []);
      asked = request.netFn === 10 && request.command === 0x23 && data.readUInt16LE(2) === 7 ? data : undefined;
      return run(request, signal);
    };
    server.answer = (datagram) => (asked && datagram.length > 70 ? undefined : answer(datagram));
    const { sensors, skipped } = await readInventory(client);
    expect([sensors.length, skipped.undecodable]).toEqual([42, 1]);
    expect(client.statistics.sessions).toBe(1);
  });

  test('ends if the last record is unreadable', async () => {
    const { client } = start({}, {}, (run) => (netFn, command, data, privilege) => {
      if (isRecord(netFn, command, data, 99)) return [0xcc];
      const answer = run(netFn, command, data, privilege);
      if (netFn === 10 && command === 0x23 && answer[1] === 0xff && answer[2] === 0xff) answer.splice(1, 2, 99, 0);
      return answer;
    });
    const { sensors, skipped } = await readInventory(client);
    expect([sensors.length, skipped.undecodable]).toEqual([43, 1]);
  });

  test('reads the records if the repository has no version', async () => {
    const { client } = start(
      {},
      {},
      (run) => (netFn, command, data, privilege) =>
        netFn === 10 && command === 0x20 ? [0xc1] : run(netFn, command, data, privilege),
    );
    expect((await readInventory(client)).sensors).toHaveLength(43);
  });

  test('fails if no record is readable', async () => {
    const { client } = start(
      {},
      {},
      (run) => (netFn, command, data, privilege) =>
        netFn === 10 && command === 0x23 ? [0xff] : run(netFn, command, data, privilege),
    );
    expect((await failure(readInventory(client))).code).toBe('protocol');
  });
});

test.each([
  ['UTF-8', 3, Buffer.from('温度'), '温度'],
  ['Latin-1', 3, Buffer.from('Temp\u00e9rature', 'latin1'), 'Temp\u00e9rature'],
  ['two bytes per character', 0, Buffer.from('T\0e\0m\0p\0', 'latin1'), 'Temp'],
])('a name in %s', (_, encoding, bytes, name) => {
  expect(decodeIdString(encoding, bytes)).toBe(name);
});
