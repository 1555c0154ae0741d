import { afterEach, expect, test } from 'vitest';
import { Database } from '../../../src/protocols/ovsdb/database.ts';
import { text } from '../../../src/protocols/ovsdb/tables.ts';
import { connect } from '../../../src/protocols/ovsdb/transport.ts';
import { eventually, generousTimeout } from '../../support/eventually.ts';
import { type FakeCluster, FakeOvsdbServer } from '../../support/fakes/ovsdb-server.ts';
import { freePort } from '../../support/free-port.ts';

const specs = { Port: { columns: { name: text } } } as const;
const FIRST = '10000000-0000-4000-8000-000000000001';
const SECOND = '20000000-0000-4000-8000-000000000002';
const THIRD = '30000000-0000-4000-8000-000000000003';

const schemaOf = (version: string) => ({
  name: 'OVN_Northbound',
  version,
  tables: { Port: { columns: { name: { type: 'string' } } } },
});
const createCluster = (): FakeCluster => ({
  name: 'OVN_Northbound',
  schema: schemaOf('7.0.0'),
  contents: { Port: { p1: { name: 'one' } } },
  history: [{ id: FIRST, updates: {} }],
});

const cleanups: (() => unknown)[] = [];
afterEach(async () => {
  for (const cleanup of cleanups.splice(0).reverse()) await cleanup();
});

async function startServers(count: number, cluster = createCluster()): Promise<FakeOvsdbServer[]> {
  const servers = Array.from({ length: count }, () => new FakeOvsdbServer(cluster));
  for (const server of servers) {
    await server.listen();
    cleanups.push(() => server.close());
  }
  return servers;
}

function openDatabase(ports: readonly number[], answerTimeoutMs = 10_000): Database<typeof specs> {
  const database = new Database({
    database: 'OVN_Northbound',
    specs,
    servers: ports.map((port) => ({
      server: `127.0.0.1:${port}`,
      connect: (signal) => connect({ kind: 'tcp', host: '127.0.0.1', port }, undefined, signal),
    })),
    answerTimeoutMs,
    maxMessageBytes: 1_000_000,
  });
  cleanups.push(() => database.close());
  return database;
}

const open = (servers: readonly FakeOvsdbServer[], answerTimeoutMs?: number) =>
  openDatabase(
    servers.map(({ port }) => port),
    answerTimeoutMs,
  );
const namesOf = async (database: Database<typeof specs>) =>
  [...(await database.read(generousTimeout())).table('Port').rows.values()].map(({ name }) => name);
const feedingIndexOf = async (database: Database<typeof specs>) =>
  (await database.queryServers(generousTimeout())).findIndex(({ feeding }) => feeding);

test('reads the tables from one server and monitors all', async () => {
  const servers = await startServers(3);
  const database = open(servers);
  expect(await namesOf(database)).toEqual(['one']);
  await eventually(async () => {
    const views = await database.queryServers(generousTimeout());
    expect(views.map(({ answer }) => answer?.index)).toEqual([7, 7, 7]);
    expect(views.filter(({ feeding }) => feeding)).toHaveLength(1);
  });
  const subscriptions = servers.flatMap(({ received }) =>
    received.filter(({ method, params }) => method === 'monitor_cond_since' && params[0] === 'OVN_Northbound'),
  );
  expect(subscriptions).toHaveLength(1);
  expect(subscriptions[0]?.params.slice(2)).toEqual([
    { Port: [{ columns: ['name'] }] },
    '00000000-0000-0000-0000-000000000000',
  ]);
  expect(servers.flatMap(({ received }) => received.map(({ method }) => method))).not.toContain('lock');
});

test('returns everything that was committed before the read', async () => {
  const [server] = (await startServers(1)) as [FakeOvsdbServer];
  const database = open([server]);
  await database.read(generousTimeout());
  for (let n = 0; n < 50; n++) {
    server.commit(SECOND, { Port: { p1: { modify: { name: `n${n}` } } } });
    expect(await namesOf(database)).toEqual([`n${n}`]);
  }
});

test('accepts an update in the same chunk as the response', async () => {
  const [server] = (await startServers(1)) as [FakeOvsdbServer];
  server.updateWithAnswer = { id: SECOND, updates: { Port: { p2: { insert: { name: 'two' } } } } };
  expect(await namesOf(open([server]))).toEqual(['one', 'two']);
});

test('accepts data byte by byte', async () => {
  const [server] = (await startServers(1)) as [FakeOvsdbServer];
  server.pieceBytes = 1;
  expect(await namesOf(open([server]))).toEqual(['one']);
});

