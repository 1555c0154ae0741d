import { expect, test } from 'vitest';
import type { Ask } from '../../../src/protocols/ipmi/sdr-repository.ts';
import { SelReader } from '../../../src/protocols/ipmi/sel-reader.ts';
import { SequenceWindow } from '../../../src/protocols/ipmi/sequence-window.ts';
import { CompletionError } from '../../../src/protocols/ipmi/status.ts';

const [MEMORY, ACPI] = [0x0c, 0x22];

/** A log whose entries have the given ids, in the format of IPMI 2.0 §31.2, §31.5 and §32.1. */
function createLog(ids: readonly number[], type = MEMORY) {
  const log = {
    entries: ids.map((id) => ({ id, type })),
    unreadable: new Set<number>(),
    /** Ids of entries whose next id is 0. */
    withoutNext: new Set<number>(),
    ...{ freeBytes: 4096, addedAt: 1, erasedAt: 0, requests: 0 },
    add(entryType: number, ...newIds: number[]) {
      log.entries.push(...newIds.map((id) => ({ id, type: entryType })));
      log.addedAt++;
    },
    /** Reads several times, and returns the last result. */
    async read(times = 1) {
      for (let count = 1; count < times; count++) await reader.read(ask);
      const { counts, overwrites } = await reader.read(ask);
      return { memory: counts?.get('memory') ?? 0, overwrites };
    },
  };
  const reader = new SelReader();
  const ask: Ask = async ({ command, data = [] }) => {
    const response = Buffer.alloc(18);
    if (command === 0x40) {
      response.writeUInt16LE(log.entries.length, 1);
      response.writeUInt16LE(log.freeBytes, 3);
      response.writeUInt32LE(log.addedAt, 5);
      response.writeUInt32LE(log.erasedAt, 9);
      return response;
    }
    log.requests++;
    const wanted = Buffer.from(data).readUInt16LE(2);
    const index =
      wanted === 0xffff ? log.entries.length - 1 : log.entries.findIndex(({ id }) => wanted === 0 || id === wanted);
    const entry = log.entries[index];
    if (!entry || log.unreadable.has(entry.id)) throw new CompletionError('Get SEL Entry', 0xcb);
    response.writeUInt16LE(log.withoutNext.has(entry.id) ? 0 : (log.entries[index + 1]?.id ?? 0xffff), 0);
    response.writeUInt16LE(entry.id, 2);
    response.set([2], 4);
    response.set([entry.type, 1, 0x6f, 0], 12);
    return response;
  };
  return log;
}

const range = (from: number, count: number) => Array.from({ length: count }, (_, index) => from + index);

test.each([
  [20, 2],
  [300, 2],
  [5000, 1],
])('continues after an unreadable entry if ids are %i apart, and counts %i of 2 later ones', async (step, counted) => {
  const log = createLog([4], ACPI);
  await log.read();
  log.add(MEMORY, 4 + step, 4 + 2 * step, 4 + 3 * step);
  log.unreadable.add(4 + step);
  expect((await log.read(12)).memory).toBe(counted);
  expect(log.requests).toBeLessThan(600);
  const { requests } = log;
  await log.read(5);
  expect(log.requests).toBe(requests);
});

test('stops asking for old entries that are unreadable', async () => {
  const log = createLog(range(1, 100).map((id) => 600 * id));
  log.unreadable.add(1200);
  await log.read(20);
  const { requests } = log;
  await log.read(5);
  expect(log.requests).toBe(requests);
});

test('a ring that updates the time of its last erasure counts no entry twice', async () => {
  const log = createLog(range(567, 128));
  Object.assign(log, { freeBytes: 0, erasedAt: 1 });
  expect(await log.read(2)).toEqual({ memory: 0, overwrites: true });
  for (const [id, type] of [
    [695, ACPI],
    [696, MEMORY],
  ] as const) {
    log.entries.shift();
    log.add(type, id);
    log.erasedAt = log.addedAt;
    await log.read();
  }
  expect((await log.read(3)).memory).toBe(1);
});

test('a full log that takes no more entries is no ring', async () => {
  const log = Object.assign(createLog(range(1, 8)), { freeBytes: 0 });
  expect((await log.read(3)).overwrites).toBeUndefined();
});

test.each([
  ['the first', 10, 0],
  ['a middle', 10, 5],
  ['the last', 10, 9],
  ['the last of many', 200, 199],
])('after %s entry is deleted, only new ones count', async (_name, count, index) => {
  const log = createLog(range(1, count));
  const { memory } = await log.read(3);
  log.entries.splice(index, 1);
  log.erasedAt = 7;
  expect((await log.read(3)).memory).toBe(memory);
  log.add(MEMORY, 300);
  expect((await log.read()).memory).toBe(memory + 1);
});

test.each([2, 3])('a next id of 0 in entry %i of 3 neither repeats nor ends the log', async (id) => {
  const log = createLog([1, 2, 3]);
  log.withoutNext.add(id);
  expect((await log.read(2)).memory).toBe(3);
  log.add(MEMORY, 4);
  expect((await log.read(2)).memory).toBe(4);
});

test('a session accepts a response after many lost ones, and no old one', () => {
  const window = new SequenceWindow();
  expect([1, 200, 201, 1, 200].map((sequence) => window.accept(sequence))).toEqual([true, true, true, false, false]);
});
