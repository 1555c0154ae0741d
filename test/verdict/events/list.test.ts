import { readdirSync, writeFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { rowsOf, textOf } from '../../ui/render.ts';
import { ceph, instance, lxd } from '../small-cluster.ts';
import { failure, observe, START_MS } from './observing.ts';

const withFailures = (...failedOperations: object[]) => lxd({ instances: [instance('web', 'a')], failedOperations });
const backup = (error: string, minute = 0) => failure('Backing up instance', error, { at: START_MS + 60_000 * minute });

test('an error that no check knows is shown as text and counted for a day, and leaves the state alone', () => {
  const { read } = observe();
  const { page, unexplainedErrors, verdict } = read(withFailures(backup('<b>no space</b>')));
  expect([verdict.state, unexplainedErrors]).toEqual(['ok', 1]);
  expect(textOf(page('/'))).toContain('1 error in the last 24 hours, not linked to any fault');
  for (const url of ['/instances/p/web', '/servers/a', '/history?q=space'])
    expect(rowsOf(page(url), 'Events')[0]).toContain('Backing up instance failed: <b>no space</b>');
  expect(rowsOf(page('/servers/b'), 'Events')).toEqual([]);
  expect(read(withFailures(), 24 * 60)).toMatchObject({ unexplainedErrors: 0, events: [{ thing: 'instance.p.web' }] });
  expect(read(withFailures(), 30 * 24 * 60).events).toEqual([]);
});

test('repetitions count once each, also across a restart and after the clock was set back', async () => {
  const { read, restart } = observe();
  const twice = [backup('read 10.0.0.1:5001: timeout'), backup('read 10.0.0.1:5002: timeout', 1)];
  read(withFailures(...twice));
  await restart();
  expect(read(withFailures(...twice)).events).toMatchObject([{ count: 2, firstAtMs: START_MS }]);
  const later = [backup('read 10.0.0.1:5003: timeout', -60), backup('read 10.0.0.2:5003: timeout', 2)];
  expect(read(withFailures(...twice, ...later)).events.map(({ count }) => count)).toEqual([1, 3]);
});

test('an error from a clock that is a year ahead counts once, and for a day', () => {
  const { read } = observe();
  const early = backup('timeout', 365 * 24 * 60);
  read(withFailures(early));
  expect(read(withFailures(early, backup('other')), 24 * 60)).toMatchObject({
    unexplainedErrors: 0,
    events: [{ count: 1 }, { count: 1 }],
  });
});

test.each([
  ['no device veth0a3f91c2', 'no device veth7b11e0d4'],
  ['open lxd_backup_81234567: full', 'open lxd_backup_190348812: full'],
  ['clock skew 0.081234s > max 0.05s', 'clock skew 1.2s > max 0.05s'],
])('"%s" and "%s" are one event', (first, second) => {
  expect(observe().read(withFailures(backup(first), backup(second))).events).toMatchObject([{ count: 2 }]);
});

test('a warning about the whole of Ceph does not explain the error of an OSD', () => {
  const log = [{ id: '1', atMs: START_MS, daemon: 'osd.1', level: 'error', text: '2.1 deep-scrub 1 errors' }];
  const [{ read }, cluster] = [observe(), ceph([], ['MON_DISK_LOW'], { log })];
  read(cluster);
  expect(read(cluster, 15)).toMatchObject({
    verdict: { state: 'degraded' },
    unexplainedErrors: 1,
  });
});

test('a flood has a limit, and displaces no error', () => {
  const flood = Array.from({ length: 400 }, (_, n) => failure('Showing console', `e${n}`, { at: START_MS + n }));
  const { events, unexplainedErrors } = observe().read(withFailures(backup('x'.repeat(4000)), ...flood));
  expect([events.length, unexplainedErrors]).toEqual([21, 1]);
  expect(Math.max(...events.map(({ text }) => text.length))).toBe(500);
});

test('the events of short-lived instances displace no others, even across a restart without a list', async () => {
  const { read, restart } = observe();
  const edit = { action: 'storage-pool-updated', at: START_MS, entity: { kind: 'storage-pools', name: 'fast' } };
  read(lxd({ instances: [instance('web', 'a')], failedOperations: [backup('timeout')], changes: [edit] }));
  const jobs = Array.from({ length: 150 }, (_, n) => instance(`job-${n}`, 'a'));
  const at = START_MS + 60_000;
  const entities = jobs.map(({ name, project }) => ({ kind: 'instances', project, name }));
  read(
    lxd({
      instances: [instance('web', 'a'), ...jobs],
      failedOperations: entities.map((entity) => failure('Backing up instance', 'timeout', { at, entity })),
      changes: entities.map((entity) => ({ action: 'instance-stopped', at, entity })),
    }),
  );
  await restart();
  read({});
  const names = read(withFailures(backup('other', 3))).events.map(({ name }) => name);
  expect(names.filter((name) => !name.startsWith('p/job'))).toEqual(['p/web', 'p/web', 'fast']);
  expect(names).toHaveLength(203);
});

test('the events of a renamed instance follow it, and not its old name', () => {
  const { read } = observe();
  read(withFailures(backup('timeout')));
  const { events } = read(
    lxd({ instances: [instance('blog', 'a', { uuid: 'web' }), instance('web', 'a', { uuid: 'new' })] }),
  );
  expect(events).toMatchObject([{ name: 'p/blog', thing: 'instance.p.blog' }]);
});

test.each(['{"events":', '{"version":2}'])('the file %s is kept, and does not stop new events', async (text) => {
  const { read, restart, stateFile } = observe();
  read(withFailures(backup('first')));
  writeFileSync(`${stateFile}.archive/events.v1.json`, text);
  await restart();
  expect(read(withFailures(backup('second'))).events).toHaveLength(1);
  expect(readdirSync(`${stateFile}.archive`)).toEqual([
    'events.v1.json',
    expect.stringContaining('.invalid-'),
    'instances.v1.jsonl',
  ]);
});

test('an error stands beside the incident that it precedes, and stays explained by a fault of its thing', () => {
  const { read } = observe();
  const log = [{ id: '1', atMs: START_MS, daemon: 'mon.a', level: 'error', text: 'osd.2 has a read error' }];
  const cluster = (down: number[]) => ({ ...withFailures(backup('timeout')), ...ceph(down, [], { log }) });
  expect(read(cluster([])).unexplainedErrors).toBe(2);
  const { events, page } = read(cluster([2]));
  expect(events.map(({ incidents }) => incidents)).toEqual([['CephOsdDown osd.2'], ['CephOsdDown osd.2']]);
  expect(textOf(page('/'))).toContain('2 events that may be related');
  expect(rowsOf(page('/osds/2'), 'Events')).toHaveLength(1);
  expect(read(cluster([])).events.flatMap(({ isExplained, thing }) => (isExplained ? thing : []))).toEqual(['osd.2']);
});

test('a warning has its message, and those about the kernel are no events', () => {
  const messages = [{ atMs: START_MS, count: 7, text: 'Missing source path' }];
  const warnings = ['Storage pool unavailable', "Couldn't find the CGroup blkio"].map((type) => ({
    member: 'a',
    type,
    messages,
  }));
  expect(observe().read(lxd({ warnings }))).toMatchObject({
    events: [{ thing: 'server.a', count: 7, text: 'Storage pool unavailable: Missing source path' }],
    findings: [{ check: 'ServerWarningActive', details: ['Missing source path'] }],
  });
});

test.each([
  ['online', 'c', ['error The gateway has moved from b to c, while b was listed as online']],
  ['online', 'a', ['info The gateway has moved from b to a']],
  ['offline', 'c', []],
  ['evacuated', 'c', []],
])('a gateway leaves a member that is %s for %s', (status, destination, expected) => {
  const { read } = observe();
  const candidates = ['a', 'b', 'c'].map((member, index) => ({ chassis: member, member, priority: 9 - index }));
  const on = (member: string) => ({
    ovn: [
      {
        facts: { gateways: [{ logicalPort: 'cr', network: 'net1', candidates, active: { chassis: member, member } }] },
      },
    ],
  });
  read({ ...lxd(), ...on('b') });
  read({ ...lxd({}, { b: status }), ...on(destination) });
  expect(read({ ...lxd(), ...on(destination) }).events.map(({ level, text }) => `${level} ${text}`)).toEqual(expected);
});
