import { createMemberLookup } from '../../model/redundancy/survival/server-members.ts';
import { isLinkLocal } from '../../model/routing/vrrp.ts';
import { thingId, thingOf } from '../../model/things.ts';
import { type FrrBfdSession, frrFacts } from '../../sources/frr/facts.ts';
import { withBfd } from '../framework/applies.ts';
import { forEachTarget } from '../framework/check.ts';
import { defineFault, type FaultDefinition, mutedInMaintenance } from '../framework/definition.ts';
import { type Fault, ofMember } from '../framework/finding.ts';
import { flappingCheck } from '../framework/flapping.ts';
import { amountLimit } from '../framework/limit.ts';

const bfdSessionDown = defineFault({
  name: 'BfdSessionDown',
  action: 'Check the BFD session of NAME',
  metrics: ['frr_bfd_peer_state'],
  check: {
    part: 'routing',
    find: forEachTarget(frrFacts, ({ bfdSessions = [] }, { facts, servers = {}, target: router }) => {
      const memberOf = createMemberLookup(facts, servers);
      return bfdSessions
        .filter(({ shutdown, up }) => !up && !shutdown)
        .map((session) => describeBfdSession(session, router, memberOf(session.peer)));
    }),
  },
  alert: {
    group: 'frr',
    component: 'frr',
    severity: 'warning',
    for: ['5m', 'longer than the restart of a router'],
    labels: mutedInMaintenance,
    thingLabels: ['router', 'vrf', 'peer', 'interface'],
    otherLabels: ['local', 'multihop', 'bfd_name', 'absent', 'member'],
    dashboard: ['rackwatch-routing', 'BFD'],
  },
});

function describeBfdSession(
  { interface: device, peer, vrf }: Pick<FrrBfdSession, 'interface' | 'peer' | 'vrf'>,
  router: string,
  member: string | undefined,
): Fault {
  const peerName = isLinkLocal(peer) && device !== '' ? device : peer;
  return {
    state: 'degraded',
    thing: thingOf('bfd', router, vrf, peerName),
    name: `${router} with ${peerName}`,
    labels: { router, vrf, peer, interface: device },
    text: `the BFD session of ${router} with ${peerName} is down`,
    plural: 'BFD sessions are down',
    // The BGP session with the same peer fails at the same time, so its fault explains this one.
    possibleCauses: [thingId('session', router, vrf, peerName)],
    dependsOn: [thingId('daemon', router, 'bfdd'), ...(ofMember(member).dependsOn ?? [])],
  };
}

const flappingDrops = amountLimit(3, 'Number of losses of a BFD session within half an hour.');

const bfdSessionFlapping = defineFault({
  name: 'BfdSessionFlapping',
  action: 'Check the link of NAME',
  stableText: 'the BFD session of NAME flaps',
  explains: 'BfdSessionDown',
  applies: withBfd,
  limit: flappingDrops,
  metrics: ['frr_bfd_peer_session_down_total'],
  check: flappingCheck({
    part: 'routing',
    metric: 'frr_bfd_peer_session_down_total',
    labels: ['router', 'vrf', 'peer', 'interface', 'local'],
    counts: 'increase',
    windowMinutes: 30,
    losses: ['BfdSessionDown'],
    isTooOften: (count, limits) => count >= limits.of(flappingDrops),
    describe(session) {
      const fault = describeBfdSession(session, session.router, undefined);
      return { ...fault, text: `the BFD session of ${fault.name} was lost`, plural: 'BFD sessions flap' };
    },
  }),
  alert: {
    group: 'frr',
    component: 'frr',
    severity: 'warning',
    for: ['1m', 'the count already delays the alert'],
    thingLabels: ['router', 'vrf', 'peer', 'interface'],
    otherLabels: ['local', 'multihop', 'bfd_name'],
    dashboard: ['rackwatch-routing', 'Flaps and restarts'],
  },
});

export const bfdFaults: readonly FaultDefinition[] = [bfdSessionDown, bfdSessionFlapping];
