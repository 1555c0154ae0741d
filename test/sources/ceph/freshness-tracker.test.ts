import { expect, test } from 'vitest';
import { createMemory } from '../../../src/engine/memory.ts';
import { type CycleData, FreshnessTracker } from '../../../src/sources/ceph/freshness-tracker.ts';

type CyclePage = CycleData['pages'][number];

const page = (changes: Partial<CyclePage> = {}): CyclePage => ({
  manager: 'x',
  activeManager: 'x',
  standbys: 0,
  collections: undefined,
  commits: new Map(),
  ...changes,
});

const healthy: CycleData = {
  nowMs: 0,
  pages: [page()],
  ports: [],
  exporters: [],
  monitor: undefined,
  monitorCount: 3,
  banners: [...'abc'].map((monitor) => ({ monitor, reachable: true })),
};

/** Evaluates several cycles at intervals of 15 s, and returns the reasons of each. */
function evaluateAll(...cycles: Partial<CycleData>[]): string[][] {
  const tracker = new FreshnessTracker(60_000);
  return cycles.map((cycle, i) => [...tracker.evaluate({ ...healthy, nowMs: i * 15_000, ...cycle }).reasons]);
}

const collected = (collections: number | undefined) => ({ pages: [page({ collections })] });
const committed = (commits: Record<string, number>, collections: number) => ({
  pages: [page({ collections, commits: new Map(Object.entries(commits)) })],
});
const onlyA = [...'abc'].map((monitor) => ({ monitor, reachable: monitor === 'a' }));

test('a counter can stop for frozen_after, and no longer', () => {
  const cycles = evaluateAll(...[1, 2, 3, 3, 3, 3, 3, 4].map(collected));
  expect(cycles).toEqual([[], [], [], [], [], [], ['frozen'], []]);
});

test('the collection period is measured, so a slow manager is not frozen', () => {
  const slow = [...Array(24).keys()].map((i) => collected(Math.floor(i / 3)));
  const tracker = new FreshnessTracker(20_000);
  const reasons = slow.map((cycle, i) => [...tracker.evaluate({ ...healthy, nowMs: i * 15_000, ...cycle }).reasons]);
  expect(reasons).toEqual(slow.map(() => []));
});

test('a manager that collects once a minute is never frozen, even before its period is known', () => {
  const tracker = new FreshnessTracker(60_000);
  const evaluateAt = (seconds: number) => {
    const pages = [page({ collections: Math.floor((seconds + 1) / 61) })];
    return [...tracker.evaluate({ ...healthy, nowMs: seconds * 1000, pages }).reasons];
  };
  const reasons = [...Array(60).keys()].map((i) => evaluateAt(i * 15));
  expect(reasons).toEqual(reasons.map(() => []));
  // If it stops, this is detected after three of its periods.
  const stopped = [1, 2, 3, 4, 5].map((minutes) => {
    const pages = [page({ collections: 14 })];
    return [...tracker.evaluate({ ...healthy, nowMs: (885 + minutes * 60) * 1000, pages }).reasons];
  });
  expect(stopped).toEqual([[], [], ['frozen'], ['frozen'], ['frozen']]);
});

test('a decreasing counter has not stopped, and a missing one cannot stop', () => {
  expect(evaluateAll(...[8, 9, 9, 9, 9, 1].map(collected)).at(-1)).toEqual([]);
  const silent = Array.from({ length: 9 }, () => collected(undefined));
  expect(evaluateAll(...silent)).toEqual(silent.map(() => []));
});

test('there is no quorum if a majority of monitors commits nothing, even if the manager continues to collect', () => {
  const stopped = [5, 6, 6, 6, 6, 6].map((count, i) => committed({ a: count, b: count, c: count }, i));
  expect(evaluateAll(...stopped, committed({ a: 7, b: 7, c: 7 }, 7))).toEqual([[], [], [], [], [], ['no_quorum'], []]);
  const minority = [5, 6, 6, 6, 6, 6].map((count, i) => committed({ c: count }, i));
  expect(evaluateAll(...minority)).toEqual(minority.map(() => []));
});

