import { expect, test } from 'vitest';
import { lookUp } from '../../src/engine/look-up.ts';
import { requireFewLines } from '../../src/engine/size-limits.ts';
import { parseSamples } from '../../src/protocols/ceph/manager/samples.ts';

const tooLarge = expect.objectContaining({ code: 'too_large' });

test('a text may have 500,000 lines', () => {
  const text = 'a 1\n'.repeat(500_000);
  expect(() => requireFewLines(text)).not.toThrow();
  expect(() => requireFewLines(Buffer.from(`${text}\n`))).toThrow(tooLarge);
});

test('only the wanted families of a metrics text count', async () => {
  const text = Buffer.from(`# TYPE a gauge\n${'a 1\n'.repeat(500_001)}# TYPE b gauge\nb 1\n`);
  expect((await parseSamples(text, (family) => family === 'b')).get('b')).toHaveLength(1);
  await expect(parseSamples(text, (family) => family === 'a')).rejects.toThrow(tooLarge);
});

test.each(['__proto__', 'constructor', 'toString'])('a table has no entry %s', (name) => {
  expect([lookUp({ known: 1 }, name), lookUp({ known: 1 }, 'known')]).toEqual([undefined, 1]);
});
