import { expect, test } from 'vitest';
import { lookOfSection } from '../../src/ui/tabs.ts';
import { summariseServers } from '../../src/verdict/incidents/servers.ts';
import type { LatestResult } from '../../src/verdict/records.ts';
import { Serving } from '../archive/serving.ts';
import { start, viewsOf } from '../verdict/assessing.ts';
import { lxd as smallCluster } from '../verdict/small-cluster.ts';
import { renderAt, renderRecords, rowsOf, textOf } from './render.ts';

test('the table marks the reachable servers that need a reboot', () => {
  const members = ['a', 'b', 'c'].map((name) => ({ name, url: '', status: 'online', roles: [] }));
  const lxd = [
    { target: 'cluster', facts: { members, maintenance: [] } },
    { target: 'a', facts: { osNeedsReboot: true } },
    { target: 'b', facts: {} },
    { target: 'c', facts: { osNeedsReboot: true }, up: false },
  ];
  const marked = rowsOf(renderAt('/servers', { lxd }), 'Servers').filter((row) => /needs a reboot/.test(row.join()));
  expect(marked.map(([name]) => name)).toEqual(['a']);
});

test.each([
  ['nothing else', true, 'unknown'],
  ['its tunnel', false, 'degraded'],
])('a silent server that has lost %s has the state of its card', (_, hasTunnel, state) => {
  const evaluator = start();
  for (const second of [0, 15, 30]) {
    const isUp = second === 0;
    const views = viewsOf({
      lxd: [...(smallCluster().lxd ?? []), { target: 'a', facts: {}, up: isUp }],
      ovn: [{ target: 'b', facts: { tunnels: [{ member: 'b', peer: 'a', up: isUp || hasTunnel }] } }],
    }).map((view) => (view.up ? view : { ...view, unansweredSeconds: second - 5 }));
    evaluator.update(views, 3_600_000 + 1000 * second);
  }
  const latest = evaluator.records.latest as LatestResult;
  expect(latest.verdict.groups).toMatchObject([{ state, cause: { check: 'MemberSilent', state: 'unknown' } }]);
  expect(renderRecords('/', evaluator.records)).toContain(`<span class="state ${state}">does not answer</span>`);
  expect(lookOfSection(latest, 'servers')).toBe(state);
  expect(summariseServers(latest.input.facts, latest.verdict)[0]?.state).toBe(state);
});

test('the memory tile has the total of a server that only node_exporter reports', () => {
  const [usedBytes, totalBytes] = [2 ** 30, 8 * 2 ** 30];
  const daemons = ['a', 'b', 'c'].map((member) => ({
    target: member,
    up: member !== 'a',
    facts: { host: { member, cpus: 4, memoryTotalBytes: totalBytes, memoryUsedBytes: usedBytes } },
  }));
  const observed = {
    lxd: [...(smallCluster({}, { a: 'offline' }).lxd ?? []), ...daemons],
    node: [{ target: 'a', facts: { hostMemory: { totalBytes, usedBytes } } }],
  };
  expect(textOf(new Serving().pass(2, observed).page('/'))).toContain('Memory 3.0 GiB of 24.0 GiB');
});
