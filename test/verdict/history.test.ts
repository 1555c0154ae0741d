import { expect, test } from 'vitest';
import type { DatedFinding, VerdictState } from '../../src/checks/finding.ts';
import { VerdictHistory } from '../../src/verdict/history.ts';
import type { Verdict } from '../../src/verdict/verdict.ts';

const finding = (key: string, sinceMs: number): DatedFinding => ({
  check: 'CephOsdDown',
  thing: key,
  name: key,
  part: 'storage',
  state: 'degraded',
  key,
  text: `${key} is down`,
  sinceMs,
});

const verdict = (state: VerdictState, ...findings: readonly DatedFinding[]): Verdict => ({
  ...{ isMaintenance: false, headline: '', incidents: [], layers: [], verified: [], notVerified: [] },
  state,
  sentence: '',
  sinceMs: 0,
  parts: [{ part: 'storage', state, isMaintenance: false, sentence: '', sinceMs: 0, findings }],
  unwatched: [],
});

test('lists started and ended faults, the newest first', () => {
  const history = new VerdictHistory();
  history.add(verdict('degraded', finding('osd.1', 10)), 10);
  history.add(verdict('degraded', finding('osd.1', 10), finding('osd.2', 20)), 20);
  history.add(verdict('degraded', finding('osd.2', 20)), 30);
  expect(history.changes.map(({ atMs, finding: { key }, isOver }) => [atMs, key, isOver])).toEqual([
    [30, 'osd.1', true],
    [20, 'osd.2', false],
    [10, 'osd.1', false],
  ]);
});

test('keeps periods with one state, and a limited number of changes', () => {
  const history = new VerdictHistory();
  for (let at = 0; at < 1000; at++) history.add(at % 2 ? verdict('ok') : verdict('degraded', finding('osd.1', at)), at);
  expect(history.of('storage')).toHaveLength(500);
  expect(history.changes).toHaveLength(100);
  expect(history.changes[0]).toMatchObject({ atMs: 999, isOver: true });
});

test('the state between two faults of a part without its own source is unknown', () => {
  const history = new VerdictHistory();
  const unwatched: Verdict = { ...verdict('ok'), parts: [], unwatched: ['storage', 'routing'] };
  history.add(verdict('degraded', finding('osd.1', 10)), 10);
  history.add(unwatched, 20);
  history.add(verdict('degraded', finding('osd.1', 30)), 30);
  expect(history.of('storage')).toEqual([
    { state: 'degraded', fromMs: 10 },
    { state: 'unknown', fromMs: 20 },
    { state: 'degraded', fromMs: 30 },
  ]);
  expect(history.of('routing')).toEqual([]);
});
