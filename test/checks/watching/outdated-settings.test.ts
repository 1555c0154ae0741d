import { describe, expect, test } from 'vitest';
import { listClusterValues } from '../../../src/config/cluster-values.ts';
import { parseConfig } from '../../../src/config/problems.ts';
import { configSchema } from '../../../src/config/schema.ts';
import { insights } from '../../../src/insights/index.ts';
import { sources } from '../../../src/sources/index.ts';
import { findingsOf } from '../../../src/verdict/incidents/verdict.ts';
import type { ObservedCluster } from '../../insights/targets.ts';
import { temporaryFile } from '../../support/temporary.ts';
import { start, viewsOf } from '../../verdict/assessing.ts';

const names = ['m1', 'm2', 'm3'];
const before = ['10.0.0.1', '10.0.0.2', '10.0.0.3'];
const after = ['10.0.0.1', '10.0.0.2', '10.0.9.3'];

function watchWith(configured: object) {
  const config = parseConfig(configSchema(sources, insights), JSON.stringify({ sources: configured }), 'test');
  const stateFile = temporaryFile('state');
  const open = () => start(stateFile, undefined, [], undefined, listClusterValues(config));
  let evaluator = open();
  let nowMs = Date.parse('2027-01-01');
  const read = (observed: ObservedCluster) => {
    const views = viewsOf(observed);
    evaluator.update(views, nowMs + 60_000);
    nowMs += 120_000;
    const { verdict } = evaluator.update([...views], nowMs);
    const findings = findingsOf(verdict);
    return {
      verdict,
      outdated: findings
        .filter(({ check }) => check === 'ConfigurationOutdated')
        .map(({ text }) => text.split(' (')[0]),
      reasons: () => evaluator.preflight(views, nowMs, 'm1').reasons.map(({ remedy, text }) => `${text}: ${remedy}`),
    };
  };
  const restart = async () => {
    await evaluator.close();
    evaluator = open();
  };
  return { read, restart };
}

function cluster(hosts: readonly string[], { dead = '', members = names, more = {} } = {}) {
  const listed = members.map((name, index) => {
    const url = `https://${hosts[index]}:8443`;
    return { name, url, status: name === dead ? 'offline' : 'online', roles: ['database'] };
  });
  return [
    { target: 'cluster', facts: { clustered: true, members: listed, ...more } },
    ...members.map((target) => ({ target, facts: {}, up: target !== dead })),
  ];
}

const nodeConfig = (hosts: readonly string[]) => ({
  node: { targets: names.map((member, index) => ({ member, url: `http://${hosts[index]}:9100` })) },
});
const targets = (...silent: readonly string[]) =>
  names.map((target) => ({ target, facts: {}, up: !silent.includes(target) }));
const moved = (key: string) => `m3 has moved from 10.0.0.3 to 10.0.9.3, so sources.${key} is outdated`;

