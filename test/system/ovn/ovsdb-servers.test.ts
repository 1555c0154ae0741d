import { X509Certificate } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { afterAll, afterEach, beforeAll, expect, test, vi } from 'vitest';
import type { Replica } from '../../../src/protocols/ovsdb/replica.ts';
import type { TableSpecs } from '../../../src/protocols/ovsdb/tables.ts';
import type { TlsFiles } from '../../../src/protocols/ovsdb/transport.ts';
import { OvnClient, type OvnClientOptions } from '../../../src/sources/ovn/client.ts';
import { type Northbound, northboundTables } from '../../../src/sources/ovn/northbound.ts';
import {
  type LearnedAddresses,
  learnedTables,
  type Southbound,
  southboundTables,
} from '../../../src/sources/ovn/southbound.ts';
import { freePort } from '../../support/free-port.ts';
import { describeLab, run, until } from '../../support/labs/lab.ts';
import {
  appctl,
  type Db,
  dump,
  hosts,
  nbctl,
  ovnSource,
  remote,
  sbctl,
  schemas,
  serverName,
  socketPath,
  startDatabases,
  stopOvn,
  tlsFile,
  tlsKeys,
  tlsRemote,
} from '../../support/labs/ovn.ts';
import { type Running, start } from '../../support/labs/process.ts';
import { seed } from '../../support/seed.ts';
import { createChanges } from './random-changes.ts';

const clients: OvnClient[] = [];
const deadline = () => AbortSignal.timeout(60_000);

function open(options: Partial<OvnClientOptions>): OvnClient {
  const client = new OvnClient({
    northbound: [],
    southbound: [],
    tls: undefined,
    answerTimeoutMs: 20_000,
    maxMessageBytes: 2 ** 28,
    unixctl: {},
    ...options,
  });
  clients.push(client);
  return client;
}

const tlsFiles = (keys: 'client' | 'expired' | 'foreign' | undefined, overrides: Partial<TlsFiles> = {}): TlsFiles => ({
  authority: tlsFile('switchca-cert.pem'),
  client: keys && { certificate: tlsKeys(keys).certificate, key: tlsKeys(keys).key_file },
  serverNames: [],
  ...overrides,
});

describeLab('ovn', () => {
  beforeAll(() => startDatabases({ TLS: '1' }));
  afterAll(stopOvn);
  afterEach(() => {
    for (const client of clients.splice(0)) client.close();
  });

  test('the replicas equal the databases of the servers after ten thousand random changes', {
    timeout: 240_000,
  }, async () => {
    const client = open(ovnSource());
    await client.readNorthbound(deadline());
    const changes = createChanges(seed);
    for (let batch = 0; batch < 50; batch++) {
      await nbctl(...changes.take(200).flatMap((command) => ['--', ...command]));
      if (batch % 10 === 0) await client.readNorthbound(deadline());
    }
    await nbctl('--wait=sb', 'sync');
    const northbound = (await client.readNorthbound(deadline())) as Northbound;
    const southbound = (await client.readSouthbound(deadline())) as Southbound;
    expect(northbound.table('ACL').rows.size).toBeGreaterThan(5);
    expect(southbound.table('Port_Binding').rows.size).toBeGreaterThan(50);
    // northd still writes one or two timestamps after the synchronisation.
    await vi.waitFor(() => expectSameRows('nb', northboundTables, northbound), { timeout: 60_000, interval: 500 });
    await vi.waitFor(() => expectSameRows('sb', southboundTables, southbound), { timeout: 60_000, interval: 500 });
    const learned = (await client.readLearnedAddresses(deadline())) as LearnedAddresses;
    await expectSameRows('sb', learnedTables, learned);
    expect(client.northbound).toMatchObject({ fullReads: 1, strayResponses: 0 });
  });

  test('every server reports an index and a leader', async () => {
    const client = open(ovnSource());
    for (const [, database] of client.databases) {
      const views = await database.queryServers(deadline());
      expect(views.map(({ answer }) => answer?.state.connected)).toEqual([true, true, true]);
      expect(views.filter(({ answer }) => answer?.state.leader)).toHaveLength(1);
      expect(views.every(({ answer }) => (answer?.index ?? 0) > 1)).toBe(true);
    }
  });

  test('works with a unix socket', async () => {
    const client = open({ northbound: [`unix:${socketPath(2, 'nb.sock')}`] });
    expect((await client.readNorthbound(deadline()))?.table('NB_Global').rows.size).toBe(1);
    expect(client.northbound?.connections[0]?.server).toBe(socketPath(2, 'nb.sock'));
  });

  test('reads a relay like a server', async () => {
    const relay = await startRelay();
    try {
      const client = open({ southbound: [`tcp:127.0.0.1:${relay.port}`] });
      await until(async () => (await client.readSouthbound(deadline()))?.table('SB_Global').rows.size === 1, {
        what: 'the relay has the database',
      });
      const [view] = (await client.southbound?.queryServers(deadline())) ?? [];
      expect(view?.answer?.state).toMatchObject({ model: 'relay', connected: true });
    } finally {
      await relay.running.stop();
    }
  });

  test('a read-only listener of the southbound database is sufficient', async () => {
    const port = await freePort();
    await sbctl(
      '--',
      '--id=@c',
      'create',
      'connection',
      `target="ptcp:${port}:127.0.0.1"`,
      'read_only=true',
      '--',
      'set',
      'SB_Global',
      '.',
      'connections=@c',
    );
    await appctl(socketPath(1, 'sb.ctl'), 'ovsdb-server/add-remote', 'db:OVN_Southbound,SB_Global,connections');
    const readOnly = `tcp:127.0.0.1:${port}`;
    const client = open({ southbound: [readOnly] });
    await until(async () => (await client.readSouthbound(deadline()))?.table('SB_Global').rows.size === 1, {
      what: 'the read-only listener answers',
    });
    await expect(
      run('ovn-sbctl', [`--db=${readOnly}`, '--no-leader-only', '-t', '10', 'chassis-add', 'x', 'geneve', '192.0.2.9']),
    ).rejects.toThrow(/read only/);
    await appctl(socketPath(1, 'sb.ctl'), 'ovsdb-server/remove-remote', 'db:OVN_Southbound,SB_Global,connections');
  });

  test('TLS: a valid certificate', async () => {
    const client = open({
      northbound: hosts.map((host) => tlsRemote('nb', host)),
      tls: tlsFiles('client', { serverNames: ['h1', 'h2', 'h3'] }),
    });
    expect((await client.readNorthbound(deadline()))?.table('NB_Global').rows.size).toBe(1);
    const { fingerprint256, validTo } = new X509Certificate(readFileSync(tlsFile('h1-cert.pem')));
    const [first] = (await client.northbound?.queryServers(deadline())) ?? [];
    expect(first?.certificate).toEqual({
      fingerprint: fingerprint256.replaceAll(':', '').toLowerCase(),
      expiresAt: Date.parse(validTo) / 1000,
      organization: 'rackwatch lab',
    });
  });

  test.each([
    ['no client certificate', tlsFiles(undefined), 'auth'],
    ['an expired client certificate', tlsFiles('expired'), 'auth'],
    ['a client certificate of another CA', tlsFiles('foreign'), 'auth'],
    ['a server certificate of another CA', tlsFiles('client', { authority: tlsFile('foreignca-cert.pem') }), 'tls'],
    ['a server certificate for another name', tlsFiles('client', { serverNames: ['h2'] }), 'tls'],
    ['a missing file', tlsFiles('client', { authority: tlsFile('nothing.pem') }), 'tls'],
  ])('TLS: %s', async (_what, tls, code) => {
    const client = open({ northbound: [tlsRemote('nb', 1)], tls });
    await expect(client.readNorthbound(deadline())).rejects.toMatchObject({ code });
  });

  test('TLS: the wrong kind of port', async () => {
    const plain = open({ northbound: [`tcp:${serverName('nb', 1).replace(':', ':1')}`] });
    await expect(plain.readNorthbound(deadline())).rejects.toMatchObject({ code: 'connect' });
    const secure = open({ northbound: [remote('nb', 1).replace('tcp', 'ssl')], tls: tlsFiles('client') });
    await expect(secure.readNorthbound(deadline())).rejects.toMatchObject({
      code: 'tls',
    });
  });
});

