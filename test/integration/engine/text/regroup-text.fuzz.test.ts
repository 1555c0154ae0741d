import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { SourceError } from '../../../../src/engine/errors.ts';
import { expose } from '../../../../src/engine/text/exposition.ts';
import { type RegroupResult, regroupText } from '../../../../src/engine/text/regroup-text.ts';
import { SampleBuffer } from '../../../../src/engine/text/sample-buffer.ts';
import { type OracleFamily, readText, seriesKey } from '../../../engine/text-oracle.ts';

interface Outcome {
  result?: RegroupResult;
  code?: string;
  text: string;
}

async function regroup(body: Uint8Array, labels: Record<string, string> = {}): Promise<Outcome> {
  const buffer = new SampleBuffer();
  try {
    const result = await regroupText([Buffer.from(body)], { family: buffer.family, labels });
    return { result, text: Buffer.concat(expose([buffer.seal()])).toString() };
  } catch (error) {
    if (error instanceof SourceError) return { code: error.code, text: '' };
    throw error;
  }
}

function samplesOf(families: ReadonlyMap<string, OracleFamily>): Map<string, string> {
  return new Map([...families.values()].flatMap((family) => [...family.samples]));
}

const sampleText = Buffer.from(
  '\ufeff# HELP lxd_cpu_seconds_total The total number of CPU time used in seconds.\r\n' +
    '# TYPE lxd_cpu_seconds_total counter\n' +
    'lxd_cpu_seconds_total{cpu="0",name="größe-✓-𝄞",project="default"} 0.032\n' +
    'lxd_cpu_seconds_total{cpu="1",name="größe-✓-𝄞",project="default"} 7.8033190912e+10\r\n' +
    '\n' +
    'broken line\n' +
    'lxd_filesystem_size_bytes{device="",mountpoint="/mnt/a "quoted", {odd}\\ place"} 1\n' +
    'lxd_cpu_seconds_total{cpu="0",name="größe-✓-𝄞",project="default"} 0.032\n' +
    '# TYPE h histogram\n' +
    'h_bucket{le="+Inf"} 4 1520879607789 # {trace="𝄞"} 0.67\n' +
    'h_sum NaN\n' +
    '# EOF',
);

test('a text with every kind of line returns its valid samples', async () => {
  const { result } = await regroup(sampleText, { member: 'm1' });
  expect(result).toEqual({ series: 5, duplicates: 1, impossible: 0, refused: 0, skipped: 1, trimmed: 0 });
});

test('a text that is truncated anywhere only returns samples of the whole text', async () => {
  const allSamples = samplesOf(readText((await regroup(sampleText)).text));
  for (let end = 0; end < sampleText.length; end++) {
    const part = samplesOf(readText((await regroup(sampleText.subarray(0, end))).text));
    // The last value can be truncated, and a truncated series is invalid.
    const strange = [...part].filter(([series, value]) => !allSamples.get(series)?.startsWith(value));
    expect(strange, `cut at ${end}`).toEqual([]);
  }
});

const hostile = fc.oneof(
  fc.constantFrom('"', '\\', '{', '}', ',', '=', '\n', '\r\n', ' ', '\t', '#', '# {', '"} 1\n', '",a="', 'a', '1'),
  fc.constantFrom('# HELP ', '# TYPE ', ' counter', ' histogram', '_total', '_bucket', 'm{a="', 'm 1\n', 'NaN', '1e5'),
  fc.string({ unit: 'grapheme', maxLength: 4 }),
);

/** Lines about one family, which are valid in some orders only. */
const lineOfFamily = fc.constantFrom(
  ...['histogram', 'summary', 'counter', 'gauge', 'info'].map((type) => `# TYPE h ${type}\n`),
  ...['', '_bucket', '_sum', '_total', '_info'].flatMap((suffix) => [`h${suffix} 1\n`, `h${suffix} one\n`]),
);

test('any input results in a valid text or a SourceError', async () => {
  const bytes = fc.oneof(
    fc.uint8Array({ maxLength: 300 }),
    fc.array(hostile, { maxLength: 60 }).map((parts) => Buffer.from(parts.join(''))),
    fc.array(lineOfFamily).map((lines) => Buffer.from(lines.join(''))),
    fc.tuple(fc.nat(sampleText.length), fc.uint8Array({ maxLength: 3 })).map(([at, noise]) => {
      return Buffer.concat([sampleText.subarray(0, at), noise, sampleText.subarray(at + noise.length)]);
    }),
  );
  await fc.assert(
    fc.property(bytes, fc.boolean(), async (body, labelled) => {
      const labels: Record<string, string> = labelled ? { member: 'm1' } : {};
      const { result, code, text } = await regroup(body, labels);
      if (!result) expect(code).toBe('protocol');
      const samples = samplesOf(readText(text));
      expect(samples.size).toBe(result?.series ?? 0);
      if (labelled) for (const series of samples.keys()) expect(series).toContain('["member",');
    }),
    { numRuns: 2000 },
  );
});

