import type { IncomingMessage } from 'node:http';
import { Server } from 'node:https';
import type { Duplex } from 'node:stream';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { EventServer } from '../../../../src/demo/lxd/events.ts';
import { startLxd } from '../../../../src/demo/lxd/index.ts';
import { acceptWebSocket } from '../../../../src/demo/lxd/websocket.ts';
import { type DemoInstance, instances } from '../../../../src/demo/rack.ts';
import { RackState } from '../../../../src/demo/state.ts';
import { systemClock } from '../../../../src/engine/clock.ts';
import { watch } from '../../../demo/watch.ts';
import {
  finish,
  passTimeTo,
  startSimulatedTime,
  stopSimulatedTime,
} from '../../../support/scenarios/simulated-time.ts';

const BRIEF_LIST = /^\/1\.0\/instances\?recursion=1/;
const FULL_LIST = /^\/1\.0\/instances\?recursion=2/;
const RESOURCES = /^\/1\.0\/resources/;
const listsWithEvents = [BRIEF_LIST, /\/forwards/, /\/projects\?/, /\/images/, /\/certificates/, /\/storage-pools\?/];

interface Options {
  readonly flavor?: 'lxd' | 'incus';
  readonly keys?: object;
  readonly delayMs?: (url: string) => number;
  /** Requests that fail. */
  readonly missing?: RegExp;
}

/** Watches the cluster of the demo, which only sends the events of the test. Returns after the reads of the start. */
async function start({ delayMs, flavor = 'lxd', keys, missing }: Options = {}) {
  startSimulatedTime();
  const requests: string[] = [];
  const emit = Server.prototype.emit as (...args: unknown[]) => boolean;
  vi.spyOn(Server.prototype, 'emit').mockImplementation(function (this: Server, ...args: unknown[]) {
    if (args[0] !== 'request') return emit.apply(this, args);
    const request = args[1] as IncomingMessage & { url: string };
    requests.push(request.url);
    if (missing?.test(request.url)) request.url = '/missing';
    if (!delayMs?.(request.url)) return emit.apply(this, args);
    setTimeout(() => emit.apply(this, args), delayMs(request.url));
    return true;
  });
  let stream: { socket: Duplex; send(text: string): void };
  const accept = vi.spyOn(EventServer.prototype, 'accept').mockImplementation((_, request, socket) => {
    stream = { socket: socket.on('error', () => undefined), send: acceptWebSocket(request, socket) };
  });
  const state = new RackState(systemClock, 1, flavor);
  const demo = await startLxd(state);
  const app = watch(
    { [flavor]: { ...demo.config, links: [], collectors: { 'local-networks': false }, ...keys } },
    '40s',
  );
  onTestFinished(async () => {
    await finish(app.close().then(() => demo.close()));
    stopSimulatedTime();
  });
  const scrapeAfter = async (seconds: number) => {
    await passTimeTo(Date.now() + 1000 * seconds);
    return Buffer.concat(await finish(app.scrape(app.deadline()))).toString();
  };
  await scrapeAfter(0);
  await scrapeAfter(61);
  requests.length = 0;
  const send = (type: string, metadata: object) =>
    stream.send(JSON.stringify({ type, timestamp: new Date(), metadata }));
  return {
    state,
    scrapeAfter,
    send,
    count: (pattern: RegExp) => requests.filter((url) => pattern.test(url)).length,
    dropStream: () => stream.socket.destroy(),
    refuseStreams: () => accept.mockImplementation((_member, _request, socket) => void socket.destroy()),
  };
}

type Watched = Awaited<ReturnType<typeof start>>;

