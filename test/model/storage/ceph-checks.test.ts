import { expect, test } from 'vitest';
import { describeCheck } from '../../../src/model/storage/ceph-checks.ts';

const check = { name: 'OSD_DOWN', level: 'warn' } as const;

test.each([
  ['without texts', check, ['OSD_DOWN']],
  [
    'muted, with a line for each thing',
    { ...check, muted: true, summary: '1 osds down', details: ['osd.3 is down'] },
    ['OSD_DOWN (muted): 1 osds down', 'osd.3 is down'],
  ],
  [
    'with a long list of things',
    { ...check, summary: '9 osds down', details: [...'012345678'].map((id) => `osd.${id} is down`) },
    ['OSD_DOWN: 9 osds down', ...[...'01234'].map((id) => `osd.${id} is down`), 'and 4 more'],
  ],
  ['with a very long sentence', { ...check, summary: 'x'.repeat(1000) }, [`OSD_DOWN: ${'x'.repeat(290)} …`]],
])('a check %s', (_, check, expected) => {
  expect(describeCheck(check)).toEqual(expected);
});