describe('a new address', () => {
  test('explains the silent node_exporter, and preflight does not say yes', () => {
    const { outdated, reasons, verdict } = watchWith(nodeConfig(before)).read({
      lxd: cluster(after),
      node: targets('m3'),
    });
    expect(outdated).toEqual([moved('node.targets')]);
    expect(verdict.incidents.map(({ cause }) => cause.check)).toEqual(['ConfigurationOutdated']);
    expect(reasons()).toContain(`${moved('node.targets')}: run rackwatch init to update the configuration`);
  });

  test('is found in IPv6, however the address is written', () => {
    const { read } = watchWith(nodeConfig(['[fd00:0::1]', '[FD00::2]', '[fd00::3]']));
    const { outdated } = read({ lxd: cluster(['[fd00::1]', '[fd00::2]', '[fd09::3]']), node: targets('m3') });
    expect(outdated).toEqual(['m3 has moved from fd00::3 to fd09::3, so sources.node.targets is outdated']);
  });

  test('of all members is found by their earlier addresses, even after a restart', async () => {
    const { read, restart } = watchWith(nodeConfig(before));
    read({ lxd: cluster(before), node: targets() });
    await restart();
    const { outdated } = read({ lxd: cluster(['10.0.9.1', '10.0.9.2', '10.0.9.3']), node: targets(...names) });
    expect(outdated).toEqual([expect.stringMatching(/^m1 has moved .*m2 has moved .*m3 has moved /)]);
  });

  test.each([
    ['the server is dead', before, cluster(before, { dead: 'm3' })],
    ['the server is dead at its new address', before, cluster(after, { dead: 'm3' })],
    ['only the daemon has stopped', before, cluster(before)],
    ['all daemons are on another network', ['10.5.0.1', '10.5.0.2', '10.5.0.3'], cluster(before)],
    ['this daemon has worked on another network', ['10.0.0.1', '10.0.0.2', '10.5.0.3'], cluster(before)],
  ])('is not assumed if %s', (_, hosts, lxd) => {
    const { read } = watchWith(nodeConfig(hosts));
    read({ lxd: cluster(before), node: targets() });
    expect(read({ lxd, node: targets('m3') }).outdated).toEqual([]);
  });

  test('makes an endpoint outdated only if that is silent', () => {
    const endpoints = before.map((host) => `https://${host}:8443`);
    const { read } = watchWith({ lxd: { endpoints, certificate: 'lxd.crt', key_file: 'lxd.key' } });
    const withSilent = (silentEndpoints: readonly string[]) => ({ lxd: cluster(after, { more: { silentEndpoints } }) });
    read({ lxd: cluster(before) });
    expect(read(withSilent([])).outdated).toEqual([]);
    expect(read(withSilent(endpoints.slice(2))).outdated).toEqual([moved('lxd.endpoints')]);
  });

  const northbound = before.map((host) => `tcp:${host}:6641`);
  function ovn(isInContact?: boolean) {
    const servers = before.map((host, index) => ({
      server: `${host}:6641`,
      ...(index < 2 ? { up: true, connected: true, model: 'clustered', id: `${index}` } : { up: false }),
    }));
    const members = after.map((host, index) => ({
      id: `${index}`,
      address: `${host}:6643`,
      isInContact: index < 2 || isInContact,
    }));
    const raftServers = isInContact === undefined ? [] : [{ db: 'northbound', status: 'member', members }];
    return [{ target: 'ovn', facts: { databases: [{ db: 'northbound', servers }], raftServers } }];
  }

  test.each([undefined, true])('leaves a database server unknown (in contact with its cluster: %s)', (isInContact) => {
    const { outdated, reasons, verdict } = watchWith({ ovn: { northbound } }).read({
      lxd: cluster(after),
      ovn: ovn(isInContact),
    });
    expect(outdated).toEqual([moved('ovn.northbound')]);
    expect(verdict).toMatchObject({ state: 'unknown', incidents: [{ cause: { check: 'ConfigurationOutdated' } }] });
    expect(reasons().join()).not.toContain('bring back');
    expect(reasons().join()).toMatch(
      /the northbound database may have only 1 of 3 servers, and needs 2: run rackwatch init/,
    );
  });

  test('does not excuse a database server that its cluster has lost', () => {
    const { outdated, verdict } = watchWith({ ovn: { northbound } }).read({ lxd: cluster(after), ovn: ovn(false) });
    expect([outdated, verdict.state]).toEqual([[], 'degraded']);
  });

  test.each([
    [true, [moved('ceph.monitors'), moved('ceph.managers')]],
    [false, []],
  ])('of a monitor and a manager counts if Ceph says that they work: %s', (works, expected) => {
    const { read } = watchWith({ ceph: { monitors: before, managers: before.map((host) => `http://${host}:9283`) } });
    const mons = names.map((name, index) => {
      const state = index < 2 ? { reachable: true, inQuorum: true } : { inQuorum: works };
      return { name, member: name, address: after[index], isDown: false, ...state };
    });
    const facts = {
      staleReasons: [],
      mons: { majority: 2, mons },
      mgrs: names.slice(0, works ? 3 : 2).map((name) => ({ name, member: name, active: name === 'm1' })),
      managers: ['active', 'standby', 'unavailable'].map((state, i) => ({ manager: `${before[i]}:9283`, state })),
    };
    expect(read({ lxd: cluster(after), ceph: [{ target: 'cluster', facts }] }).outdated).toEqual(expected);
  });

  test("is not assumed for a standby manager that does not listen on its member's address", () => {
    const { read } = watchWith({ ceph: { managers: before.map((host) => `http://${host}:9283`) } });
    const mons = names.map((name, i) => ({ name, member: name, address: `10.5.0.${i}`, inQuorum: true }));
    const facts = {
      staleReasons: [],
      mons: { majority: 2, mons },
      mgrs: names.map((name) => ({ name, member: name, active: name === 'm1' })),
      managers: before.map((host, i) => ({
        manager: `${host}:9283`,
        state: i ? 'standby' : 'active',
        isSilent: i > 0,
      })),
    };
    expect(read({ lxd: cluster(before), ceph: [{ target: 'cluster', facts }] }).outdated).toEqual([]);
  });

  test('of two database servers is not a lost quorum', () => {
    const servers = before.map((host, i) => ({
      server: `${host}:6641`,
      ...(i === 0 ? { up: true, connected: true, model: 'clustered' } : { up: false }),
    }));
    const { outdated, verdict } = watchWith({ ovn: { northbound } }).read({
      lxd: cluster(['10.0.0.1', '10.0.9.2', '10.0.9.3']),
      ovn: [{ target: 'ovn', facts: { databases: [{ db: 'northbound', servers }] } }],
    });
    expect(outdated).toEqual([
      'the cluster now uses 10.0.9.2, 10.0.9.3 instead of 10.0.0.2, 10.0.0.3, so sources.ovn.northbound is outdated',
    ]);
    expect(verdict).toMatchObject({ state: 'unknown', incidents: [{ cause: { check: 'ConfigurationOutdated' } }] });
  });
});

