import { mkdtempSync, renameSync, utimesSync } from 'node:fs';
import { createServer, type Server } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { readStartTime, runUnixctl, stateAfterError } from '../../../src/protocols/ovsdb/unixctl.ts';
import { generousTimeout } from '../../support/eventually.ts';

let folder: string;
let servers: Server[];
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'ctl-'));
  servers = [];
});
afterEach(() => {
  for (const server of servers) server.close();
});

/** A daemon that answers every command with its name. */
async function listen(name: string): Promise<Server> {
  const server = createServer((socket) => {
    socket
      .on('error', () => {})
      .on('data', (data) => {
        const { id } = JSON.parse(String(data)) as { id: unknown };
        socket.write(JSON.stringify({ id, result: name, error: null }));
      });
  });
  await new Promise<void>((resolve) => server.listen(join(folder, name), resolve));
  servers.push(server);
  return server;
}

/** A killed daemon, whose socket remains without a listener. Node would delete the path when it closes a server. */
async function leaveSocket(name: string): Promise<void> {
  const server = await listen(name);
  renameSync(join(folder, name), join(folder, 'renamed'));
  await new Promise((resolve) => server.close(resolve));
  renameSync(join(folder, 'renamed'), join(folder, name));
}

const runStatus = (pattern: string) =>
  runUnixctl(join(folder, pattern), 'status', [], { answerTimeoutMs: 5000, signal: generousTimeout() });

test.each([
  ['older', 1_000_000],
  ['newer', 4_000_000_000],
])('skips the socket of a killed daemon, also if it is the %s one', async (_, seconds) => {
  await listen('ovn-northd.222.ctl');
  await leaveSocket('ovn-northd.111.ctl');
  utimesSync(join(folder, 'ovn-northd.111.ctl'), seconds, seconds);
  expect(await runStatus('ovn-northd.*.ctl')).toBe('ovn-northd.222.ctl');
});

test('reports the reason if no socket has a listener', async () => {
  await leaveSocket('ovn-northd.111.ctl');
  await expect(runStatus('ovn-northd.*.ctl')).rejects.toThrow(/ovn-northd\.111\.ctl/);
  await expect(runStatus('ovn-controller.*.ctl')).rejects.toThrow(/no socket matches/);
  await expect(runStatus('*.*.ctl')).rejects.toThrow(/more than one/);
});

test('a killed or hanging daemon is silent, one without a socket has stopped, and a missing folder is an error', async () => {
  const stateOf = (name: string, answerTimeoutMs = 60_000) =>
    runUnixctl(join(folder, name), 'status', [], { answerTimeoutMs, signal: generousTimeout() }).catch(
      (error: unknown) => stateAfterError(join(folder, name), error),
    );
  await leaveSocket('ovn-northd.111.ctl');
  expect(await stateOf('ovn-northd.*.ctl')).toBe('silent');
  expect(await stateOf('ovn-controller.*.ctl')).toBe('stopped');
  expect(await stateOf('ovn-northd.ctl')).toBe('stopped');
  await expect(stateOf('typo/ovn-northd.ctl')).rejects.toThrow(/ENOENT/);
  await expect(stateOf('typo/ovn-northd.*.ctl')).rejects.toThrow(/cannot be read/);
  const hanging = createServer((socket) => socket.on('error', () => {}));
  await new Promise<void>((resolve) => hanging.listen(join(folder, 'hanging.ctl'), resolve));
  servers.push(hanging);
  expect(await stateOf('hanging.ctl', 50)).toBe('silent');
});

test('the start time of a daemon is that of its working socket', async () => {
  await listen('ovn-northd.222.ctl');
  await leaveSocket('ovn-northd.111.ctl');
  utimesSync(join(folder, 'ovn-northd.222.ctl'), 1_700_000_000, 1_700_000_000);
  expect(await readStartTime(join(folder, 'ovn-northd.*.ctl'), generousTimeout())).toBe(1_700_000_000_000);
});
