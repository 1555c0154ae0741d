import type { Scenario, Step } from '../scenario.ts';
import { fault, REPAIR_SECONDS, toggle } from './fault.ts';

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
  fault(
    'session-lost',
    'The sessions with one of two provider routers are lost.',
    toggle((state) => state.faults.downPeers, '192.0.2.1', '2001:db8:ff::1'),
    'the sessions with core1 are lost',
    'the sessions with core1 are up',
  ),
  fault(
    'transit-lost',
    'The sessions with both provider routers are lost.',
    toggle((state) => state.faults.downPeers, '192.0.2.1', '192.0.2.2', '2001:db8:ff::1', '2001:db8:ff::2'),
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
  fault(
    'peer-shut',
    'The IPv6 sessions with the first provider router are still shut down after a maintenance.',
    toggle((state) => state.faults.shutdownPeers, '2001:db8:ff::1'),
    'the peer 2001:db8:ff::1 is shut down',
    'the peer 2001:db8:ff::1 is enabled again',
  ),
  fault(
    'prefix-limit',
    'The second provider router exceeds its limit of IPv6 prefixes.',
    toggle((state) => state.faults.peersOverLimit, '2001:db8:ff::2'),
    'the sessions with 2001:db8:ff::2 are shut down because of the prefix limit',
    'the sessions with 2001:db8:ff::2 are cleared',
  ),
  fault(
    'router-session-lost',
    'The session between two internal routers is lost.',
    toggle((state) => state.faults.downPeers, '172.17.0.3'),
    'the sessions with frr2 are lost',
    'the sessions with frr2 are up',
  ),
  fault(
    'router-daemon-dies',
    'A daemon of frr1 dies, and its watchdog cannot restart it.',
    toggle((state) => state.faults.downDaemons, 'frr1/bfdd'),
    'bfdd of frr1 dies',
    'bfdd of frr1 runs again',
  ),
  fault(
    'bgp-gone',
    'bgpd is disabled on every router after an upgrade.',
    toggle((state) => state.faults.disabledDaemons, 'frr1/bgpd', 'frr2/bgpd', 'frr3/bgpd'),
    'bgpd does not run on the routers',
    'bgpd runs on the routers again',
  ),
  fault(
    'vrrp-conflict',
    'Two routers are VRRP master at the same time.',
    toggle((state) => state.faults.extraVrrpMasters, 'frr2'),
    'frr2 becomes master as well',
    'frr1 is the only master',
  ),
  fault(
    'route-missing',
    'The route to the public address of an instance is withdrawn.',
    toggle((state) => state.faults.withdrawnPrefixes, '203.0.113.25/32'),
    '203.0.113.25/32 is withdrawn',
    '203.0.113.25/32 is announced again',
  ),
  fault(
    'route-unexpected',
    'A host announces an unused address.',
    toggle((state) => state.faults.strayPrefixes, '203.0.113.99/32'),
    '203.0.113.99/32 is announced',
    '203.0.113.99/32 is withdrawn',
  ),
];
