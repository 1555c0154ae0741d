import { expect, test } from 'vitest';
import { SourceError } from '../../src/engine/errors.ts';
import { type AnyInsight, defineFacts, factsView } from '../../src/engine/insight.ts';
import { gauge } from '../../src/engine/metric.ts';
import type { TargetView } from '../../src/engine/target.ts';
import { expose } from '../../src/engine/text/exposition.ts';
import { runInsight } from '../../src/insights/run-insight.ts';

interface PoolFacts {
  readonly pools: readonly string[];
  readonly sizeBytes: number;
}

const poolFacts = defineFacts<PoolFacts>('disks');
const pools = gauge('rackwatch_pools', { help: 'Pools.', labels: ['target'] });

function viewOf(target: string, facts: object | undefined, more: Partial<TargetView> = {}): TargetView {
  const taken = { takenAt: 0, durationSeconds: 0, outcomes: [], texts: [] };
  const base = { source: 'disks', target, up: true, ageSeconds: 1, maxAgeMs: 180_000, errorCounts: new Map(), ...more };
  const snapshot = { source: base.source, target, ...taken, facts: facts ?? {} };
  return facts ? { ...base, snapshot, lastCycle: snapshot } : base;
}

const counting: AnyInsight = {
  name: 'counting',
  help: 'Counts.',
  metrics: [pools],
  derive({ facts, emit }) {
    for (const { target, facts: known } of facts.of(poolFacts)) {
      if (known.pools) emit(pools, { target }, known.pools.length);
    }
  },
};

test('an insight gets the facts of a source with their age and the state of the target', () => {
  const facts = factsView([
    viewOf('a', { pools: ['x'], sizeBytes: 5 }),
    viewOf('b', { sizeBytes: 7 }, { up: false, ageSeconds: 90 }),
    viewOf('c', undefined),
    viewOf('d', { pools: [] }, { source: 'other' }),
  ]);
  expect(facts.of(poolFacts)).toEqual([
    { source: 'disks', target: 'a', up: true, ageSeconds: 1, facts: { pools: ['x'], sizeBytes: 5 } },
    { source: 'disks', target: 'b', up: false, ageSeconds: 90, facts: { sizeBytes: 7 } },
  ]);
});

test('a missing source has an empty list', () => {
  expect(factsView([]).of(poolFacts)).toEqual([]);
  expect(factsView([]).reachability(poolFacts)).toEqual([]);
});

test('an insight gets the state of all targets, also without facts', () => {
  const failed = { source: 'disks', target: 'b', takenAt: 0, durationSeconds: 0, outcomes: [], texts: [], facts: {} };
  const views = [
    viewOf('a', { pools: ['x'] }),
    viewOf('b', undefined, { up: false, lastCycle: failed }),
    viewOf('never tried', undefined, { up: false }),
    viewOf('d', { pools: [] }, { source: 'other' }),
  ];
  expect(factsView(views).reachability(poolFacts)).toEqual([
    { target: 'a', up: true },
    { target: 'b', up: false },
  ]);
});

test('an insight turns facts into samples', () => {
  const facts = factsView([viewOf('a', { pools: ['x', 'y'] }), viewOf('b', { sizeBytes: 1 })]);
  const { text, ...outcome } = runInsight(counting, { facts, nowMs: 0, config: {} });
  expect(Buffer.concat(expose(text ? [text] : [])).toString()).toBe(
    '# HELP rackwatch_pools Pools.\n# TYPE rackwatch_pools gauge\nrackwatch_pools{target="a"} 2\n',
  );
  expect(outcome).toMatchObject({ insight: 'counting', duplicates: 0 });
  expect(outcome).not.toHaveProperty('failure');
});

test('an insight that throws has no samples but a reason', () => {
  const failing: AnyInsight = {
    ...counting,
    derive({ emit }) {
      emit(pools, { target: 'half' }, 1);
      throw new SourceError('protocol', 'no such member');
    },
  };
  const { text, ...outcome } = runInsight(failing, { facts: factsView([]), nowMs: 0, config: {} });
  expect(text).toBeUndefined();
  expect(outcome.failure).toEqual({ code: 'protocol', message: 'no such member' });
});

test('facts of one type can come from either of two sources', () => {
  const storageFacts = defineFacts<{ readonly pools: readonly string[] }>('disks', 'tapes');
  const ofTapes = factsView([viewOf('a', { pools: ['x'] }, { source: 'tapes' })]);
  expect(ofTapes.of(storageFacts)).toMatchObject([{ source: 'tapes', target: 'a', facts: { pools: ['x'] } }]);
  expect(ofTapes.reachability(storageFacts)).toEqual([{ target: 'a', up: true }]);
  expect(ofTapes.reachability(poolFacts)).toEqual([]);
  expect(ofTapes.of(poolFacts)).toEqual([]);
});
