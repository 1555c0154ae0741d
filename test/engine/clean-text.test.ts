import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { cleanText, cleanTexts } from '../../src/engine/clean-text.ts';

test.each([
  ['PWS-741P\nRev 1.0\u001b[31m', 'PWS-741P Rev 1.0 [31m'],
  ['half \ud83d of a pair', 'half   of a pair'],
  ['a\u202eb\u009bc', 'a b c'],
  ['Lüfter 风扇 👩‍💻', 'Lüfter 风扇 👩‍💻'],
])('%j becomes %j', (text, expected) => {
  expect(cleanText(text)).toBe(expected);
});

test('any text can be a part of a URL, and has no control character', async () => {
  const codeUnit = fc.integer({ min: 0, max: 0xffff }).map((code) => String.fromCharCode(code));
  await fc.assert(
    fc.property(fc.string({ unit: codeUnit, size: 'large' }), (text) => {
      expect(decodeURIComponent(encodeURIComponent(cleanText(text)))).not.toMatch(/\p{Cc}/u);
    }),
  );
});

test('facts are cleaned at any depth, and keep all that is clean', () => {
  const clean = { names: new Set(['a']), value: Number.NaN, request: () => undefined };
  const facts = { clean, pools: [{ name: 'a\nb' }], byName: new Map([['a\tb', ['c\rd']]]) };
  const result = cleanTexts(facts);
  expect(result).toEqual({ clean, pools: [{ name: 'a b' }], byName: new Map([['a b', ['c d']]]) });
  expect(result.clean).toBe(clean);
  expect(cleanTexts(result)).toBe(result);
});
