import { expect, test } from 'vitest';
import { OutOfServiceError, SourceError } from '../../src/engine/errors.ts';
import { completeFacts, defineFacts, factsView } from '../../src/engine/insight.ts';
import { gauge, info } from '../../src/engine/metric.ts';
import { exposedTexts } from '../../src/engine/snapshot.ts';
import type { Collector } from '../../src/engine/source.ts';
import { Target } from '../../src/engine/target.ts';
import { expose } from '../../src/engine/text/exposition.ts';
import { createLogger } from '../../src/telemetry/logger.ts';

interface Facts {
  readonly disks: readonly { readonly name: string; readonly size: number | undefined }[];
}

/** The size of each disk, an error for the whole disk, or undefined if only its size is unreadable. */
type Answer = Readonly<Record<string, number | Error | undefined>> | Error;

const size = gauge('size', { help: '', labels: ['name'] });
const sizeInfo = info('size_info', { help: '', labels: ['name', 'size'] });
const late = new SourceError('timeout', 'timed out');

/** Returns a function that reads a target one minute later. */
function watch() {
  let nowMs = 0;
  let answer: Answer = {};
  let isSilent = false;
  const disks: Collector<unknown, Facts> = {
    name: 'disks',
    help: '',
    metrics: [size, sizeInfo],
    entryKeys: { disks: ['name'] },
    async collect({ emit, reportItemError, reportUnread }) {
      if (answer instanceof Error) throw answer;
      const list: Facts['disks'][number][] = [];
      for (const [name, value] of Object.entries(answer)) {
        if (value instanceof Error) reportItemError(name, value);
        else list.push({ name, size: value });
        if (value === undefined) reportUnread(`size of ${name}`, []);
        if (typeof value !== 'number') continue;
        emit(size, { name }, value);
        emit(sizeInfo, { name, size: String(value) }, 1);
      }
      return { disks: list };
    },
  };
  const other = { name: 'other', help: '', metrics: [], collect: async () => (isSilent ? Promise.reject(late) : {}) };
  const target = new Target({
    source: { name: 's', collectors: [disks, other] },
    spec: { name: 't', client: undefined },
    settings: { min_age: 1, timeout: 3_600_000, stale_after: 150_000, collectors: {}, members: new Map() },
    log: createLogger('silent'),
    clock: { now: () => nowMs, monotonic: () => nowMs },
  });
  return async (next: Answer | 'silence') => {
    nowMs += 60_000;
    isSilent = next === 'silence';
    answer = next === 'silence' ? late : next;
    await target.readAfresh();
    const view = target.view();
    const [read] = factsView([view]).of(defineFacts<Facts>('s'));
    const text = Buffer.concat(expose(exposedTexts(view.snapshot))).toString();
    const known = read?.facts.disks?.map((disk) => `${disk.name}=${disk.size}`).sort();
    const samples = [...text.matchAll(/^size\{name="(\w)"\} (\d)/gm)].map(([, name, value]) => `${name}=${value}`);
    expect(samples.sort()).toEqual(known?.filter((disk) => !disk.endsWith('undefined')) ?? []);
    expect(text.match(/^size_info\{name="a"/gm)?.length ?? 0).toBeLessThan(2);
    return `${known?.join(' ') ?? 'unknown'}${read && completeFacts(read).disks ? ', complete' : ''}`;
  };
}

test.each<[string, ...(readonly [Answer | 'silence', string])[]]>([
  ['a failed list is the last one, and then unknown', [late, 'a=1 b=1'], [late, 'a=1 b=1'], [late, 'unknown']],
  ['a good read deletes at once', [late, 'a=1 b=1'], [{ a: 2 }, 'a=2, complete']],
  [
    'an unread entry is the last one, beside the current ones',
    [{ a: 2, b: late }, 'a=2 b=1'],
    [{ b: late, c: 1 }, 'b=1 c=1'],
    [{ b: late, c: 1 }, 'c=1'],
    [{ b: late, c: late }, 'c=1'],
  ],
  [
    'an unread field is the last one, and leaves the list complete',
    [{ b: undefined }, 'b=1'],
    [{ b: undefined }, 'b=1'],
    [{ b: undefined }, 'b=undefined, complete'],
  ],
  [
    'entries that fail in turn have their own ages',
    [{ a: late, b: 2 }, 'a=1 b=2'],
    [{ a: 3, b: late }, 'a=3 b=2'],
    [{ a: late, b: 4 }, 'a=3 b=4'],
  ],
  ['a partial read after a failed one is completed', [late, 'a=1 b=1'], [{ a: 2, b: late }, 'a=2 b=1']],
  ['a silent target does not extend the age', [late, 'a=1 b=1'], ['silence', 'a=1 b=1'], ['silence', 'unknown']],
  ['an entry that is out of service has no last value', [{ a: 1, b: new OutOfServiceError(late) }, 'a=1, complete']],
  ['a daemon that is out of service has no last list', [new OutOfServiceError(late), 'unknown'], [late, 'unknown']],
])('%s', async (_, ...steps) => {
  const read = watch();
  expect(await read({ a: 1, b: 1 })).toBe('a=1 b=1, complete');
  for (const [answer, expected] of steps) expect(await read(answer)).toBe(expected);
});
