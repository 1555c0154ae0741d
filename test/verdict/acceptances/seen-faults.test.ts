import { spawnSync } from 'node:child_process';
import { readFileSync, statSync, writeFileSync } from 'node:fs';
import pino from 'pino';
import { expect, test } from 'vitest';
import type { WatchedTarget } from '../../../src/checks/framework/check.ts';
import { readSeenFaults, SeenFaults } from '../../../src/verdict/silences/acceptances/seen-faults.ts';
import { findingAbout } from '../../checks/findings.ts';
import { temporaryFile } from '../../support/temporary.ts';

const [MINUTE_MS, HOUR_MS] = [60_000, 3_600_000];

function serve(file = temporaryFile('state.json')) {
  const seen = new SeenFaults(pino({ level: 'silent' }));
  const update = (nowMs: number, things: readonly string[], lacksRecentRead = false) => {
    const findings = things.map((thing) => findingAbout('Hot', thing, { state: 'broken' }));
    seen.update(file, { findings, nowMs, targets: [{ lacksRecentRead } as WatchedTarget] }, ['box']);
    return readSeenFaults(file, nowMs);
  };
  return { file, seen, update };
}

test('lists a fault until a day after its end, also across a restart', () => {
  const first = serve();
  first.update(0, ['a', 'b']);
  first.update(HOUR_MS, ['b']);
  first.seen.close();
  const { update } = serve(first.file);
  const ends = (nowMs: number) => update(nowMs, ['b'])?.faults.map(({ endedMs, thing }) => [thing, endedMs]);
  expect(ends(24 * HOUR_MS)).toEqual([
    ['b', undefined],
    ['a', HOUR_MS],
  ]);
  expect(ends(25 * HOUR_MS)).toEqual([['b', undefined]]);
});

test('writes on a change, and as a heartbeat', () => {
  const { update } = serve();
  const times = [update(0, []), update(1, []), update(2, ['a']), update(3, ['a']), update(6 * MINUTE_MS, ['a'])];
  expect(times.map((content) => content?.atMs)).toEqual([0, 0, 2, 2, 6 * MINUTE_MS]);
});

test('is incomplete while a target is unread, and beyond 10,000 faults', () => {
  const { file, update } = serve();
  expect(update(0, [], true)?.completeSources).toEqual([]);
  expect(update(0, [])?.completeSources).toEqual(['box']);
  const many = update(
    0,
    Array.from({ length: 12_000 }, (_, index) => `instance.default.www${index}`),
  );
  expect([many?.completeSources, many?.faults.length]).toEqual([[], 10_000]);
  expect(statSync(`${file}.seen`).size).toBeLessThan(2_000_000);
});

test('a process is not running after its stop, after kill -9, or without a heartbeat', () => {
  const { file, seen, update } = serve();
  const written = update(0, ['a']);
  const isRunning = (nowMs: number, change: object) => {
    writeFileSync(`${file}.seen`, JSON.stringify({ ...written, process: { ...written?.process, ...change } }));
    return readSeenFaults(file, nowMs)?.process !== undefined;
  };
  const { pid } = spawnSync('true');
  expect([isRunning(0, {}), isRunning(HOUR_MS, {}), isRunning(0, { pid })]).toEqual([true, false, false]);
  const inContainer = { pid, namespace: 'other' };
  expect([isRunning(0, inContainer), isRunning(HOUR_MS, inContainer)]).toEqual([true, false]);
  seen.close();
  expect(readSeenFaults(file, 0)).toMatchObject({ completeSources: [], faults: [{ thing: 'a', endedMs: 0 }] });
  expect(readSeenFaults(file, 0)?.process).toBeUndefined();
});

test('a second process that stops before its first read leaves the file alone', () => {
  const { file, update } = serve();
  update(0, ['a']);
  const text = readFileSync(`${file}.seen`, 'utf8');
  serve(file).seen.close();
  expect(readFileSync(`${file}.seen`, 'utf8')).toBe(text);
});
