import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import type { Duplex } from 'node:stream';
import { afterEach, expect, test, vi } from 'vitest';
import type { LxdEvent } from '../../../../src/protocols/lxd/events/event.ts';
import { EventFeed } from '../../../../src/protocols/lxd/events/event-feed.ts';
import { LxdServer } from '../../../../src/protocols/lxd/server.ts';
import { eventually, generousTimeout } from '../../../support/eventually.ts';
import { type FakeHttp, httpOnSocket } from '../../../support/fakes/http-on-socket.ts';
import { acceptWebSocket, clientFrames, frame, refusal } from '../../../support/fakes/websocket.ts';

const event = (action: string) =>
  frame({
    opcode: 1,
    payload: JSON.stringify({ type: 'lifecycle', timestamp: '2026-11-24T23:57:39Z', metadata: { action, source: '' } }),
  });

let cleanups: (() => Promise<void>)[] = [];
afterEach(async () => {
  vi.useRealTimers();
  for (const cleanup of cleanups.reverse()) await cleanup();
  cleanups = [];
});

/** Creates an event feed, and a server that handles each requested stream with `serve`. */
async function openFeed(serve: (socket: Duplex, count: number, http: FakeHttp) => void, acceptKey?: string) {
  let count = 0;
  const http: FakeHttp = await httpOnSocket(
    (_request, response) => response.end('{}'),
    (request, socket) => {
      socket.on('error', () => undefined);
      if (!acceptKey?.startsWith('HTTP')) acceptWebSocket(request, socket, acceptKey);
      serve(socket, ++count, http);
    },
  );
  const server = new LxdServer({ endpoint: http.endpoint, maxBodyBytes: 1000 });
  const events: LxdEvent[] = [];
  let connects = 0;
  const feed = new EventFeed({
    connect: (signal) => server.openWebSocket('/1.0/events', signal, { type: 'lifecycle' }),
    onEvent: (received) => events.push(received),
    onConnected: async () => {
      connects++;
      throw new Error('the lists are unavailable');
    },
  });
  cleanups.push(
    () => http.close(),
    () => server.close(),
    () => feed.close(),
  );
  const actions = () => events.map((received) => (received.kind === 'lifecycle' ? received.action : received.kind));
  return { feed, http, actions, connects: () => connects };
}

test('returns every event, and answers pings with their payload', async () => {
  const sent: Buffer[] = [];
  const { actions, feed, http } = await openFeed((socket) => {
    socket.on('data', (chunk: Buffer) => sent.push(chunk));
    socket.write(Buffer.concat([event('a'), frame({ opcode: 9, payload: 'are you there' }), event('b')]));
  });
  await feed.start();
  expect(http.requests).toEqual(['/1.0/events?type=lifecycle']);
  await eventually(() => expect(actions()).toEqual(['a', 'b']));
  await eventually(() =>
    expect(clientFrames(Buffer.concat(sent))).toEqual([{ opcode: 10, payload: Buffer.from('are you there') }]),
  );
  expect(feed.isConnected).toBe(true);
  expect(feed.failure).toBeUndefined();
});

test('opens the stream at an IPv6 address', async () => {
  const listener = createServer().on('upgrade', (request, socket) => {
    acceptWebSocket(request, socket);
    socket.end(event('a'));
  });
  await once(listener.listen(0, '::1'), 'listening');
  const endpoint = `http://[::1]:${(listener.address() as AddressInfo).port}`;
  const server = new LxdServer({ endpoint, maxBodyBytes: 1000 });
  cleanups.push(
    async () => void listener.close(),
    () => server.close(),
  );
  const socket = await server.openWebSocket('/1.0/events', generousTimeout());
  cleanups.push(async () => socket.terminate());
  socket.resume();
  expect(String((await once(socket, 'message'))[0])).toContain('"action":"a"');
});

test('after a stream ends, fails or sends invalid data, it is opened again, and the state is read again', async () => {
  const { actions, connects, feed } = await openFeed((socket, count) => {
    socket.write(event(`of stream ${count}`));
    if (count === 1) socket.write(frame({ opcode: 8 }));
    if (count === 2) socket.write(frame({ opcode: 1, payload: 'hello' }));
    if (count === 3) socket.destroy();
  });
  await feed.start();
  await eventually(() => expect(actions().at(-1)).toBe('of stream 4'));
  expect(connects()).toBe(4);
  expect(feed.isConnected).toBe(true);
});

test('disconnects from a silent peer that answers no ping', async () => {
  vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval', 'performance'] });
  const { feed, connects } = await openFeed(() => undefined);
  await feed.start();
  vi.advanceTimersByTime(20_000);
  expect(feed.isConnected).toBe(true);
  vi.advanceTimersByTime(10_000);
  await eventually(() => expect(feed.failure).toMatchObject({ code: 'timeout' }));
  vi.useRealTimers();
  await eventually(() => expect(connects()).toBe(2));
});

test.each([
  [403, 'forbidden', true],
  [404, 'not_found', true],
  [500, 'unavailable', false],
])('a server that rejects the stream with %i: %s', async (status, code, isRefused) => {
  const { feed } = await openFeed((socket) => void socket.end(refusal(status)), 'HTTP');
  await feed.start();
  expect(feed.failure).toMatchObject({ code, message: `/1.0/events: LXD answered ${status}: not authorized` });
  expect(feed).toMatchObject({ isConnected: false, isRefused });
});

test('rejects a server that repeats the handshake of another one', async () => {
  const { feed } = await openFeed(() => undefined, 'another one');
  await feed.start();
  expect(feed.failure).toMatchObject({ code: 'protocol' });
});

test('closing ends the stream and all further attempts', async () => {
  const ended = vi.fn();
  const { feed, http } = await openFeed((socket) => socket.on('end', ended).resume());
  await feed.start();
  await feed.close();
  await eventually(() => expect(ended).toHaveBeenCalledOnce());
  expect(feed.isConnected).toBe(false);
  expect(http.requests).toHaveLength(1);
});

test('closing before the connection ends the attempt', async () => {
  const { feed } = await openFeed(() => undefined, 'HTTP');
  const started = feed.start();
  await feed.close();
  await started;
  expect(feed.failure).toBeDefined();
  expect(feed.isConnected).toBe(false);
});

test('retries soon if a server rejects a client that it accepted before, because it has just started', async () => {
  let requests = 0;
  const http = await httpOnSocket(
    (_request, response) => response.end('{}'),
    (request, socket) => {
      socket.on('error', () => undefined);
      requests++;
      if (requests === 2) return void socket.end(refusal(403));
      acceptWebSocket(request, socket);
      if (requests === 1) socket.end();
    },
  );
  const server = new LxdServer({ endpoint: http.endpoint, maxBodyBytes: 1000 });
  const feed = new EventFeed({
    connect: (signal) => server.openWebSocket('/1.0/events', signal, {}),
    onEvent: () => undefined,
    onConnected: async () => undefined,
  });
  cleanups.push(
    () => http.close(),
    () => server.close(),
    () => feed.close(),
  );
  await feed.start();
  await eventually(() => expect([requests, feed.isConnected]).toEqual([3, true]));
  expect(feed.isRefused).toBe(false);
});
