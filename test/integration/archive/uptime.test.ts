import { cpSync, readFileSync, rmSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { uptimePercent } from '../../../src/archive/uptime.ts';
import { DAY_MS } from '../../../src/engine/units.ts';
import type { LogEntry } from '../../../src/verdict/history/log-entry.ts';
import { clusterWith, Serving } from '../../archive/serving.ts';
import { cluster, PUBLIC } from '../../checks/probes/cluster.ts';
import type { ObservedCluster } from '../../insights/targets.ts';
import { rowsOf } from '../../ui/render.ts';
import { instance, lxd } from '../../verdict/small-cluster.ts';

const down = clusterWith({ state: 'stopped' });
const unread = { state: 'error', configUnknown: true };
const silent = lxd(
  {
    instances: [
      instance('web', 'a', unread),
      instance('old', 'a', { ...unread, lastKnownState: 'stopped' }),
      instance('db', 'b'),
    ],
  },
  { a: 'offline' },
);
const poweredOff = { ...silent, bmc: [{ target: 'a', facts: { member: 'a', powerOn: false } }] };
const evacuated = clusterWith(
  { state: 'stopped', evacuate: 'stop' },
  { maintenance: [{ member: 'a', phase: 'evacuated' }] },
  { a: 'evacuated' },
);

test.each<[string, ObservedCluster, object]>([
  ['a crash', down, { down: 10 }],
  ['a server without power', poweredOff, { down: 10 }],
  ['an evacuation', evacuated, { planned: 10 }],
  [
    'a stop by the owner',
    clusterWith({ state: 'stopped', lastPowerRunning: false, isStopRequested: true }),
    { stopped: 10 },
  ],
  ['an unexplained stop', clusterWith({ state: 'stopped', lastPowerRunning: false }), { down: 10 }],
  ['a dead server without a BMC', silent, { down: 10 }],
  ['an API that does not answer', { lxd: [{ target: 'cluster', up: false, facts: {} }] }, {}],
])('the time of %s', (_, observed, minutes) => {
  const serving = new Serving().pass(10).pass(10, observed).pass(5);
  expect(serving.minutesOf('p/web')).toEqual({ up: 15, ...minutes });
  expect(Object.keys(serving.minutesOf('p/old'))).toEqual(['stopped']);
  expect(serving.pass(1).minutesOf('p/web')).toEqual({ up: 16, ...minutes });
  expect(serving.restart(600).pass(0).minutesOf('p/web')).toEqual({ up: 16, ...minutes });
});

test('a probe is down from its first failed round, and a single one counts as no data', () => {
  const failing = cluster({
    results: [{ failure: { step: 'connect', reason: 'refuses connections', isRefused: true } }],
  });
  const serving = new Serving()
    .pass(5, cluster())
    .pass(1, failing)
    .pass(5, cluster())
    .pass(4, failing)
    .pass(1, cluster());
  expect(serving.minutesOf(`${PUBLIC}:80`, 'probe')).toEqual({ up: 11, down: 4 });
  const html = serving.page('/probes');
  expect(rowsOf(html, 'Probes')[0]).toContain('73.333 % no data for 1 min');
  expect(rowsOf(html, 'Earlier failures')).toEqual([
    ['00:12 UTC', '4 min', `p/web at ${PUBLIC}:80 refuses connections`, `p/web at ${PUBLIC}:80`],
  ]);
});

test.each(['Asia/Kathmandu', 'America/St_Johns'])('a day ends at midnight in %s', (zone) => {
  const serving = new Serving(zone, '2026-12-20T23:50').pass(7).pass(10, down).restart(0).pass(0);
  expect([88, 89].map((day) => serving.minutesOf('p/web', 'instance', day))).toEqual([{ up: 8, down: 2 }, { down: 7 }]);
});

test.each([
  [90 * DAY_MS, 1, 99.999],
  [2, 1, 66.666],
  [29, 71, 29],
  [1, 0, 100],
  [0, 0, undefined],
])('%d ms up and %d ms down are rounded down to %s', (up, downMs, percent) => {
  expect(uptimePercent({ up, down: downMs, planned: 5, stopped: 5 })).toBe(percent);
});

describe('the names of an incident', () => {
  const found = (serving: Serving, word: string) =>
    rowsOf(serving.page(`/history?q=${word}`), 'Incidents and maintenance');

  test('are found by the filter, also a year later', () => {
    const serving = new Serving().pass(5).pass(10, poweredOff).pass(5);
    expect(['p/web', 'p/db'].map((word) => found(serving, word).length)).toEqual([1, 0]);
    serving.restart(370 * 24 * 60);
    rmSync(`${serving.stateFile}.history`);
    expect(found(serving.pass(1), 'WEB').map((row) => row[5])).toEqual(['p/web']);
  });

  test('outlast a crash of rackwatch, and each has its own duration', () => {
    const healed = { ...poweredOff, ...lxd({ instances: [instance('web', 'b')] }, { a: 'offline' }) };
    const serving = new Serving()
      .pass(5)
      .pass(4, poweredOff)
      .pass(30, healed)
      .restart(1, 'KILL')
      .pass(5, healed)
      .pass(1);
    expect(rowsOf(serving.page('/instances/p/web'), 'Uptime and outages')).toEqual([
      ['00:06 UTC', '4 min', 'down', expect.stringContaining('a is powered off')],
    ]);
    expect(rowsOf(serving.page('/instances/p/old'), 'Uptime and outages')).toEqual([]);
  });

  test('include the instances whose state was unknown', () => {
    const serving = new Serving()
      .pass(5)
      .pass(10, { lxd: [{ target: 'cluster', up: false, facts: {} }] })
      .pass(1);
    expect(found(serving, 'p/web')[0]).toContain('state unknown: p/web and p/db');
  });
});

test('the history of 0.4.0 moves into the archive, once', () => {
  const released = new URL('../../released/cb10dc5/state/state.json.history', import.meta.url);
  const { atMs, entries } = JSON.parse(readFileSync(released, 'utf8')) as { atMs: number; entries: LogEntry[] };
  const serving = new Serving('UTC', new Date(atMs).toISOString());
  cpSync(released, `${serving.stateFile}.history`);
  serving.pass(1).restart(1).pass(1);
  const stored = [...(serving.records.archive.incidents.read({ fromMs: 0, toMs: atMs + 1 }) ?? [])].flat();
  expect(stored.map(({ cause }) => cause).sort()).toEqual(entries.map(({ cause }) => cause).sort());
});

test('an instance lists the time in which the API did not answer', () => {
  const serving = new Serving()
    .pass(5)
    .pass(10, { lxd: [{ target: 'cluster', up: false, facts: {} }] })
    .pass(1);
  expect(rowsOf(serving.page('/instances/p/web'), 'Uptime and outages').map((row) => row.slice(1, 3))).toEqual([
    ['10 min', 'unknown'],
  ]);
});

test('a stopped instance on a dead server is not down after a restart', () => {
  const serving = new Serving().pass(5).restart(1).pass(10, silent);
  expect(['p/old', 'p/web'].map((name) => serving.minutesOf(name))).toEqual([{ stopped: 15 }, { up: 5, down: 10 }]);
});
