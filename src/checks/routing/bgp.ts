import { sessionThing } from '../../model/things-of-facts.ts';
import { frrFacts } from '../../sources/frr/facts.ts';
import { forEachTarget } from '../framework/check.ts';
import { defineFault, type FaultDefinition, mutedInMaintenance, mutedWithMember } from '../framework/definition.ts';
import { flappingCheck } from '../framework/flapping.ts';
import { amountLimit } from '../framework/limit.ts';
import { measuredCheck } from '../framework/measured.ts';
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
    group: 'frr',
    component: 'frr',
    severity: 'warning',
    for: ['10m', 'ignores a host that reboots without an evacuation'],
    labels: mutedInMaintenance,
    thingLabels: ['router', 'vrf', 'peer'],
    otherLabels: ['afi', 'safi', 'local_as', 'peer_as', 'absent', 'member'],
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
    group: 'frr',
    component: 'frr',
    severity: 'warning',
    for: ['1m', 'the count already delays the alert'],
    thingLabels: ['router', 'vrf', 'peer'],
    otherLabels: ['local_as', 'peer_as'],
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
    group: 'frr',
    component: 'frr',
    severity: 'warning',
    for: ['10m', 'an operator may still be configuring the session'],
    labels: mutedWithMember,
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
    group: 'frr',
    component: 'frr',
    severity: 'warning',
    for: ['2m', 'the session stays down unless a restart timer is configured'],
    thingLabels: ['router', 'vrf', 'peer'],
    otherLabels: ['local_as', 'peer_as'],
    dashboard: ['rackwatch-routing', 'Sessions'],
  },
});

const bgpShutDownForgotten = defineFault({
  name: 'BgpShutDownForgotten',
  action: 'Enable the session(s) of NAME if the maintenance is over',
  metrics: ['frr_bgp_peer_admin_down'],
  check: measuredCheck({
    part: 'routing',
    source: frrFacts,
    metrics: ['frr_bgp_peer_admin_down'],
    labels: ['router', 'vrf', 'peer'],
    find: (series) =>
      series
        .filter(({ value }) => value === 1)
        .map(({ labels }) => ({
          state: 'info',
          thing: sessionThing(labels.router, { name: labels.peer, vrf: labels.vrf }),
          name: `${labels.router} with ${labels.peer}`,
          labels,
          text: `the session of ${labels.router} with ${labels.peer} is shut down`,
          plural: 'BGP sessions are shut down',
        })),
  }),
  alert: {
    group: 'frr',
    component: 'frr',
    severity: 'info',
    for: ['1d', 'maintenance of a provider takes less time'],
    thingLabels: ['router', 'vrf', 'peer'],
    otherLabels: ['local_as', 'peer_as'],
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
