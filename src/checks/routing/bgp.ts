import { sessionThing } from '../../model/things-of-facts.ts';
import { frrFacts } from '../../sources/frr/facts.ts';
import { forEachTarget } from '../framework/check.ts';
import {
  defineFault,
  type FaultDefinition,
  findingsOfChecks,
  mutedInMaintenance,
  mutedWithMember,
} from '../framework/definition.ts';
import { flappingCheck } from '../framework/flapping.ts';
import { amountLimit } from '../framework/limit.ts';
import { held } from '../framework/recordings.ts';
import { delay, promql, template } from '../framework/template.ts';
import { findFailedSessions, identifySession, titleOf } from './sessions.ts';

const bgpSessionDown = defineFault({
  name: 'BgpSessionDown',
  action: 'Check the BGP session of NAME',
  metrics: ['frr_bgp_peer_state'],
  check: {
    part: 'routing',
    find: findFailedSessions(({ role }) => role !== 'transit'),
  },
  alert: {
    file: 'frr',
    component: 'frr',
    severity: 'warning',
    for: ['10m', 'ignores a host that reboots without an evacuation'],
    labels: mutedInMaintenance,
    thingLabels: ['router', 'vrf', 'peer'],
    otherLabels: ['afi', 'safi', 'local_as', 'peer_as', 'absent', 'member'],
    summary: '{{ $labels.router }} has no session with {{ $labels.peer }} ({{ $labels.afi }})',
    description: template`
      {{ $labels.router }} has had no {{ $labels.afi }} session with {{ $labels.peer }} (AS {{ $labels.peer_as }}) for
      ${delay}. The routes of this peer are only reachable through others, or not at all. Run vtysh -c 'show bgp
      neighbors {{ $labels.peer }}' there.
    `,
    dashboard: ['rackwatch-routing', 'Sessions'],
  },
});

const flappingDrops = amountLimit(3, 'Number of losses of a BGP session within half an hour.');

const bgpSessionFlapping = defineFault({
  name: 'BgpSessionFlapping',
  action: 'Check the link and the log of NAME',
  stableText: 'the session of NAME flaps',
  explains: ['BgpSessionDown', 'BgpTransitSessionDown'],
  subject: 'flapping BGP sessions',
  limit: flappingDrops,
  metrics: ['frr_bgp_peer_dropped_total'],
  check: flappingCheck({
    part: 'routing',
    metric: 'frr_bgp_peer_dropped_total',
    labels: ['router', 'vrf', 'peer'],
    counts: 'increase',
    windowMinutes: 30,
    losses: ['BgpSessionDown', 'BgpTransitSessionDown'],
    isTooOften: (count, limits) => count >= limits.of(flappingDrops),
    describe: ({ peer, router, vrf }) => ({
      thing: sessionThing(router, { name: peer, vrf }),
      name: `${router} with ${peer}`,
      text: `${router} has lost its session with ${peer}`,
      plural: 'BGP sessions flap',
    }),
  }),
  alert: {
    file: 'frr',
    component: 'frr',
    severity: 'warning',
    for: ['1m', 'the count already delays the alert'],
    thingLabels: ['router', 'vrf', 'peer'],
    otherLabels: ['local_as', 'peer_as'],
    reports: findingsOfChecks('BgpSessionDown', 'BgpTransitSessionDown'),
    summary: 'The session of {{ $labels.router }} with {{ $labels.peer }} flaps',
    description: template`
      {{ $labels.router }} has lost its session with {{ $labels.peer }} (AS {{ $labels.peer_as }})
      {{ $value | printf "%.0f" }} times within half an hour. Each time, its routes are withdrawn and announced again.
      vtysh -c 'show bgp neighbors {{ $labels.peer }}' shows the last notification.
    `,
    dashboard: ['rackwatch-routing', 'Sessions lost'],
  },
});

const bgpPolicyMissing = defineFault({
  name: 'BgpPolicyMissing',
  action: 'Add route-maps to the session of NAME',
  check: {
    part: 'routing',
    find: forEachTarget(frrFacts, ({ peers = [] }, { target: router }) =>
      peers
        .filter(({ withoutPolicy = [] }) => withoutPolicy.length > 0)
        .map((peer) => ({
          state: 'degraded',
          ...identifySession(peer, router),
          isOutOfService: true,
          text: `the session of ${router} with ${titleOf(peer)} has no routing policy, and exchanges no route`,
          plural: `BGP sessions of ${router} have no routing policy`,
        })),
    ),
  },
  alert: {
    file: 'frr',
    component: 'frr',
    severity: 'warning',
    for: ['10m', 'an operator may still be configuring the session'],
    labels: mutedWithMember,
    summary: '{{ $labels.name }}: the session has no routing policy, so it exchanges no routes',
    description: template`
      FRR exchanges no routes with an eBGP peer without a policy (RFC 8212), although the session is established. vtysh
      -c 'show bgp summary' marks it with (Policy). Add a route-map for both directions.
    `,
    dashboard: ['rackwatch-routing', 'Faults'],
  },
});

const bgpPrefixLimitHit = defineFault({
  name: 'BgpPrefixLimitHit',
  action: 'Check the prefixes, then clear the session of NAME',
  metrics: ['frr_bgp_peer_prefix_limit_hit'],
  check: {
    part: 'routing',
    find: forEachTarget(frrFacts, ({ peers = [] }, { target: router }) =>
      peers
        .filter(({ limitHit }) => limitHit)
        .map((peer) => ({
          state: 'degraded',
          ...identifySession(peer, router),
          isOutOfService: true,
          text: `${router} ended the session with ${titleOf(peer)}, which sent more prefixes than allowed`,
          plural: 'BGP sessions were ended at their prefix limit',
        })),
    ),
  },
  alert: {
    file: 'frr',
    component: 'frr',
    severity: 'warning',
    for: ['2m', 'the session stays down unless a restart timer is configured'],
    thingLabels: ['router', 'vrf', 'peer'],
    otherLabels: ['local_as', 'peer_as'],
    summary: '{{ $labels.router }} closed the session with {{ $labels.peer }} because of too many prefixes',
    description: template`
      {{ $labels.router }} closed the session with {{ $labels.peer }} (AS {{ $labels.peer_as }}), which sent more
      prefixes than allowed. The peer leaks routes, or the limit is too low. Only run clear bgp {{ $labels.peer }} when
      you know the cause.
    `,
    dashboard: ['rackwatch-routing', 'Sessions'],
  },
});

const bgpShutDownForgotten = defineFault({
  name: 'BgpShutDownForgotten',
  alert: {
    file: 'frr',
    component: 'frr',
    severity: 'info',
    expr: promql`${held('frr_bgp_peer_admin_down')} == 1`,
    for: ['1d', 'maintenance of a provider takes less time'],
    summary: 'The session of {{ $labels.router }} with {{ $labels.peer }} is shut down',
    description: template`
      The session of {{ $labels.router }} with {{ $labels.peer }} (AS {{ $labels.peer_as }}) has been shut down for at
      least ${delay}. If the maintenance is over, enable it with no neighbor {{ $labels.peer }} shutdown.
    `,
    dashboard: ['rackwatch-routing', 'Sessions shut down'],
  },
});

export const bgpFaults: readonly FaultDefinition[] = [
  bgpSessionDown,
  bgpSessionFlapping,
  bgpPolicyMissing,
  bgpPrefixLimitHit,
  bgpShutDownForgotten,
];
