import { expect, test } from 'vitest';
import { describeError } from '../../../src/engine/errors.ts';
import { RedfishReader } from '../../../src/protocols/redfish/reader.ts';
import { generousTimeout } from '../../support/eventually.ts';

const signal = generousTimeout();
const COLLECTION = '/Sensors';

/** Reads a collection with these pages, whose members have the given numbers. The last page links to `last`. */
async function read(pages: readonly (readonly number[])[], last?: number): Promise<readonly (number | string)[]> {
  const pathOf = (page: number) => (page === 0 ? COLLECTION : `${COLLECTION}?$skip=${page}`);
  const tree = new Map(
    pages.map((numbers, page) => {
      const next = page + 1 < pages.length ? page + 1 : last;
      const Members = numbers.map((Id) => ({ '@odata.id': `${COLLECTION}/${Id}`, Id }));
      return [pathOf(page), { Members, ...(next === undefined ? {} : { 'Members@odata.nextLink': pathOf(next) }) }];
    }),
  );
  const errors: string[] = [];
  const reader = new RedfishReader({ get: async (path: string) => tree.get(path) }, 60_000);
  const members = await reader.readCollection(COLLECTION, signal, (path, error) => {
    errors.push(`${path}: ${describeError(error)}`);
  });
  return [members.length, ...errors];
}

const count = (from: number, length: number) => Array.from({ length }, (_, index) => from + index);

test('reports a collection that exceeds the limits', async () => {
  const tooLong = (members: number) =>
    `${COLLECTION}: the collection is too long: only its first ${members} resources are read`;
  expect(await read([count(0, 512)])).toEqual([512]);
  expect(await read([count(0, 513)])).toEqual([512, tooLong(512)]);
  expect(await read([count(0, 512), [512]])).toEqual([512, tooLong(512)]);
  expect(await read(count(0, 32).map((page) => [page]))).toEqual([32]);
  expect(await read(count(0, 33).map((page) => [page]))).toEqual([32, tooLong(32)]);
});

test('reads a collection whose last page is empty or links to itself', async () => {
  expect(await read([count(0, 512), []])).toEqual([512]);
  expect(await read([[1, 2], [3]], 1)).toEqual([3]);
});
