import { afterEach, beforeEach, describe, expect, test } from 'vitest';
import { MonitorClient, type MonitorClientOptions } from '../../../../src/protocols/ceph-monitor/client.ts';
import { encodeCommand, readCommands, requiredCapabilities } from '../../../../src/protocols/ceph-monitor/commands.ts';
import { type CephKey, readKeyring } from '../../../../src/protocols/ceph-monitor/key.ts';
import { checksumOf } from '../../../protocols/ceph-monitor/checksum.ts';
import { generousTimeout } from '../../../support/eventually.ts';
import { type FakeCephMonitor, fakeKeyring, startFakeCephMonitor } from '../../../support/fakes/ceph-cluster.ts';

let monitors: FakeCephMonitor[];
const clients: MonitorClient[] = [];

beforeEach(async () => {
  const tickets = new Map();
  monitors = await Promise.all([0, 1, 2].map(() => startFakeCephMonitor(tickets)));
});

afterEach(async () => {
  await Promise.all(clients.splice(0).map((client) => client.close()));
  await Promise.all(monitors.map((monitor) => monitor.close()));
});

const firstMonitor = (): FakeCephMonitor => monitors[0] as FakeCephMonitor;

function openClient(
  changes: Partial<MonitorClientOptions> = {},
  servers: readonly FakeCephMonitor[] = monitors,
): MonitorClient {
  const client = new MonitorClient({
    endpoints: servers.map(({ port }) => ({ host: '127.0.0.1', port })),
    credentials: () => ({ entity: 'client.rackwatch', key: readKeyring(fakeKeyring, 'client.rackwatch') }),
    modes: ['secure', 'crc'],
    loginTimeoutMs: 30_000,
    hedgeMs: 30_000,
    maxFrameBytes: 1024 * 1024,
    keepaliveMs: 60_000,
    silenceMs: 600_000,
    now: () => 0,
    ...changes,
  });
  clients.push(client);
  return client;
}

describe.each(['secure', 'crc'] as const)('mode %s', (mode) => {
  test('sends all commands over one session', async () => {
    const client = openClient({ modes: [mode] });
    const names = Object.keys(readCommands) as (keyof typeof readCommands)[];
    const answers = await Promise.all(names.map((name) => client.run(name, generousTimeout())));
    expect(answers).toEqual(names.map((name) => ({ asked: readCommands[name].prefix })));
    expect(client.current?.mode).toBe(mode);
    expect(monitors.reduce((sum, { connections }) => sum + connections(), 0)).toBe(1);
  });

  test('receives a response of several megabytes and thousands of small ones', async () => {
    const client = openClient({ modes: [mode], maxFrameBytes: 16 * 1024 * 1024 }, [firstMonitor()]);
    const long = 'x'.repeat(4 * 1024 * 1024);
    firstMonitor().options.reply = () => ({ code: 0, status: '', output: JSON.stringify(long) });
    expect(await client.run('osdMap', generousTimeout())).toBe(long);
    firstMonitor().options.reply = () => ({ code: 0, status: '', output: '1' });
    for (let i = 0; i < 100; i++)
      await Promise.all(Array.from({ length: 100 }, () => client.run('status', generousTimeout())));
    expect(firstMonitor().connections()).toBe(1);
  });
});

/** A key that no monitor has. */
const otherKey: CephKey = { type: 'aes', secret: Buffer.alloc(16) };

describe('the login fails with', () => {
  test.each([
    ['a wrong key', 'client.rackwatch'],
    ['an unknown user', 'client.x'],
  ])('%s', async (_, entity) => {
    await expect(
      openClient({ credentials: () => ({ entity, key: otherKey }) }).connect(generousTimeout()),
    ).rejects.toMatchObject({
      code: 'auth',
      message: expect.stringMatching(/^127\.0\.0\.1:\d+: the monitor rejects the login: unknown user, wrong key/),
    });
  });

  test('a mode that the monitor does not allow', async () => {
    firstMonitor().options.modes = [1];
    await expect(openClient({ modes: ['secure'] }, [firstMonitor()]).connect(generousTimeout())).rejects.toMatchObject({
      code: 'unsupported',
      message: expect.stringContaining('the monitor only allows the mode crc'),
    });
  });

  test('a monitor without a quorum, which closes the connection', async () => {
    firstMonitor().options.deliver = (step, bytes, send) => {
      if (step === 'challenge') for (const socket of firstMonitor().sockets) socket.destroy();
      else send(bytes);
    };
    await expect(openClient({}, [firstMonitor()]).connect(generousTimeout())).rejects.toMatchObject({
      code: 'unavailable',
      message: expect.stringContaining('not in the quorum'),
    });
  });

  test.each([
    [
      'a monitor that only supports msgr1',
      'ceph v027\0\0\x0f\x90\0\0\0\0'.padEnd(280, '\0'),
      'unsupported',
      /only supports messenger v1/,
    ],
    [
      'a web server',
      'HTTP/1.1 400 Bad Request\r\nConnection: close\r\n\r\n',
      'protocol',
      /does not send the banner of a monitor/,
    ],
    ['msgr2.0', `ceph v2\n\x10\0${'\0'.repeat(16)}`, 'unsupported', /messenger 2\.0/],
    [
      'an unsupported required feature',
      `ceph v2\n\x10\0\x01${'\0'.repeat(7)}\x04${'\0'.repeat(7)}`,
      'unsupported',
      /0x4/,
    ],
  ])('%s', async (_, greeting, code, message) => {
    firstMonitor().options.deliver = (step, __, send) => {
      if (step === 'banner') send(Buffer.from(greeting, 'latin1'));
    };
    await expect(openClient({}, [firstMonitor()]).connect(generousTimeout())).rejects.toMatchObject({
      code,
      message: expect.stringMatching(message),
    });
  });
});

