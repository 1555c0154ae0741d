import { expect, test } from 'vitest';
import { rowsOf } from '../../ui/render.ts';
import { observe } from '../../verdict/events/observing.ts';
import { guest, network } from '../../verdict/guests.ts';
import { lxd } from '../../verdict/small-cluster.ts';
import { checkedTrace } from '../../verdict/trace/trace.ts';
import { TracedCluster } from '../../verdict/trace/traced-cluster.ts';
import { cluster, web } from './cluster.ts';

const db = guest('db', '10.94.0.3');
const URLS = ['http://a.example.net/', 'http://b.example.org/'];

const resultOf = (name: string, failedRounds: number, more: object = {}) => ({
  instance: `p/${name}`,
  failedRounds,
  results: URLS.map((url) => ({ url, hasPassed: true, failure: failedRounds > 0 ? 'connect' : undefined, ...more })),
});

const hindered = (kind: string) => ({
  instance: 'p/db',
  failedRounds: 0,
  results: [],
  obstacle: { kind, reason: kind },
});

function start() {
  const traced = new TracedCluster(checkedTrace());
  traced.stepSeconds = 15;
  /** One round of the probes. @returns the headline, and the open outages */
  function round(internet: readonly object[], facts: object = {}, ofHost: readonly object[] = []) {
    const probes = [...ofHost, { target: 'internet', facts: { internet } }];
    traced.hold({ ...lxd({ instances: [web, db], networks: [network({})], ...facts }), probes } as never, 60);
    const { evaluator } = traced;
    const { headline, notVerified } = evaluator.records.latest?.verdict ?? expect.unreachable();
    const outages = evaluator.openOutages.map(
      ({ isCritical, texts }) => `${isCritical ? 'critical' : 'warning'}: ${texts.title}`,
    );
    return { headline, outages, gaps: notVerified.filter(({ alerts }) => alerts.includes('InternetUnreachable')) };
  }
  round([resultOf('web', 0), resultOf('db', 0)]);
  return { round, traced };
}

test.each([
  ['connect', "p/db (n on a) can't reach the internet"],
  ['resolve', "p/db (n on a) can't resolve names"],
  ['ipv4', "p/db (n on a) can't reach the internet over IPv4"],
])('the third failure to %s is an outage', (failure, title) => {
  const { round } = start();
  const rounds = [1, 2, 3].map((count) => round([resultOf('db', count, { failure })]));
  expect(rounds.map(({ outages }) => outages)).toEqual([[], [], [`critical: ${title}`]]);
  expect(rounds[0]?.headline).toBe('Waiting for p/db to reach the internet.');
});

test('instances that fail one round apart are one critical outage, which names their network', () => {
  const { round } = start();
  const rounds = [1, 2, 3, 4].map((count) => round([resultOf('web', count), resultOf('db', count - 1)]).outages);
  expect(rounds).toEqual([[], [], [], ["critical: 2 instances on n can't reach the internet (p/db and p/web)"]]);
});

test.each([
  ['works', resultOf('web', 0), 'warning'],
  ['has only failed once', resultOf('web', 1), 'warning'],
  ['has no program', { ...hindered('program'), instance: 'p/web' }, 'critical'],
  ['has never passed', resultOf('web', 9, { hasPassed: false }), 'critical'],
])('the urgency if the other instance of the network %s', (_, other, urgency) => {
  const { round } = start();
  const outages = [1, 2, 3].map((count) => round([resultOf('db', count), other]).outages).at(-1);
  expect(outages).toEqual([expect.stringMatching(`^${urgency}: p/db`)]);
});

test('an instance on another network does not make the outage a warning', () => {
  const { round } = start();
  const instances = [db, { ...web, nics: web.nics.map((nic) => ({ ...nic, network: 'other' })) }];
  const outages = [1, 2, 3].map((count) => round([resultOf('db', count), resultOf('web', 0)], { instances }).outages);
  expect(outages.at(-1)).toEqual([expect.stringMatching(/^critical: p.db/)]);
});

const failedNetwork = {
  networks: [{ ...network({}), up: false }],
  projects: [{ name: 'p', ownNetworks: false }],
  failedNetworks: [{ project: 'default', name: 'n', member: 'a' }],
};

test('a known fault of the path is the cause', () => {
  const { round } = start();
  const outages = [1, 2, 3, 4].map((count) => round([resultOf('db', count)], failedNetwork).outages).at(-1);
  expect(outages).toEqual([expect.stringMatching(/: the network default.n/)]);
});

