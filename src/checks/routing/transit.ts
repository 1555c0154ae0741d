import { completeFacts } from '../../engine/insight.ts';
import { thingId, thingOf } from '../../model/things.ts';
import { missingThing } from '../../model/things-of-facts.ts';
import { type FrrFacts, frrFacts } from '../../sources/frr/facts.ts';
import type { CheckInput } from '../check.ts';
import { defineFault, type FaultDefinition, findingsOfChecks } from '../definition.ts';
import type { Fault } from '../finding.ts';
import { held, heldAs, readTwice, recorded } from '../recordings.ts';
import { belowMinimum } from '../redundancy/missing-units.ts';
import { cluster, delay, promql, template } from '../template.ts';
import { findFailedSessions } from './sessions.ts';

const routerUp = heldAs(
  'frr_router_up',
  'label_replace(max without (source) (rackwatch_target_up{source="frr"}), "router", "$1", "target", "(.*)")',
);

const bgpPeerState = held('frr_bgp_peer_state');

const transitUp = recorded(
  'rackwatch_scrapes:frr_transit_up',
  promql`
    (${bgpPeerState}{safi="unicast"} == bool 1)
    and on (${cluster}, router, vrf, local_as, peer, peer_as) ${held('frr_bgp_peer_info')}{role="transit"}
    unless on (${cluster}, router) ${routerUp} == 0
  `,
);

const transitLost = recorded(
  'rackwatch_scrapes:frr_transit_lost',
  promql`max by (${cluster}, vrf, afi) (${transitUp}) == 0`,
  ['Aggregated over routers and peers, because one session with one provider is sufficient.'],
);

const bgpTransitLost = defineFault({
  name: 'BgpTransitLost',
  judgedAs: 'RedundancyBelowMinimum',
  inputs: ['transit-role'],
  mutes: [{ faults: ['BgpTransitPeerDown', 'BgpTransitSessionDown'], equal: ['vrf', 'afi'] }],
  alert: {
    file: 'frr',
    component: 'frr',
    severity: 'critical',
    expr: readTwice(transitLost),
    for: ['1m', 'longer than a reset of a session'],
    keepFiringFor: ['11m', 'longer than BgpTransitPeerDown, which it mutes'],
    thingLabels: [],
    reports: belowMinimum(({ part }) => (part === 'bgp_transit' ? {} : undefined)),
    summary: 'No session with any provider ({{ $labels.afi }})',
    description: template`
      No router has an established session with any provider for {{ $labels.afi }}. The cluster has no internet access
      for this address family. Run vtysh -c 'show bgp summary' on each router, check the WAN links, then call the
      provider.
    `,
    dashboard: ['rackwatch-routing', 'Sessions'],
  },
});

/** Routers had providers, and now none has one: bgpd does not run, has lost its configuration, or shuts them all down. */
function findNoProviders({ facts, hasSeen, missing }: CheckInput): readonly Fault[] {
  const routers = facts.of(frrFacts);
  const hasNoProvider = ({ daemons, peers }: Partial<FrrFacts>) =>
    daemons?.some(({ name, up }) => name === 'bgpd' && !up) ||
    peers?.every(({ adminDown, role }) => role !== 'transit' || adminDown);
  const hadProviders = facts
    .reachability(frrFacts)
    .filter(({ target }) => hasSeen({ source: 'frr', target, kind: 'bgp_role', name: 'default transit' }));
  // A router that does not answer may still have its providers.
  const isGone = ({ target }: { readonly target: string }) =>
    routers.some((router) => router.target === target && hasNoProvider(completeFacts(router)));
  if (hadProviders.length === 0 || !hadProviders.every(isGone) || !routers.every(isGone)) return [];
  return [
    {
      state: 'broken',
      thing: thingOf('redundancy', 'providers'),
      name: 'providers',
      text: 'no router has a session with a provider any more',
      brief: 'the cluster has no internet access',
      affectsAll: true,
      cuts: 'providers',
      possibleCauses: [
        ...routers.map(({ target }) => thingId('daemon', target, 'bgpd')),
        ...missing
          .filter(({ kind, name }) => kind.startsWith('bgp_') || name === 'bgpd')
          .map((one) => missingThing(one).id),
      ],
    },
  ];
}

