import { join } from 'node:path';
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, test } from 'vitest';
import { type OpenFrr, openFrr } from '../../sources/frr/open-frr.ts';
import { ask, frrVersions, livePids, socketsOf, startLargeFrr, stopFrr } from '../../support/labs/frr.ts';
import { describeLab, until } from '../../support/labs/lab.ts';
import { Page } from '../../support/labs/page.ts';
import { startVtyRelay, type VtyPace, type VtyRelay } from '../../support/labs/vty-relay.ts';

const SAFE_REPLY_BYTES = 128 * 1024;
/** With this pace, a summary takes about half a second. */
const slowPace: VtyPace = { bytes: 4096, pauseMs: 20 };

describeLab(['frr', 'frr103'], () => {
  describe.each(frrVersions)('FRR %s with 200 neighbours and 50,000 routes', (version) => {
    let pids: readonly string[] = [];
    const open: { close(): Promise<void> }[] = [];
    /** A rackwatch whose traffic with the daemons is recorded. */
    const watch = async (settings: object, pace?: VtyPace): Promise<{ frr: OpenFrr; relays: VtyRelay[] }> => {
      const paths = ['bgpd', 'zebra'].map((daemon) => join(socketsOf(version, 's'), `${daemon}.vty`));
      const relays = await Promise.all(paths.map((path) => startVtyRelay(path, pace)));
      const sockets = { bgpd: relays[0]?.path, zebra: relays[1]?.path };
      const frr = openFrr({ timeout: '20s', routers: [{ name: 's', sockets }], ...settings });
      open.push(frr, ...relays);
      return { frr, relays };
    };

    beforeAll(() => startLargeFrr(version), 400_000);
    afterAll(() => stopFrr(version));
    beforeEach(() => {
      pids = livePids(version, ['s', 't']);
      expect(pids).toHaveLength(4);
    });
    afterEach(async () => {
      for (const resource of open.splice(0)) await resource.close();
      expect(livePids(version, ['s', 't'])).toEqual(pids);
    });

    test('every neighbour is exposed, and no reply has a dangerous size', async () => {
      const { frr, relays } = await watch({ prefixes: ['100.64.0.0/30', '203.0.113.0/24'] });
      let page = new Page('');
      const areDetailsRead = async () => {
        const { failures, text } = await frr.scrape();
        expect(failures).toEqual({});
        page = new Page(text);
        const areUp = ['ipv4', 'ipv6'].every(
          (afi) => page.find('frr_bgp_peer_state', { afi }).filter(({ value }) => value === 1).length === 200,
        );
        // Summaries contain all states at once. The details take several cycles.
        return areUp && page.value('frr_bgp_peers_without_details') === 0;
      };
      await until(areDetailsRead, { what: 'all details were read, 32 per cycle' });
      expect(page.labelValues('frr_bgp_peer_info', 'description')).toHaveLength(200);
      const first = { peer: '10.9.0.1', afi: 'ipv4' };
      expect(page.value('frr_bgp_peer_prefixes_received_count_total', first)).toBe(50_000);
      expect(page.value('frr_bgp_rib_count_total', { afi: 'ipv4' })).toBeGreaterThanOrEqual(50_000);
      const { routesTotal } = await ask<{ routesTotal: number }>(version, 's', 'show ip route summary json');
      expect(page.value('frr_route_total', { afi: 'ipv4' })).toBe(routesTotal);
      // Only requested routes of a large table are read.
      expect(page.value('frr_bgp_prefix_paths', { prefix: '100.64.0.0/30' })).toBe(2);
      expect(page.value('frr_bgp_prefix_paths', { prefix: '203.0.113.0/24' })).toBe(0);
      // Other address families are rarely read, all with one reply, if the version supports its size.
      const readsOtherFamilies = (command: string) => version === '8' && command === 'show bgp vrf all summary json';
      const replies = relays.flatMap((relay) => relay.replies).filter(({ command }) => !readsOtherFamilies(command));
      expect(replies.filter(({ bytes }) => bytes > SAFE_REPLY_BYTES)).toEqual([]);
      // The summaries are the largest replies, and near the limit.
      expect(Math.max(...replies.map(({ bytes }) => bytes))).toBeGreaterThan(SAFE_REPLY_BYTES / 2);
      expect(relays.map(({ hangUps }) => hangUps)).toEqual([0, 0]);
    });

    test('a slow client gets the complete reply, and does not block others', async () => {
      const { frr: slow } = await watch({}, slowPace);
      const { frr: other } = await watch({});
      let isFinished = false;
      const slowScrape = slow.scrape().finally(() => {
        isFinished = true;
      });
      let otherScrapes = 0;
      while (!isFinished) {
        const { failures, samples } = await other.scrape();
        expect(failures).toEqual({});
        expect(samples.size).toBeGreaterThan(4000);
        if (!isFinished) otherScrapes++;
      }
      const { failures, samples } = await slowScrape;
      expect(failures).toEqual({});
      expect(otherScrapes).toBeGreaterThan(0);
      const names = ['frr_bgp_peer_prefixes_received_count_total', 'frr_bgp_peer_established_total'];
      const selectStable = (values: ReadonlyMap<string, number>) =>
        [...values].filter(([series]) => names.some((name) => series.startsWith(name))).sort();
      expect(selectStable(samples)).toHaveLength(3 * 200);
      expect(selectStable(samples)).toEqual(selectStable((await other.scrape()).samples));
    });

    test('a late reply is read to its end, and no other command is sent meanwhile', async () => {
      const { frr, relays } = await watch({ timeout: '300ms' }, { bytes: 4096, pauseMs: 40 });
      const [bgpd] = relays as [VtyRelay];
      const timesOut = async () => (await frr.scrape()).failures['s/bgp']?.code === 'timeout';
      await until(timesOut, { what: 'a cycle times out' });
      const replyCount = bgpd.replies.length;
      await until(() => bgpd.replies.length > replyCount, { what: 'the late reply is complete' });
      expect(bgpd.hangUps).toBe(0);
    });
  });
});
