import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { SourceError } from '../../../src/engine/errors.ts';
import type { Instance } from '../../../src/protocols/lxd/api.ts';
import { InstanceReader } from '../../../src/protocols/lxd/instance-reader.ts';
import type { LxdApi, Query } from '../../../src/protocols/lxd/server.ts';

beforeEach(() => void vi.useFakeTimers({ toFake: ['performance'] }));
afterEach(() => void vi.useRealTimers());

const { signal } = new AbortController();
const LONG_AGO = '2026-01-01T00:00:00Z';
const addresses = [{ address: '10.0.0.7', scope: 'global' }];

interface FakeInstance {
  startedAt: string;
  /** Whether it has an address yet. */
  isReady?: boolean;
  isBroken?: boolean;
  lacksAgent?: boolean;
  isUnreached?: boolean;
  /** Incus 6.0 and 7.0 list such a container as a placeholder for about half a second, but only in the list with states. */
  isStopping?: boolean;
}

/** Responds like LXD according to its API description: without states there are neither snapshots nor backups. */
function startServer(location = 'm1') {
  const requests: string[] = [];
  const instances = new Map<string, FakeInstance>([['a', { startedAt: LONG_AGO }]]);
  const withoutState = (name: string) => {
    const { isUnreached, startedAt } = instances.get(name) as FakeInstance;
    const common = { project: 'p', name, location, last_used_at: startedAt };
    return isUnreached ? { ...common, status: 'Error' } : { ...common, status: 'Running', expanded_config: {} };
  };
  const withState = (name: string) => {
    const { isBroken, isReady = true, isStopping, lacksAgent } = instances.get(name) as FakeInstance;
    if (isStopping) return { project: 'p', name, location, last_used_at: '0001-01-01T00:00:00Z', status: 'Error' };
    if (isBroken) throw new SourceError('unavailable', `no state of ${name}`);
    const state = { processes: lacksAgent ? -1 : 1, network: { eth0: { addresses: isReady ? addresses : [] } } };
    return { ...withoutState(name), state, snapshots: [{}], backups: [{}] };
  };
  const get = async (path: string, _signal: AbortSignal, { recursion }: Query = {}) => {
    const name = /^\/1\.0\/instances\/(.+)$/.exec(path)?.[1];
    if (path === '/1.0/projects') return [{ name: 'p' }];
    const request = name ?? (recursion === 2 ? 'states' : 'list');
    if (requests.at(-1) !== request) requests.push(request);
    if (name !== undefined) return withState(name);
    return [...instances.keys()].map(recursion === 2 ? withState : withoutState);
  };
  const api = { ...({ get } as Partial<LxdApi> as LxdApi), ages: { getsEvents: true, list: 60_000 }, members: [] };
  const reader = new InstanceReader();
  let starts = 0;
  return {
    api,
    instances,
    reader,
    start: (name: string, changes: Partial<FakeInstance> = {}) =>
      void instances.set(name, {
        startedAt: new Date(Date.now() - 60_000 + 1000 * starts++).toISOString(),
        ...changes,
      }),
    /** The server sends an event about an instance. */
    sendEvent(name: string) {
      reader.invalidate({ project: 'p', name });
      vi.advanceTimersByTime(1);
    },
    /** Reads 15 s after the previous read. Returns the requests, instances without a state (`?`), and errors (`!`). */
    async read(): Promise<string> {
      requests.length = 0;
      vi.advanceTimersByTime(15_000);
      const failed: string[] = [];
      const onStateFailure = ({ name }: Instance) => void failed.push(name);
      const result = await reader.read(api, { signal, timeoutMs: 1000, onStateFailure });
      expect(result.map(({ name }) => name)).toEqual([...instances.keys()]);
      const stateless = result.filter(({ snapshots }) => snapshots === undefined).map(({ name }) => name);
      return [...requests, ...stateless.map((name) => `${name}?`), ...failed.map((name) => `${name}!`)].join(' ');
    },
  };
}

type Server = ReturnType<typeof startServer>;

async function readAll({ read }: Pick<Server, 'read'>, readings: number): Promise<string[]> {
  const result = [];
  for (let reading = 0; reading < readings; reading++) result.push(await read());
  return result;
}

test('an event is not lost if the list is empty, or if it arrives while the list is read', async () => {
  const { api, instances, read, sendEvent, start } = startServer();
  instances.clear();
  await read();
  start('first');
  sendEvent('first');
  const get = api.get.bind(api);
  const spy = vi.spyOn(api, 'get').mockImplementation((...args) => get(...args).finally(() => sendEvent('second')));
  expect(await read()).toBe('list first');
  spy.mockRestore();
  start('second');
  expect(await read()).toBe('list second');
});

test('without events, the list is read every minute and states every five minutes', async () => {
  const result = await readAll(startServer(), 21);
  expect(result.filter(Boolean)).toEqual(['states', 'list', 'list', 'list', 'list', 'states']);
});

