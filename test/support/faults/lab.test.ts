import { expect, test } from 'vitest';
import { pidsIn } from './lab.ts';

test('no fault gets the processes of the machine', () => {
  expect(() => pidsIn(`/proc/${process.pid}/ns/net`)).toThrow('is not a namespace of the lab');
  expect(pidsIn('/run/netns/rackwatch-missing')).toEqual([]);
});
