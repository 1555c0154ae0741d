import { expect, test } from 'vitest';
import { decodeEvent } from '../../../src/protocols/lxd/events/event.ts';
import { Journal } from '../../../src/protocols/lxd/events/journal.ts';
import { recordSilentStops } from '../../../src/sources/lxd/collectors/silent-stops.ts';
import { instance } from '../../verdict/small-cluster.ts';

const { signal } = new AbortController();
const STOPPED = { state: 'stopped', lastPowerRunning: false };

/** The instance p/web, which has run at the first read. The server has sent an event of its project. */
async function watch() {
  const client = { journal: new Journal(), events: { connectionId: 1 as number | undefined } };
  let nowMs = 1_000_000;
  const send = (action: string, name: string) => {
    const metadata = {
      action,
      source: `/1.0/instances/${name}?project=p`,
      requestor: { username: 'root', protocol: 'unix', address: '@' },
    };
    const event = decodeEvent(
      JSON.stringify({ type: 'lifecycle', timestamp: new Date(nowMs), location: 'a', metadata }),
    );
    client.journal.add(event ?? expect.unreachable());
  };
  /** @returns the recorded reason for the stop */
  async function read(facts: object, afterMs = 15_000) {
    nowMs += afterMs;
    const { connectionId } = client.events;
    const instances = [instance('web', 'a', facts)];
    await recordSilentStops(client as never, { instances, connectionId, nowMs, signal } as never);
    return client.journal.stops.open.get('p/web')?.reason;
  }
  const operate = (description: string) =>
    client.journal.stops.addRunning(
      [
        { id: '1', description, status: 'Success', resources: { instances: ['/1.0/instances/web?project=p'] } },
      ] as never,
      nowMs,
    );
  send('instance-started', 'other');
  await read({});
  return { events: client.events, operate, read, send };
}

test('a stop without an event or a request counts as a crash at the next read', async () => {
  const { read } = await watch();
  expect([await read(STOPPED), await read(STOPPED, 100), await read(STOPPED)]).toEqual([
    undefined,
    undefined,
    'itself',
  ]);
});

test('the event of a requested stop may arrive after the list', async () => {
  const { read, send } = await watch();
  await read(STOPPED);
  send('instance-stopped', 'web');
  expect(await read({ ...STOPPED, isStopRequested: true })).toBeUndefined();
});

test.each([
  ['Restarting instance', undefined],
  ['Updating instance', 'itself'],
])('after the operation "%s", the reason for the stop is %s', async (description, reason) => {
  const { operate, read } = await watch();
  operate(description);
  await read(STOPPED);
  expect(await read(STOPPED)).toBe(reason);
});

test.each([undefined, 2])('a request may have been missed if the connection of the stream is now %s', async (id) => {
  const { events, read } = await watch();
  events.connectionId = id;
  await read(STOPPED);
  expect(await read(STOPPED)).toBeUndefined();
});

test('an instance that has stopped with its server waits for autostart', async () => {
  const { read } = await watch();
  await read({ state: 'stopped' });
  expect(await read({ state: 'stopped' })).toBeUndefined();
});
