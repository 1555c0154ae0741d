import { expect, test } from 'vitest';
import { SourceError } from '../../../../src/engine/errors.ts';
import type { CollectInput } from '../../../../src/engine/source.ts';
import type { LxdCluster } from '../../../../src/protocols/lxd/cluster.ts';
import { Journal } from '../../../../src/protocols/lxd/events/journal.ts';
import { events } from '../../../../src/sources/lxd/collectors/events.ts';
import type { LxdConfig } from '../../../../src/sources/lxd/config.ts';
import { withFastTimers } from '../../../support/fast-timers.ts';
import { collectOnce } from '../collect.ts';
import { cluster } from '../fake-cluster.ts';

const feed = { start: async () => undefined, isConnected: true, isRefused: false, failure: undefined };

/** Runs the collector with a feed in this state, and returns the samples by action. */
async function collect(state: object, actions: readonly string[] = []) {
  const journal = new Journal();
  for (const action of actions) journal.add({ kind: 'lifecycle', action, at: 0 });
  const samples: Record<string, number> = {};
  await events.collect({
    client: { events: { ...feed, ...state }, journal, topology: async () => ({ info: {} }) },
    emit: (metric: { name: string }, labels: { action?: string }, value: number) => {
      samples[labels.action ?? metric.name] = value;
    },
    signal: new AbortController().signal,
  } as unknown as CollectInput<LxdCluster, LxdConfig>);
  return samples;
}

test('every listed action has a count from the start, and the others share one', async () => {
  const initial = await collect({});
  expect(Object.keys(initial)).toHaveLength(24);
  expect(new Set(Object.values({ ...initial, lxd_events_connected: 0 }))).toEqual(new Set([0]));
  const actions = ['instance-started', 'instance-started', 'cluster-member-healed', 'image-created', 'of tomorrow'];
  expect(await collect({}, actions)).toEqual({
    ...initial,
    'instance-started': 2,
    'cluster-member-healed': 1,
    other: 2,
  });
});

test('the counts remain while the connection is lost', async () => {
  const disconnected = { isConnected: false, failure: new SourceError('connect', 'gone') };
  expect(await collect(disconnected, ['instance-stopped'])).toMatchObject({
    lxd_events_connected: 0,
    'instance-stopped': 1,
  });
});

test('the first scrape only waits briefly for a connection', async () => {
  const connecting = { isConnected: false, start: () => new Promise(() => undefined) };
  expect(await withFastTimers(() => collect(connecting))).toMatchObject({ lxd_events_connected: 0 });
});

test('a certificate without access to events only lacks those, and the reason is reported', async () => {
  const { facts, failures, page } = await collectOnce({ ...cluster, events: 403 });
  expect(failures).toEqual({
    'cluster events': { code: 'forbidden', message: '/1.0/events: LXD answered 403: not authorized' },
  });
  expect(page).not.toMatch(/lxd_events_connected|rackwatch_lifecycle_events_total/);
  expect(facts['cluster']?.maintenance).toBeDefined();
});

test('while LXD temporarily cannot serve events, the collector does not fail', async () => {
  const { failures, page } = await collectOnce({ ...cluster, events: 503 });
  expect(failures).toEqual({});
  expect(page).toContain('\nlxd_events_connected 0\n');
});

test('if the cluster does not respond, the collector does not make the target count as up', async () => {
  const failing = Object.fromEntries(Object.keys(cluster).map((path) => [path, 503]));
  const { failures, up } = await collectOnce(failing);
  expect(up).toEqual({ cluster: false, instances: false });
  expect(failures['cluster events']).toMatchObject({ code: 'unavailable' });
});
