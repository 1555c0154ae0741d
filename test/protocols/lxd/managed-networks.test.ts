import { expect, test, vi } from 'vitest';
import { ManagedNetworks } from '../../../src/protocols/lxd/managed-networks.ts';
import { Memo } from '../../../src/protocols/memo.ts';

test('a network that Incus shares from the default project is not listed again', async () => {
  const owned = { name: 'child', type: 'ovn', managed: true, project: 'shop' };
  const getCached = vi.fn().mockResolvedValue([owned, { ...owned, name: 'core', project: 'default' }]);
  const networks = new ManagedNetworks({ getCached, get: vi.fn(), projects: vi.fn() }, new Memo());
  expect(await networks.of('shop', new AbortController().signal)).toEqual([owned]);
});
