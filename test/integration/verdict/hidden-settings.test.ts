import { expect, test, vi } from 'vitest';
import { findScenario } from '../../../src/demo/scenarios/index.ts';
import type { Network } from '../../../src/protocols/lxd/network-api.ts';
import { findingsOf } from '../../../src/verdict/incidents/verdict.ts';
import { cheapLxd, setupOf } from '../../support/scenarios/setups.ts';
import { passTimeTo } from '../../support/scenarios/simulated-time.ts';
import { watchDemo } from '../../support/scenarios/watched-demo.ts';

const server = vi.hoisted(() => ({ hidesSettings: false }));

// Follows networks.go, storage_pools.go and network_allocations.go of LXD, for an identity that may edit nothing.
vi.mock(import('../../../src/demo/lxd/routes.ts'), async (importOriginal) => {
  const original = await importOriginal();
  const allocationsOf = ({ config, name }: Network) =>
    ['ipv4', 'ipv6'].flatMap((family) => {
      const address = config?.[`${family}.address`];
      const nat = config?.[`${family}.nat`] === 'true';
      return address ? { type: 'network', addresses: address, nat, used_by: `/1.0/networks/${name}` } : [];
    });
  const routeRequest: typeof original.routeRequest = (path, request) => {
    if (path === '/1.0/network-allocations') {
      const query = new URLSearchParams([...request.query, ['recursion', '1']]);
      return (original.routeRequest('/1.0/networks', { ...request, query }) as Network[]).flatMap(allocationsOf);
    }
    const response = original.routeRequest(path, request);
    const [, kind] = /^\/1\.0\/(networks|storage-pools)(\/[^/]+)?$/.exec(path) ?? [];
    if (!server.hidesSettings || !kind) return response;
    const hide = (item: unknown) =>
      typeof item === 'object' ? { ...item, config: kind === 'networks' ? {} : null } : item;
    return Array.isArray(response) ? response.map(hide) : hide(response);
  };
  return { ...original, routeRequest };
});

/** The faults and their causes, a minute after the first step of a scenario. */
async function watch(name: string, hidesSettings: boolean) {
  server.hidesSettings = hidesSettings;
  const scenario = findScenario(name);
  const only = [...new Set(['lxd', ...Object.keys(setupOf(scenario))])];
  const demo = await watchDemo({ only, keysOf: (source) => (source === 'lxd' ? cheapLxd : {}), minAge: '10s' });
  try {
    for (let step = 0; step < 7; step++) {
      await demo.render();
      if (step === 1) scenario.steps[0]?.act(demo.state);
      await passTimeTo(Date.now() + 15_000);
    }
    await demo.render();
    const faults = findingsOf(demo.app.verdict()).filter(({ state }) => state !== 'info');
    return faults.map(({ cause, key, state }) => `${key}: ${state}, after ${JSON.stringify(cause)}`).toSorted();
  } finally {
    await demo.close();
  }
}

test.each(['route-missing', 'gateway-lost', 'copies-lost'])(
  '%s has the same faults with a key that sees no settings',
  async (name) => {
    const expected = await watch(name, false);
    expect(expected).not.toEqual([]);
    expect(await watch(name, true)).toEqual(expected);
  },
);
