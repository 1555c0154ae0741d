import { expect, test, vi } from 'vitest';
import { listSilentEndpoints } from '../../../src/sources/lxd/collectors/silent-endpoints.ts';

const urls = (...hosts: readonly number[]) => hosts.map((host) => `https://10.0.0.${host}:8443`);

function watch(endpoints: readonly string[]) {
  const failures = [
    { address: endpoints[0], code: 'auth' },
    { address: endpoints[2], code: 'timeout' },
  ];
  const cluster = { probeEndpoints: vi.fn(async () => failures) };
  const members = urls(1, 2, 3).map((url) => ({ url }));
  const list = async (atMs: number) =>
    listSilentEndpoints(cluster as never, { endpoints, timeout: 9000 } as never, members as never, atMs);
  return { list, probe: cluster.probeEndpoints };
}

test('tests the endpoints once a minute, without waiting, while one may be the old address of a member', async () => {
  const { list, probe } = watch(urls(1, 2, 9));
  expect(await list(0)).toBeUndefined();
  expect(await list(30_000)).toEqual(urls(9));
  expect(await list(60_000)).toEqual(urls(9));
  expect(probe).toHaveBeenCalledTimes(2);
});

test.each([[urls(1, 2, 3)], [urls(1)], [urls(1, 2, 3, 9)], [['unix:///run/lxd']]])(
  'sends no request with the endpoints %j',
  async (endpoints) => {
    const { list, probe } = watch(endpoints);
    await list(0);
    expect(probe).not.toHaveBeenCalled();
  },
);
