import { expect, test } from 'vitest';
import type { LxdEvent } from '../../../../src/protocols/lxd/events/event.ts';
import { Journal } from '../../../../src/protocols/lxd/events/journal.ts';

const lifecycle = (action: string, at = 0, member?: string): LxdEvent => ({
  kind: 'lifecycle',
  action,
  at,
  ...(member ? { member } : {}),
});
const maintenance = (kind: 'evacuating' | 'restoring', startedAt: number, doneAt?: number): LxdEvent => ({
  kind: 'maintenance',
  at: doneAt ?? startedAt + 1,
  succeeded: doneAt !== undefined,
  maintenance: { member: 'm3', kind, startedAt },
});

const members = (status: 'online' | 'evacuated') => [
  { name: 'm1', evacuated: false },
  { name: 'm3', evacuated: status === 'evacuated' },
];
const m3 = (journal: Journal) => journal.members.get('m3');

test('counts events by action', () => {
  const journal = new Journal();
  for (const action of ['instance-started', 'instance-stopped', 'instance-started']) journal.add(lifecycle(action));
  expect([...journal.countsByAction]).toEqual([
    ['instance-started', 2],
    ['instance-stopped', 1],
  ]);
});

test('the deletion of many instances between two reads displaces no other change', () => {
  const journal = new Journal();
  const change = (action: string, kind: 'networks' | 'instances', name: string) =>
    journal.add({ kind: 'lifecycle', action, at: 0, requested: true, entity: { kind, project: 'p', name } });
  change('network-updated', 'networks', 'lan');
  for (let job = 0; job < 300; job++) change('instance-deleted', 'instances', `job-${job}`);
  expect([journal.changes.length, journal.changes[0]?.action]).toEqual([100, 'network-updated']);
});

test('follows an evacuation and its restore', () => {
  const journal = new Journal();
  journal.add(maintenance('evacuating', 1000));
  expect(m3(journal)).toEqual({ startedAt: 1000 });
  journal.add(maintenance('evacuating', 1000, 2000));
  expect(m3(journal)).toEqual({ startedAt: 1000, evacuatedAt: 2000 });
  journal.add(maintenance('restoring', 5000));
  expect(m3(journal)).toEqual({ startedAt: 1000, seenAt: 5000, evacuatedAt: 2000 });
  journal.add(maintenance('restoring', 5000, 6000));
  // A list that was requested before the end can arrive after it.
  const restoring = { member: 'm3', kind: 'restoring', startedAt: 5000 } as const;
  journal.observe({ requestedAt: 5999, members: members('online'), maintenance: [restoring] });
  expect(m3(journal)).toEqual({ startedAt: 1000, seenAt: 5000, evacuatedAt: 2000, restoredAt: 6000 });
  journal.observe({ requestedAt: 6001, members: members('online'), maintenance: [] });
  expect(m3(journal)).toEqual({ evacuatedAt: 2000, restoredAt: 6000 });
});

test('an evacuation without events is not mistaken for the previous one', () => {
  const journal = new Journal();
  journal.add(maintenance('evacuating', 1000, 2000));
  journal.add(maintenance('restoring', 5000, 6000));
  journal.observe({ requestedAt: 9000, members: members('evacuated'), maintenance: [] });
  journal.observe({ requestedAt: 9500, members: members('evacuated'), maintenance: [] });
  expect(m3(journal)).toEqual({ seenAt: 9000, evacuatedAt: 2000, restoredAt: 6000 });
});

test('a list that was requested before the end of a restore starts no other maintenance', () => {
  const journal = new Journal();
  journal.add(maintenance('evacuating', 1000, 2000));
  journal.add(maintenance('restoring', 5000, 6000));
  const before = m3(journal);
  for (const requestedAt of [5999, 6000]) {
    journal.observe({ requestedAt, members: members('evacuated'), maintenance: [] });
    expect(m3(journal)).toEqual(before);
  }
});

test('a repeated evacuation starts with the later attempt', () => {
  const journal = new Journal();
  journal.add(maintenance('evacuating', 1000));
  journal.add(maintenance('evacuating', 3000));
  expect(m3(journal)).toEqual({ startedAt: 3000 });
});

test("stores LXD's events about members", () => {
  const journal = new Journal();
  journal.add(lifecycle('cluster-member-healed', 7000, 'm3'));
  journal.add(lifecycle('cluster-member-restored', 8000, 'm3'));
  journal.add(lifecycle('cluster-member-evacuated', 9000, 'm3'));
  journal.add(lifecycle('cluster-member-updated', 9500, 'm3'));
  expect(m3(journal)).toEqual({ healedAt: 7000, restoredAt: 8000, evacuatedAt: 9000 });
});

test('lists show maintenance that started before the first event, or ended without one', () => {
  const journal = new Journal();
  journal.observe({ requestedAt: 4000, members: members('evacuated'), maintenance: [] });
  journal.observe({ requestedAt: 5000, members: members('evacuated'), maintenance: [] });
  expect(m3(journal)).toEqual({ seenAt: 4000 });
  expect(journal.members.get('m1')).toBeUndefined();
  const restoring = { member: 'm3', kind: 'restoring', startedAt: 3500 } as const;
  journal.observe({ requestedAt: 6000, members: members('online'), maintenance: [restoring] });
  expect(m3(journal)).toEqual({ seenAt: 3500 });
  journal.observe({ requestedAt: 7000, members: members('online'), maintenance: [] });
  expect(m3(journal)).toEqual({});
});

test('a list that is older than an event ends no operation', () => {
  const journal = new Journal();
  journal.add(maintenance('evacuating', 1000));
  journal.observe({ requestedAt: 900, members: members('online'), maintenance: [] });
  expect(m3(journal)).toEqual({ startedAt: 1000 });
});

test('forgets a member that has left', () => {
  const journal = new Journal();
  journal.add(maintenance('evacuating', 1000));
  journal.observe({ requestedAt: 2000, members: [{ name: 'm1', evacuated: false }], maintenance: [] });
  expect(journal.members.size).toBe(0);
});

test('keeps the last fifty events of members and instances, the newest first', () => {
  const journal = new Journal();
  journal.add({ kind: 'lifecycle', action: 'instance-started', at: 1, instance: { project: 'infra', name: 'dns1' } });
  journal.add({ kind: 'lifecycle', action: 'config-updated', at: 2 });
  journal.add(lifecycle('cluster-member-evacuated', 3, 'm3'));
  expect(journal.recentEvents).toEqual([
    { at: 3, action: 'cluster-member-evacuated', subject: 'm3' },
    { at: 1, action: 'instance-started', subject: 'infra/dns1' },
  ]);
  for (let at = 4; at < 100; at++) journal.add(lifecycle('cluster-member-restored', at, 'm3'));
  expect(journal.recentEvents).toHaveLength(50);
  expect(journal.recentEvents[0]?.at).toBe(99);
});

test("a change in the health of a load balancer is not a user's change", () => {
  const journal = new Journal();
  journal.add(lifecycle('network-load-balancer-updated', 5));
  journal.add(lifecycle('network-load-balancer-health-changed', 9));
  expect(journal.lastChangeAt).toBe(5);
});

test('an operation that changes an instance counts as a change before its lifecycle event', () => {
  const journal = new Journal();
  journal.add({ kind: 'change', at: 7 });
  expect([journal.lastChangeAt, journal.recentEvents]).toEqual([7, []]);
});

test.each(['evacuating', 'restoring'] as const)('%s counts as a change up to its end', (kind) => {
  const journal = new Journal();
  journal.add(maintenance(kind, 1000, 90_000));
  expect(journal.lastChangeAt).toBe(90_000);
});
