import { expect, test } from 'vitest';
import { SourceError } from '../../../../src/engine/errors.ts';
import type { OvnClient } from '../../../../src/sources/ovn/client.ts';
import { ovn } from '../../../../src/sources/ovn/index.ts';
import { generousTimeout } from '../../../support/eventually.ts';
import { collect, collectPartly } from '../collect.ts';

const createClient = (parts: object) => ({ isLoading: () => false, ...parts }) as unknown as OvnClient;

test('the facts of a database contain all servers, including those that do not respond', async () => {
  const state = { cid: 'c', sid: 's', connected: true, leader: true, model: 'clustered' };
  const northbound = {
    queryServers: async () => [
      { server: '10.0.0.11:6641', feeding: true, answer: { state, index: 7 } },
      { server: '10.0.0.12:6641', feeding: false },
    ],
    serverSwitches: 0,
    fullReads: 1,
    strayResponses: 0,
  };
  const { facts } = await collect('databases', createClient({ databases: [['northbound', northbound]] }));
  expect(facts.databases).toEqual([
    {
      db: 'northbound',
      servers: [
        {
          server: '10.0.0.11:6641',
          up: true,
          connected: true,
          leader: true,
          model: 'clustered',
          index: 7,
          id: 's',
          clusterId: 'c',
        },
        { server: '10.0.0.12:6641', up: false },
      ],
    },
  ]);
});

test('a relay has no vote and no leader, even if it is silent; each server has its own schema version', async () => {
  const member = { cid: 'c', sid: 's', connected: true, leader: true, model: 'clustered' };
  const relay = { connected: true, leader: false, model: 'relay' };
  let relayAnswer: object = { answer: { state: relay }, schemaVersion: '20.41.0' };
  const southbound = {
    queryServers: async () => [
      {
        server: 'v:6642',
        feeding: true,
        answer: { state: member, index: 7 },
        schemaVersion: '20.27.0',
        certificate: { fingerprint: '0a1b2c3d4e5f6071', expiresAt: 2e9 },
      },
      { server: 'r:6642', feeding: false, ...relayAnswer },
    ],
    serverSwitches: 0,
    fullReads: 1,
    strayResponses: 0,
  };
  const client = createClient({ databases: [['southbound', southbound]], isLoading: () => true });
  const { facts, lines } = await collect('databases', client);
  expect(lines.filter((line) => /^ovn_db_(leader|servers|info|loading)/.test(line))).toEqual([
    'ovn_db_info{db="southbound",server="v:6642",cid="c",model="clustered",schema_version="20.27.0"} 1',
    'ovn_db_info{db="southbound",server="r:6642",model="relay",schema_version="20.41.0"} 1',
    'ovn_db_leader{db="southbound",server="v:6642"} 1',
    'ovn_db_loading{db="southbound"} 1',
    'ovn_db_servers{db="southbound"} 1',
    'ovn_db_servers_connected{db="southbound"} 1',
  ]);
  expect(lines.filter((line) => line.startsWith('ovn_certificate'))).toEqual([
    'ovn_certificate_expiry_timestamp_seconds{kind="ovn",name="v:6642",fingerprint="0a1b2c3d4e5f"} 2000000000',
  ]);
  expect(facts.databases?.[0]?.servers[1]).toEqual({ server: 'r:6642', up: true, connected: true, model: 'relay' });
  relayAnswer = {};
  const silent = await collect('databases', client);
  expect(silent.lines).toContain('ovn_db_servers{db="southbound"} 1');
  expect(silent.facts.databases?.[0]?.servers[1]).toEqual({ server: 'r:6642', up: false, model: 'relay' });
});

test.each([
  [{ northbound: true, southbound: true }, true],
  [{ northbound: false, southbound: true }, false],
])('northd with the connections %o is connected: %s', async (connected, expected) => {
  const client = {
    readClusterStatus: async () => undefined,
    readNorthdStatus: async () => ({ status: 'standby', connected }),
  };
  const { facts } = await collect('raft', createClient(client));
  expect(facts.northd).toEqual({ status: 'standby', connected: expected });
});

test('an ovn-northd that hangs or was killed has no samples', async () => {
  const client = { readClusterStatus: async () => undefined, readNorthdStatus: async () => ({ status: 'silent' }) };
  const { facts, lines } = await collect('raft', createClient(client));
  expect(facts.northd).toEqual({ status: 'silent', connected: false });
  expect(lines).toEqual([]);
});

test('without its control socket, the facts contain no northd', async () => {
  const client = { readClusterStatus: async () => undefined, readNorthdStatus: async () => undefined };
  expect((await collect('raft', createClient(client))).facts).toEqual({});
});

test('a local server that does not respond only affects its own data, and not that of northd', async () => {
  const northd = { status: 'active', connected: { northbound: true, southbound: true }, startedAt: 1_700_000_000.25 };
  const client = {
    readClusterStatus: async (db: string) => {
      if (db === 'northbound') throw new SourceError('connect', 'nothing listens there');
    },
    readNorthdStatus: async () => northd,
  };
  const { facts, lines, outcome } = await collectPartly('raft', createClient(client));
  expect(outcome).toMatchObject({ partial: true, failure: { message: 'northbound: nothing listens there' } });
  expect(lines).toContain('ovn_northd_start_timestamp_seconds 1700000000.25');
  expect(facts.northd).toEqual({ status: 'active', connected: true });
});

test.each([
  [undefined, /^the databases do not show which ovn-northd is active, .*unixctl\.northd/],
  ['active', /is active: only the other hosts know whether another one is ready$/],
  ['standby', /is standby: only the other hosts know which one is active$/],
])('`doctor` reports which data about northd is unknown if the local one is %s', async (status, sentence) => {
  const readNorthdStatus = async () => status && { status };
  const client = createClient({ databases: [], readNorthbound: async () => undefined, readNorthdStatus });
  const description = await ovn.describe?.({ client, scope: undefined, signal: generousTimeout() });
  expect(description?.advice).toEqual([expect.stringMatching(sentence)]);
});