test('commits on a frozen page do not prove a quorum', () => {
  const stopped = [1, 2, 3, 3, 3, 3, 3].map((count) => committed({ a: count, b: count }, count));
  expect(evaluateAll(...stopped).at(-1)).toEqual(['frozen']);
});

test('commits from an exporter are current, independent of the page', () => {
  const exportersWith = (count: number) => [
    {
      commits: new Map([
        ['a', count],
        ['b', count],
      ]),
    },
  ];
  const stopped = [1, 2, 2, 2, 2, 2].map((count, i) => ({ ...collected(i), exporters: exportersWith(count) }));
  expect(evaluateAll(...stopped).at(-1)).toEqual(['no_quorum']);
});

test('a firewall in front of the monitors is not a lost quorum: the state is unknown until commits increase', () => {
  const unreachable = [...Array(6).keys()].map((i) => ({ ...committed({ a: i, b: i, c: i }, i), banners: onlyA }));
  const reasons = evaluateAll(committed({ a: 0, b: 0, c: 0 }, 0), ...unreachable);
  expect(reasons.slice(1, 3)).toEqual([['quorum_unclear'], ['quorum_unclear']]);
  expect(reasons.slice(3)).toEqual([[], [], [], []]);
});

test('a lost quorum is first reported as unclear, and then as lost until the manager has collected again', () => {
  const before = [committed({ a: 1, b: 1, c: 1 }, 1), committed({ a: 2, b: 2, c: 2 }, 2)];
  const after = [3, 4, 5, 6].map((collections) => ({
    ...committed({ a: 2, b: 2, c: 2 }, collections),
    banners: onlyA,
  }));
  expect(
    evaluateAll(...before, ...after, committed({ a: 2, b: 2, c: 2 }, 6), committed({ a: 3, b: 3, c: 3 }, 7)),
  ).toEqual([
    ...[[], [], ['quorum_unclear'], ['quorum_unclear'], ['quorum_unclear'], ['no_quorum']],
    ...[['no_quorum'], []],
  ]);
});

test('without a manager no data is current, and its age increases', () => {
  const tracker = new FreshnessTracker(60_000);
  tracker.evaluate({ ...healthy, nowMs: 1000 });
  const { reasons, freshAtMs } = tracker.evaluate({ ...healthy, nowMs: 9000, pages: [] });
  expect([...reasons]).toEqual(['no_manager']);
  expect(freshAtMs).toBe(1000);
});

test('the selection between two serving managers does not alternate', () => {
  const tracker = new FreshnessTracker(60_000);
  const selected = [...Array(12).keys()].map((i) => {
    const stale = page({ collections: 50 });
    const live = page({ manager: 'y', activeManager: 'y', collections: i });
    return tracker.evaluate({ ...healthy, nowMs: i * 5000, pages: [stale, live] }).selected;
  });
  expect(selected).toEqual(['x', ...Array.from({ length: 11 }, () => 'y')]);
});

test('a manager that was silent for a while is used again when it responds', () => {
  const tracker = new FreshnessTracker(60_000);
  const both = [page({ collections: 1 }), page({ manager: 'y', activeManager: 'y', collections: 7 })];
  tracker.evaluate({ ...healthy, nowMs: 0, pages: [both[1] as CyclePage] });
  expect(tracker.evaluate({ ...healthy, nowMs: 5000, pages: [] }).selected).toBeUndefined();
  expect(tracker.evaluate({ ...healthy, nowMs: 10_000, pages: both }).selected).toBe('y');
});

test('a frozen manager stays so across a restart of rackwatch, until it collects again', () => {
  const memory = createMemory();
  const afterStart = (...counts: readonly number[]) => {
    const tracker = new FreshnessTracker(60_000, memory);
    return counts.map((count, i) => [
      ...tracker.evaluate({ ...healthy, nowMs: i * 200_000, ...collected(count) }).reasons,
    ]);
  };
  expect(afterStart(3, 3)).toEqual([[], ['frozen']]);
  expect(afterStart(3)).toEqual([['frozen']]);
  expect(afterStart(4)).toEqual([[]]);
  expect(afterStart(4)).toEqual([[]]);
});
