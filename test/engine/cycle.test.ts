import pino from 'pino';
import { expect, test } from 'vitest';
import { runCycle } from '../../src/engine/cycle.ts';
import { SourceError } from '../../src/engine/errors.ts';
import { gauge } from '../../src/engine/metric.ts';
import type { Collector } from '../../src/engine/source.ts';
import { expose } from '../../src/engine/text/exposition.ts';

type AnyCollector = Collector<string, object>;

const value = gauge('value', { help: 'A value.', labels: ['item'] });

const collector = (name: string, collect: AnyCollector['collect']): AnyCollector => ({
  name,
  help: '',
  metrics: [value],
  collect,
});

const good = collector('good', async ({ client, emit }) => {
  emit(value, { item: client }, 1);
  return { good: true };
});

function run(collectors: AnyCollector[], timeout = 60_000, log = pino({ level: 'silent' })) {
  let now = 1000;
  return runCycle({
    source: { name: 's', collectors },
    spec: { name: 't', client: 'the client' },
    settings: { timeout },
    log,
    clock: { now: () => expect.unreachable('the time of day is of no interest'), monotonic: () => (now += 500) },
  });
}

const textOf = (snapshot: Awaited<ReturnType<typeof run>>) => Buffer.concat(expose(snapshot.texts)).toString();

test('a cycle returns the samples and facts of all collectors', async () => {
  const other = collector('other', async ({ config, emit }) => {
    emit(value, { item: String((config as { timeout: number }).timeout) }, 2);
    return { other: 1 };
  });
  const silent = collector('silent', async () => undefined);
  const snapshot = await run([good, other, silent]);
  expect(textOf(snapshot)).toContain('value{item="the client"} 1\nvalue{item="60000"} 2\n');
  expect(snapshot.facts).toEqual({ good: true, other: 1 });
  expect(snapshot).toMatchObject({ source: 's', target: 't' });
  expect(snapshot.outcomes.map((outcome) => outcome.collector)).toEqual(['good', 'other', 'silent']);
  expect(snapshot.outcomes.every((outcome) => !outcome.failure && outcome.durationSeconds > 0)).toBe(true);
  expect(snapshot.durationSeconds).toBe((snapshot.takenAt - 1500) / 1000);
});

test('a failed collector loses all of its samples and facts, and does not affect others', async () => {
  const fails = collector('fails', async ({ emit }) => {
    emit(value, { item: 'half' }, 1);
    throw new SourceError('auth', 'wrong password');
  });
  const snapshot = await run([fails, good]);
  expect(textOf(snapshot)).toBe('# HELP value A value.\n# TYPE value gauge\nvalue{item="the client"} 1\n');
  expect(snapshot.facts).toEqual({ good: true });
  expect(snapshot.outcomes[0]).toMatchObject({
    collector: 'fails',
    failure: { code: 'auth', message: 'wrong password' },
  });
  expect(snapshot.outcomes[1]).not.toHaveProperty('failure');
});

test('a missing value has no sample and is named', async () => {
  const sparse = collector('sparse', async ({ emit }) => {
    emit(value, { item: 'one' }, undefined as unknown as number);
    return undefined;
  });
  const snapshot = await run([sparse]);
  expect(textOf(snapshot)).not.toContain('item="one"');
  expect(snapshot.outcomes[0]).toMatchObject({
    partial: true,
    failure: { code: 'protocol', message: 'value: the value is not a number' },
  });
});

test('a collector exposes the readable items, and its error names the others', async () => {
  const partial = collector('partial', async ({ emit, reportItemError }) => {
    emit(value, { item: 'one' }, 1);
    reportItemError('two', new SourceError('protocol', 'is not JSON'));
    reportItemError('three', new SourceError('timeout', 'was late'));
    return { one: 1 };
  });
  const snapshot = await run([good, partial]);
  expect(textOf(snapshot)).toContain('value{item="one"} 1');
  expect(snapshot.facts).toEqual({ good: true, one: 1 });
  expect(snapshot.outcomes[1]).toMatchObject({
    partial: true,
    failure: { code: 'protocol', message: 'two: is not JSON; three: was late' },
  });
});

test('names the first of many unreadable items', async () => {
  const partial = collector('partial', async ({ reportItemError }) => {
    for (let i = 1; i <= 7; i++) reportItemError(`item ${i}`, new Error('bad'));
    return undefined;
  });
  expect((await run([partial])).outcomes[0]?.failure?.message).toMatch(/^item 1: bad; .*item 5: bad; and 2 more$/);
});

