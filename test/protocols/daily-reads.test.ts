import { expect, test } from 'vitest';
import { SourceError } from '../../src/engine/errors.ts';
import { DailyReads } from '../../src/protocols/daily-reads.ts';

test('stops asking after two timeouts, tries the others first next time, and reads a value once a day', async () => {
  const reads = new DailyReads<string>();
  const askedAt = async (minutes: number) => {
    let asked = '';
    reads.refresh(new Set('abcd'), 60_000 * minutes, async (key) => {
      asked += key;
      if (key < 'c' || minutes > 1000) throw new SourceError('timeout', 'timed out');
      return key;
    });
    await reads.finish();
    return asked;
  };
  expect([await askedAt(0), await askedAt(1), await askedAt(2), await askedAt(999), await askedAt(1441)]).toEqual([
    'ab',
    'cdab',
    '',
    'ab',
    'cd',
  ]);
  expect(reads.resultOf('c')).toMatchObject({ value: 'c', error: { code: 'timeout' } });
});
