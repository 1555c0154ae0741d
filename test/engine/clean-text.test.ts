import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { cleanText, cleanTexts } from '../../src/engine/clean-text.ts';
import { gauge } from '../../src/engine/metric.ts';
import { expose } from '../../src/engine/text/exposition.ts';
import { SampleBuffer } from '../../src/engine/text/sample-buffer.ts';

test.each([
  ['PWS-741P\nRev 1.0\u001b[31m', 'PWS-741P Rev 1.0 [31m'],
  ['half \ud83d of a pair', 'half   of a pair'],
  ['a\u202eb\u009bc', 'a b c'],
  ['Lüfter 风扇 👩‍💻', 'Lüfter 风扇 👩‍💻'],
])('%j becomes %j', (text, expected) => {
  expect(cleanText(text)).toBe(expected);
});

test('very long names are shortened, stay different, and are the same in labels', () => {
  const names = ['a', 'b'].map((end) => `${'x'.repeat(20_000)}${end}`);
  const [first = '', second] = names.map(cleanText);
  expect(first).toMatch(/^x{100}…[\da-f]{12}$/);
  expect(second).not.toBe(first);
  expect(cleanText(`default/${first}`)).toBe(`default/${first}`);
  const buffer = new SampleBuffer();
  const metric = gauge('named', { help: '', labels: ['name'] });
  // The buffer then has room for a long name.
  for (let index = 0; index < 4000; index++) buffer.emit(metric, { name: `short${index}` }, 1);
  for (const name of names) buffer.emit(metric, { name }, 1);
  const lines = Buffer.concat(expose([buffer.seal()]))
    .toString()
    .trimEnd()
    .split('\n');
  expect(lines.slice(-2)).toEqual([`named{name="${first}"} 1`, `named{name="${second}"} 1`]);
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
