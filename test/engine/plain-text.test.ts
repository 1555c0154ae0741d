import { expect, test } from 'vitest';
import { describeError, SourceError } from '../../src/engine/errors.ts';
import { plainText } from '../../src/engine/plain-text.ts';

test('a text becomes one line of at most 500 visible characters', () => {
  expect(plainText('  as\r\n\t it\u0000 \u202eis\u202c \n')).toBe('as it is');
  expect(plainText('x'.repeat(500))).toBe('x'.repeat(500));
  expect(plainText('x'.repeat(501))).toBe(`${'x'.repeat(499)}…`);
  expect(plainText(`${'x'.repeat(498)}\u{1f600}y`), 'a character is not cut in two').toBe(`${'x'.repeat(498)}…`);
  expect(plainText(`a${' '.repeat(10_000)}b`), 'the number of omitted characters is reported').toBe('a…');
  expect(plainText('')).toBe('');
});

test.each(['👩\u200d💻 desk', 'نامه\u200cها', '🏴\u{e0067}\u{e0062}\u{e0073}\u{e0063}\u{e0074}\u{e007f} shop'])(
  '%s keeps its spelling',
  (text) => {
    expect(plainText(text)).toBe(text);
  },
);

/** Texts that need quadratic time in a regular expression with two ways to match the same characters. */
const shapes: readonly ((n: number) => string)[] = [
  (n) => `a${' '.repeat(n)}b`,
  (n) => `a${'\n'.repeat(n)}b`,
  (n) => ' \n\t\u0000'.repeat(n / 4),
  (n) => '\ud800'.repeat(n),
  (n) => 'a b'.repeat(n / 3),
];

/** Length for which quadratic time takes hours and linear time a moment. */
const LONG = 8_000_000;

test.each(shapes.map((shape) => [shape]))('an error of %s is reported at once and truncated', (shape) => {
  const text = shape(LONG);
  for (const error of [new SourceError('protocol', text), new Error(text), new Error('x', { cause: text }), text])
    expect(describeError(error).length).toBeLessThanOrEqual(500);
  expect(new SourceError('protocol', text).message.length).toBeLessThanOrEqual(500);
});

test('handles an object whose toString throws', () => {
  const invalidTexts = {
    toString() {
      throw new Error('no');
    },
  };
  expect(describeError(invalidTexts)).toBe('unknown error');
  expect(describeError(Object.create(null))).toBe('unknown error');
});
