import { afterAll, afterEach, beforeAll, beforeEach, describe, expect } from 'vitest';
import { allPids, type FrrVersion, startFrr, stopFrr } from '../../../support/labs/frr.ts';
import { until } from '../../../support/labs/lab.ts';
import { Page } from '../../../support/labs/page.ts';
import type { OpenFrr } from '../open-frr.ts';
import { testComparison } from './comparison.ts';
import { testEvents } from './events.ts';
import { testMissing } from './missing.ts';
import { openRouters } from './open-routers.ts';
import { testSessions } from './sessions.ts';
import { testSilentLosses } from './silent-losses.ts';
import { testSsh } from './ssh.ts';

/** Starts the routers of the lab with this release, and tests rackwatch with them. */
export function testRouters(version: FrrVersion): void {
  let frr: OpenFrr;

  beforeAll(async () => {
    await startFrr(version);
    frr = openRouters(version, ['r1', 'r2', 'r3'], { timeout: '5s' });
    const limitHit = async () =>
      new Page((await frr.scrape()).text).value('frr_bgp_peer_prefix_limit_hit', { router: 'r3', peer: '192.0.2.2' });
    await until(limitHit, { what: 'r3 has shut p2 down for its prefixes', everyMs: 500 });
  }, 500_000);
  afterAll(async () => {
    await frr?.close();
    await stopFrr(version);
  });

  describe('monitoring does not affect routing', () => {
    let pids: readonly string[] = [];
    beforeEach(() => {
      pids = allPids(version);
    });
    afterEach(() => expect(allPids(version)).toEqual(pids));
    testSessions(version, () => frr);
    testComparison(version, () => frr);
    if (version === '10') testSsh(() => frr);
  });
  describe('losses with all sessions up', () => testSilentLosses(version));
  describe('events', () => testEvents(version, () => frr));
  describe('missing things', () => testMissing(version));
}
