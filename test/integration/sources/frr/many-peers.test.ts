import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { openFrr } from '../../../sources/frr/open-frr.ts';
import { startFakeVty, type VtyAnswer } from '../../../support/fakes/vty-server.ts';

const PEERS = 2000;
/** One scrape per minute. One every 15 s would take much longer, with the same result. */
const INTERVAL_MS = 60_000;
const CYCLES = 600_000 / INTERVAL_MS;
/** Default of `neighbors_per_cycle`. */
const DETAILS_PER_CYCLE = 32;

const read = (name: string) =>
  JSON.parse(
    readFileSync(new URL(`../../../fixtures/frr/10.7.1-restart/before/${name}.json`, import.meta.url), 'utf8'),
  );

/** The recorded BGP instance with two thousand copies of its numbered neighbour. */
const names = Array.from({ length: PEERS }, (_, index) => `10.9.${index >> 8}.${index & 255}`);
const instance = read('bgp-summary-ipv4').default;
const peers = Object.fromEntries(
  names.map((name) => [name, { ...instance.peers['10.0.10.3'], dynamicPeer: undefined }]),
);
const summary = JSON.stringify({ default: { ...instance, peers, totalPeers: PEERS, dynamicPeers: 0 } });
const details = read('bgp-neighbors').default['10.0.10.3'];

function answer(command: string): VtyAnswer {
  if (command === 'show bgp vrf all ipv4 unicast summary json') return [summary, 0];
  const peer = /^show bgp vrf default neighbors (\S+) json$/.exec(command)?.[1];
  if (peer !== undefined) return [JSON.stringify({ [peer]: details }), 0];
  return command === 'show bgp router json' ? ['{"bgpStartedAt":1796077000}', 0] : ['{}', 0];
}

test('every scrape within ten minutes contains two thousand peers, whose details are read in turns', async () => {
  const bgpd = await startFakeVty('bgpd', answer, { version: ['FRRouting 10.7.1 (vm) on Linux(6.18.44).\n', 0] });
  let nowMs = 1_796_077_200_000;
  const clock = { now: () => nowMs, monotonic: () => nowMs };
  const routers = [{ name: 's', sockets: { bgpd: `${bgpd.folder}/bgpd.vty` } }];
  const collectors = { daemons: false, routes: false, prefixes: false };
  const frr = openFrr({ routers, collectors, timeout: '10s' }, { clock });
  try {
    for (let cycle = 1; cycle <= CYCLES; cycle++) {
      const { failures, text } = await frr.scrape();
      expect(failures).toEqual({});
      expect(text.match(/^frr_bgp_peer_state\{.*\} 1$/gm)).toHaveLength(PEERS);
      const detailedPeers = cycle * DETAILS_PER_CYCLE;
      expect(text).toContain(`\nfrr_bgp_peers_without_details{router="s"} ${PEERS - detailedPeers}\n`);
      // Details remain while others are read.
      expect(text.match(/^frr_bgp_peer_hold_time_seconds\{/gm)).toHaveLength(detailedPeers);
      nowMs += INTERVAL_MS;
    }
  } finally {
    await frr.close();
    await bgpd.close();
  }
});