describe('a renamed member', () => {
  const bmc = { targets: names.map((member) => ({ member, address: `bmc-${member}`, user: 'a', password_file: 'b' })) };

  test('is found by its address, and named in each list', () => {
    const { outdated, verdict } = watchWith({ ...nodeConfig(before), bmc }).read({
      lxd: cluster(before, { members: ['m1', 'langara', 'orilla'] }),
      node: targets(),
    });
    const changes = 'm2 is now called langara and m3 is now called orilla';
    expect(outdated.toSorted()).toEqual(
      ['bmc', 'node'].map((source) => `${changes}, so sources.${source}.targets is outdated`),
    );
    expect(verdict.headline).toMatch(/^2 settings are outdated, and "rackwatch init" updates them \(sources/);
  });

  test('is found if it is the only member without an entry, unless that entry is silent', () => {
    const { read } = watchWith({ bmc });
    const lxd = cluster(before, { members: ['m1', 'm2', 'orilla'] });
    expect(read({ lxd, bmc: targets() }).outdated).toEqual([
      'm3 is now called orilla, so sources.bmc.targets is outdated',
    ]);
    expect(read({ lxd, bmc: targets('m3') }).outdated).toEqual([]);
  });

  test('is found if its entry has a host name', () => {
    const { read } = watchWith(nodeConfig(['10.0.0.1', '10.0.0.2', 'third.lan']));
    const { outdated } = read({ lxd: cluster(before, { members: ['m1', 'm2', 'orilla'] }), node: targets() });
    expect(outdated).toEqual(['m3 is now called orilla, so sources.node.targets is outdated']);
  });

  test('is not assumed for a new server while the one that it replaces still runs', () => {
    const lxd = cluster(after, { members: ['m1', 'm2', 'm4'] });
    expect(watchWith(nodeConfig(before)).read({ lxd, node: targets() }).outdated).toEqual([]);
  });

  test('is not assumed for a server outside of the cluster', () => {
    const lxd = cluster(before, { members: ['m1', 'm2'] });
    expect(watchWith(nodeConfig(before)).read({ lxd, node: targets() }).outdated).toEqual([]);
  });
});