test('continues from the last transaction on another server when the current one fails', async () => {
  const cluster = createCluster();
  const servers = await startServers(2, cluster);
  const database = open(servers);
  await database.read(generousTimeout());
  const feeding = (await feedingIndexOf(database)) as 0 | 1;
  cluster.history.push({ id: SECOND, updates: { Port: { p2: { insert: { name: 'two' } } } } });
  // Differs from the changes, so that the result shows whether the client read all rows or the changes.
  cluster.contents = { Port: { p9: { name: 'everything' } } };
  await servers[feeding]?.close();
  await eventually(async () => expect(await namesOf(database)).toEqual(['one', 'two']));
  expect(database).toMatchObject({ serverSwitches: 1, fullReads: 1 });
});

test('reads all rows again if the other server no longer has the last transaction', async () => {
  const cluster = createCluster();
  const servers = await startServers(2, cluster);
  const database = open(servers);
  await database.read(generousTimeout());
  const feeding = (await feedingIndexOf(database)) as 0 | 1;
  cluster.history.splice(0, 1, { id: THIRD, updates: {} });
  cluster.contents = { Port: { p9: { name: 'everything' } } };
  servers[feeding]?.dropAll();
  await eventually(async () => expect(await namesOf(database)).toEqual(['everything']));
  expect(database.fullReads).toBe(2);
});

test('leaves a server without a quorum, although it responds', async () => {
  const servers = await startServers(2);
  const database = open(servers);
  await database.read(generousTimeout());
  const feeding = (await feedingIndexOf(database)) as 0 | 1;
  servers[feeding]?.setRow({ connected: false });
  await eventually(async () => {
    const views = await database.queryServers(generousTimeout());
    expect(views.map(({ answer }) => answer?.state.connected)).toEqual([feeding !== 0, feeding !== 1]);
    expect(views.findIndex((view) => view.feeding)).toBe(1 - feeding);
  });
  expect(await namesOf(database)).toEqual(['one']);
});

test('cancels the updates of a server that it leaves', async () => {
  const servers = await startServers(2);
  const database = open(servers);
  await database.read(generousTimeout());
  const feeding = (await feedingIndexOf(database)) as 0 | 1;
  servers[feeding]?.setRow({ connected: false });
  await eventually(() => {
    const cancellations = servers[feeding]?.received.filter(({ method }) => method === 'monitor_cancel');
    expect(cancellations?.map(({ params }) => params)).toEqual([['rackwatch-1']]);
  });
});

test('shows two leaders if two servers claim to lead', async () => {
  const servers = await startServers(3);
  for (const server of servers.slice(0, 2)) server.row = { ...server.row, leader: true };
  const views = await open(servers).queryServers(generousTimeout());
  expect(views.map(({ answer }) => answer?.state.leader)).toEqual([true, true, false]);
});

test('a server that joins its cluster responds, but is not connected', async () => {
  const servers = await startServers(2);
  Object.assign(servers[1] as FakeOvsdbServer, { isJoining: true });
  servers[1]?.setRow({ connected: false });
  const views = await open(servers).queryServers(generousTimeout());
  expect(views.map(({ answer }) => answer?.state.connected)).toEqual([true, false]);
});

test('fails if no server is connected to its cluster', async () => {
  const servers = await startServers(2);
  const database = open(servers);
  await database.read(generousTimeout());
  for (const server of servers) server.setRow({ connected: false });
  await eventually(async () => {
    await expect(database.read(generousTimeout())).rejects.toMatchObject({ code: 'unavailable' });
  });
  servers[1]?.setRow({ connected: true });
  await eventually(async () => expect(await namesOf(database)).toEqual(['one']));
});

test('distinguishes a server that never responds from a missing one', async () => {
  const servers = await startServers(2);
  const [hanging] = servers as [FakeOvsdbServer];
  hanging.mute = true;
  const closedPort = await freePort();
  const database = openDatabase([...servers.map(({ port }) => port), closedPort], 300);
  const views = await database.queryServers(generousTimeout());
  expect(views.map(({ failure }) => failure?.code)).toEqual(['timeout', undefined, 'connect']);
  expect(await namesOf(database)).toEqual(['one']);
});

test('switches to another server when the current one stops responding', async () => {
  const servers = await startServers(2);
  const database = open(servers, 300);
  await database.read(generousTimeout());
  const feeding = (await feedingIndexOf(database)) as 0 | 1;
  (servers[feeding] as FakeOvsdbServer).mute = true;
  expect(await namesOf(database)).toEqual(['one']);
  expect(await feedingIndexOf(database)).toBe(1 - feeding);
});

test('reports why no server responds', async () => {
  const database = openDatabase([await freePort()]);
  await expect(database.read(generousTimeout())).rejects.toMatchObject({
    code: 'connect',
    message: expect.stringContaining('OVN_Northbound'),
  });
});

test('reports a server with another database', async () => {
  const [server] = (await startServers(1)) as [FakeOvsdbServer];
  server.row = { ...server.row, name: 'OVN_Southbound' };
  await expect(open([server]).read(generousTimeout())).rejects.toMatchObject({ code: 'not_found' });
});