const name = fc.stringMatching(/^[a-z_:][a-z0-9_:]{0,6}x$/);
const labelName = fc.stringMatching(/^[a-zA-Z][a-z0-9_]{0,4}$/).filter((text) => text !== 'member');
const labelText = fc.string({
  unit: fc.oneof(
    fc.constantFrom('"', '\\', '\n', '}', ',', '#'),
    fc.string({ minLength: 1, maxLength: 1, unit: 'grapheme' }),
  ),
  maxLength: 8,
});
const number = fc.oneof(
  fc.double({ noNaN: true, noDefaultInfinity: true }).map(String),
  fc.constantFrom('0', '1.0', 'NaN', '+Inf', '-Inf', '12345678901234567890'),
);

const sample = fc.record({
  labels: fc.dictionary(labelName, labelText, { maxKeys: 4, noNullPrototype: true }),
  value: number,
  spaced: fc.boolean(),
  tail: fc.constantFrom('', '', ' 1395066363000', ' # {id="a } \\" b"} 0.5', ' 5 # {} 1 2.5'),
  end: fc.constantFrom('\n', '\n', '\r\n', '\n\n', '\n# comment\n'),
});
type Sample = typeof sample extends fc.Arbitrary<infer T> ? T : never;

const family = fc.record({
  name,
  help: fc.string({ unit: 'grapheme', maxLength: 10 }).map((text) => text.replaceAll(/[\s\\]/g, '_')),
  type: fc.constantFrom('counter', 'gauge', 'untyped'),
  samples: fc.array(sample, { minLength: 1, maxLength: 5 }),
});

function encode(familyName: string, { labels, value, spaced, tail, end }: Sample): string {
  const pairs = Object.entries(labels).map(([label, text]) => {
    const escaped = text.replaceAll(/[\\"]/g, '\\$&').replaceAll('\n', '\\n');
    return spaced ? ` ${label} = "${escaped}" ` : `${label}="${escaped}"`;
  });
  const braces = pairs.length > 0 || spaced ? `{${pairs.join(',')}}` : '';
  return `${familyName}${braces} ${value}${tail}${end}`;
}

test('every sample of a valid text is returned once, in its family, with its labels and value', async () => {
  const input = fc.record({
    families: fc.uniqueArray(family, { selector: (each) => each.name, minLength: 1, maxLength: 4 }),
    order: fc.iterator(fc.nat(1000), { minLength: Number.POSITIVE_INFINITY }),
  });
  await fc.assert(
    fc.property(input, async ({ families, order }) => {
      const lines = families.flatMap(({ name, samples }) =>
        samples.map((each) => ({ name, line: encode(name, each), each })),
      );
      const shuffled = lines
        .map((line) => ({ ...line, rank: order.next().value as number }))
        .sort((a, b) => a.rank - b.rank);
      const headers = families
        .map(({ name, type, help }) => `# HELP ${name} ${help}\n# TYPE ${name} ${type}\n`)
        .join('');
      const body = Buffer.from(headers + shuffled.map(({ line }) => line).join(''));
      const { result, text } = await regroup(body, { member: 'm"1' });
      const expected = new Map<string, string>();
      for (const { name, each } of shuffled) {
        const key = seriesKey(name, { ...each.labels, member: 'm"1' });
        if (!expected.has(key)) expected.set(key, each.value);
      }
      const read = readText(text);
      expect(samplesOf(read)).toEqual(expected);
      expect(result).toEqual({
        series: expected.size,
        duplicates: lines.length - expected.size,
        impossible: 0,
        refused: 0,
        trimmed: 0,
        skipped: 0,
      });
      for (const { name, type, help } of families) expect(read.get(name)).toMatchObject({ type, help });
    }),
    { numRuns: 1000 },
  );
});

test("label values in LXD's format keep every character", async () => {
  // In this format, a quote before a letter cannot end a value, so each of these is unescaped.
  const raw = fc
    .string({ unit: fc.constantFrom('"', '\\', '}', '{', ',', '=', ' ', '#', 'x', '1', 'é'), maxLength: 12 })
    .map((text) => `a"b${text}`)
    .filter((text) => !/",[a-zA-Z_]\w*="/.test(`${text}"`));
  const labels = fc.tuple(raw, raw).filter(([device]) => !/",[a-zA-Z_]\w*=$/.test(device));
  await fc.assert(
    fc.property(labels, async ([device, name]) => {
      const line = `m{device="${device}",name="${name}",project="p"} 1\n`;
      const { text } = await regroup(Buffer.from(line), { member: 'm1' });
      const key = seriesKey('m', { device, name, project: 'p', member: 'm1' });
      expect([...samplesOf(readText(text)).keys()]).toEqual([key]);
    }),
    { numRuns: 1000 },
  );
});
