import { afterAll, beforeAll, expect, test } from 'vitest';
import { type OpenFrr, openFrr } from '../../sources/frr/open-frr.ts';
import { addClusterRouter } from '../../support/labs/frr-lxd.ts';
import { describeLab, until } from '../../support/labs/lab.ts';
import {
  ask,
  cutNetwork,
  freezeServer,
  healNetwork,
  lxc,
  lxdSource,
  type Server,
  startCluster,
  stopCluster,
  thawServer,
} from '../../support/labs/lxd.ts';
import { Page } from '../../support/labs/page.ts';

const TEST_MS = 200_000;

/** A router in an instance of a cluster, read through other members than its own. */
describeLab(['frr', 'lxd'], () => {
  let frr: OpenFrr;
  const open = (endpoints: readonly Server[]): OpenFrr =>
    openFrr({
      timeout: '8s',
      lxd: lxdSource(endpoints),
      routers: [{ name: 'frr01', lxd: { project: 'infra', instance: 'router' } }],
    });
  const isRead = async (source: OpenFrr): Promise<boolean> => {
    const { failures, text } = await source.scrape();
    expect(failures).toEqual({});
    return new Page(text).value('frr_bgp_peer_admin_down', { router: 'frr01', peer: '10.99.0.2' }) === 1;
  };
  const readAgain = (source: OpenFrr): Promise<unknown> =>
    until(() => isRead(source), { what: 'the router is read', everyMs: 500, timeoutMs: 120_000 });
  const location = async (): Promise<string> =>
    (await ask<{ location: string }>('m2', '/1.0/instances/router?project=infra')).location;

  beforeAll(async () => {
    await startCluster();
    await addClusterRouter();
    frr = open(['m2', 'm3']);
  }, 350_000);
  afterAll(async () => {
    await frr?.close();
    await stopCluster();
  });

  test('the router is read through any member, also after it has moved, without configuration changes', {
    timeout: TEST_MS,
  }, async () => {
    expect(await location()).toBe('m1');
    await readAgain(frr);
    await lxc('m1', '--project', 'infra', 'stop', '--force', 'router');
    expect((await frr.scrape()).failures['frr01/bgp']?.code).toBe('unavailable');
    await lxc('m1', '--project', 'infra', 'move', 'router', '--target', 'm3');
    await lxc('m1', '--project', 'infra', 'start', 'router');
    expect(await location()).toBe('m3');
    await readAgain(frr);
  });

  test('a router is an error while its member is down, and is then read again', { timeout: TEST_MS }, async () => {
    const source = open(['m1', 'm2']);
    await readAgain(source);
    await cutNetwork('m3');
    try {
      for (let round = 0; round < 2; round++) {
        const { failures, samples } = await source.scrape();
        expect(['timeout', 'unavailable']).toContain(failures['frr01/bgp']?.code);
        expect([...samples.keys()].filter((series) => series.startsWith('frr_bgp'))).toEqual([]);
      }
    } finally {
      await healNetwork('m3');
    }
    await readAgain(source);
    await source.close();
  });

  test.each([
    ['unreachable', cutNetwork, healNetwork],
    ['frozen', freezeServer, thawServer],
  ] as const)('skips an endpoint that is %s', { timeout: TEST_MS }, async (_, harm, heal) => {
    const source = open(['m2', 'm1']);
    await readAgain(source);
    await harm('m2');
    try {
      // The frozen member may be the leader of the cluster, which must elect another one first.
      await readAgain(source);
    } finally {
      await heal('m2');
    }
    await readAgain(source);
    await source.close();
  });
});
