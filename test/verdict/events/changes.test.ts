import { expect, test } from 'vitest';
import { collectOnce } from '../../sources/lxd/collect.ts';
import { cluster as answers } from '../../sources/lxd/fake-cluster.ts';
import { start, watch } from '../assessing.ts';
import { guest, network } from '../guests.ts';
import { lxd } from '../small-cluster.ts';
import { observe, START_MS } from './observing.ts';

const edit = (object: string, name: string, minutesBefore = 2) => ({
  action: `${object}-updated`,
  at: START_MS - 60_000 * minutesBefore,
  entity: { kind: `${object}s`, project: 'default', name },
});

test('an incident has the recent changes to its instance, and to what configures it', async () => {
  const web = guest(
    'web',
    undefined,
    { 'security.acls': 'own' },
    { profiles: ['small'], expanded_config: { 'boot.autostart': 'true' } },
  );
  const related = [
    edit('network', 'n'),
    edit('network-acl', 'shared'),
    edit('network-acl', 'own'),
    edit('profile', 'small'),
  ];
  const others = [
    edit('network', 'other'),
    edit('network-acl', 'other'),
    edit('instance', 'db'),
    edit('project', 'p', 30),
  ];
  const networks = [network({}, { 'security.acls': 'first, shared' })];
  const serve = observe();
  serve.read(lxd({ instances: [web], networks, changes: [...others, ...related] }));
  await serve.restart();
  const { events, page } = serve.read(lxd({ instances: [web], networks }));
  expect(events).toHaveLength(8);
  const things = events.filter(({ incidents }) => incidents.length > 0).map(({ thing }) => thing);
  expect(things.sort()).toEqual([
    'acl.default.own',
    'acl.default.shared',
    'network.default.n',
    'profile.default.small',
  ]);
  expect(JSON.stringify(page('/'))).toContain('4 changes by users');
});

const withMembers = (names: readonly string[], clustered = true) => ({
  lxd: [
    ...(lxd({ clustered, members: names.map((name) => ({ name, url: '', status: 'online', roles: [] })) })['lxd'] ??
      []),
    ...names.map((target) => ({ target, facts: {} })),
  ],
});

test.each([
  ['renamed', withMembers(['a', 'b', 'd']), 'ok'],
  ['removed', withMembers(['a', 'b']), 'ok'],
  ['unknown to a server that has left the cluster', withMembers(['a'], false), 'degraded'],
])('a member is %s', (_, after, state) => {
  const pass = watch(start(undefined, undefined, ['lxd']));
  pass(withMembers(['a', 'b', 'c']));
  expect(pass(after, 10).state).toBe(state);
});

test.each([
  ['Failed to send heartbeat request: Put "https://192.0.2.2:8443/internal/database": EOF', 'm2'],
  ['Heartbeat request failed with status: 500 Internal Server Error', 'cluster'],
])('the warning about an offline member is not listed under the leader: %s', async (last_message, name) => {
  const seen = new Date(START_MS).toISOString();
  const warning = { type: 'Offline cluster member', status: 'new', location: 'm1', project: '', severity: 'low' };
  const listed = [{ ...warning, last_message, first_seen_at: seen, last_seen_at: seen }];
  const { facts } = await collectOnce({ ...answers, '/1.0/warnings?recursion=1': listed });
  expect(observe().read(lxd({ warnings: facts['cluster']?.warnings })).events).toMatchObject([{ name }]);
});

test('the warning about a failed replication is not listed under a member', async () => {
  const warning = { type: 'Replicator run failed', status: 'new', location: '', project: 'p', severity: 'low' };
  const seen = new Date(START_MS).toISOString();
  const listed = [{ ...warning, entity_url: '/1.0/replicators/r?project=p', last_seen_at: seen }];
  const { facts } = await collectOnce({ ...answers, '/1.0/warnings?recursion=1': listed });
  expect(observe().read(lxd({ warnings: facts['cluster']?.warnings })).events).toMatchObject([{ name: 'cluster' }]);
});
