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
  const { play } = start();
  expect(play(16, both, { ...guest('web'), stopReason: 'itself' })).toHaveLength(1);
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