test('a fault of the path with which the probes have passed for a while is not the cause', () => {
  const { round, traced } = start();
  for (let count = 0; count < 5; count++) round([resultOf('db', 0)], failedNetwork);
  const passedAtMs = traced.nowMs;
  const { outages } =
    [1, 2, 3].map((count) => round([{ ...resultOf('db', count), passedAtMs }], failedNetwork)).at(-1) ?? {};
  expect(outages).toContainEqual(expect.stringMatching(/^critical: p.db .* can't reach the internet/));
});

test('a restart of the instance is no repair', () => {
  const { round, traced } = start();
  for (const count of [1, 2, 3]) round([resultOf('db', count)]);
  for (const result of [hindered('stopped'), resultOf('db', 1)])
    expect(round([result]).headline).toContain("can't reach");
  round([hindered('rights')]);
  expect(traced.evaluator.openOutages.map(({ endReason }) => endReason)).toEqual([undefined]);
});

test('a site on the same network that fails with it shares its outage', () => {
  const { round, traced } = start();
  const passedAtMs = traced.nowMs;
  const failure = { step: 'status', reason: 'returns 504' } as const;
  const { probes } = cluster({ results: [{ owner: '', address: '10.94.0.2', status: 504, failure, passedAtMs }] });
  const rounds = [0, 1, 2, 3, 4].map((count) => round([resultOf('db', count)], {}, probes).outages.length);
  expect(Math.max(...rounds)).toBe(1);
  expect(traced.evaluator.records.latest?.verdict.incidents.map(({ cause }) => cause.check)).toEqual([
    'InternetUnreachable',
  ]);
});

test('a refused connection is not blamed on the internet', () => {
  const { round, traced } = start();
  const failure = { step: 'connect', reason: 'refuses connections', isRefused: true } as const;
  const { probes } = cluster({ results: [{ owner: '', address: '10.94.0.2', failure, passedAtMs: traced.nowMs }] });
  for (const count of [0, 1, 2, 3]) round([resultOf('web', count)], {}, probes);
  const causes = traced.evaluator.records.latest?.verdict.incidents.map(({ cause }) => cause.check);
  expect(causes?.toSorted()).toEqual(['InternetUnreachable', 'ProbeFailing']);
});

test('a site that fails because of its instance does not confirm the first failed round', () => {
  const { round, traced } = start();
  const failure = { step: 'status', reason: 'returns 500' } as const;
  const site = { owner: '', address: '10.94.0.2', status: 500, failure, passedAtMs: traced.nowMs };
  const { probes } = cluster({ results: [site] });
  const filesystems = [{ project: 'p', name: 'web', mountOrDevice: '/', isRoot: true, usedBytes: 96, sizeBytes: 100 }];
  for (const count of [0, 0, 1]) round([resultOf('web', count)], { filesystems }, probes);
  const causes = traced.evaluator.records.latest?.verdict.incidents.map(({ cause }) => cause.check);
  expect(causes).toEqual(['InstanceDiskNearlyFull']);
});

test('the outage goes on after a restart of rackwatch, and while the server gives no result', async () => {
  const { round, traced } = start();
  for (const count of [1, 2, 3]) round([resultOf('db', count)]);
  await traced.restart(15);
  for (const result of [resultOf('db', 1), hindered('unread'), resultOf('db', 1)])
    expect(round([result]).outages).toHaveLength(1);
});

test.each<readonly [string, object, string]>([
  [
    'has never passed',
    resultOf('db', 9, { hasPassed: false }),
    'it has never had an answer from http://a.example.net/',
  ],
  ...['stopped', 'deleted', 'program', 'rights'].map(
    (kind) => [`has the obstacle ${kind}`, hindered(kind), kind] as const,
  ),
])('a probe that %s is not monitored', (_, result, reason) => {
  const { round } = start();
  expect([round([result]), round([result])].at(-1)).toMatchObject({
    headline: 'All is well.',
    gaps: [{ subject: 'whether p/db reaches the internet', reason: expect.stringContaining(reason) }],
  });
});

test.each([
  ['http', 'its probes use HTTP'],
  ['https', 'the sites refuse the TLS handshake'],
])('a probe that only gets small packets over %s says that it misses hanging downloads', (scheme, reason) => {
  const { round } = start();
  const results = URLS.map((url) => ({ url: url.replace('http', scheme), hasPassed: true, isSmall: true }));
  expect(round([{ ...resultOf('db', 0), results }]).gaps).toMatchObject([
    { subject: 'whether downloads hang in p/db', reason: expect.stringContaining(reason) },
  ]);
});

test('an instance that is booting has two minutes', () => {
  const { round, traced } = start();
  const instances = [{ ...db, lastUsedAt: traced.nowMs / 1000 }];
  expect([3, 4, 5].map((count) => round([resultOf('db', count)], { instances }).outages.length)).toEqual([0, 0, 1]);
});

test('without such a probe, "What is not monitored" gives the command and the heartbeat', () => {
  const traced = new TracedCluster(checkedTrace());
  traced.hold(lxd({ instances: [db] }), 5);
  expect(traced.evaluator.records.latest?.verdict.notVerified).toContainEqual(
    expect.objectContaining({
      subject: 'whether instances reach the internet and resolve names',
      remedy: expect.stringMatching(/rackwatch init --internet.*heartbeat/),
    }),
  );
});

const withRounds = (failedRounds: number, instance: object = db) => ({
  ...lxd({ instances: [instance] }),
  probes: [{ target: 'internet', facts: { internet: [resultOf('db', failedRounds)] } }],
});

test('the Probes page only shows a fault once the check has confirmed it', () => {
  const { read } = observe();
  const rowAfter = (...args: Parameters<typeof withRounds>) =>
    String(rowsOf(read(withRounds(...args)).page('/probes'), 'From instances to the internet'));
  expect(rowAfter(0)).toMatch(/\bup\b/);
  for (const count of [1, 2]) expect(rowAfter(count)).toContain('no answer, not confirmed yet');
  expect(rowAfter(3)).toContain('no internet');
  expect(rowAfter(3, { ...db, state: 'stopped' })).not.toMatch(/no internet|\bup\b/);
});

test('probes in instances alone test no service', () => {
  const listReasons = (probes: readonly object[]) =>
    observe()
      .read({ ...withRounds(0), probes } as never)
      .verdict.notVerified.map(({ reason }) => reason);
  const { probes } = withRounds(0);
  expect(listReasons(probes)).toContain('no probe tests a service');
  expect(listReasons([...probes, ...cluster().probes])).not.toContain('no probe tests a service');
});
