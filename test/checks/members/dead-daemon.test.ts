import { expect, test } from 'vitest';
import { renderStatus } from '../../../src/cli/status-text.ts';
import type { TargetView } from '../../../src/engine/target.ts';
import { toServerResponse } from '../../../src/http/responses/servers.ts';
import { toVerdictResponse } from '../../../src/http/responses/verdict.ts';
import { summariseServers } from '../../../src/verdict/incidents/servers.ts';
import type { Verdict } from '../../../src/verdict/incidents/verdict.ts';
import type { ObservedCluster } from '../../insights/targets.ts';
import { temporaryFile } from '../../support/temporary.ts';
import { textOf } from '../../ui/render.ts';
import { start, viewsOf } from '../../verdict/assessing.ts';
import { observe } from '../../verdict/events/observing.ts';
import { guest } from '../../verdict/guests.ts';
import { cluster, INNER, web } from '../probes/cluster.ts';

const instances = [web, guest('db', '10.94.0.3')];
const unreported = instances.map((instance) => ({ ...instance, state: 'error', configUnknown: true, nics: [] }));
const timeout = { failure: { step: 'connect', reason: 'times out', isTimeout: true } } as const;
const ofInstance = { name: `${INNER}:80`, owner: '', address: INNER };
const node = { node: [{ target: 'a', facts: {} }] };
const tunnel = { ovn: [{ target: 'b', facts: { tunnels: [{ member: 'b', peer: 'a', up: true }] } }] };

/** The member a has both instances. */
function clusterWith(isOnline: boolean, results: readonly object[], others: ObservedCluster = {}): ObservedCluster {
  const { lxd = [], probes = [] }: ObservedCluster = cluster(
    isOnline ? { instances, results } : { instances: unreported, results, statuses: { a: 'offline' } },
  );
  return { lxd: [...lxd, { target: 'a', facts: {}, up: isOnline }], probes, ...others };
}

interface Failure {
  readonly probe?: object;
  readonly others?: ObservedCluster;
  readonly refuses?: boolean;
  /** Of all other sources. The daemon has not answered for 30 s. */
  readonly ageSeconds?: number;
}

function fail({ ageSeconds = 0, others, probe, refuses }: Failure): Verdict {
  const evaluator = start();
  const { failure: _, ...passing } = { failure: undefined, ...probe };
  for (const nowMs of [0, 60_000]) evaluator.update(viewsOf(clusterWith(true, probe ? [passing] : [], others)), nowMs);
  const failure = refuses
    ? { code: 'connect', message: 'connect ECONNREFUSED 192.0.2.1:8443' }
    : { code: 'timeout', message: 'timed out after 9 s' };
  const views = viewsOf(clusterWith(false, probe ? [probe] : [], others)).map((view) => {
    if (view.source !== 'lxd') return { ...view, ageSeconds };
    const lastCycle = { outcomes: [{ collector: 'any', failure }] };
    return view.up ? view : ({ ...view, lastCycle, unansweredSeconds: 30 } as unknown as TargetView);
  });
  evaluator.update(views, 120_000);
  return evaluator.update([...views], 180_000).verdict;
}

const UNREACHABLE = 'the LXD daemon on a is down or unreachable';

test.each<[string, Failure, string, string, string]>([
  ['nothing', {}, 'a is offline', 'down', 'down'],
  ['a failing probe', { probe: timeout }, 'a is offline', 'down', 'down'],
  ['a refused connection', { refuses: true }, 'the LXD daemon on a is down', 'unknown', 'unknown'],
  ['node_exporter', { others: node }, UNREACHABLE, 'unknown', 'unknown'],
  ['a tunnel', { others: tunnel }, UNREACHABLE, 'unknown', 'unknown'],
  ['the probe of a forward', { probe: {} }, UNREACHABLE, 'up', 'unknown'],
  ['the probe of an address', { probe: ofInstance }, UNREACHABLE, 'up', 'unknown'],
  ['answers from before', { others: { ...node, ...tunnel }, ageSeconds: 40 }, 'a is offline', 'down', 'down'],
  [
    'a probe, against the BMC',
    { probe: {}, others: { bmc: [{ target: 'a', facts: { member: 'a', powerOn: false } }] } },
    'a is powered off',
    'down',
    'down',
  ],
])('an offline member with %s as its sign of life', (_, failure, text, ofProbed, ofOther) => {
  const { availability, incidents, state } = fail(failure);
  const conditions = availability.filter(({ kind }) => kind === 'instance').map(({ condition }) => condition);
  expect([state, incidents.map(({ what }) => what), conditions]).toEqual(['broken', [text], [ofProbed, ofOther]]);
});

test('the pages say that the daemon is down, and that the instance passes its probe', () => {
  const { read } = observe();
  read(clusterWith(true, [{}]));
  const { page } = read(clusterWith(false, [{}]));
  expect(textOf(page('/instances'))).toMatch(/web .*passes its probe/);
  expect(textOf(page('/'))).toContain('daemon is down');
  expect(textOf(page('/'))).not.toMatch(/offline|cut off/);
});

test.each([
  ['daemon is down', node],
  ['offline', {}],
])('the table of `status` says "%s", as the pages do', (word, others) => {
  const { read } = observe();
  read(clusterWith(true, [], others));
  const { input, verdict } = read(clusterWith(false, [], others));
  const servers = summariseServers(input.facts, verdict).map(toServerResponse);
  expect(renderStatus({ ...toVerdictResponse(verdict), servers }, input.nowMs)).toMatch(
    new RegExp(`^a +Broken +${word} .*\\nb +OK +online `, 'm'),
  );
});

test('History drops the doubt about an instance once it has passed its probe', () => {
  const evaluator = start();
  const reads = [clusterWith(true, [{}], node), clusterWith(false, [], node), clusterWith(false, [{}], node)];
  const effects = reads.map((observed, minute) => {
    evaluator.update(viewsOf(observed), 60_000 * minute);
    return evaluator.records.history.entries[0]?.worstEffect;
  });
  expect(effects.slice(1)).toEqual([expect.stringMatching(/^2 instances have/), 'the state of p/db is unknown']);
});

test('History still says that a server was offline while it boots, also after a restart of rackwatch', async () => {
  const stateFile = temporaryFile('state.json');
  const before = start(stateFile);
  for (const minute of [0, 1, 2]) before.update(viewsOf(clusterWith(minute === 0, [])), 60_000 * minute);
  await before.close();
  const after = start(stateFile);
  const { verdict } = after.update(viewsOf(clusterWith(false, [], node)), 180_000);
  expect([verdict.incidents[0]?.what, after.records.history.entries[0]?.cause]).toEqual([UNREACHABLE, 'a is offline']);
});
