import { expect, test } from 'vitest';
import type { ProbeFailure } from '../../../src/protocols/probe/result.ts';
import { guest } from '../../verdict/guests.ts';
import { checkedTrace } from '../../verdict/trace/trace.ts';
import { TracedCluster } from '../../verdict/trace/traced-cluster.ts';
import { cluster, web } from './cluster.ts';

const SITE = 'shop.example.net';
const byName = { owner: '', name: SITE, host: SITE, address: '198.51.100.80' };
const atPort = { owner: '', name: `${SITE} (origin)`, host: SITE, bypassesDns: true };
const refused: ProbeFailure = { step: 'connect', reason: 'refuses connections', isRefused: true };
const badGateway: ProbeFailure = { step: 'status', reason: 'returns 502' };

interface Failures {
  readonly name?: ProbeFailure;
  readonly origin?: ProbeFailure;
}

function start() {
  const traced = new TracedCluster(checkedTrace());
  traced.stepSeconds = 15;
  const passedAtMs = { name: 0, origin: 0 };
  const seen = new Map<string, string>();
  /** @returns the titles of all outages so far */
  function play(rounds: number, failures: Failures, instance: object = web) {
    for (let round = 0; round < rounds; round++) {
      for (const key of ['name', 'origin'] as const) if (!failures[key]) passedAtMs[key] = traced.nowMs;
      const results = [
        { ...byName, failure: failures.name, passedAtMs: passedAtMs.name },
        { ...atPort, failure: failures.origin, passedAtMs: passedAtMs.origin },
      ];
      traced.hold(cluster({ instances: [instance], results, selection: { derived: false } }), 30);
      for (const { id, texts } of traced.evaluator.openOutages) seen.set(id, texts.title);
    }
    return [...seen.values()];
  }
  play(4, {});
  return { play, traced };
}

const stopped = { ...guest('web'), isStopRequested: true };
const crashed = { ...guest('web'), stopReason: 'itself' };
const both = { name: badGateway, origin: refused };

test.each<[string, number, Failures]>([
  ['at once', 0, {}],
  ['a round earlier', 1, { name: badGateway }],
  ['when its cache expires', 40, { origin: refused }],
])('a dead origin is one outage if the name fails %s', (_, rounds, first) => {
  const { play, traced } = start();
  play(rounds, first);
  expect(play(12, both)).toEqual([expect.stringContaining(`${SITE} (origin) of p/web refuses connections`)]);
  expect(traced.evaluator.records.latest?.verdict.incidents).toHaveLength(1);
});

test('a stop that lasts is one incident of the instance', () => {
  const { play, traced } = start();
  play(24, both, stopped);
  expect(traced.evaluator.records.latest?.verdict.incidents.map(({ cause }) => cause.check)).toEqual(['InstanceDown']);
});

test('a crash of the instance is one outage', () => {
  const { play, traced } = start();
  expect(play(16, both, crashed)).toEqual([`p/web has stopped by itself, and clients cannot use ${SITE}`]);
  expect(traced.evaluator.records.latest?.verdict.incidents).toMatchObject([
    { affected: `clients of ${SITE} of p/web`, effects: { length: 2 } },
  ]);
});

test('a crash names the origin while a cache keeps the name working', () => {
  expect(start().play(16, { origin: refused }, crashed)).toEqual([expect.stringContaining(`${SITE} (origin)`)]);
});

test('a short stop that excuses the origin excuses the name too', () => {
  const { play } = start();
  play(5, both, stopped);
  expect(play(4, {})).toEqual([]);
});

test('a dead router is an outage of the name, which does not blame the instance', () => {
  const { play, traced } = start();
  expect(play(6, { name: refused })).toEqual([`${SITE} refuses connections`]);
  expect(traced.evaluator.records.latest?.verdict.incidents[0]?.cause).toMatchObject({
    action: `Check the DNS records, the router and any CDN in front of ${SITE}`,
    hint: 'It is at 198.51.100.80. The site still works at its published port',
  });
});

test('a stop of the instance does not end the outage of a dead router', () => {
  const { play, traced } = start();
  play(8, { name: refused });
  play(5, { name: refused, origin: refused }, stopped);
  expect(traced.evaluator.records.latest?.verdict.sentence).toContain(`Broken: ${SITE} refuses connections`);
});

test.each([
  [0, []],
  [3600, ['ProbeLosingRequests']],
])('losses of the name only count after the boot of its origin, which was %d s ago', (seconds, checks) => {
  const { traced } = start();
  const lossesAtMs = [1, 2, 3, 4].map((minutes) => traced.nowMs - 60_000 * minutes);
  const instances = [{ ...web, lastUsedAt: traced.nowMs / 1000 - seconds }];
  traced.hold(cluster({ instances, results: [{ ...byName, lossesAtMs }, atPort], selection: { derived: false } }), 30);
  expect(traced.evaluator.records.latest?.verdict.incidents.map(({ cause }) => cause.check)).toEqual(checks);
});

/** Several sites behind one address. @returns a function that plays rounds in which the named probes are refused */
function startSites(hosts: readonly string[], addressOf = (_: string) => byName.address) {
  const traced = new TracedCluster(checkedTrace());
  traced.stepSeconds = 15;
  const probes = hosts.flatMap((host) => [
    { ...byName, name: host, host, address: addressOf(host) },
    { ...atPort, name: `${host} (origin)`, host },
  ]);
  const passedAtMs = new Map<string, number>();
  function play(rounds: number, failing: readonly string[]) {
    for (let round = 0; round < rounds; round++) {
      const results = probes.map((probe) => {
        const failure = failing.includes(probe.name) ? refused : undefined;
        if (!failure) passedAtMs.set(probe.name, traced.nowMs);
        return { ...probe, failure, passedAtMs: passedAtMs.get(probe.name) };
      });
      traced.hold(cluster({ instances: [web], results, selection: { derived: false } }), 30);
    }
    return traced.evaluator.openOutages.map(({ texts }) => texts);
  }
  play(4, []);
  return play;
}

const WWW = `www.${SITE}`;

test.each([
  ['one address', () => byName.address, 1],
  ['two addresses', (host: string) => (host === WWW ? '198.51.100.81' : byName.address), 2],
])('names of %s that fail one after the other', (_, addressOf, count) => {
  const play = startSites([SITE, WWW], addressOf);
  expect(play(3, [WWW])).toHaveLength(1);
  expect(play(12, [SITE, WWW])).toHaveLength(count);
});

test('a dead origin does not hide the dead router of another site', () => {
  const [outage] = startSites([SITE, WWW])(6, [SITE, WWW, `${WWW} (origin)`]);
  expect(JSON.stringify(outage)).toContain(`the router and any CDN in front of ${SITE}`);
});

test('a shortened title does not name the public probes instead of their origins', () => {
  const hosts = ['first', 'second', 'third'].map((name) => `${name}-long-name.${SITE}`);
  const origins = hosts.map((host) => `${host} (origin)`);
  expect(startSites(hosts)(6, origins)).toMatchObject([{ title: expect.stringMatching(/ fail their probes$/) }]);
});