test('usage that changes without an event is at most five minutes old', async () => {
  const { api, reader, read } = startServer();
  await read();
  let usage = 1;
  const get = async (path: string, requestSignal: AbortSignal, query: Query = {}) =>
    ((await api.get(path, requestSignal, query)) as object[]).map((instance) => ({
      ...instance,
      state: { memory: { usage } },
    }));
  usage = 2;
  vi.advanceTimersByTime(300_000);
  const options = { signal, timeoutMs: 1000, onStateFailure: () => undefined };
  const [instance] = await reader.read({ ...api, get } as typeof api, options);
  expect(instance?.state?.memory?.usage).toBe(2);
});

test('after an event, the list and the state of its instance are read', async () => {
  const server = startServer();
  await server.read();
  server.sendEvent('a');
  expect(await server.read()).toBe('list a');
  server.start('b');
  server.sendEvent('b');
  expect(await readAll(server, 2)).toEqual(['list b', '']);
});

test('an event during a read causes another read', async () => {
  const server = startServer();
  await server.read();
  server.sendEvent('a');
  const reading = server.read();
  await Promise.resolve();
  server.instances.set('b', { startedAt: LONG_AGO });
  await reading.catch(() => undefined);
  server.sendEvent('b');
  expect(await server.read()).toBe('list b');
});

test('instances without an address are read again with increasing intervals', async () => {
  const server = startServer();
  await server.read();
  server.start('b', { isReady: false });
  server.sendEvent('b');
  expect(await readAll(server, 8)).toEqual(['list b', 'b', '', 'b', 'list', '', 'b', '']);
});

test('when many instances have started, all states are read at once', async () => {
  const server = startServer();
  await server.read();
  for (let i = 0; i < 11; i++) server.start(`x${i}`);
  server.sendEvent('x0');
  expect(await readAll(server, 2)).toEqual(['list states', '']);
});

test('an unreadable state is unknown, reported each time, and read again a minute later', async () => {
  const server = startServer();
  await server.read();
  server.start('b', { isBroken: true });
  server.sendEvent('b');
  expect(await readAll(server, 4)).toEqual(['list b b? b!', 'b? b!', 'b? b!', 'b? b!']);
  server.start('b', { startedAt: server.instances.get('b')?.startedAt as string });
  expect(await readAll(server, 2)).toEqual(['list b', '']);
});

test('an unreadable state that breaks the list of all states only affects its own instance', async () => {
  const server = startServer();
  server.instances.set('b', { startedAt: LONG_AGO, isBroken: true });
  expect(await readAll(server, 3)).toEqual(['states list a? b?', 'a b b? b!', 'b? b!']);
});

test.each([
  ['a standalone server', 'none', []],
  ['a member with other instances', 'm1', ['b']],
])('a container that stops on %s while all states are read keeps its status', async (_, location, others) => {
  const { read, reader, start } = startServer(location);
  for (const name of others) start(name);
  start('a', { isStopping: true });
  expect(await read()).toBe('states list a?');
  expect(reader.listed[0]).toMatchObject({ name: 'a', status: 'Running' });
  start('a', { startedAt: reader.listed[0]?.last_used_at ?? '' });
  expect(await readAll({ read }, 2)).toEqual(['a', '']);
});

test('a member that has not answered is not asked twice in one read', async () => {
  const { read, start } = startServer();
  start('a', { isUnreached: true });
  expect(await read()).toBe('states');
});

test('states do not get older than usual if the list of all states fails', async () => {
  const server = startServer();
  server.instances.set('b', { startedAt: LONG_AGO });
  await server.read();
  server.instances.set('b', { startedAt: LONG_AGO, isBroken: true });
  const result = await readAll(server, 21);
  expect(result.slice(19)).toEqual(['states list', 'a b b? b!']);
});

test('a project with unreadable states does not affect the list', async () => {
  const { api, reader } = startServer();
  const get = async (path: string, requestSignal: AbortSignal, query: Query = {}) => {
    if (query['all-projects']) throw new SourceError('forbidden', 'restricted');
    if (path === '/1.0/projects') return [{ name: 'p' }, { name: 'slow' }];
    if (query['project'] === 'p') return api.get(path, requestSignal, query);
    if (query.recursion === 2) throw new SourceError('timeout', 'slow');
    return [{ project: 'slow', name: 's', status: 'Stopped', location: 'm1' }];
  };
  const failed: string[] = [];
  const onFailure = (project: string) => void failed.push(project);
  const options = { signal, timeoutMs: 1000, onFailure, onStateFailure: () => undefined };
  const listed = await reader.read({ ...api, get } as typeof api, options);
  expect([listed.map(({ name }) => name), failed]).toEqual([['a', 's'], []]);
});

test('does not read the states of instances on an absent member', async () => {
  const server = startServer();
  await server.read();
  server.instances.set('a', { startedAt: LONG_AGO, isUnreached: true });
  server.sendEvent('a');
  expect(await readAll(server, 2)).toEqual(['list a?', 'a?']);
  server.instances.set('a', { startedAt: LONG_AGO });
  server.sendEvent('a');
  expect(await server.read()).toBe('list a');
});

test('an agent that has missed one request is asked again at the next read', async () => {
  const { instances, read, sendEvent } = startServer();
  await read();
  instances.set('a', { startedAt: LONG_AGO, lacksAgent: true });
  sendEvent('a');
  expect(await read()).toBe('list a');
  instances.set('a', { startedAt: LONG_AGO });
  expect([await read(), await read()]).toEqual(['a', '']);
});
