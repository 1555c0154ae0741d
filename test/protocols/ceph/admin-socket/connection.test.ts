import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { listOsdSockets, sendAdminCommand } from '../../../../src/protocols/ceph/admin-socket/connection.ts';
import { generousTimeout } from '../../../support/eventually.ts';
import { startFakeAdminSocket } from '../../../support/fakes/ceph-admin-socket.ts';

const folder = mkdtempSync(join(tmpdir(), 'ceph-asok-'));
const path = join(folder, 'ceph-osd.7.asok');
let close: () => Promise<void>;

beforeAll(async () => {
  close = await startFakeAdminSocket(path, {
    'perf dump': `{"osd":{"numpg":17},"pad":"${'x'.repeat(300_000)}"}`,
    'cut answer': Buffer.from('000000ff7b', 'hex'),
    'not json': 'hello',
  });
});

afterAll(async () => {
  await close();
  rmSync(folder, { recursive: true });
});

const send = (command: string, socket = path) => sendAdminCommand(socket, command, generousTimeout());

test('joins a response of many packets', async () => {
  expect(await send('perf dump')).toMatchObject({ osd: { numpg: 17 } });
});

test.each([
  ['unknown command', path, 'unsupported'],
  ['cut answer', path, 'protocol'],
  ['not json', path, 'protocol'],
  ['perf dump', join(folder, 'ceph-osd.8.asok'), 'connect'],
])('%s to %s fails', async (command, socket, code) => {
  await expect(send(command, socket)).rejects.toMatchObject({ code });
});

test('a command ends with its signal', async () => {
  await expect(sendAdminCommand(path, 'perf dump', AbortSignal.abort())).rejects.toMatchObject({ code: 'timeout' });
});

test('a signal that has already aborted opens no connection', async () => {
  let connections = 0;
  const countedPath = join(folder, 'counted.asok');
  const server = createServer((socket) => {
    connections++;
    socket.on('error', () => {}).end();
  }).listen(countedPath);
  await once(server, 'listening');
  await expect(sendAdminCommand(countedPath, 'perf dump', AbortSignal.abort())).rejects.toThrow('timed out');
  // The server accepts connections in their order, so a previous one would be counted as well.
  await expect(send('perf dump', countedPath)).rejects.toThrow();
  expect(connections).toBe(1);
  server.close();
});

test('finds the sockets of OSDs by their names, and ignores others', async () => {
  const closeMon = await startFakeAdminSocket(join(folder, 'ceph-mon.a.asok'), {});
  expect([...(await listOsdSockets(folder))]).toEqual([['7', path]]);
  await closeMon();
  await expect(listOsdSockets(join(folder, 'absent'))).rejects.toMatchObject({ code: 'connect' });
});