test('reports a database that takes longer than a cycle, and reads it once', async () => {
  const [server] = (await startServers(1)) as [FakeOvsdbServer];
  server.isSlow = true;
  const database = open([server]);
  const cycle = new AbortController();
  const error = { code: 'unavailable', message: expect.stringContaining('is still loading') };
  const reading = expect(database.read(cycle.signal)).rejects.toMatchObject(error);
  await eventually(() => expect(database.loadingSince).toBeTypeOf('number'));
  cycle.abort();
  await reading;
  server.release();
  expect(await namesOf(database)).toEqual(['one']);
  expect(database).toMatchObject({ loadingSince: undefined, fullReads: 1 });
});

test('handles a schema change', async () => {
  const cluster = createCluster();
  const [server] = (await startServers(1, cluster)) as [FakeOvsdbServer];
  const database = open([server]);
  await database.read(generousTimeout());
  expect((await database.queryServers(generousTimeout()))[0]?.schemaVersion).toBe('7.0.0');
  cluster.schema = schemaOf('7.1.0');
  cluster.contents = { Port: { p1: { name: 'converted' } } };
  server.toMonitorsOf('OVN_Northbound', (monitor) => ({ id: null, method: 'monitor_canceled', params: [monitor] }));
  await eventually(async () => expect(await namesOf(database)).toEqual(['converted']));
  expect((await database.queryServers(generousTimeout()))[0]?.schemaVersion).toBe('7.1.0');
  expect(database.serverSwitches).toBe(0);
  expect(server.connections).toBe(1);
});

test('reports the schema version of each server, also after a conversion', async () => {
  const cluster = createCluster();
  const servers = (await startServers(3, cluster)) as FakeOvsdbServer[];
  const database = open(servers);
  await database.read(generousTimeout());
  const versions = async () =>
    (await database.queryServers(generousTimeout())).map(({ schemaVersion }) => schemaVersion);
  expect(await versions()).toEqual(['7.0.0', '7.0.0', '7.0.0']);
  cluster.schema = schemaOf('7.1.0');
  const converted = servers.slice(1);
  for (const server of converted) server.setRow({ schema: JSON.stringify(cluster.schema) });
  await eventually(async () => expect(await versions()).toEqual(['7.0.0', '7.1.0', '7.1.0']));
  const countSchemaRequests = () =>
    converted.map(({ received }) => received.filter(({ method }) => method === 'get_schema').length);
  const before = countSchemaRequests();
  await versions();
  expect(countSchemaRequests()).toEqual(before);
});

test('reads everything again after an inconsistent update', async () => {
  const cluster = createCluster();
  const [server] = (await startServers(1, cluster)) as [FakeOvsdbServer];
  const database = open([server]);
  await database.read(generousTimeout());
  server.commit(SECOND, { Port: { unknown: { modify: { name: 'x' } } } });
  cluster.contents = { Port: { p1: { name: 'repaired' } } };
  await eventually(async () => expect(await namesOf(database)).toEqual(['repaired']));
  expect(database.fullReads).toBe(2);
});

test('drops and counts unexpected responses', async () => {
  const [server] = (await startServers(1)) as [FakeOvsdbServer];
  const database = open([server]);
  await database.read(generousTimeout());
  server.sendRaw('{"id":4711,"result":[],"error":null}');
  expect(await namesOf(database)).toEqual(['one']);
  expect(database.strayResponses).toBe(1);
});

test('closes a connection that sends invalid data, and reconnects', async () => {
  const [server] = (await startServers(1)) as [FakeOvsdbServer];
  const database = open([server]);
  await database.read(generousTimeout());
  server.sendRaw('garbage');
  await eventually(() => expect(database.connections[0]?.failure?.code).toBe('protocol'));
  await eventually(async () => expect(await namesOf(database)).toEqual(['one']));
});

test('stops at the timeout of the scrape', async () => {
  const [server] = (await startServers(1)) as [FakeOvsdbServer];
  server.mute = true;
  await expect(open([server]).read(AbortSignal.timeout(50))).rejects.toMatchObject({ code: 'timeout' });
});

test('closing ends a pending connection', async () => {
  const [server] = (await startServers(1)) as [FakeOvsdbServer];
  server.mute = true;
  const database = open([server]);
  await eventually(() => expect(server.received).not.toEqual([]));
  database.close();
  await eventually(() => expect(server.connections).toBe(0));
});

test('closing ends every connection', async () => {
  const servers = await startServers(2);
  const database = open(servers);
  await database.read(generousTimeout());
  await database.queryServers(generousTimeout());
  database.close();
  await eventually(() => expect(servers.map(({ connections }) => connections)).toEqual([0, 0]));
  await expect(database.read(generousTimeout())).rejects.toMatchObject({ code: 'closed' });
});
