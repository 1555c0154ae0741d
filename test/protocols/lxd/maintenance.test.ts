import { expect, onTestFinished, test, vi } from 'vitest';
import { LxdCluster } from '../../../src/protocols/lxd/cluster.ts';
import { decodeEvent } from '../../../src/protocols/lxd/events/event.ts';
import { cluster, serveLxd } from '../../sources/lxd/fake-cluster.ts';
import { generousTimeout } from '../../support/eventually.ts';

const operation = (status: string) => ({
  id: '01a29c6a',
  description: 'Restoring cluster member',
  created_at: '2026-12-22T06:23:04Z',
  location: 'm2',
  resources: {},
  status,
});

/** The list of an identity that can only view, which lacks the operation, as in LXD 6.9. */
const readOperations = async (response: unknown) => {
  const http = await serveLxd({
    ...cluster,
    '/1.0/operations?recursion=1&all-projects=true': {},
    '/1.0/operations/01a29c6a': response,
  });
  const client = new LxdCluster({ endpoints: [http.endpoint], maxBodyBytes: 1e6 });
  try {
    const event = { type: 'operation', timestamp: '2026-12-22T06:23:05Z', metadata: operation('Running') };
    const decoded = decodeEvent(JSON.stringify(event));
    if (decoded) client.journal.add(decoded);
    const operations = await client.operations(generousTimeout());
    return { ids: [...client.journal.maintenanceOperationIds], operations };
  } finally {
    await client.close();
    await http.close();
  }
};

test('reads an unlisted restore by the id in its event', async () => {
  expect(await readOperations(operation('Running'))).toEqual({
    ids: ['01a29c6a'],
    operations: [operation('Running')],
  });
});

test.each([
  ['has ended', operation('Success'), []],
  ['no longer exists', 404, []],
  ['is currently unreadable', 503, ['01a29c6a']],
])('an operation that %s does not count as running', async (_, response, ids) => {
  expect(await readOperations(response)).toEqual({ ids, operations: [] });
});

test('reads the operations again after the members, so that a restore that has just begun is not missed', async () => {
  vi.useFakeTimers({ toFake: ['performance'] });
  onTestFinished(() => void vi.useRealTimers());
  const path = '/1.0/operations?recursion=1&all-projects=true';
  const http = await serveLxd({ ...cluster, [path]: {} });
  const client = new LxdCluster({ endpoints: [http.endpoint], maxBodyBytes: 1e6 });
  onTestFinished(() => client.close().then(http.close));
  await client.topology(generousTimeout());
  vi.advanceTimersByTime(600);
  await client.operations(generousTimeout());
  // Only the members are now more than a second old.
  vi.advanceTimersByTime(600);
  const { length } = http.requests;
  await client.operations(generousTimeout());
  expect(http.requests.slice(length)).toEqual(['/1.0/cluster/members?recursion=1', path]);
});
