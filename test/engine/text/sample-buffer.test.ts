import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { gauge } from '../../../src/engine/metric.ts';
import { expose } from '../../../src/engine/text/exposition.ts';
import { renderSeries } from '../../../src/engine/text/family-text.ts';
import { SampleBuffer } from '../../../src/engine/text/sample-buffer.ts';

const size = gauge('size_bytes', { help: 'Size.', labels: ['pool', 'disk'] });

const textOf = (buffer: SampleBuffer) => Buffer.concat(expose([buffer.seal()])).toString();

test('samples have the declared order of labels, with escapes and without control characters', () => {
  const buffer = new SampleBuffer();
  buffer.emit(size, { disk: 'a"b\\c\nd', pool: 'größe' }, 1.5);
  expect(textOf(buffer)).toBe(
    '# HELP size_bytes Size.\n# TYPE size_bytes gauge\nsize_bytes{pool="größe",disk="a\\"b\\\\c d"} 1.5\n',
  );
});

test('an empty label value is omitted, so that it creates no second series', () => {
  const buffer = new SampleBuffer();
  buffer.emit(size, { pool: '', disk: 'a' }, 1);
  buffer.emit(size, { pool: '', disk: '' }, 2);
  expect(textOf(buffer)).toContain('size_bytes{disk="a"} 1\nsize_bytes 2\n');
});

test('a missing value has no sample, and a number as text has one', () => {
  const buffer = new SampleBuffer();
  const values = { a: 5, b: '6.5', c: null, d: undefined, e: 'much', f: '', g: Number.NaN };
  for (const [disk, value] of Object.entries(values)) {
    buffer.emit(size, { pool: null as unknown as string, disk }, value as number);
  }
  expect(textOf(buffer).split('\n').slice(2)).toEqual(['size_bytes{disk="a"} 5', 'size_bytes{disk="b"} 6.5', '']);
  expect([...buffer.nonNumericMetrics]).toEqual(['size_bytes']);
});

test('a repeated series is exposed once and counted', () => {
  const buffer = new SampleBuffer();
  for (const value of [1, 2, 3]) buffer.emit(size, { pool: 'p', disk: 'a' }, value);
  buffer.emit(size, { pool: 'p', disk: 'b' }, 4);
  expect(buffer.duplicates).toBe(2);
  expect(textOf(buffer)).toContain('\nsize_bytes{pool="p",disk="a"} 1\nsize_bytes{pool="p",disk="b"} 4\n');
});

test('a label that a server sent as a number is written as text', () => {
  const buffer = new SampleBuffer();
  buffer.emit(size, { pool: 7 as unknown as string, disk: 'a' }, 1);
  expect(textOf(buffer)).toContain('\nsize_bytes{pool="7",disk="a"} 1\n');
});

test('samples are written and counted like rendered series, also at the end of a chunk', async () => {
  const text = fc.oneof(
    fc.constantFrom('', 'a', 'a b', 'a\nb', 'a\x7f', 'ä'),
    fc.string(),
    fc.nat(2100).map((length) => 'x'.repeat(length)),
  );
  const samples = fc.array(fc.record({ pool: text, disk: text, value: fc.integer() }), { size: 'medium' });
  await fc.assert(
    fc.property(samples, (all) => {
      const buffer = new SampleBuffer();
      for (const { value, ...labels } of all) buffer.emit(size, labels, value);
      const lines = new Map<string, string>();
      for (const { value, ...labels } of all) {
        const series = renderSeries(size, labels);
        if (!lines.has(series)) lines.set(series, `${series} ${value}`);
      }
      expect(textOf(buffer).split('\n').slice(2, -1)).toEqual([...lines.values()]);
      expect(buffer.duplicates).toBe(all.length - lines.size);
    }),
  );
});

test('uses the first header of a family', () => {
  const buffer = new SampleBuffer();
  const first = buffer.family({ name: 'm', type: 'counter', help: 'One.' });
  expect(buffer.family({ name: 'm', type: 'gauge', help: 'Two.' })).toBe(first);
  first.add('m', '1');
  expect(textOf(buffer)).toBe('# HELP m One.\n# TYPE m counter\nm 1\n');
});

test('small texts are stored without spare memory', () => {
  const buffer = new SampleBuffer();
  buffer.emit(size, { pool: 'p', disk: 'a' }, 1);
  buffer.emit(gauge('weight_kilograms', { help: 'Weight.' }), {}, 2);
  const chunks = [...buffer.seal().values()].flatMap((family) => family.chunks);
  expect(Buffer.concat(chunks).toString()).toBe('size_bytes{pool="p",disk="a"} 1\nweight_kilograms 2\n');
  const [first, second] = chunks as [Buffer, Buffer];
  expect(second.buffer).toBe(first.buffer);
  expect(second.byteOffset - first.byteOffset).toBeLessThan(first.length + 8);
});

test('a large buffer keeps every line', () => {
  const buffer = new SampleBuffer();
  for (let i = 0; i < 10_000; i++) buffer.emit(size, { pool: 'p', disk: String(i) }, i);
  const text = textOf(buffer);
  expect(text.length).toBeGreaterThan(256 * 1024);
  expect(text.split('\n').filter((line) => line.startsWith('size_bytes'))).toHaveLength(10_000);
});

test('a finished family keeps its text while later ones are written', () => {
  const metric = gauge('sample_length', { help: 'Length.', labels: ['text'] });
  const render = (...texts: string[]) => {
    const buffer = new SampleBuffer();
    for (const text of texts) buffer.family(metric).add(`sample_length{text="${text}"}`, '1');
    return buffer.seal().get(metric.name)?.chunks ?? [];
  };
  // A line that is longer than a chunk ends the first chunk.
  const families = [['a'], ['b', 'x'.repeat(200_000)], ['c'], ['d']];
  const texts = families.map((labels) => render(...labels)).map((chunks) => Buffer.concat(chunks).toString());
  expect(texts).toEqual(families.map((labels) => labels.map((text) => `sample_length{text="${text}"} 1\n`).join('')));
});
