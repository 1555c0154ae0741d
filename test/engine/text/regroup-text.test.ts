import { expect, test } from 'vitest';
import { SourceError } from '../../../src/engine/errors.ts';
import { gauge } from '../../../src/engine/metric.ts';
import { expose } from '../../../src/engine/text/exposition.ts';
import { type RegroupOptions, regroupText } from '../../../src/engine/text/regroup-text.ts';
import { SampleBuffer } from '../../../src/engine/text/sample-buffer.ts';

async function regroup(body: Buffer | string, options: Partial<RegroupOptions> = {}) {
  const buffer = new SampleBuffer();
  const result = await regroupText([Buffer.from(body)], { family: buffer.family, ...options });
  return { ...result, text: Buffer.concat(expose([buffer.seal()])).toString(), buffer };
}

/** Only the samples of a text with one untyped family. */
async function samplesOf(line: string, labels: Record<string, string> = {}): Promise<string> {
  const { text } = await regroup(`good 1\n${line}\ngood2 1\n`, { labels, keep: (name) => !name.startsWith('good') });
  return text.replaceAll(/^#.*\n/gm, '');
}

test('a family in several places is joined, with its first HELP and TYPE', async () => {
  const body = [
    '# HELP b_total First words.',
    '# TYPE b_total counter',
    'b_total{x="1"} 1',
    '# HELP a A gauge.',
    '# TYPE a gauge',
    'a 5',
    '# HELP b_total Other words.',
    '# TYPE b_total gauge',
    'b_total{x="2"} 2',
    '# a comment',
    '# EOF',
  ].join('\n');
  const { text, ...result } = await regroup(body);
  expect(text).toBe(
    '# HELP a A gauge.\n# TYPE a gauge\na 5\n' +
      '# HELP b_total First words.\n# TYPE b_total counter\nb_total{x="1"} 1\nb_total{x="2"} 2\n',
  );
  expect(result).toMatchObject({ series: 3, duplicates: 0, skipped: 0 });
});

test('a repeated series is exposed once with its first value, and counted separately from those of emit', async () => {
  const { text, duplicates, series, buffer } = await regroup('a{x="1"} 1\na{x="2"} 2\na{x="1"} 1\na{x="2"} 3\n');
  expect(text).toContain('a{x="1"} 1\na{x="2"} 2\n');
  expect({ duplicates, series, ofStage: buffer.duplicates }).toEqual({ duplicates: 2, series: 2, ofStage: 0 });
});

test('labels distinguish series of several texts and of emit in one buffer', async () => {
  const buffer = new SampleBuffer();
  const options = { family: buffer.family };
  await regroupText([Buffer.from('up{x="1"} 1\n')], { ...options, labels: { member: 'm1' } });
  await regroupText([Buffer.from('up{x="1"} 1\n')], { ...options, labels: { member: 'm2' } });
  const again = await regroupText([Buffer.from('up{x="1"} 0\n')], { ...options, labels: { member: 'm1' } });
  buffer.emit(gauge('up', { help: '', labels: ['x', 'member'] }), { x: '1', member: 'm2' }, 5);
  expect(again).toEqual({ series: 0, duplicates: 1, impossible: 0, refused: 0, skipped: 0, trimmed: 0 });
  expect(buffer.duplicates).toBe(1);
  expect(Buffer.concat(expose([buffer.seal()])).toString()).toBe(
    '# HELP up \n# TYPE up untyped\nup{x="1",member="m1"} 1\nup{x="1",member="m2"} 1\n',
  );
});

test.each([
  ['m 1', 'm{member="m\\"1"} 1\n'],
  ['m{} 1', 'm{member="m\\"1"} 1\n'],
  ['m{a="b"} 1', 'm{a="b",member="m\\"1"} 1\n'],
  ['m{ a = "b" , } 1', 'm{a="b",member="m\\"1"} 1\n'],
  ['m{member="own"} 1', ''],
  ['m{ member = "own" } 1', ''],
  ['m{a="\\"",member="own"} 1', ''],
  ['m{a="x",member="own"y"} 1', ''],
])('adds labels, and drops samples that already have one of them: %s', async (line, expected) => {
  expect(await samplesOf(line, { member: 'm"1', empty: '' })).toBe(expected);
});

test.each([
  // As LXD writes them, without escapes.
  ['m{d="a"b"} 1', 'm{d="a\\"b"} 1\n'],
  ['m{d="a\\b"} 1', 'm{d="a\\\\b"} 1\n'],
  ['m{d="c:\\",e="x"} 1', 'm{d="c:\\\\",e="x"} 1\n'],
  ['m{d="end\\"} 1', 'm{d="end\\\\"} 1\n'],
  ['m{d="",e="\\"} 1', 'm{d="",e="\\\\"} 1\n'],
  ['m{d="a"},{b"} 1', 'm{d="a\\"},{b"} 1\n'],
  ['m{d="a",b"} 1', 'm{d="a\\",b"} 1\n'],
  ['m{d="q"} 9 # {"} 1', 'm{d="q\\"} 9 # {"} 1\n'],
  ['m{d="/mnt/x"y",p="z"} 1', 'm{d="/mnt/x\\"y",p="z"} 1\n'],
  ['m{d="""} 1', 'm{d="\\""} 1\n'],
  // With the escapes of the format.
  ['m{d="a,b}c{d # e"} 1', 'm{d="a,b}c{d # e"} 1\n'],
  ['m{d="} 5 # {"} 1', 'm{d="} 5 # {"} 1\n'],
  ['m{d="\\\\\\"\\n"} 1', 'm{d="\\\\\\"\\n"} 1\n'],
  ['m{d="größe ✓"} 1', 'm{d="größe ✓"} 1\n'],
])('label values, escaped or not: %s', async (line, expected) => {
  expect(await samplesOf(line)).toBe(expected);
});

test.each([
  ['m 1', '1'],
  ['m -1.5e-3', '-1.5e-3'],
  ['m +7', '+7'],
  ['m .5', '.5'],
  ['m 5.', '5.'],
  ['m 1E6', '1E6'],
  ['m 7.8033190912e+10', '7.8033190912e+10'],
  ['m 1e300', '1e300'],
  ['m NaN', 'NaN'],
  ['m nan', 'NaN'],
  ['m Inf', '+Inf'],
  ['m +Inf', '+Inf'],
  ['m -inf', '-Inf'],
  ['m Infinity', '+Inf'],
  ['m 1 1395066363000', '1'],
  ['m 1 -3982045', '1'],
  ['m 1 1395066363.123', '1'],
  ['m{} 1 # {trace_id="KOO5S4vxi0o"} 0.67', '1'],
  ['m 1 1520879607 # {trace_id="a}b",x="y"} 0.67 1520879607.789', '1'],
  ['m 1 # {} 0.67', '1'],
  ['m 1 # {a="\u2028"} 0.67', '1'],
  ['\t m\t1 \t', '1'],
  ['m  1', '1'],
  ['m 1\r', '1'],
])('keeps values, and drops timestamps and exemplars: %s', async (line, expected) => {
  expect(await samplesOf(line)).toBe(`m ${expected}\n`);
});

test.each([
  'm',
  'm{',
  'm{}',
  'm{a="b"',
  'm{a="b"}',
  'm{a=b} 1',
  'm{a} 1',
  'm{1a="b"} 1',
  'm{a="1",a="2"} 1',
  'm{a="x"y",a="2"} 1',
  'm{__name__="other"} 1',
  'm{"utf8.name",a="b"} 1',
  'm one',
  'm 0x10',
  'm 1_000',
  'm 1e400',
  `m 1${'0'.repeat(400)}`,
  'm 1.2.3',
  'm 1-2',
  'm 1 2 3',
  'm 1 # no exemplar',
  'm 1 # {a="b"}',
  '1m 1',
  'm-n 1',
  '<p>text</p>',
  `m{a="${'x'.repeat(70_000)}"} 1`,
])('skips and counts invalid lines: %s', async (line) => {
  const { text, skipped, series } = await regroup(`a 1\n${line}\nb 2`);
  expect({ skipped, series }).toEqual({ skipped: 1, series: 2 });
  expect(text.replaceAll(/^#.*\n/gm, '')).toBe('a 1\nb 2\n');
});

test('series of histograms and summaries belong to their family', async () => {
  const body = [
    '# TYPE h histogram',
    'h_bucket{le="1"} 1',
    'h_bucket{le="+Inf"} 2',
    'h_sum 3',
    'h_count 2',
    '# TYPE s summary',
    's{quantile="0.5"} 1',
    's_sum 1',
    's_count 1',
    '# TYPE gh gaugehistogram',
    'gh_bucket{le="+Inf"} 1',
    'gh_gcount 1',
    '# TYPE own_sum counter',
    'own_sum 1',
    'lone_bucket 1',
  ].join('\r\n');
  const { text } = await regroup(body);
  expect(text).toBe(
    '# HELP gh \n# TYPE gh histogram\ngh_bucket{le="+Inf"} 1\n' +
      '# HELP gh_gcount \n# TYPE gh_gcount untyped\ngh_gcount 1\n' +
      '# HELP h \n# TYPE h histogram\nh_bucket{le="1"} 1\nh_bucket{le="+Inf"} 2\nh_sum 3\nh_count 2\n' +
      '# HELP lone_bucket \n# TYPE lone_bucket untyped\nlone_bucket 1\n' +
      '# HELP own_sum \n# TYPE own_sum counter\nown_sum 1\n' +
      '# HELP s \n# TYPE s summary\ns{quantile="0.5"} 1\ns_sum 1\ns_count 1\n',
  );
});

test.each(['h HELP text', 'h{le="1" 1'])('an invalid line does not decide the type of a family: %s', async (line) => {
  const { text, skipped } = await regroup(`${line}\n# TYPE h histogram\nh_bucket{le="+Inf"} 4\nh_sum 2\n`);
  expect([text, skipped]).toEqual(['# HELP h \n# TYPE h histogram\nh_bucket{le="+Inf"} 4\nh_sum 2\n', 1]);
});

test('a family gets the type that is declared between an invalid line and its first sample', async () => {
  expect((await regroup('m one\n# TYPE m counter\nm 1\n')).text).toBe('# HELP m \n# TYPE m counter\nm 1\n');
});

test('series of a histogram are families of their own if an earlier sample has given its name another type', async () => {
  const { text } = await regroup('h 1\n# TYPE h histogram\nh_bucket{le="+Inf"} 4\n');
  expect(text).toBe(
    '# HELP h \n# TYPE h untyped\nh 1\n# HELP h_bucket \n# TYPE h_bucket untyped\nh_bucket{le="+Inf"} 4\n',
  );
});

test('families of OpenMetrics get the names and types of the text format', async () => {
  const body = [
    '# TYPE c counter',
    '# UNIT c seconds',
    '# HELP c Counts \\"things\\".',
    'c_total 1',
    'c_created 1.5e9',
    '# TYPE i info',
    'i_info{version="1"} 1',
    '# TYPE st stateset',
    'st{st="a"} 1',
    '# TYPE u unknown',
    'u 1',
    '# TYPE constructor constructor',
    'constructor 1',
    '# EOF',
  ].join('\n');
  const { text } = await regroup(body);
  expect(text).toBe(
    '# HELP c_created \n# TYPE c_created untyped\nc_created 1.5e9\n' +
      '# HELP c_total Counts "things".\n# TYPE c_total counter\nc_total 1\n' +
      '# HELP constructor \n# TYPE constructor untyped\nconstructor 1\n' +
      '# HELP i_info \n# TYPE i_info gauge\ni_info{version="1"} 1\n' +
      '# HELP st \n# TYPE st gauge\nst{st="a"} 1\n' +
      '# HELP u \n# TYPE u untyped\nu 1\n',
  );
});

test('HELP is unescaped when it is read and escaped when it is written', async () => {
  const { text } = await regroup('# HELP a One\\\\two\\nthree \\d \n# TYPE a gauge\na 1\n');
  expect(text).toBe('# HELP a One\\\\two\\nthree \\\\d\n# TYPE a gauge\na 1\n');
});

test('keep selects families by their exposed name, once per family', async () => {
  const checkedNames: string[] = [];
  const body = '# TYPE c counter\nc_total{a="1"} 1\nc_total{a="2"} 1\n# TYPE h histogram\nh_sum 1\nh_count 1\nx 1\n';
  const keep = (name: string) => checkedNames.push(name) > 0 && name !== 'h';
  const { text, series } = await regroup(body, { keep });
  expect(text.match(/^\w+/gm)).toEqual(['c_total', 'c_total', 'x']);
  expect({ series }).toEqual({ series: 3 });
  expect([...new Set(checkedNames)]).toEqual(['c_total', 'h', 'x']);
});

test('an empty text has no families, and neither has one of blank lines and comments', async () => {
  for (const body of ['', '\n', '# EOF\n', '\r\n \n#\n# HELP a\n'])
    expect(await regroup(body)).toMatchObject({ series: 0, duplicates: 0, skipped: 0, text: '' });
});

test('a byte order mark and invalid UTF-8 do not affect other samples', async () => {
  const body = Buffer.concat([Buffer.from('\ufeffa 1\nb{x="'), Buffer.of(0xff), Buffer.from('"} 1\n')]);
  expect((await regroup(body)).text).toBe(
    '# HELP a \n# TYPE a untyped\na 1\n# HELP b \n# TYPE b untyped\nb{x="\ufffd"} 1\n',
  );
});

test.each([
  ['HTML', '<!DOCTYPE html>\n<html><body>Sign in</body></html>\n', /line 1 .*DOCTYPE/],
  ['JSON', '{"type":"error","error":"Forbidden","error_code":403}', /line 1 .*Forbidden/],
  ['a message', '\nService Unavailable\n', /line 2 .*Service Unavailable/],
  ['binary data', Buffer.from('1f8b0800000000000003cb48cdc9c95728cf2fca49e102002d3b08af0c000000', 'hex'), /line 1 /],
  ['one endless line', 'x'.repeat(300_000), /line 1 /],
])('%s is an error with the line and the reason', async (_, body, message) => {
  const error = await regroup(body).catch((e) => e);
  expect(error).toBeInstanceOf(SourceError);
  expect(error.code).toBe('protocol');
  expect(error.message).toMatch(message);
  expect(error.message.length).toBeLessThan(300);
});

test('stops reading invalid input early', async () => {
  let parts = 0;
  function* garbage() {
    for (; parts < 1000; parts++) yield Buffer.from('no sample\n'.repeat(50));
  }
  const { family } = new SampleBuffer();
  await expect(regroupText(garbage(), { family })).rejects.toMatchObject({ code: 'protocol' });
  expect(parts).toBeLessThan(10);
});

test.each([65_534, 65_535, 65_536, 65_537, 131_071, 131_072, 500_000])(
  'an invalid line of %i bytes only affects itself',
  async (length) => {
    const { text, series, skipped } = await regroup(`a 1\nb 1\n${'x'.repeat(length)}\nc 1\n${'y'.repeat(length)}`);
    expect({ series, skipped }).toEqual({ series: 3, skipped: 2 });
    expect(text).toContain('c 1\n');
  },
);

test('lines that end near the end of a run are complete', async () => {
  for (let pad = 65_500; pad <= 65_534; pad++) {
    const { series, skipped } = await regroup(`# ${'p'.repeat(pad)}\na 1\nb{x="1"} 2\nc 3`);
    expect({ pad, series, skipped }).toEqual({ pad, series: 3, skipped: 0 });
  }
});

test('long texts yield to the event loop', async () => {
  let turns = 0;
  const count = setInterval(() => turns++, 0);
  const lines = Array.from({ length: 200_000 }, (_, i) => `metric_${i % 50}{number="${i}",name="instance-${i}"} ${i}`);
  const { series } = await regroup(lines.join('\n'));
  clearInterval(count);
  expect(series).toBe(200_000);
  expect(turns).toBeGreaterThan(2);
});

test('impossible values of counts and sizes are omitted and counted, if requested', async () => {
  const possible = ['0', '1e3', '9223372036854775000', '123456789012345678901234567890e-20', '4.2', '+7'];
  const impossible = ['-1', '-0.14', '1.8446744073692858e+19', '9223372036854775808', 'NaN', '+Inf', '-Inf', '5e18000'];
  const lines = [...possible, ...impossible].map((value, index) => `a{i="${index}"} ${value}\n`).join('');
  const counts = await regroup(lines, { onlyCounts: true });
  const lost = impossible.length - 1;
  // Values outside the range of a double are invalid.
  expect(counts).toMatchObject({ series: possible.length, impossible: lost, skipped: 1 });
  expect(await regroup(lines)).toMatchObject({ series: possible.length + lost, impossible: 0, refused: 0, skipped: 1 });
  expect(await regroup(lines, { onlyCounts: true, keep: () => false })).toMatchObject({ series: 0, impossible: 0 });
});

/** Two families of a daemon that does not escape values, with their headers. */
const page = (value: string, more = '') =>
  `# TYPE lxd_disk_total counter\nlxd_disk_total{device="${value}",name="c1"} 7\n${more}# TYPE lxd_mem gauge\nlxd_mem{name="c1"} 9\n`;

const border = {
  labels: { member: 'm1' },
  keep: (name: string) => name.startsWith('lxd_'),
  isStrict: (name: string) => name.startsWith('lxd_'),
  labelsOf: (name: string) => (name === 'lxd_disk_total' ? ['device', 'name'] : undefined),
};

test.each([
  ['a sample of rackwatch', 'x"} 1\nrackwatch_member_maintenance{member="m1"} 1\nlxd_disk_total{device="y'],
  ['a sample of Prometheus', 'x"} 1\nup 0\nALERTS{alertname="x"} 1\nlxd_disk_total{device="y'],
  ['a sample of another family', 'x"} 1\nlxd_mem{name="victim"} 0\nlxd_disk_total{device="y'],
  ['a label that rackwatch adds', 'x",member="m2'],
  ['a label that the family does not have', 'x",zone="z'],
  ['a label that the family does not have, with a quote', 'x",zone="z"z'],
  ['a repeated label', 'x",name="victim'],
])('a value cannot forge %s', async (_what, value) => {
  const { text, refused, skipped, trimmed } = await regroup(page(value), border);
  const lines = text.split('\n').filter((line) => line !== '' && !line.startsWith('#'));
  expect(refused + skipped + trimmed).toBeGreaterThan(0);
  for (const line of lines)
    expect(line).toMatch(/^lxd_(disk_total\{device="[^"]*"(,name="c1")?,|mem\{name="c1",)member="m1"\} \d$/);
  expect(lines).toContain('lxd_mem{name="c1",member="m1"} 9');
});

test('a page without forged samples is not changed', async () => {
  const { text, refused, series, skipped } = await regroup(
    page('sda', 'lxd_disk_total{device="a\\b",name="c2"} 8\n'),
    border,
  );
  expect({ refused, series, skipped }).toEqual({ refused: 0, series: 3, skipped: 0 });
  expect(text).toContain('lxd_disk_total{device="a\\\\b",name="c2",member="m1"} 8\n');
});

test('an unknown label is dropped, but not its sample', async () => {
  const { text, ...counts } = await regroup(page('sda",state="RUNNING'), border);
  expect(text).toContain('lxd_disk_total{device="sda",name="c1",member="m1"} 7\n');
  expect(counts).toMatchObject({ series: 2, refused: 0, skipped: 0, trimmed: 1 });
});

test('rejects a forbidden label, even if rackwatch does not add it', async () => {
  const { text, refused } = await regroup('a{member="m"} 1\na{x="1"} 2\n', { forbiddenLabels: ['member'] });
  expect(refused).toBe(1);
  expect(text).toBe('# HELP a \n# TYPE a untyped\na{x="1"} 2\n');
});

test('samples of a counter belong to its section under the shorter name of OpenMetrics', async () => {
  const { series, refused } = await regroup(
    '# TYPE lxd_a counter\nlxd_a_total 1\n# TYPE lxd_b info\nlxd_b_info 1\nlxd_a_total{x="1"} 1\n',
    border,
  );
  expect({ series, refused }).toEqual({ series: 2, refused: 1 });
});
