import { once } from 'node:events';
import { type AddressInfo, connect, createServer } from 'node:net';
import { afterEach, expect, test } from 'vitest';
import { codeOf } from '../../../src/engine/errors.ts';
import { askDns, askDnsByTcp } from '../../../src/protocols/dns/ask.ts';
import type { DnsQuestion } from '../../../src/protocols/dns/message.ts';
import { generousTimeout } from '../../support/eventually.ts';
import { type FakeAnswers, type FakeDns, startFakeDns } from '../../support/fakes/dns-server.ts';
import { withFastTimers } from '../../support/fast-timers.ts';
import { freePort } from '../../support/free-port.ts';

const question: DnsQuestion = { name: 'a.example', type: 'A', recurse: true };
const address = '127.0.0.1';

/** A response to the query with this code, complete by default. */
function createResponse(query: Buffer, { code = 0, truncated = false } = {}): Buffer {
  const response = Buffer.from(query);
  response.writeUInt16BE(0x8180 | code | (truncated ? 0x200 : 0), 2);
  return response;
}
const withLength = (message: Buffer): Buffer =>
  Buffer.concat([Buffer.from([message.length >> 8, message.length]), message]);

let server: FakeDns | undefined;
const stop = async () => {
  await server?.close();
  server = undefined;
};
afterEach(stop);

async function ask(handlers: FakeAnswers, send: typeof askDnsByTcp = askDns) {
  await stop();
  const { port } = await startFakeDns(handlers).then((started) => (server = started));
  return withFastTimers(() => send({ address, port }, question, new AbortController().signal).catch(codeOf));
}

test('returns the response after invalid datagrams', async () => {
  const respondToOtherQuery = (query: Buffer) => {
    const response = createResponse(query, { code: 5 });
    response.writeUInt16BE((query.readUInt16BE(0) + 1) & 0xffff, 0);
    return response;
  };
  const answer = await ask({
    udp: (query) => [Buffer.from('invalid'), respondToOtherQuery(query), createResponse(query, { code: 3 })],
  });
  expect(answer).toMatchObject({ code: 3, authoritative: false, recordCount: 0 });
  expect(server?.queries).toEqual({ udp: 1, tcp: 0 });
});

test('a lost datagram is sent again once', async () => {
  expect(await ask({ udp: (query, count) => (count === 2 ? [createResponse(query)] : []) })).toMatchObject({ code: 0 });
});

const hasOptions = (query: Buffer) => query.readUInt16BE(10) > 0;

test('a server that drops queries with EDNS answers', async () => {
  expect(await ask({ udp: (query) => (hasOptions(query) ? [] : [createResponse(query)]) })).toMatchObject({ code: 0 });
});

test('repeats the query without EDNS if the server does not support it', async () => {
  for (const code of [1, 2, 4])
    expect(await ask({ udp: (query) => [createResponse(query, hasOptions(query) ? { code } : {})] })).toMatchObject({
      code: 0,
    });
  expect(server?.queries.udp).toBe(2);
});

test('a query by TCP sends no datagram', async () => {
  server = await startFakeDns({ udp: () => [], tcp: (query) => withLength(createResponse(query, { code: 3 })) });
  const { port } = server;
  expect(await askDnsByTcp({ address, port }, question, generousTimeout())).toMatchObject({ code: 3 });
  expect(server.queries).toEqual({ udp: 0, tcp: 1 });
});

test('a missing response is a timeout, and invalid data is a protocol error', async () => {
  expect(await ask({ udp: () => [] })).toBe('timeout');
  expect(server?.queries.udp).toBe(3);
  expect(await ask({ udp: () => [Buffer.from('HTTP/1.1 400 Bad Request')] })).toBe('protocol');
});

test('repeats a truncated response over TCP', async () => {
  const udp = (query: Buffer) => [createResponse(query, { truncated: true })];
  expect(await ask({ udp, tcp: (query) => withLength(createResponse(query, { code: 3 })) })).toMatchObject({ code: 3 });
  expect(server?.queries).toEqual({ udp: 1, tcp: 1 });
});

test.each([
  ['closes', () => Buffer.alloc(0)],
  ['sends half of the response', (query: Buffer) => withLength(createResponse(query)).subarray(0, 9)],
  ['truncates the response as well', (query: Buffer) => withLength(createResponse(query, { truncated: true }))],
  ['sends invalid data', () => Buffer.from([0, 3, 1, 2, 3])],
])('a server that %s by TCP causes a protocol error', async (_name, tcp) => {
  expect(await ask({ udp: (query) => [createResponse(query, { truncated: true })], tcp })).toBe('protocol');
});

test.each([
  ['gets no response', 'silence'],
  ['is reset', 'reset'],
  ['is closed', Buffer.alloc(0)],
] as const)('a query by TCP gets a second attempt if its connection %s', async (_name, loss) => {
  const udp = (query: Buffer) => [createResponse(query, { truncated: true })];
  const tcp = (query: Buffer, count: number) => (count === 1 ? loss : withLength(createResponse(query, { code: 3 })));
  expect(await ask({ udp, tcp }, askDnsByTcp)).toMatchObject({ code: 3 });
  expect(await ask({ udp, tcp })).toMatchObject({ code: 3 });
  expect(await ask({ udp, tcp: () => loss }, askDnsByTcp)).toBeTypeOf('string');
  expect(server?.queries.tcp).toBe(2);
});

test('a closed port is detected immediately', async () => {
  const port = await freePort();
  expect(await askDns({ address, port }, question, generousTimeout()).catch(codeOf)).toBe('connect');
});

test('an abort of the cycle ends the query', async () => {
  server = await startFakeDns({ udp: () => [] });
  const aborted = AbortSignal.abort();
  expect(await askDns({ address, port: server.port }, question, aborted).catch(codeOf)).toBe('timeout');
  expect(server.queries.udp).toBe(0);
});

test('an aborted query by TCP opens no connection', async () => {
  let connections = 0;
  const listener = createServer((connection) => {
    connections++;
    connection.destroy();
  }).listen(0, address);
  await once(listener, 'listening');
  const { port } = listener.address() as AddressInfo;
  try {
    expect(await askDnsByTcp({ address, port }, question, AbortSignal.abort()).catch(codeOf)).toBe('timeout');
    // Connections are accepted in their order, so an earlier one would be counted.
    await once(connect(port, address).resume(), 'close');
    expect(connections).toBe(1);
  } finally {
    listener.close();
  }
});
