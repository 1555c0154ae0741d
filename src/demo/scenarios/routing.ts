import type { Scenario, Step } from '../scenario.ts';
import { addToSet, faultScenario, REPAIR_SECONDS } from './fault.ts';

const flap = (peer: string): readonly Step[] => [
  {
    afterSeconds: 15,
    message: `the sessions with ${peer} are lost`,
    act: ({ clock, sessionOutages }) => sessionOutages.begin(peer, clock.now()),
  },
  {
    afterSeconds: 15,
    message: `the sessions with ${peer} are back`,
    act: ({ clock, sessionOutages }) => sessionOutages.end(peer, clock.now()),
  },
];

export const routingScenarios: readonly Scenario[] = [
  faultScenario(
    'session-lost',
    'The sessions with one of two provider routers are lost.',
    addToSet((state) => state.faults.downPeers, '192.0.2.1', '2001:db8:ff::1'),
    'the sessions with core1 are lost',
    'the sessions with core1 are up',
  ),
  faultScenario(
    'transit-lost',
    'The sessions with both provider routers are lost.',
    addToSet((state) => state.faults.downPeers, '192.0.2.1', '192.0.2.2', '2001:db8:ff::1', '2001:db8:ff::2'),
    'the sessions with both providers are lost',
    'the sessions with both providers are up',
  ),
  {
    name: 'session-flaps',
    help: 'The IPv4 sessions with the second provider router flap.',
    steps: [
      ...Array.from({ length: 6 }, () => flap('192.0.2.2')).flat(),
      { afterSeconds: REPAIR_SECONDS, message: 'the sessions have been up for half an hour', act: () => undefined },
    ],
  },
  faultScenario(
    'peer-shut',
    'The IPv6 sessions with the first provider router are still shut down after a maintenance.',
    addToSet((state) => state.faults.shutdownPeers, '2001:db8:ff::1'),
    'the peer 2001:db8:ff::1 is shut down',
    'the peer 2001:db8:ff::1 is enabled again',
  ),
  faultScenario(
    'prefix-limit',
    'The second provider router exceeds its limit of IPv6 prefixes.',
    addToSet((state) => state.faults.peersOverLimit, '2001:db8:ff::2'),
    'the sessions with 2001:db8:ff::2 are shut down because of the prefix limit',
    'the sessions with 2001:db8:ff::2 are cleared',
  ),
  faultScenario(
    'router-session-lost',
    'The session between two internal routers is lost.',
    addToSet((state) => state.faults.downPeers, '172.17.0.3'),
    'the sessions with frr2 are lost',
    'the sessions with frr2 are up',
  ),
  faultScenario(
    'router-daemon-dies',
    'A daemon of frr1 dies, and its watchdog cannot restart it.',
    addToSet((state) => state.faults.downDaemons, 'frr1/bfdd'),
    'bfdd of frr1 dies',
    'bfdd of frr1 runs again',
  ),
  faultScenario(
    'bgp-gone',
    'bgpd is disabled on every router after an upgrade.',
    addToSet((state) => state.faults.disabledDaemons, 'frr1/bgpd', 'frr2/bgpd', 'frr3/bgpd'),
    'bgpd does not run on the routers',
    'bgpd runs on the routers again',
  ),
  faultScenario(
    'vrrp-conflict',
    'Two routers are VRRP master at the same time.',
    addToSet((state) => state.faults.extraVrrpMasters, 'frr2'),
    'frr2 becomes master as well',
    'frr1 is the only master',
  ),
  faultScenario(
    'route-missing',
    'The route to the public address of an instance is withdrawn.',
    addToSet((state) => state.faults.withdrawnPrefixes, '203.0.113.25/32'),
    '203.0.113.25/32 is withdrawn',
    '203.0.113.25/32 is announced again',
  ),
  faultScenario(
    'route-unexpected',
    'A host announces an unused address.',
    addToSet((state) => state.faults.strayPrefixes, '203.0.113.99/32'),
    '203.0.113.99/32 is announced',
    '203.0.113.99/32 is withdrawn',
  ),
];
