import { expect, test } from 'vitest';
import type { FactsView } from '../../../src/engine/insight.ts';
import { serviceLosses } from '../../../src/model/redundancy/services/losses.ts';
import { listServices } from '../../../src/model/redundancy/services.ts';
import { listNotVerified } from '../../../src/model/watching/not-verified.ts';
import { preparePreflight } from '../../../src/preflight/preflight.ts';
import { parseClusterStatus } from '../../../src/protocols/ovsdb/cluster-status.ts';
import type { OvnClient } from '../../../src/sources/ovn/client.ts';
import { viewOf } from '../../insights/targets.ts';
import { collect } from '../../sources/ovn/collect.ts';
import { readServers, recordingPath } from '../../sources/ovn/recordings.ts';
import { findingsOf, inputOf } from '../judging.ts';

const servers = { '127.0.41.1': 'm1', '127.0.41.2': 'm2', '127.0.41.3': 'm3' };

/** Reads a recorded cluster, with the control socket of one server and the addresses of some. */
async function observe(name: string, socket: number | undefined, configured = [1, 2, 3]) {
  const recorded = readServers(recordingPath(name));
  const views = configured.map((host) => {
    const row = recorded[host - 1]?.database;
    const state = row && { ...row, cid: String(row['cid']), sid: (row['sid'] as string[])[1] };
    return { server: `127.0.41.${host}:6642`, state, answer: state && { state } };
  });
  const southbound = { queryServers: async () => views, connections: views };
  const status = socket === undefined ? undefined : parseClusterStatus(recorded[socket - 1]?.status ?? '');
  const client = {
    southbound,
    databases: [['southbound', southbound]],
    isLoading: () => false,
    readNorthdStatus: async () => undefined,
    readClusterStatus: async (db: string) => (db === 'southbound' ? status : undefined),
  } as unknown as OvnClient;
  const results = await Promise.all(['databases', 'raft'].map((collector) => collect(collector, client)));
  const observed = { ovn: [{ facts: Object.assign({}, ...results.map(({ facts }) => facts)) }] };
  const ask = preparePreflight(inputOf(observed, { servers }));
  return { ask, facts: viewOf(observed), findings: findingsOf(observed, { servers }) };
}

const countsOf = (facts: FactsView) =>
  listServices(facts, { nowMs: 0 }).rows.map((row) => [row.current, row.expected, row.minimum]);

test.each([1, 2, 3])(
  'the old id of a reinstalled server counts, and is named by the socket of server %i',
  async (socket) => {
    const { ask, facts, findings } = await observe('raft-rejoined', socket);
    expect(findings.map(({ check, member, text }) => [check, member, text])).toEqual([
      [
        'OvnDatabaseMemberDead',
        'm3',
        expect.stringMatching(
          /^the southbound cluster counts the dead server [0-9a-f]{4} at 127\.0\.41\.3:6644 in its majority$/,
        ),
      ],
    ]);
    const runningIds = readServers(recordingPath('raft-rejoined')).map((server) => server?.status.slice(0, 4));
    expect(runningIds).not.toContain(findings[0]?.thing.slice(-4));
    expect(countsOf(facts)).toEqual([[3, 4, 3]]);
    expect(
      serviceLosses(facts, listServices(facts, { nowMs: 0, servers }).all).map(({ survives }) => survives),
    ).toEqual([false, false, false]);
    for (const member of ['m1', 'm2', 'm3'])
      expect(ask(member).reasons[0]).toMatchObject({
        text: 'the southbound database would have 2 of 4 servers, and needs 3',
        remedy: expect.stringMatching(/dead server [0-9a-f]{4} at 127\.0\.41\.3:6644.*cluster\/kick/),
      });
  },
);

test('without a quorum, a stopped server is down, and only the old id is dead', async () => {
  const { facts, findings } = await observe('raft-rejoined-no-quorum', 1);
  const serversOf = (name: string) => findings.filter(({ check }) => check === name).map(({ member }) => member);
  expect([serversOf('OvnDatabaseServerDown'), serversOf('OvnDatabaseMemberDead')]).toEqual([['m2'], ['m3']]);
  expect(countsOf(facts)).toEqual([[0, 4, 3]]);
  const stopped = await observe('raft-no-quorum', 1);
  expect(stopped.findings.map(({ check }) => check)).not.toContain('OvnDatabaseMemberDead');
});

test.each([1, 2, 3])('members that are not configured count, if server %i is in contact with them', async (host) => {
  const { ask, facts, findings } = await observe('raft-healthy', host, [host]);
  expect([findings, countsOf(facts)]).toEqual([[], [[3, 3, 2]]]);
  const other = host === 1 ? 'm2' : 'm1';
  expect(ask(other).conditions[0]?.text).toBe('the southbound database keeps 2 of 3 servers, and needs 2');
});

test.each([2, undefined])('a server with a cluster of its own has no vote (control socket: %s)', async (socket) => {
  const { facts, findings } = await observe('raft-split', socket);
  expect(countsOf(facts)).toEqual([[2, 3, 2]]);
  expect(findings.filter(({ check }) => check !== 'OvnDatabaseMemberDead').map(({ text }) => text)).toEqual([
    expect.stringMatching(/^the southbound database has two leaders: m[12] and m3$/),
  ]);
});

test('two leaders on one member keep their addresses', () => {
  const leaders = ['127.0.41.1:6642', '127.0.41.1:16642'];
  const running = leaders.map((server) => ({ server, up: true, connected: true, leader: true, model: 'clustered' }));
  const findings = findingsOf(
    { ovn: [{ facts: { databases: [{ db: 'southbound', servers: running }] } }] },
    { servers },
  );
  expect(findings.map(({ text }) => text)).toEqual([
    `the southbound database has two leaders: ${leaders.join(' and ')}`,
  ]);
});

test('without a control socket, the configured servers count, and the members are not verified', async () => {
  const { facts } = await observe('raft-rejoined', undefined);
  expect(countsOf(facts)).toEqual([[3, 3, 2]]);
  expect(listNotVerified(facts).map(({ subject }) => subject)).toEqual(['the members of the southbound cluster']);
  expect(listNotVerified((await observe('raft-healthy', 1)).facts)).toEqual([]);
});
