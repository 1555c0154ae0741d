import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { changesInstance, decodeEvent, outdatedPaths } from '../../../../src/protocols/lxd/events/event.ts';

const at = Date.UTC(2026, 10, 24, 23, 57, 39, 663);
const timestamp = '2026-11-24T23:57:39.663219858Z';

/** Recorded from LXD 5.0.2 during an evacuation of m3. */
const evacuating = {
  type: 'operation',
  timestamp,
  metadata: {
    id: 'e335c320-99d9-4ed3-b461-5e76ad61f2a9',
    class: 'task',
    description: 'Evacuating cluster member',
    created_at: '2026-11-24T23:57:39.610219858Z',
    updated_at: '2026-11-24T23:57:39.610219858Z',
    status: 'Running',
    status_code: 103,
    resources: null,
    metadata: null,
    may_cancel: false,
    err: '',
    location: 'm3',
  },
  location: 'm3',
};
const startedAt = Date.UTC(2026, 10, 24, 23, 57, 39, 610);

const instance = { project: 'web', name: 'k3' };
const { id } = evacuating.metadata;
const operation = (more: object) => ({ ...evacuating, metadata: { ...evacuating.metadata, ...more } });
const lifecycle = (action: string, source: string) => ({ type: 'lifecycle', timestamp, metadata: { action, source } });

test.each([
  [
    'an evacuation',
    evacuating,
    { kind: 'maintenance', id, at, succeeded: false, maintenance: { member: 'm3', kind: 'evacuating', startedAt } },
  ],
  [
    'the end of an operation',
    operation({ status: 'Success' }),
    { kind: 'maintenance', id, at, succeeded: true, maintenance: { member: 'm3', kind: 'evacuating', startedAt } },
  ],
  [
    'a restore',
    operation({ description: 'Restoring cluster member' }),
    { kind: 'maintenance', id, at, succeeded: false, maintenance: { member: 'm3', kind: 'restoring', startedAt } },
  ],
  [
    'an operation that names its member',
    operation({ resources: { cluster_members: ['/1.0/cluster/members/m%204'] } }),
    { kind: 'maintenance', id, at, succeeded: false, maintenance: { member: 'm 4', kind: 'evacuating', startedAt } },
  ],
  [
    'a change of an instance',
    operation({ description: 'Starting instance' }),
    { kind: 'change', at: Date.parse(timestamp), request: expect.objectContaining({ id, actions: [] }) },
  ],
  ['another operation', operation({ description: 'Downloading image' }), undefined],
  ['a program in an instance', operation({ description: 'Executing command' }), undefined],
  [
    'a snapshot of an instance',
    lifecycle('instance-snapshot-created', '/1.0/instances/k3/snapshots/s0?project=web'),
    {
      kind: 'lifecycle',
      at,
      action: 'instance-snapshot-created',
      instance,
      entity: { kind: 'instances', ...instance },
    },
  ],
  [
    'an instance',
    lifecycle('instance-started', '/1.0/instances/k3?project=web'),
    { kind: 'lifecycle', at, action: 'instance-started', instance, entity: { kind: 'instances', ...instance } },
  ],
  [
    'a member',
    lifecycle('cluster-member-healed', '/1.0/cluster/members/m3'),
    {
      kind: 'lifecycle',
      at,
      action: 'cluster-member-healed',
      member: 'm3',
      entity: { kind: 'cluster/members', project: 'default', name: 'm3' },
    },
  ],
  ['a log line', { type: 'logging', timestamp, metadata: { message: 'x' } }, undefined],
  ['an event without content', { type: 'operation', timestamp, metadata: null }, undefined],
])('decodes or ignores %s', (_name, event, expected) => {
  expect(decodeEvent(JSON.stringify(event))).toEqual(expected);
});

test.each(['', '{', 'null', '[]', '"x"', '{}', '{"type":"lifecycle","timestamp":"never","metadata":{}}'])(
  'rejects a message that is not an event: %s',
  (text) => {
    expect(() => decodeEvent(text)).toThrow(expect.objectContaining({ code: 'protocol' }));
  },
);

test('errors contain no secret of an unreadable event', () => {
  expect(() => decodeEvent('{"secret":"hunter2"')).toThrow(
    expect.not.objectContaining({ message: expect.stringContaining('hunter2') }),
  );
});

test('any JSON is an event, ignored or rejected', async () => {
  await fc.assert(
    fc.property(fc.json(), fc.jsonValue(), (text, metadata) => {
      for (const message of [text, JSON.stringify({ type: 'operation', timestamp, metadata })]) {
        try {
          decodeEvent(message);
        } catch (error) {
          expect(error).toMatchObject({ name: 'SourceError', code: 'protocol' });
        }
      }
    }),
  );
});

test.each([
  ['network-deleted', ['networks?project=p', 'networks/n/forwards?project=p']],
  ['network-forward-created', ['networks/n/forwards?project=p']],
  ['project-renamed', ['projects?recursion=1']],
  ['storage-pool-deleted', ['storage-pools?recursion=1']],
  ['network-acl-updated', []],
])('%s outdates the responses of %j', (action, outdated) => {
  const paths = [
    'networks?project=p',
    'networks/n/forwards?project=p',
    'projects?recursion=1',
    'storage-pools?recursion=1',
  ];
  expect(paths.filter((path) => outdatedPaths({ action })?.test(`/1.0/${path}`))).toEqual(outdated);
});

test.each([
  ['Evacuating cluster member', true],
  ['Restoring cluster member', true],
  ['Restoring backup', false],
])('the running operation "%s" changes instances: %s', (description, expected) => {
  expect(changesInstance({ description })).toBe(expected);
});
