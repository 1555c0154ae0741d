import { afterEach, expect, test } from 'vitest';
import { VtyConnection } from '../../../src/protocols/vty/connection.ts';
import { dialVty } from '../../../src/protocols/vty/dial.ts';
import { until } from '../../support/eventually.ts';
import { type FakeVty, startFakeVty, type VtyAnswer } from '../../support/fakes/vty-server.ts';

let fake: FakeVty;
let connection: VtyConnection;
afterEach(async () => {
  await connection.close();
  await fake.close();
});

async function connect(answer: (command: string) => VtyAnswer, options?: { chunkBytes: number }): Promise<void> {
  fake = await startFakeVty('bgpd', answer, options);
  const path = `${fake.folder}/bgpd.vty`;
  connection = new VtyConnection({ name: 'bgpd', dial: (signal) => dialVty({ path }, signal) });
}

const noTimeout = new AbortController().signal;
const run = (text: string, signal = new AbortController().signal, maxBytes = 1000) =>
  connection.run(text, maxBytes, signal);
const echo = (command: string): VtyAnswer => [`<${command}>`, 0];

test('concurrent commands are sent in sequence over one connection', async () => {
  await connect(echo, { chunkBytes: 1 });
  const replies = await Promise.all(['a', 'b', 'c'].map((text) => run(text)));
  expect(replies.map(({ text }) => text)).toEqual(['<a>', '<b>', '<c>']);
  expect(fake.accepted).toBe(1);
  expect((await run('d')).text).toBe('<d>');
  expect(fake.accepted).toBe(1);
});

test('a timed-out request keeps its connection, and blocks others until its reply has arrived', async () => {
  await connect((command) => (command === 'slow' ? 'silence' : echo(command)));
  const cycle = new AbortController();
  const slow = run('slow', cycle.signal);
  const queued = run('next');
  await until(() => fake.commands.length === 1, { what: 'the command has arrived' });
  cycle.abort();
  await expect(slow).rejects.toMatchObject({ code: 'timeout', message: expect.stringContaining('slow') });
  await expect(queued).rejects.toMatchObject({ code: 'timeout' });
  await expect(run('more')).rejects.toMatchObject({ code: 'timeout', message: expect.stringContaining('slow') });
  expect([fake.accepted, fake.open, fake.commands.length]).toEqual([1, 1, 1]);
  fake.release('late', 0);
  await until(async () => (await run('again')).text === '<again>', { what: 'the connection is used again' });
  expect([fake.accepted, fake.open]).toEqual([1, 1]);
});

test('a daemon that accepts a connection and does not respond only delays one cycle', async () => {
  fake = await startFakeVty('bgpd', echo, { version: 'silence' });
  const path = `${fake.folder}/bgpd.vty`;
  const initialize = async (runFirst: (text: string) => Promise<unknown>) => void (await runFirst('show version'));
  connection = new VtyConnection({ name: 'bgpd', dial: (signal) => dialVty({ path }, signal), initialize });
  const cycle = new AbortController();
  const first = run('first', cycle.signal);
  await until(() => fake.commands.length === 1, { what: 'the first command has arrived' });
  cycle.abort();
  await expect(first).rejects.toMatchObject({ code: 'timeout' });
  await expect(run('second')).rejects.toMatchObject({ code: 'timeout' });
  fake.release('late', 0);
  await until(async () => (await run('third')).text === '<third>', { what: 'the connection is used' });
  expect(fake.accepted).toBe(1);
});

test('a request that times out before it is sent is dropped', async () => {
  await connect((command) => (command === 'slow' ? 'silence' : echo(command)));
  const slow = run('slow');
  const cycle = new AbortController();
  const queued = run('never sent', cycle.signal);
  cycle.abort();
  await expect(queued).rejects.toMatchObject({ code: 'timeout' });
  await until(() => fake.commands.length === 1, { what: 'the command has arrived' });
  fake.release('there', 0);
  expect((await slow).text).toBe('there');
  await run('next');
  expect(fake.commands).toEqual(['slow', 'next']);
});

test('an oversized reply is an error, and the connection continues', async () => {
  await connect((command) => (command === 'big' ? ['x'.repeat(5000), 0] : echo(command)), { chunkBytes: 700 });
  await expect(run('big')).rejects.toMatchObject({ code: 'too_large', message: expect.stringContaining('5000') });
  expect((await run('small')).text).toBe('<small>');
  expect(fake.accepted).toBe(1);
});

test('if a daemon disconnects, its requests fail, and the client reconnects', async () => {
  await connect((command) => (command === 'die' ? 'hang up' : echo(command)));
  await expect(run('die')).rejects.toMatchObject({ code: 'connect' });
  expect((await run('there?')).text).toBe('<there?>');
  expect(fake.accepted).toBe(2);
  fake.hangUp();
  await until(async () => (await run('idle')).text === '<idle>', { what: 'the client reconnects' });
});

test.each([
  ['a text without a status', Buffer.from('41004200', 'hex')],
  ['two replies', Buffer.from('41000000004200000000', 'hex')],
])('invalid data ends the connection: %s', async (_, raw) => {
  await connect((command) => (command === 'odd' ? raw : echo(command)));
  await expect(run('odd')).rejects.toMatchObject({ code: 'protocol' });
  expect((await run('even')).text).toBe('<even>');
  expect(fake.accepted).toBe(2);
});

test('closing waits for a pending reply, and rejects later commands', async () => {
  await connect((command) => (command === 'slow' ? 'silence' : echo(command)));
  const slow = run('slow');
  await until(() => fake.commands.length === 1, { what: 'the command has arrived' });
  const closing = connection.close();
  await expect(run('more')).rejects.toMatchObject({ code: 'closed' });
  fake.release('done', 0);
  expect((await slow).text).toBe('done');
  await closing;
  await until(() => fake.open === 0, { what: 'the connection is closed' });
});

test('reports a missing socket, and a path without a listener', async () => {
  await connect(echo);
  const missing = dialVty({ path: `${fake.folder}/zebra.vty` }, noTimeout);
  await expect(missing).rejects.toMatchObject({ code: 'not_found' });
  await expect(dialVty({ path: fake.folder }, noTimeout)).rejects.toMatchObject({ code: 'ECONNREFUSED' });
});