describe.each(['lxd', 'incus'] as const)('%s', (flavor) => {
  test('an idle cluster is only asked once a minute for values without events', async () => {
    const { count, scrapeAfter } = await start({ flavor });
    for (let minute = 0; minute < 5; minute++) await scrapeAfter(61);
    expect([BRIEF_LIST, FULL_LIST, /\/certificates/, RESOURCES].map(count)).toEqual([0, 1, 1, 3]);
    expect([/projects\/default\/state/, /projects\/ci\/state/].map(count)).toEqual([0, 5]);
    expect([/networks\?.*project=ci/, /local\/resources/, /members\/.*\/state/].map(count)).toEqual([5, 15, 15]);
    await scrapeAfter(3600);
    expect(count(/projects\/default\/state/)).toBe(1);
  });

  test('a slow cluster gets no more requests than a fast one', async () => {
    let delayMs = 0;
    const { count, scrapeAfter } = await start({ flavor, delayMs: () => delayMs });
    await scrapeAfter(61);
    const fastCount = count(/./);
    delayMs = 1000;
    await scrapeAfter(61);
    expect(count(/./)).toBe(2 * fastCount);
  });

  test('an instance that dies without an event shows within a minute', async () => {
    const { scrapeAfter, state } = await start({ flavor, delayMs: (url) => (url.includes('metrics') ? 500 : 0) });
    const instance = instances.find((candidate) => state.isRunning(candidate)) as DemoInstance;
    state.stop(instance);
    expect(await scrapeAfter(61)).toContain(`name="${instance.name}",state="stopped"} 1`);
  });
});

test('a slow list with states goes to one member, also after a fast list without them', async () => {
  const { count, scrapeAfter, send } = await start({ delayMs: (url) => (FULL_LIST.test(url) ? 5000 : 0) });
  send('lifecycle', { action: 'profile-updated' });
  await scrapeAfter(15);
  await scrapeAfter(300);
  expect([BRIEF_LIST, FULL_LIST].map(count)).toEqual([1, 1]);
});

test.each<[string, (watched: Watched) => unknown]>([
  ['an unknown event', ({ send }) => send('lifecycle', { action: 'novelty-updated' })],
  ['the deletion of an image', ({ send }) => send('operation', { description: 'Deleting image', status: 'Success' })],
  ['a warning', ({ state }) => state.faults.failedPools.add('abydos')],
  ['a blocked member', ({ state }) => state.faults.blockedMembers.add('orilla')],
  ['a reconnect', ({ dropStream }) => dropStream()],
  ['the loss of the events', ({ dropStream, refuseStreams }) => [refuseStreams(), dropStream()]],
])('the lists are read within a minute after %s', async (_, change) => {
  const watched = await start();
  change(watched);
  await watched.scrapeAfter(15);
  await watched.scrapeAfter(46);
  expect(listsWithEvents.filter((list) => watched.count(list) === 0)).toEqual([]);
});

test('a command in an instance causes no reads', async () => {
  const { count, scrapeAfter, send } = await start();
  send('lifecycle', { action: 'instance-exec', source: '/1.0/instances/a' });
  await scrapeAfter(61);
  expect(listsWithEvents.filter(count)).toEqual([]);
});

test.each<[string, Options, RegExp]>([
  ['the lists, if the identity may miss events', { missing: /warnings/ }, /\/forwards/],
  ['the lists, without events', { keys: { collectors: { events: false } } }, /\/forwards/],
  ['the instances, without native metrics', { keys: { collectors: { native: false } } }, BRIEF_LIST],
  ['the carriers of a bond', { keys: { links: [{ device: 'bond-sw01', role: 'switch' }] } }, RESOURCES],
])('reads once a minute: %s', async (_, options, pattern) => {
  const { count, scrapeAfter } = await start(options);
  await scrapeAfter(61);
  expect(count(pattern)).toBeGreaterThan(0);
});

test('a limit of a project appears and disappears within a minute', async () => {
  const { scrapeAfter, state } = await start({ keys: { collectors: { events: false } } });
  state.faults.instanceLimits.set('default', 3);
  expect(await scrapeAfter(61)).toContain('lxd_project_limit{project="default"');
  state.faults.instanceLimits.clear();
  expect(await scrapeAfter(61)).not.toContain('lxd_project_limit{project="default"');
});
