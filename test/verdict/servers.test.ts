import { expect, test } from 'vitest';
import { summariseServers } from '../../src/verdict/incidents/servers.ts';
import type { LatestResult } from '../../src/verdict/records.ts';
import { Serving } from '../archive/serving.ts';
import type { ObservedCluster } from '../insights/targets.ts';
import { instance, lxd } from './small-cluster.ts';

const instancesWith = (ofB: object) => [instance('web', 'a'), instance('db', 'b', ofB)];

function countsAfter(...changes: readonly ObservedCluster[]) {
  const serving = new Serving('UTC', '2026-03-02T10:00:00Z').pass(1, lxd({ instances: instancesWith({}) }));
  for (const change of changes) serving.pass(3, change);
  const { input, verdict } = serving.records.latest as LatestResult;
  return summariseServers(input.facts, verdict).map(({ instances }) => instances);
}

test('a server that is offline does not hide the instances of the others', () => {
  const offline = lxd({ instances: instancesWith({ state: 'error' }) }, { b: 'offline' });
  expect(countsAfter(offline)).toEqual([{ running: 1, total: 1 }, undefined, { running: 0, total: 0 }]);
});

test('an old list of instances is not counted, even if one of them has a fault', () => {
  const crashed = lxd({ instances: instancesWith({ state: 'stopped', autostart: true }) });
  const unread = { lxd: [...(crashed.lxd ?? []), { target: 'instances', up: false, facts: {} }] };
  expect(countsAfter(crashed)[1]).toEqual({ running: 0, total: 1 });
  expect(countsAfter(crashed, unread)).toEqual([undefined, undefined, undefined]);
});