async function startRelay(): Promise<{ port: number; running: Running }> {
  const port = await freePort();
  const running = start('ovsdb-relay', 'ovsdb-server', [
    '-vconsole:off',
    `--remote=ptcp:${port}:127.0.0.1`,
    '--no-chdir',
    `--unixctl=${socketPath(1, 'relay.ctl')}`,
    `relay:${schemas.sb}:${remote('sb', 1)},${remote('sb', 2)}`,
  ]);
  return { port, running };
}

/** Compares every row and column with those that the client of the OVSDB project reads from each server. */
async function expectSameRows<S extends TableSpecs>(db: Db, specs: S, replica: Replica<S>): Promise<void> {
  for (const [table, { columns, where }] of Object.entries(specs)) {
    const names = Object.keys(columns);
    const rows = (await dump(db, 1, table, names)).map(({ _uuid, ...row }) => [
      plainJson(_uuid),
      Object.fromEntries(Object.entries(row).map(([name, value]) => [name, plainJson(value)])),
    ]);
    const selected = where ? rows.filter(([, row]) => (row as { enabled: unknown }).enabled === false) : rows;
    const replicated = [...replica.table(table).rows].map(([uuid, row]) => [
      uuid,
      Object.fromEntries(Object.entries(row as object).map(([name, value]) => [name, plainDatum(value)])),
    ]);
    expect(Object.fromEntries(replicated), `${db} ${table}`).toEqual(Object.fromEntries(selected));
  }
}

/** Converts a value of the protocol for comparison. A set with one element becomes this element. */
function plainJson(value: unknown): unknown {
  const [kind, content] = Array.isArray(value) ? value : ['', undefined];
  if (kind === 'uuid') return content;
  if (kind === 'map') return content.map((pair: [string, string]) => pair.join('=')).sort();
  if (kind !== 'set') return value;
  const elements = content.map(plainJson).sort();
  return elements.length === 1 ? elements[0] : elements;
}

function plainDatum(value: unknown): unknown {
  if (value === undefined) return [];
  if (value instanceof Map) return [...value].map((pair) => pair.join('=')).sort();
  if (!(value instanceof Set)) return value;
  const elements = [...value].sort();
  return elements.length === 1 ? elements[0] : elements;
}
