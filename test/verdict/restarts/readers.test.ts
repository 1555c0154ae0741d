import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import type { Memory } from '../../../src/engine/memory.ts';
import { wasStopped } from '../../../src/model/instances/instances.ts';
import { readHost } from '../../../src/protocols/node-exporter/host-reader.ts';
import { recallSerials, rememberSerials } from '../../../src/sources/dns/stored-serials.ts';
import { withStored } from '../../../src/sources/lxd/collectors/stored-instances.ts';
import { PortClaims } from '../../../src/sources/ovn/port-claims.ts';
import { temporaryFile } from '../../support/temporary.ts';
import { start } from '../assessing.ts';
import { guest } from '../guests.ts';

/** Returns a function that runs each of its readers in a new process, with the same state file. */
function createProcesses() {
  const file = temporaryFile('state.json');
  return async <T>(read: (memory: Memory) => T): Promise<T> => {
    const evaluator = start(file);
    const result = read(evaluator.memoryOf('node', 'm1'));
    expect(evaluator.update([], 0).input.missing).toEqual([]);
    await evaluator.close();
    return result;
  };
}

test('a disk that hangs stays unread until it is unmounted, and a lost value for a day', async () => {
  const run = createProcesses();
  const listUnread = (text: string, nowMs = 1e12) =>
    run((memory) => {
      const unread: string[] = [];
      readHost(Buffer.from(text), { clock: { now: () => nowMs }, memory, reportUnread: (item) => unread.push(item) });
      return unread;
    });
  const page = readFileSync(new URL('../../fixtures/node-exporter/1.13.1.txt', import.meta.url), 'utf8');
  const unmounted = page.replaceAll(/^.*"\/var\/log".*\n/gm, '');
  const hanging = unmounted.replace(
    'device_error gauge\n',
    '$&node_filesystem_device_error{mountpoint="/var/log"} 1\n',
  );
  // A mount that node_exporter may never read has the same error.
  expect(await listUnread(hanging)).toEqual([]);
  await listUnread(page);
  expect([await listUnread(hanging), await listUnread(hanging)]).toEqual([['/var/log'], ['/var/log']]);
  expect(await listUnread(unmounted)).toEqual([]);
  expect(await listUnread('')).toContain('hostFilesystems');
  expect(await listUnread('', 1e12 + 25 * 3_600_000)).toEqual([]);
});

test('a stopped instance is not taken for lost with its member', async () => {
  const run = createProcesses();
  const instances = [guest('spare'), guest('web', '10.94.0.2')];
  await run((memory) => withStored(instances, memory));
  const names = instances.map((instance) => ({ ...instance, state: 'error', configUnknown: true as const }));
  for (let restart = 0; restart < 2; restart++)
    expect(await run((memory) => withStored(names, memory).map(wasStopped))).toEqual([true, false]);
});

test('a serial that has gone back keeps its age', async () => {
  const run = createProcesses();
  const clockAt = (wallMs: number) => ({ now: () => wallMs, monotonic: () => 5000 });
  const zone = { serial: 7, decreasedFrom: 9, sinceMs: 4000 };
  await run((memory) => rememberSerials(memory, new Map([['example.net', zone]]), clockAt(1e12)));
  const serials = await run((memory) => recallSerials(memory, clockAt(1e12 + 60_000)));
  expect(serials.get('example.net')).toEqual({ ...zone, sinceMs: -56_000 });
});

test('a port stays overdue until ovn-controller binds it, unlike one that was never seen waiting', () => {
  const old = { id: 'old', member: 'a', isClaimed: false };
  const added = { ...old, id: 'added' };
  const before = new PortClaims();
  before.update([old], 0);
  before.update([old, added], 1000);
  const afterRestart = (port: typeof added) => new PortClaims(new Map(before.toStored(100_000))).update([old, port], 0);
  expect(afterRestart(added)).toMatchObject([{ overdue: 1 }]);
  expect(afterRestart({ ...added, isClaimed: true })).toMatchObject([{ overdue: 0 }]);
});