test('handles a collector that throws synchronously, or throws no Error', async () => {
  const sync = collector('sync', () => {
    throw new TypeError('oops');
  });
  const odd = collector('odd', () => Promise.reject('a string'));
  const { outcomes, facts } = await run([sync, odd, good]);
  expect(outcomes.map((outcome) => outcome.failure)).toEqual([
    { code: 'internal', message: 'oops' },
    { code: 'internal', message: 'a string' },
    undefined,
  ]);
  expect(facts).toEqual({ good: true });
});

test('reports a response without a required part', async () => {
  const answer = JSON.parse('{}') as { readonly list: readonly string[] };
  const unusable = collector('whole', async () => ({ first: answer.list[0] }));
  const items = collector('items', async ({ reportItemError }) => {
    try {
      for (const one of answer.list) one.trim();
    } catch (error) {
      reportItemError('one', error);
    }
    return undefined;
  });
  const { outcomes } = await run([unusable, items]);
  expect(outcomes.map(({ failure }) => [failure?.code, failure?.message.replace(/field: .*/, 'field')])).toEqual([
    ['protocol', 'the response lacks a field'],
    ['protocol', 'one: the response lacks a field'],
  ]);
});

test('a collector that ignores its signal is abandoned, and its later results are ignored', async () => {
  let release = () => {};
  let aborted = false;
  const hangs = collector('hangs', async ({ emit, signal }) => {
    signal.addEventListener('abort', () => (aborted = true));
    emit(value, { item: 'early' }, 1);
    await new Promise<void>((resolve) => (release = resolve));
    emit(value, { item: 'late' }, 1);
    throw new Error('late as well');
  });
  const snapshot = await run([hangs, good], 20);
  expect(snapshot.outcomes[0]?.failure).toEqual({ code: 'timeout', message: 'timed out after 0.02 s' });
  expect(aborted).toBe(true);
  const before = textOf(snapshot);
  release();
  await new Promise(setImmediate);
  expect(textOf(snapshot)).toBe(before);
  expect(before).not.toContain('early');
});

test('after the cycle, the timeout only applies to the remains of a failed collector', async () => {
  const signals: AbortSignal[] = [];
  const watches = collector('watches', async ({ signal }) => {
    signals.push(signal);
    return undefined;
  });
  const fails = collector('fails', () => Promise.reject(new Error('oops')));
  await run([watches], 20);
  await run([watches, fails], 20);
  const [unusable, broken] = signals as [AbortSignal, AbortSignal];
  if (!broken.aborted) await new Promise((resolve) => broken.addEventListener('abort', resolve));
  expect(unusable.aborted).toBe(false);
});

test('an error after the timeout is a timeout', async () => {
  const stops = collector(
    'stops',
    ({ signal }) => new Promise((_, reject) => signal.addEventListener('abort', () => reject(signal.reason))),
  );
  const knows = collector(
    'knows',
    ({ signal }) =>
      new Promise((_, reject) =>
        signal.addEventListener('abort', () => reject(new SourceError('closed', 'while reading osd.3'))),
      ),
  );
  const { outcomes } = await run([stops, knows], 20);
  expect(outcomes.map(({ failure }) => failure?.code)).toEqual(['timeout', 'timeout']);
  expect(outcomes[1]?.failure?.message).toBe('while reading osd.3');
});

test('an error before the timeout keeps its code', async () => {
  const closed = collector('closed', () => Promise.reject(new SourceError('closed', 'stopping')));
  expect((await run([closed])).outcomes[0]?.failure?.code).toBe('closed');
});

test('reports duplicate series', async () => {
  const twice = collector('twice', async ({ emit }) => {
    for (let i = 0; i < 3; i++) emit(value, { item: 'x' }, i);
    return undefined;
  });
  expect((await run([twice])).outcomes[0]?.duplicates).toBe(2);
});

test('a collector logs to the log of its target', async () => {
  const lines: string[] = [];
  const log = pino({ base: null, timestamp: false }, { write: (line) => void lines.push(line) });
  const talks = collector('talks', async (input) => {
    input.log.info('hello');
    return undefined;
  });
  await run([good, talks], 60_000, log);
  expect(lines).toEqual(['{"level":30,"msg":"hello"}\n']);
});
