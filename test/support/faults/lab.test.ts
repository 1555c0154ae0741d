import { expect, test } from 'vitest';
import { pidsIn, runIn } from './lab.ts';

test('no fault gets the processes or the network of the machine', async () => {
  await expect(runIn(`/proc/${process.pid}/ns/net`, 'true')).rejects.toThrow('is not a namespace of the lab');
  expect(() => pidsIn(`/proc/${process.pid}/ns/net`)).toThrow('is not a namespace of the lab');
  expect(pidsIn('/run/netns/rackwatch-missing')).toEqual([]);
});
