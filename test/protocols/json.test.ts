import { expect, test } from 'vitest';
import { parseAnswer } from '../../src/protocols/ceph/admin-socket/frame.ts';
import { parseJson } from '../../src/protocols/json.ts';
import { parseLongList } from '../../src/protocols/lxd/long-list.ts';
import { JsonFramer } from '../../src/protocols/ovsdb/framing.ts';

const nested = (depth: number): string => '['.repeat(depth) + ']'.repeat(depth);
const tooLarge = expect.objectContaining({ code: 'too_large' });

test('rejects excessive nesting, deep or wide', () => {
  expect(() => parseJson(nested(1_000_000))).toThrow(tooLarge);
  expect(() => parseJson(`[${'{},'.repeat(200_000)}1]`)).toThrow(tooLarge);
});

test('rejects a flat list with millions of values', () => {
  expect(() => parseJson(`[${'0,'.repeat(2_000_001)}0]`)).toThrow(tooLarge);
});

test('brackets and commas in a string do not count', () => {
  const value = { description: `\\"${'[{,'.repeat(1_000_000)}` };
  expect(parseJson(JSON.stringify(value))).toEqual(value);
});

test.each([
  ['items', '{},'.repeat(200_000), /more than 100000 items/],
  ['objects in all items together', `[${'{},'.repeat(1000)}0],`.repeat(1001), /more than 1000000 lists and objects/],
  ['values in one item', `[${'0,'.repeat(3_000_001)}0],`, /more than 3000000 values/],
])('refuses a list of LXD with too many %s', async (_what, items, message) => {
  await expect(parseLongList(Buffer.from(`{"type":"sync","metadata":[${items}0]}`))).rejects.toThrow(message);
});

test('refuses a message of OVSDB or an answer of a Ceph daemon with too many objects', () => {
  const text = `{"result":[${'{},'.repeat(1_000_001)}0]}`;
  const framer = new JsonFramer(10_000_000);
  framer.push(Buffer.from(text.slice(0, 100)));
  expect(() => framer.push(Buffer.from(text.slice(100)))).toThrow(tooLarge);
  expect(() => parseAnswer(text)).toThrow(tooLarge);
});

test('reads a long normal response', () => {
  const rows = Array.from({ length: 50_000 }, (_, index) => ({ index, text: 'some text' }));
  expect(parseJson(JSON.stringify(rows))).toEqual(rows);
});

test('stops early if a list of LXD or a message of OVSDB has excessive nesting', async () => {
  const text = `{"type":"sync","metadata":[${nested(1_000_000)}]}`;
  expect(await parseLongList(Buffer.from(text))).toBeUndefined();
  const framer = new JsonFramer(10_000_000);
  framer.push(Buffer.from('{"result":'));
  expect(() => framer.push(Buffer.from(nested(1_000_000)))).toThrow(/nested levels/);
});
