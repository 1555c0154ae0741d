import { afterEach, beforeEach, expect, test } from 'vitest';
import { OvnClient } from '../../../src/sources/ovn/client.ts';
import { eventually, generousTimeout } from '../../support/eventually.ts';
import { type FakeCluster, FakeOvsdbServer } from '../../support/fakes/ovsdb-server.ts';

const cluster: FakeCluster = {
  name: 'OVN_Southbound',
  schema: {
    name: 'OVN_Southbound',
    version: '20.27.0',
    tables: {
      SB_Global: { columns: { nb_cfg: { type: 'integer' } } },
      MAC_Binding: { columns: { logical_port: { type: 'string' } } },
    },
  },
  contents: {},
  history: [],
};
let servers: readonly FakeOvsdbServer[];
let client: OvnClient;

beforeEach(async () => {
  servers = [true, false, false].map((leader) => new FakeOvsdbServer(cluster, { leader }));
  const ports = await Promise.all(servers.map((server) => server.listen()));
  client = new OvnClient({
    northbound: [],
    southbound: ports.map((port) => `tcp:127.0.0.1:${port}`),
    tls: undefined,
    answerTimeoutMs: 10_000,
    maxMessageBytes: 1_000_000,
    unixctl: {},
  });
});
afterEach(async () => {
  client.close();
  await Promise.all(servers.map((server) => server.close()));
});

/** Number of requests for a table by server. */
const countRequests = (table: string) =>
  servers.map(
    ({ received }) =>
      received.filter(({ method, params }) => method === 'monitor_cond_since' && table in (params[2] as object)).length,
  );

test('learned addresses are read from a server that is neither the leader nor the one for the other tables, and delay no other data', async () => {
  await client.southbound?.queryServers(generousTimeout());
  await client.readSouthbound(generousTimeout());
  const feedingServer = client.southbound?.connections.findIndex(
    ({ server }) => server === client.southbound?.upstreamServer,
  );
  expect(countRequests('MAC_Binding')).toEqual([0, 0, 0]);
  for (const server of servers) server.isSlow = true;
  const cycle = new AbortController();
  const loading = expect(client.readLearnedAddresses(cycle.signal)).rejects.toThrow(/is still loading/);
  await eventually(() => expect(client.isLoading('southbound')).toBe(true));
  cycle.abort();
  await loading;
  expect((await client.readSouthbound(generousTimeout()))?.table('SB_Global').rows.size).toBe(0);
  for (const server of servers) server.release();
  expect((await client.readLearnedAddresses(generousTimeout()))?.table('MAC_Binding').rows.size).toBe(0);
  expect(client.isLoading('southbound')).toBe(false);
  expect(countRequests('MAC_Binding').reduce((sum, count) => sum + count)).toBe(1);
  expect([countRequests('MAC_Binding')[0], countRequests('MAC_Binding')[feedingServer ?? 0]]).toEqual([0, 0]);
});

test('if only one server responds, learned addresses are read from it', async () => {
  await Promise.all(servers.slice(1).map((server) => server.close()));
  expect((await client.readLearnedAddresses(generousTimeout()))?.table('MAC_Binding').rows.size).toBe(0);
  expect(countRequests('MAC_Binding')).toEqual([1, 0, 0]);
});
