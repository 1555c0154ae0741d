import { describe, expect, test } from 'vitest';
import { watch } from '../../verdict/assessing.ts';
import { router } from '../../verdict/small-cluster.ts';

const WELL = 'All is well.';
const installed = (count: number) => ({ installedRoutes: [{ vrf: 'default', afi: 'ipv4', count }] });
const staticDefault = { installedRoutes: [{ vrf: 'default', afi: 'ipv4', count: 0, hasStaticDefault: true }] };
const table = (prefix: string, paths: readonly object[]) => ({
  routes: {
    complete: ['ipv4', 'ipv6'],
    paths: new Map([[prefix, paths.map((path) => ({ valid: true, nexthops: [], ...path }))]]),
  },
});

describe('the default route', () => {
  const from = (...peers: string[]) =>
    table(
      '0.0.0.0/0',
      peers.map((peer) => ({ peer })),
    );
  const sentenceWith = (r1: object, r2: object, peer: object = {}) => {
    const pass = watch();
    pass({ frr: ['r1', 'r2'].map((name) => router(name, {}, from('192.0.2.1'))) });
    return pass({ frr: [router('r1', peer, r1), router('r2', peer, r2)] }, 3).sentence;
  };

  test('is a fault if only other routes of the providers remain', () => {
    const lost = 'Broken: no provider sends the IPv4 default route, so the cluster does not reach the internet.';
    expect([sentenceWith(from(), from()), sentenceWith(from(''), from('10.0.0.1'))]).toEqual([lost, lost]);
  });

  test.each([
    ['another router still receives it', from('192.0.2.1')],
    ['a full table has replaced it', { ...from(), ...installed(950_000) }],
    ['a static one has replaced it', { ...from(), ...staticDefault }],
    ['another router has not been read', {}],
  ])('is no fault if %s', (_name, r2) => {
    expect(sentenceWith(from(), r2)).toBe(WELL);
  });

  test('is not named if all routes are gone', () => {
    expect(sentenceWith(from(), from(), { withRoutes: { received: [], advertised: ['ipv4'] } })).toBe(
      'Broken: no provider sends IPv4 routes, so the cluster does not reach the internet.',
    );
  });

  test.each([
    ['receives', { received: [], advertised: ['ipv4'] }, /^Degraded: /],
    ['advertises', { received: ['ipv4'], advertised: [] }, /^Broken: no router advertises/],
  ])('that is static only helps with the way out, if no router %s routes', (_name, withRoutes, sentence) => {
    expect(sentenceWith(from(), { ...from(), ...staticDefault }, { withRoutes })).toMatch(sentence);
  });

  test('need not be installed if the router prefers a static one', () => {
    const pass = watch();
    pass({ frr: [router('r1', {}, { ...from('192.0.2.1'), ...installed(1) })] });
    expect(pass({ frr: [router('r1', {}, { ...from('192.0.2.1'), ...staticDefault })] }, 3).sentence).toBe(WELL);
  });
});

describe('a kernel without routes from BGP', () => {
  const sentenceWith = (best: string) => {
    const paths = table(
      '10.98.0.0/24',
      ['', '10.0.0.2'].map((peer) => ({ peer, best: peer === best })),
    );
    const neighbour = { name: '10.0.0.2', role: 'internal' };
    const pass = watch();
    pass({ frr: [router('r1', neighbour, installed(3))] });
    pass({ frr: [router('r1', neighbour, installed(0))] });
    return pass({ frr: [router('r1', neighbour, { ...installed(0), ...paths })] }, 3).sentence;
  };

  test('is a fault if BGP has selected a route of a peer', () => {
    expect(sentenceWith('10.0.0.2')).toBe(
      'Broken: r1 receives IPv4 routes, but has installed none of them in its kernel.',
    );
  });

  test('is no fault if the peers only send routes that the router originates itself', () => {
    expect(sentenceWith('')).toBe(WELL);
  });
});
