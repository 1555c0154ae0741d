import { once } from 'node:events';
import { mkdtempSync, renameSync, rmSync } from 'node:fs';
import { createServer, type Socket } from 'node:net';
import { join } from 'node:path';
import { afterEach, expect, test } from 'vitest';
import { codeOf, SourceError } from '../../../src/engine/errors.ts';
import { ControlProgram } from '../../../src/protocols/control/program.ts';
import { ControlSocket } from '../../../src/protocols/control/socket.ts';
import { generousTimeout } from '../../support/eventually.ts';

const cleanups: (() => void)[] = [];
afterEach(() => {
  for (const close of cleanups.splice(0)) close();
});

/** Starts a service that handles each connection with `serve`, and returns the path of its socket. */
async function listen(serve: (socket: Socket) => void): Promise<string> {
  const folder = mkdtempSync('/tmp/rw-control-');
  const server = createServer({ allowHalfOpen: true }, (socket) => {
    socket.on('error', () => undefined);
    serve(socket);
  });
  cleanups.push(() => {
    server.close();
    rmSync(folder, { recursive: true, force: true });
  });
  server.listen(join(folder, 's'));
  await once(server, 'listening');
  return join(folder, 's');
}

const ask = (socket: string, ...commands: readonly string[]) =>
  new ControlSocket({ socket }, commands).ask(generousTimeout());

test('each command has its own connection and a complete response', async () => {
  const received: string[] = [];
  const socket = await listen((connection) =>
    connection.once('data', (chunk) => {
      received.push(chunk.toString());
      connection.end(`answer ${received.length}\n`);
    }),
  );
  expect(await ask(socket, 'UBCT1 a', 'UBCT1 b')).toEqual({ text: 'answer 1\n\nanswer 2\n' });
  expect(received).toEqual(['UBCT1 a\n', 'UBCT1 b\n']);
});

test('a silent service times out, and its connection is closed', async () => {
  let closed: Promise<unknown> | undefined;
  const socket = await listen((connection) => {
    connection.resume();
    closed = once(connection, 'close');
    connection.on('end', () => connection.end());
  });
  expect(await ask(socket, 'x')).toEqual({ silence: 'timed out', hasTimedOut: true });
  await closed;
});

test('distinguishes a stale socket, a missing one, and one that closes the connection', async () => {
  const path = `/tmp/rw-control-${process.pid}`;
  const server = createServer().listen(path);
  await once(server, 'listening');
  renameSync(path, `${path}.stale`);
  server.close();
  cleanups.push(() => rmSync(`${path}.stale`));
  expect(await ask(`${path}.stale`, 'x')).toHaveProperty('silence');
  expect(await ask(path, 'x').catch(codeOf)).toBe('not_found');
  const socket = await listen((connection) => connection.once('data', () => connection.end()));
  expect(await ask(socket, 'x')).toEqual({ silence: 'the connection was closed without a response' });
});

test('reports an error of the service, and does not treat a timeout of the cycle as silence', async () => {
  const socket = await listen((connection) =>
    connection.once('data', () => connection.end("error unknown command 'x'\n")),
  );
  expect(await ask(socket, 'x').catch(codeOf)).toBe('unavailable');
  const silentSocket = await listen((connection) => connection.resume());
  expect(await new ControlSocket({ socket: silentSocket }, ['x']).ask(AbortSignal.timeout(50)).catch(codeOf)).toBe(
    'timeout',
  );
});

// Output of unbound-control 1.17 and nsd-control 4.6.
test.each<[code: number, stderr: string, expected: unknown]>([
  [0, '', { text: 'a=1\n' }],
  [1, 'error: connect (/run/nsd/nsd.ctl): No such file or directory', { silence: expect.stringContaining('connect') }],
  [1, 'error: connect: Connection refused for 127.0.0.1 port 8953', { silence: expect.stringContaining('refused') }],
  [124, '', { silence: 'no answer in 5 s', hasTimedOut: true }],
  [143, 'Terminated', { silence: 'no answer in 5 s', hasTimedOut: true }],
  [1, "warning: control-enable is 'no' in the config file.\nerror: connect: No such file", 'unsupported'],
  [127, 'timeout: failed to run command ‘nsd-control’: No such file or directory', 'not_found'],
  [1, 'error: Could not open nix.conf: No such file or directory', 'unavailable'],
])('interprets exit code %i of a control program: %s', async (code, stderr, expected) => {
  const run = async () => ({ code, stderr, stdout: 'a=1\n' });
  const reply = new ControlProgram({ run }, ['unbound-control']).ask(generousTimeout());
  expect(await reply.catch(codeOf)).toEqual(expected);
});

test('a slow program is awaited, and no second one is started', async () => {
  const started: (readonly string[])[] = [];
  let finish: (result: { code: number; stdout: string; stderr: string }) => void = () => undefined;
  const program = new ControlProgram(
    {
      run: (argv) => {
        started.push(argv);
        return new Promise((resolve) => {
          finish = resolve;
        });
      },
    },
    ['a', 'b'],
  );
  const reply = program.ask(AbortSignal.abort(new SourceError('timeout', 'the cycle has ended')));
  expect(await reply.catch(codeOf)).toBe('timeout');
  const next = program.ask(generousTimeout());
  finish({ code: 0, stdout: 'x', stderr: '' });
  expect(await next).toEqual({ text: 'x' });
  expect(started).toEqual([['timeout', '5', 'a', 'b']]);
});