const bgpTransitGone = defineFault({
  name: 'BgpTransitGone',
  action: 'Restore bgpd and its configuration on the routers',
  check: { part: 'routing', find: findNoProviders },
  alert: {
    file: 'frr',
    component: 'frr',
    severity: 'critical',
    comment: [
      'If bgpd is disabled or has lost its configuration, no session is reported as down. Aggregated over routers',
      'and peers, because one configured session is sufficient, whether it is up or down. The rule uses the roles',
      'of the last day, because rackwatch reads the role of a peer later than its state.',
    ],
    expr: promql`
      max by (${cluster}, vrf, afi) (max_over_time(frr_bgp_peer_state{safi="unicast"}[1d]) and on (${cluster}, router, vrf, local_as, peer, peer_as) max_over_time(frr_bgp_peer_info{role="transit"}[1d])) == 1
      unless max by (${cluster}, vrf, afi) (${bgpPeerState}{safi="unicast"} and on (${cluster}, router, vrf, local_as, peer, peer_as) max_over_time(frr_bgp_peer_info{role="transit"}[1d]))
      and on (${cluster}) ${routerUp} == 1
    `,
    for: ['2m', 'a restarted bgpd lists its sessions immediately'],
    thingLabels: [],
    summary: 'No router has a configured session with a provider any more ({{ $labels.afi }})',
    description: template`
      There were sessions with providers for {{ $labels.afi }} within the last day, and now no router lists any, up or
      down. bgpd does not run, or has lost its configuration. Run vtysh -c 'show bgp summary' and systemctl status frr
      on each router, then check /etc/frr/daemons and frr.conf.
    `,
    dashboard: ['rackwatch-routing', 'Sessions'],
  },
});

const bgpTransitPeerDown = defineFault({
  name: 'BgpTransitPeerDown',
  judgedAs: 'BgpTransitSessionDown',
  mutes: [{ faults: ['BgpTransitSessionDown'], equal: ['vrf', 'afi', 'peer'] }],
  alert: {
    file: 'frr',
    component: 'frr',
    severity: 'warning',
    comment: [
      'Aggregated over our routers, because one session is sufficient. BgpShutDownForgotten reports a peer that is',
      'shut down on all routers.',
    ],
    expr: promql`
      max by (${cluster}, vrf, afi, peer, peer_as) (${transitUp}) == 0
      and on (${cluster}, vrf, afi, peer) ${bgpPeerState}{safi="unicast"} == 0
    `,
    for: ['3m', 'ignores a reset, and a restart of the only router with a session'],
    keepFiringFor: ['9m', 'longer than BgpTransitSessionDown, which it mutes'],
    thingLabels: ['vrf', 'peer'],
    reports: findingsOfChecks('BgpTransitSessionDown'),
    summary: "No router has a session with the provider's router {{ $labels.peer }} ({{ $labels.afi }})",
    description: template`
      None of our routers has a session with {{ $labels.peer }} (AS {{ $labels.peer_as }}) for {{ $labels.afi }}. The
      remaining provider is a single point of failure. vtysh -c 'show bgp neighbors {{ $labels.peer }}' shows why the
      last session ended. Call the provider.
    `,
    dashboard: ['rackwatch-routing', 'Sessions'],
  },
});

const bgpTransitSessionDown = defineFault({
  name: 'BgpTransitSessionDown',
  action: 'Check the WAN links, then call the provider',
  // BFD fails together with the BGP session that it monitors.
  mutes: [{ faults: ['BfdSessionDown'], equal: ['router', 'vrf', 'peer'] }],
  check: {
    // Only this BGP check has `needs`, so that a failed collector is reported once.
    part: 'routing',
    needs: { source: frrFacts, collectors: ['bgp'], subject: 'the state of the BGP sessions' },
    find: findFailedSessions(({ role }) => role === 'transit'),
  },
  alert: {
    file: 'frr',
    component: 'frr',
    severity: 'warning',
    expr: promql`max without (safi) (${bgpPeerState}{safi="unicast"} and on (${cluster}, router, vrf, local_as, peer, peer_as) ${held('frr_bgp_peer_info')}{role="transit"}) == 0`,
    for: ['3m', 'a router opens its sessions within a minute after its start'],
    keepFiringFor: ['7m', 'longer than BfdSessionDown, which it mutes'],
    thingLabels: ['router', 'vrf', 'peer'],
    summary: '{{ $labels.router }} has no session with provider {{ $labels.peer }} ({{ $labels.afi }})',
    description: template`
      {{ $labels.router }} has had no {{ $labels.afi }} session with {{ $labels.peer }} (AS {{ $labels.peer_as }}) for
      ${delay}. Other routers still have a session with it. Run vtysh -c 'show bgp neighbors {{ $labels.peer }}' there,
      then ping the peer from there.
    `,
    dashboard: ['rackwatch-routing', 'Sessions'],
  },
});

export const transitFaults: readonly FaultDefinition[] = [
  bgpTransitLost,
  bgpTransitGone,
  bgpTransitPeerDown,
  bgpTransitSessionDown,
];