describe('an invalid response', () => {
  test.each(['hello', 'challenge', 'done', 'signature', 'ident'] as const)(
    'the login fails if the monitor sends invalid data instead of %s',
    async (invalidStep) => {
      firstMonitor().options.deliver = (step, bytes, send) =>
        send(step === invalidStep ? Buffer.alloc(bytes.length, 0xa5) : bytes);
      await expect(openClient({}, [firstMonitor()]).connect(generousTimeout())).rejects.toMatchObject({
        name: 'SourceError',
        code: 'protocol',
      });
      expect(firstMonitor().connections()).toBe(1);
    },
  );

  test.each(['banner', 'hello', 'challenge', 'done', 'signature', 'ident'] as const)(
    'the login times out if the monitor stops responding at step %s',
    async (silentStep) => {
      let isSilent = false;
      firstMonitor().options.deliver = (step, bytes, send) => {
        isSilent ||= step === silentStep;
        if (!isSilent) send(bytes);
      };
      await expect(
        openClient({ loginTimeoutMs: 100 }, [firstMonitor()]).connect(generousTimeout()),
      ).rejects.toMatchObject({
        code: 'timeout',
      });
    },
  );

  test.each(['hello', 'challenge', 'done', 'ident'] as const)(
    'the login fails if the connection closes in the middle of %s',
    async (lastStep) => {
      firstMonitor().options.deliver = (step, bytes, send) => {
        if (step !== lastStep) return send(bytes);
        send(bytes.subarray(0, bytes.length - 3));
        for (const socket of firstMonitor().sockets) socket.end();
      };
      await expect(openClient({}, [firstMonitor()]).connect(generousTimeout())).rejects.toMatchObject({
        code: expect.stringMatching(/^(connect|unavailable)$/),
      });
    },
  );

  test('rejects an oversized frame during the login by its header', async () => {
    firstMonitor().options.deliver = (step, bytes, send) => {
      if (step !== 'challenge') return send(bytes);
      const head = Buffer.from(bytes.subarray(0, 32));
      head.writeUInt32LE(0xfffffff0, 2);
      send(Buffer.concat([head.subarray(0, 28), checksumOf(head.subarray(0, 28))]));
    };
    await expect(openClient({}, [firstMonitor()]).connect(generousTimeout())).rejects.toMatchObject({
      code: 'too_large',
    });
  });

  test('an oversized response ends the session, and the next command uses another monitor', async () => {
    const client = openClient({ maxFrameBytes: 4096 });
    for (const { options } of monitors)
      options.reply = () => ({ code: 0, status: '', output: `"${'x'.repeat(9000)}"` });
    await expect(client.run('osdMap', generousTimeout())).rejects.toMatchObject({ code: 'too_large' });
    for (const { options } of monitors) options.reply = () => ({ code: 0, status: '', output: '"short"' });
    expect(await client.run('osdMap', generousTimeout())).toBe('short');
  });

  test.each([
    ['no JSON', { code: 0, status: '', output: 'ok\n' }, 'protocol', 'the response is not JSON'],
    ['nothing', { code: 0, status: '', output: '' }, 'protocol', 'the response is not JSON'],
    [
      'a missing capability',
      { code: -13, status: 'access denied', output: '' },
      'forbidden',
      'the key does not allow "status"',
    ],
    ['an error', { code: -22, status: 'command not known', output: '' }, 'unavailable', 'error -22 command not known'],
  ])('an unusable response only affects its command: %s', async (_, reply, code, message) => {
    const client = openClient({}, [firstMonitor()]);
    firstMonitor().options.reply = ({ prefix }) =>
      prefix === 'status' ? reply : { code: 0, status: '', output: '{"a":nan}' };
    const [status, df] = await Promise.allSettled([
      client.run('status', generousTimeout()),
      client.run('capacity', generousTimeout()),
    ]);
    expect(status).toMatchObject({ status: 'rejected', reason: { code, message } });
    expect(df).toEqual({ status: 'fulfilled', value: { a: null } });
    expect(firstMonitor().connections()).toBe(1);
  });
});

