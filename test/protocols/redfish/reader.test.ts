import { expect, test } from 'vitest';
import { describeError } from '../../../src/engine/errors.ts';
import { RedfishReader } from '../../../src/protocols/redfish/reader.ts';
import type { Resource } from '../../../src/protocols/redfish/resource.ts';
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

const NEXT = `${COLLECTION}?$skip=2`;
const membersOf = (...ids: number[]) => ({ Members: ids.map((Id) => ({ '@odata.id': `${COLLECTION}/${Id}`, Id })) });
const incomplete = `GET ${NEXT}: the collection is incomplete, because this page is missing or too short`;

test.each<[what: string, link: string, count: number | undefined, second: Resource | Error | undefined, unknown[]]>([
  ['has a host', `https://bmc.example.net:443${NEXT}`, 3, membersOf(3), [3]],
  ['is missing', NEXT, 3, undefined, [2, incomplete]],
  ['is missing, without a count', NEXT, undefined, undefined, [2, incomplete]],
  ['is missing, but the count is reached', NEXT, 2, undefined, [2]],
  ['is empty', NEXT, 3, membersOf(), [2, incomplete]],
  ['repeats the first', NEXT, 3, { ...membersOf(1, 2), 'Members@odata.nextLink': NEXT }, [2, incomplete]],
  ['fails', NEXT, 3, new Error('HTTP 500'), [2, 'HTTP 500']],
])('a collection is complete or has an error if its next page %s', async (_what, link, count, second, expected) => {
  const get = async (path: string) => {
    if (path === COLLECTION) return { ...membersOf(1, 2), 'Members@odata.count': count, '@odata.nextLink': link };
    if (second instanceof Error) throw second;
    return path === NEXT ? second : undefined;
  };
  const errors: string[] = [];
  const report = (_path: string, error: unknown) => void errors.push(describeError(error));
  const members = await new RedfishReader({ get }, 60_000).readCollection(COLLECTION, signal, report);
  expect([members.length, ...errors]).toEqual(expected);
});
