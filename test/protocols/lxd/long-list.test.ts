import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { parseLongList } from '../../../src/protocols/lxd/long-list.ts';

const head = { type: 'sync', status: 'Success', status_code: 200, operation: '', error_code: 0, error: '' };
const read = (text: string) => parseLongList(Buffer.from(text));

test('a list in many chunks is the same as with JSON.parse', async () => {
  const metadata = Array.from({ length: 20_000 }, (_, id) => ({
    id,
    name: `"[{,\\ö€${id}`,
    nested: [{ a: [id, null] }, 'x'.repeat(40)],
  }));
  const envelope = { ...head, metadata };
  expect(await read(`${JSON.stringify(envelope)}\n`)).toEqual(envelope);
});

test('any list with any following data is the same as with JSON.parse', async () => {
  await fc.assert(
    fc.property(fc.array(fc.jsonValue()), fc.jsonValue(), async (metadata, after) => {
      const text = JSON.stringify({ ...head, metadata, after });
      expect(await read(text)).toEqual(JSON.parse(text));
    }),
  );
});

test.each([
  ['no list', '{"type":"sync","metadata":{"a":1}}'],
  ['a list without an end', '{"type":"sync","metadata":[{"a":1},{"b":2}'],
  ['a list with an error', '{"type":"sync","metadata":[{"a":1}{"b":2}]}'],
  ['a frame with an error', '{"type":"sync","metadata":[{"a":1}]'],
  ['the wrong bracket', '{"type":"sync","metadata":[{"a":1}}}'],
  ['nothing', ''],
])('leaves %s to JSON.parse', async (_what, text) => {
  expect(await read(text)).toBeUndefined();
});