describe('a session', () => {
  test('a command without a response times out, and is not sent again while it is pending', async () => {
    const client = openClient({}, [firstMonitor()]);
    let requests = 0;
    firstMonitor().options.reply = ({ prefix }) => {
      if (prefix !== 'osd df') return { code: 0, status: '', output: '1' };
      requests++;
      return undefined;
    };
    await client.connect(generousTimeout());
    await expect(client.run('osdUsage', AbortSignal.timeout(200))).rejects.toMatchObject({
      code: 'timeout',
      message: 'command timed out',
    });
    await expect(client.run('osdUsage', generousTimeout())).rejects.toMatchObject({ code: 'timeout' });
    expect(await client.run('status', generousTimeout())).toBe(1);
    expect(requests).toBe(1);
    expect(firstMonitor().connections()).toBe(1);
  });

  test('moves to another monitor when the connection is lost, and keeps its global id', async () => {
    const client = openClient();
    await client.connect(generousTimeout());
    const usedMonitor = monitors.find(({ sockets }) => sockets.size > 0) as FakeCephMonitor;
    const { endpoint } = client.current as { endpoint: string };
    const ids = () => new Set([...usedMonitor.options.tickets.values()].map(({ globalId }) => globalId));
    expect(ids().size).toBe(1);
    await usedMonitor.close();
    await expect.poll(() => client.current).toBeUndefined();
    expect(await client.run('status', generousTimeout())).toEqual({ asked: 'status' });
    expect(client.current?.endpoint).not.toBe(endpoint);
    expect(ids().size).toBe(1);
  });

  test('logs in without the old ticket if the monitors reject it', async () => {
    const client = openClient();
    await client.connect(generousTimeout());
    firstMonitor().options.tickets.clear();
    client.switchMonitor('test');
    expect(await client.run('status', generousTimeout())).toEqual({ asked: 'status' });
  });

  test('logs in again before the ticket expires', async () => {
    let now = 0;
    const client = openClient({ now: () => now }, [firstMonitor()]);
    await client.run('status', generousTimeout());
    now = 3600 * 1000 * 0.74;
    await client.run('status', generousTimeout());
    expect(firstMonitor().connections()).toBe(1);
    now = 3600 * 1000 * 0.76;
    await client.run('status', generousTimeout());
    expect(firstMonitor().connections()).toBe(2);
    await expect.poll(() => firstMonitor().sockets.size).toBe(1);
  });

  test('continues if the new login fails', async () => {
    let now = 0;
    const client = openClient({ now: () => now }, [firstMonitor()]);
    await client.run('status', generousTimeout());
    now = 3600 * 1000;
    firstMonitor().options.keyOf = () => undefined;
    expect(await client.run('status', generousTimeout())).toEqual({ asked: 'status' });
  });

  test('ends if the monitor is silent, but not while it answers keepalives', async () => {
    const client = openClient({ keepaliveMs: 20, silenceMs: 60 }, [firstMonitor()]);
    await client.connect(generousTimeout());
    let keepalives = 0;
    firstMonitor().options.deliver = (step, bytes, send) => {
      if (step === 'keepalive') keepalives++;
      send(bytes);
    };
    await expect.poll(() => keepalives).toBeGreaterThan(10);
    expect(client.current).toBeDefined();
    firstMonitor().options.deliver = () => {};
    await expect.poll(() => client.current).toBeUndefined();
  });

  test('skips a hanging monitor', async () => {
    for (const { options } of monitors.slice(1)) options.deaf = true;
    const client = openClient({ hedgeMs: 50 });
    expect(await client.run('status', generousTimeout())).toEqual({ asked: 'status' });
    await expect.poll(() => monitors.slice(1).every(({ sockets }) => sockets.size === 0)).toBe(true);
  });

  test('a hundred reconnects leave one open socket', async () => {
    const client = openClient();
    for (let i = 0; i < 100; i++) {
      await client.run('status', generousTimeout());
      client.switchMonitor('test');
    }
    await client.run('status', generousTimeout());
    const sockets = () => monitors.reduce((sum, monitor) => sum + monitor.sockets.size, 0);
    await expect.poll(sockets).toBe(1);
    await client.close();
    await expect.poll(sockets).toBe(0);
    await expect(client.run('status', generousTimeout())).rejects.toMatchObject({ code: 'closed' });
  });
});

test('the required capabilities include every command', () => {
  for (const { prefix } of Object.values(readCommands))
    expect(requiredCapabilities).toContain(`allow command "${prefix}"`);
  expect(encodeCommand(readCommands.health)).toBe('{"prefix":"health","detail":"detail","format":"json"}');
});
