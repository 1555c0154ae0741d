import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { JsonFramer } from '../../../src/protocols/ovsdb/framing.ts';

const texts = [
  '{"id":null,"method":"update3","params":["d","x",{"T":{}}]}',
  '{"id":0,"result":["}{[]","\\"\\\\{"],"error":null}',
  '\n {"id":"echo","method":"echo","params":[]}',
  '\t{"name":"Zürich, 東京, 🐑}"}',
];
const stream = Buffer.from(texts.join(''));
const values = [
  { id: null, method: 'update3', params: ['d', 'x', { T: {} }] },
  { id: 0, result: ['}{[]', '"\\{'], error: null },
  { id: 'echo', method: 'echo', params: [] },
  { name: 'Zürich, 東京, 🐑}' },
];

const createFramer = () => new JsonFramer(10_000);
const pushAll = (chunks: readonly Buffer[]) => {
  const framer = createFramer();
  return chunks.flatMap((chunk) => framer.push(chunk));
};

test('reads back-to-back values in one chunk', () => {
  expect(pushAll([stream])).toEqual(values);
});

test('reads values byte by byte', () => {
  expect(pushAll([...stream].map((byte) => Buffer.from([byte])))).toEqual(values);
});

test('reads values split at every boundary', () => {
  for (let at = 0; at <= stream.length; at++) {
    expect(pushAll([stream.subarray(0, at), stream.subarray(at)])).toEqual(values);
  }
});

test('keeps no reference to a chunk, whose memory is reused', () => {
  const framer = createFramer();
  const memory = Buffer.alloc(7);
  const received = [];
  for (let at = 0; at < stream.length; at += memory.length) {
    const length = stream.copy(memory, 0, at);
    received.push(...framer.push(memory.subarray(0, length)));
  }
  expect(received).toEqual(values);
});

test('returns a value when it is complete', () => {
  const ends = texts.map((_, index) => Buffer.from(texts.slice(0, index + 1).join('')).length);
  for (let length = 0; length < stream.length; length++) {
    expect(pushAll([stream.subarray(0, length)]).length).toBe(ends.filter((end) => end <= length).length);
  }
});

test('rejects an oversized value before it is complete', () => {
  const framer = new JsonFramer(100);
  framer.push(Buffer.from('{"a":"'));
  framer.push(Buffer.alloc(94, 'x'));
  expect(() => framer.push(Buffer.from('x'))).toThrow(expect.objectContaining({ code: 'too_large' }));
});

const rows = (count: number, name: string) =>
  Object.fromEntries(Array.from({ length: count }, (_, index) => [`${name}-${index}`, { initial: { name: '},{"[' } }]));
const tables = { Few: rows(2, 'few'), Many: rows(20_000, 'many'), None: {}, Last: rows(9000, 'last') };
const chunksOf = (text: string, length = 65_536) =>
  Array.from({ length: Math.ceil(text.length / length) }, (_, index) =>
    Buffer.from(text.slice(index * length, (index + 1) * length)),
  );
interface Part {
  readonly more?: boolean;
  readonly result?: readonly [boolean, string, Record<string, object>];
  readonly params?: readonly [string, string, Record<string, object>];
}

test.each([
  ['response', { id: 7, result: [false, 'x', tables], error: null }],
  ['notification', { id: null, method: 'update3', params: ['m', 'x', tables] }],
])('returns the rows of a long %s in parts with their table', (_kind, message) => {
  const framer = new JsonFramer(10_000_000);
  const parts = chunksOf(JSON.stringify(message)).flatMap((chunk) => framer.push(chunk)) as Part[];
  expect(parts.length).toBeGreaterThan(3);
  expect(parts.map(({ more }) => more)).toEqual([...parts.slice(1).map(() => true), undefined]);
  const received: Record<string, object> = {};
  for (const part of parts) {
    const partTables = (part.result ?? part.params)?.[2] ?? {};
    expect(JSON.stringify(partTables).length).toBeLessThan(400_000);
    for (const [name, tableRows] of Object.entries(partTables)) received[name] = { ...received[name], ...tableRows };
    const [first, second] = part.result ?? part.params ?? [];
    expect([first, second]).toEqual(('result' in message ? message.result : message.params).slice(0, 2));
  }
  expect(received).toEqual(tables);
  expect(framer.push(Buffer.from('{"id":8}'))).toEqual([{ id: 8 }]);
});

test.each([
  ['with its id at the end', { result: [false, 'x', tables], error: null, id: 7 }],
  ['to another request than monitor', { id: 7, result: [{ rows: Object.values(tables.Many) }], error: null }],
])('returns a long response %s at once', (_kind, message) => {
  const framer = new JsonFramer(10_000_000);
  expect(chunksOf(JSON.stringify(message)).flatMap((chunk) => framer.push(chunk))).toEqual([message]);
});

test('the size limit applies to the sum of all parts of a long message', () => {
  const framer = new JsonFramer(900_000);
  const chunks = chunksOf(JSON.stringify({ id: 7, result: [false, 'x', tables] }));
  expect(() => chunks.flatMap((chunk) => framer.push(chunk))).toThrow(expect.objectContaining({ code: 'too_large' }));
});

test.each(['garbage', '}', '42', '"text"', '{}x'])('rejects %s between values', (text) => {
  expect(() => createFramer().push(Buffer.from(text))).toThrow(expect.objectContaining({ code: 'protocol' }));
});

test.each(['{]', '{"a":}', "{'a':1}", '[1,]'])('rejects %s, which is not JSON', (text) => {
  expect(() => createFramer().push(Buffer.from(text))).toThrow(expect.objectContaining({ code: 'protocol' }));
});

test('reads any objects in any chunks', async () => {
  await fc.assert(
    fc.property(
      fc.array(fc.object()),
      fc.iterator(fc.integer({ min: 1, max: 40 }), { minLength: Number.POSITIVE_INFINITY }),
      (objects, sizes) => {
        const bytes = Buffer.from(objects.map((object) => JSON.stringify(object)).join(''));
        const chunks: Buffer[] = [];
        for (let at = 0; at < bytes.length;) {
          const size = sizes.next().value as number;
          chunks.push(bytes.subarray(at, at + size));
          at += size;
        }
        const framer = new JsonFramer(1_000_000);
        const received = chunks.flatMap((chunk) => framer.push(chunk));
        expect(received.map((value) => JSON.stringify(value)).join('')).toBe(bytes.toString());
      },
    ),
    { numRuns: 200 },
  );
});

test('only throws SourceErrors for random bytes', async () => {
  await fc.assert(
    fc.property(fc.array(fc.uint8Array({ maxLength: 60 })), (chunks) => {
      const framer = new JsonFramer(100);
      try {
        for (const chunk of chunks) framer.push(Buffer.from(chunk));
      } catch (error) {
        expect(['protocol', 'too_large']).toContain((error as { code: string }).code);
      }
    }),
  );
});
