import { readFileSync } from 'node:fs';
import { afterEach, expect, test } from 'vitest';
import { encodeNumber, encodeText, tags } from '../../../src/demo/switch/ber.ts';
import { SnmpClient } from '../../../src/protocols/snmp/client.ts';
import { generousTimeout } from '../../support/eventually.ts';
import { freePort } from '../../support/free-port.ts';
import { type FakeAgent, leaf, startAgent } from './agent.ts';

const NAMES = '1.3.6.1.2.1.31.1.1.1.1';
const BYTES = '1.3.6.1.2.1.31.1.1.1.6';
const columns = { name: NAMES, bytes: BYTES };

/** Creates this number of ports with increasing counters. */
const ports = (count: number) =>
  Array.from({ length: count }, (_, i) => [
    leaf(`${NAMES}.${i + 1}`, encodeText(`port ${i + 1}`)),
    leaf(`${BYTES}.${i + 1}`, encodeNumber(tags.counter64, 2n ** 63n + BigInt(i))),
  ]).flat();

let agent: FakeAgent | undefined;
afterEach(async () => {
  await agent?.close();
  agent = undefined;
});

test('reads complete tables in parallel, with exact 64-bit counters', async () => {
  agent = await startAgent(ports(120));
  const rows = [...(await agent.client.walk(columns, generousTimeout()))];
  expect(rows).toHaveLength(120);
  expect(rows.map(([index]) => Number(index))).toEqual(Array.from({ length: 120 }, (_, i) => i + 1));
  expect(rows[119]?.[1]).toEqual({ name: Buffer.from('port 120'), bytes: 2n ** 63n + 119n });
  expect(agent.received()).toBeLessThanOrEqual(13);
});

test('a missing value is undefined, and a missing table is empty', async () => {
  agent = await startAgent(ports(1));
  expect(await agent.client.get([`${NAMES}.1`, `${NAMES}.2`], generousTimeout())).toEqual([
    Buffer.from('port 1'),
    undefined,
  ]);
  expect((await agent.client.walk({ none: '1.3.6.1.9' }, generousTimeout())).size).toBe(0);
});

test('requests fewer rows if an agent drops large requests', async () => {
  // max-repetitions follows non-repeaters, which is 0.
  const repetitionsOf = (datagram: Buffer) => datagram[datagram.indexOf(Buffer.from([2, 1, 0, 2, 1])) + 5] ?? 0;
  agent = await startAgent(ports(12), (datagram, next) => (repetitionsOf(datagram) > 4 ? undefined : next(datagram)));
  await agent.client.get([`${NAMES}.1`], generousTimeout());
  expect((await agent.client.walk(columns, generousTimeout())).size).toBe(12);
  expect(agent.client.traffic.retries).toBe(2);
});

test('if an agent does not respond, queued requests time out as well', async () => {
  agent = await startAgent([], () => undefined);
  const { client } = agent;
  const results = [
    client.get([`${NAMES}.1`], generousTimeout()),
    client.walk(columns, generousTimeout()),
    client.walk(columns, generousTimeout()),
  ];
  for (const result of await Promise.allSettled(results))
    expect(result).toMatchObject({ status: 'rejected', reason: { code: 'timeout' } });
  expect(agent.received()).toBe(3);
});

test('a timeout of one table only affects that table, and the next request is answered', async () => {
  agent = await startAgent(ports(3), (datagram, next) => (datagram.at(-3) === 9 ? undefined : next(datagram)));
  await agent.client.get([`${NAMES}.1`], generousTimeout());
  const [silent, other] = [
    agent.client.walk({ none: '1.3.6.1.9' }, generousTimeout()),
    agent.client.walk(columns, generousTimeout()),
  ];
  await expect(silent).rejects.toMatchObject({ code: 'timeout' });
  expect((await other).size).toBe(3);
});

test('stops if an agent returns rows in a loop', async () => {
  // It always returns the rows from the start of the column.
  const backToStart = (datagram: Buffer) => {
    const request = Buffer.from(datagram);
    request[request.length - 3] = 0;
    return request;
  };
  agent = await startAgent(ports(10), (datagram, next) => next(backToStart(datagram)));
  expect((await agent.client.walk({ name: NAMES }, generousTimeout())).size).toBe(10);
  expect(agent.received()).toBe(2);
});

test('ignores invalid data, and accepts the response after it', async () => {
  let count = 0;
  agent = await startAgent(ports(1), (datagram, next) => (count++ === 0 ? Buffer.from([0x30, 0x84]) : next(datagram)));
  expect(await agent.client.get([`${NAMES}.1`], generousTimeout())).toEqual([Buffer.from('port 1')]);
});

test('reports a port without an agent immediately', async () => {
  agent = await startAgent([]);
  const { client } = agent;
  await agent.close();
  agent = undefined;
  await expect(client.get([NAMES], generousTimeout())).rejects.toMatchObject({ code: 'closed' });
  const login = { community: () => 'public' };
  const newClient = new SnmpClient({ host: '127.0.0.1', port: await freePort(), timeoutMs: 60_000, login });
  await expect(newClient.get([NAMES], generousTimeout())).rejects.toMatchObject({ code: 'connect' });
  await newClient.close();
});

test('reports an unreadable login, and leaves no socket open', async () => {
  agent = await startAgent([]);
  const { port } = agent;
  const sockets = () => process.getActiveResourcesInfo().filter((kind) => kind === 'UDPWrap').length;
  const before = sockets();
  const community = () => readFileSync('/nonexistent/community', 'utf8');
  const client = new SnmpClient({ host: '127.0.0.1', port, timeoutMs: 60_000, login: { community } });
  await expect(client.get([NAMES], generousTimeout())).rejects.toMatchObject({
    code: 'auth',
    message: `the credentials for 127.0.0.1:${port} cannot be read`,
  });
  expect(sockets()).toBe(before);
  await client.close();
});

test('an aborted request ends, and the session continues', async () => {
  let isSilent = true;
  agent = await startAgent(ports(1), (datagram, next) => (isSilent ? undefined : next(datagram)));
  const abort = new AbortController();
  const aborted = agent.client.get([`${NAMES}.1`], abort.signal);
  abort.abort();
  await expect(aborted).rejects.toBeDefined();
  isSilent = false;
  expect(await agent.client.get([`${NAMES}.1`], generousTimeout())).toEqual([Buffer.from('port 1')]);
});
