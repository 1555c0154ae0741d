import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { withSeveralServers } from '../../src/checks/framework/applies.ts';
import { faults as definitions } from '../../src/checks/index.ts';
import { renderPreflight } from '../../src/cli/preflight-text.ts';
import { renderReport } from '../../src/cli/report.ts';
import { renderStatus } from '../../src/cli/status-text.ts';
import { toPreflightResponse } from '../../src/http/responses/preflight.ts';
import { toReportResponse } from '../../src/http/responses/report.ts';
import { toServerResponse } from '../../src/http/responses/servers.ts';
import { toVerdictResponse } from '../../src/http/responses/verdict.ts';
import { preparePreflight } from '../../src/preflight/preflight.ts';
import { sourcesOfFault } from '../../src/verdict/findings/fault-index.ts';
import { summariseServers } from '../../src/verdict/incidents/servers.ts';
import { allFindingsOf } from '../../src/verdict/incidents/verdict.ts';
import type { LatestResult } from '../../src/verdict/records.ts';
import { Serving } from '../archive/serving.ts';
import type { ObservedCluster } from '../insights/targets.ts';
import { textOf } from '../ui/render.ts';
import { listMessages } from '../verdict/alerts/messages.ts';
import { instance, lxd } from '../verdict/small-cluster.ts';
import { type Cluster, createCluster, faults, observe } from './clusters/cluster.ts';
import { createDice } from './clusters/dice.ts';
import { powerFaults, serverFaults } from './clusters/hardware.ts';
import { limitFaults } from './clusters/limits.ts';
import { memberFaults, NOW_SECONDS } from './clusters/members.ts';
import { findingsOf, inputOf } from './judging.ts';

const misplaced = /\b(members?|clusters?|rack|(an)?other servers?|ceph|osds?|ovn|vrrp)\b|--target|\bdefault\//i;

/** Commands for a cluster of one, and names for `rackwatch accept` and of configuration keys. */
const released = /cluster restore|`lxc storage info .*`|\b[A-Z]\w+ '?\w+\.\S+$|under members/gm;

const misplacedIn = (texts: readonly string[]) =>
  texts.flatMap((text) => text.split('\n')).filter((line) => misplaced.test(line.replaceAll(released, '')));

const members = [{ name: 'a', url: '', status: 'online', roles: [] }];
const web = (more: object = {}) => instance('web', 'a', { project: 'default', ...more });
const server = (...instances: object[]) => lxd({ members, instances, pools: [], networks: [] });

/** All that the owner reads after a change, except for the pages. */
function wordsAfter(healthy: ObservedCluster, faulty: ObservedCluster, member: string): readonly string[] {
  const serving = new Serving('UTC', new Date(1000 * NOW_SECONDS).toISOString()).pass(1, healthy).pass(3, faulty);
  const result = serving.records.latest as LatestResult;
  const { findings, input, verdict } = result;
  return [
    renderStatus(
      { ...toVerdictResponse(verdict), servers: summariseServers(input.facts, verdict).map(toServerResponse) },
      serving.nowMs,
    ),
    renderPreflight(toPreflightResponse(preparePreflight(input, { findings: allFindingsOf(verdict) })(member))),
    renderReport(toReportResponse(serving.report())),
    ...findings.map(({ text }) => text),
    ...verdict.parts.map(({ sentence }) => sentence),
    ...listMessages(result).flatMap(({ description, summary }) => [summary, description]),
  ];
}

/** Only LXD and the BMC, without the pool on Ceph. */
function observeServer(cluster: Cluster): ObservedCluster {
  const { bmc = [], lxd = [] } = observe({ ...cluster, ovn: undefined });
  const [whole] = lxd;
  Object.assign(whole?.facts ?? {}, { pools: [{ name: 'local', driver: 'zfs', shared: false }], poolUse: [] });
  return structuredClone({ bmc, lxd });
}

const faultNames = Object.keys({ ...memberFaults, ...limitFaults, ...powerFaults, ...serverFaults });

test.each(faultNames)('the commands speak of one server: %s', async (name) => {
  const property = fc.property(fc.gen(), (value) => {
    const dice = createDice(value, (kind) => kind === 'copies on one host');
    const cluster = createCluster(dice);
    for (const one of cluster.members.instances) Object.assign(one, { project: 'default', pools: ['local'] });
    const healthy = observeServer(cluster);
    // A fault that needs several servers leaves this one healthy.
    faults[name]?.(cluster, dice);
    expect(misplacedIn(wordsAfter(healthy, observeServer(cluster), 'amber'))).toEqual([]);
  });
  await fc.assert(property, { numRuns: 2, endOnFailure: true });
});

test('the commands speak of one server while it is silent', () => {
  const silent = { lxd: ['cluster', 'instances', 'a'].map((target) => ({ target, up: false, facts: {} })) };
  const words = wordsAfter(server(web()), silent, 'a');
  expect(words).toContain('LXD on a does not answer');
  expect(misplacedIn(words)).toEqual([]);
});

test('the faults of a cluster do not apply while the only server is silent', () => {
  const remembering = (...names: string[]) => withSeveralServers(inputOf({}, { remembered: () => names }));
  expect([remembering(), remembering('a'), remembering('a', 'b')]).toEqual([true, false, true]);
});

test('the page Week names the affected instance without its project', () => {
  const serving = new Serving().pass(1, server(web())).pass(3, server(web({ state: 'stopped' })));
  expect(textOf(serving.page('/week'))).toContain('web is down web ');
});

test('`status` has no table of servers, and does not say where a fault is', () => {
  const [status] = wordsAfter(server(web()), server(web({ state: 'stopped' })), 'a');
  expect(status).toMatchInlineSnapshot(`
    "Broken: web is down.

    INCIDENT  FOR    CAUSE, and its name for: rackwatch accept NAME --until END
    Broken    2 min  web is down
                     InstanceDown instance.default.web

    a: online. Instances: 0 of 1 running.
    "
  `);
});

test.each([
  ['web is down', []],
  ['default/web is down', [instance('web', 'a')]],
])('the name of a finding keeps its project: %s', (text, others) => {
  expect(findingsOf(server(web({ state: 'stopped' }), ...others))).toMatchObject([{ name: 'default/web', text }]);
});

test('the alerts that can fire on one server are right for it', () => {
  const input = inputOf(server(web({ kind: 'virtual-machine' })));
  const absent = ['ceph', 'ovn', 'frr', 'dns', 'nsd', 'unbound', 'haproxy'];
  const possible = definitions
    .filter((fault) => (fault.applies?.(input) ?? true) && sourcesOfFault(fault).some((one) => !absent.includes(one)))
    // Its members are Alertmanagers.
    .filter(({ name }) => name !== 'AlertmanagerMeshBroken');
  const texts = possible.map(({ action, alert, name, rule }) =>
    [name, action, alert.conclusion, rule?.summary, rule?.description].join(' | ').replaceAll(/\{\{.*?\}\}/gs, 'X'),
  );
  expect(texts.length).toBeGreaterThan(80);
  expect(misplacedIn(texts)).toEqual([]);
});
