import { expect, test } from 'vitest';
import { diskName } from '../../../src/demo/drives.ts';

test('disks are named as in Linux', () => {
  expect([0, 4, 25, 26, 701, 702].map(diskName)).toEqual(['sda', 'sde', 'sdz', 'sdaa', 'sdzz', 'sdaaa']);
});
