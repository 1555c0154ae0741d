import { appendFileSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { expect, test, vi } from 'vitest';
import { Journals } from '../../src/archive/journals.ts';
import { type SeriesId, ValueFiles } from '../../src/archive/values.ts';
import { archiveLimits, KEPT_MS } from '../../src/archive/week-folders.ts';
import { DAY_MS, HOUR_MS } from '../../src/engine/units.ts';
import { seed } from '../support/seed.ts';
import { temporaryFile } from '../support/temporary.ts';

const MONDAY = Date.UTC(2026, 11, 21);
const WEEK_MS = 7 * DAY_MS;

function open(limits: Partial<typeof archiveLimits> = {}) {
  const [stateFile, warn] = [temporaryFile('state'), vi.fn()];
  const journals = new Journals(stateFile, warn, { ...archiveLimits, ...limits });
  const journal = journals.lasting;
  const add = (n: number, atMs = MONDAY, text = 'ü]\n["') => journal.append('a', atMs, () => [{ n, text }]);
  const numbers = (atMs = MONDAY) => journal.read<{ n: number }>('a', atMs).map(({ n }) => n);
  return {
    add,
    journal,
    journals,
    numbers,
    warn,
    folder: `${stateFile}.archive`,
    file: `${stateFile}.archive/2026-12-21/a.v1.jsonl`,
  };
}

test('a file that is cut at any byte keeps its whole records, and is only appended to', () => {
  const { add, file, numbers } = open();
  for (const n of [1, 2]) add(n);
  const bytes = readFileSync(file);
  for (let length = 0; length < bytes.length; length++) {
    writeFileSync(file, bytes.subarray(0, length));
    add(3);
    expect(numbers()).toEqual([...[1, 2].filter((n) => length >= (n * bytes.length) / 2 - 1), 3]);
    expect(readFileSync(file).subarray(0, length)).toEqual(bytes.subarray(0, length));
    add(4);
  }
});

test('a changed byte costs the records beside it, and changes none', async () => {
  const { add, file, journal } = open();
  for (let n = 0; n < 10; n++) add(n);
  const [bytes, written] = [readFileSync(file), journal.read('a', MONDAY)];
  await fc.assert(
    fc.property(fc.nat(bytes.length - 1), fc.nat(255), (index, byte) => {
      writeFileSync(file, bytes.with(index, byte));
      const read = journal.read('a', MONDAY);
      expect(written).toEqual(expect.arrayContaining(read));
      expect(read.length).toBeGreaterThanOrEqual(8);
    }),
    { seed },
  );
});

test.each<[string, (text: string) => string]>([
  ['a byte order mark and CRLF', (text) => `\ufeff${text.replaceAll('\n', '\r\n\r\n')}`],
  ['the zeros of a power failure', (text) => text.replace('\n', `\n${'\0'.repeat(4096)}`)],
])('a file with %s is read whole', (_, change) => {
  const { add, file, numbers, warn } = open();
  for (const n of [1, 2]) add(n);
  writeFileSync(file, change(readFileSync(file, 'utf8')));
  expect([numbers(), warn.mock.calls]).toEqual([[1, 2], []]);
});

test('a full file takes no more, and a larger one is not read', () => {
  const { add, file, numbers, warn } = open({ bytesOfFile: 100 });
  for (const n of [1, 2, 3]) add(n);
  expect(numbers()).toEqual([1, 2]);
  appendFileSync(file, ' '.repeat(100));
  expect(numbers()).toEqual([]);
  expect(warn.mock.calls).toEqual([
    [file, 'it has reached its size limit'],
    [file, 'it exceeds its size limit'],
  ]);
});

test('keeps 13 months, even if the clock was wrong by years, and leaves other files alone', () => {
  const { add, folder, numbers } = open();
  add(0);
  writeFileSync(join(folder, 'events.v1.json'), '{}');
  for (let week = 1; week <= 70; week++) add(week, MONDAY + week * WEEK_MS);
  const nowMs = MONDAY + 70 * WEEK_MS;
  for (const atMs of [0, nowMs + 3650 * DAY_MS]) add(-1, atMs);
  expect([numbers(nowMs - KEPT_MS), numbers(nowMs - KEPT_MS - 2 * WEEK_MS)]).toEqual([[13], []]);
  expect(readdirSync(folder)).toContain('events.v1.json');
});

test('the oldest weeks make room at the size limit', () => {
  const { add, journal } = open({ bytes: 3500 });
  for (let week = 0; week < 6; week++) add(week, MONDAY + week * WEEK_MS, 'x'.repeat(1000));
  expect(journal.weeks()).toEqual([3, 4, 5].map((week) => MONDAY + week * WEEK_MS));
});

test('values return with four digits and in their own series, while series come and go', async () => {
  const value = fc.oneof(fc.integer({ min: -50, max: 50 }), fc.double({ min: 1e-6, max: 1e16, noNaN: true }));
  const hour = fc.array(fc.option(value, { nil: undefined, freq: 8 }), { minLength: 12, maxLength: 12 });
  await fc.assert(
    fc.property(fc.array(hour, { minLength: 1, maxLength: 8 }), (hours) => {
      const files = new ValueFiles(open().journals);
      const ids = Array.from({ length: 12 }, (_, index): SeriesId => ['volumeUsed', `p/"${index}`]);
      const grid = { fromMs: MONDAY - 2 * HOUR_MS, stepMs: HOUR_MS, steps: hours.length };
      for (const [step, values] of hours.entries()) {
        const fromMs = grid.fromMs + step * HOUR_MS;
        files.append(
          { fromMs, toMs: fromMs + HOUR_MS },
          values.flatMap((one, index) =>
            one === undefined ? [] : [[ids[index] as SeriesId, { value: one }] as const],
          ),
        );
      }
      const traces = files.read(ids, grid).map((means) => means?.toTrace().values);
      for (const [step, values] of hours.entries())
        expect(values.map((one, index) => (traces[index]?.[step] ?? Number.NaN) / (one || 1))).toEqual(
          values.map((one) => (one === undefined ? Number.NaN : expect.closeTo(one === 0 ? 0 : 1, 4))),
        );
    }),
    { seed, numRuns: 30 },
  );
});

test('records wait for the disk up to a limit, and are read meanwhile', () => {
  const { add, file, folder, journal, numbers, warn } = open({ pendingBytes: 100 });
  writeFileSync(folder, '');
  for (const n of [1, 2, 3]) expect(() => add(n)).toThrow('ENOTDIR');
  expect(warn.mock.calls).toEqual([[file, 'too many records wait for the disk']]);
  expect([journal.weeks(), numbers()]).toEqual([[MONDAY], [1, 2]]);
  rmSync(folder);
  add(4);
  expect(numbers()).toEqual([1, 2, 4]);
});
