import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { decodeAnswer, encodeCommand, parseAnswer } from '../../../../src/protocols/ceph/admin-socket/frame.ts';

const answer = Buffer.from('000000077b2261223a317d', 'hex');

test('a command is encoded as JSON and NUL', () => {
  expect(encodeCommand('perf dump').toString('latin1')).toBe('{"prefix":"perf dump","format":"json"}\0');
});

test('a response is returned when its last byte has arrived', () => {
  for (let end = 0; end < answer.length; end++) expect(decodeAnswer(answer.subarray(0, end))).toBeUndefined();
  expect(decodeAnswer(answer)).toBe('{"a":1}');
  expect(decodeAnswer(Buffer.concat([answer, Buffer.from('more')]))).toBe('{"a":1}');
  expect(decodeAnswer(Buffer.alloc(4))).toBe('');
});

test('rejects an impossible length', () => {
  expect(() => decodeAnswer(Buffer.from('7fffffff', 'hex'))).toThrow(expect.objectContaining({ code: 'too_large' }));
});

test('random bytes result in a complete or incomplete response, or a SourceError', async () => {
  await fc.assert(
    fc.property(fc.uint8Array({ maxLength: 64 }), (bytes) => {
      try {
        const text = decodeAnswer(Buffer.from(bytes));
        if (text !== undefined) parseAnswer(text);
      } catch (error) {
        expect(['too_large', 'protocol', 'unsupported']).toContain((error as { code?: string }).code);
      }
    }),
  );
});

test.each([
  ['ERROR: (22) Invalid argument\nunknown command prefix counter dump', 'unsupported'],
  ['', 'unsupported'],
  ['{"osd":', 'protocol'],
])('%j is an error', (text, code) => {
  expect(() => parseAnswer(text)).toThrow(expect.objectContaining({ code }));
});
