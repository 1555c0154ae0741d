import { completeFacts } from '../../engine/insight.ts';
import { familyTitle } from '../../engine/units.ts';
import { sessionRoutes } from '../../model/inventories/connectivity-things.ts';
import { completeList, currentList } from '../../model/known-list.ts';
import { families } from '../../model/routing/announcements.ts';
import { allAddressesOf } from '../../model/routing/prefix.ts';
import { thingId, thingOf } from '../../model/things.ts';
import { missingThing } from '../../model/things-of-facts.ts';
import { type FrrFacts, frrFacts } from '../../sources/frr/facts.ts';
import type { CheckInput } from '../framework/check.ts';
import { allOf } from '../framework/check.ts';
import { defineFault, type FaultDefinition, type SelectFindings, withLabels } from '../framework/definition.ts';
import type { Fault } from '../framework/finding.ts';
import { type DatedFinding, type Labels, labelSetsOf } from '../framework/finding.ts';
import { belowMinimum } from '../redundancy/missing-units.ts';
import { findFailedSessions } from './sessions.ts';

/** The failed sessions with providers whose address family no other session carries. @param scope of the other sessions */
function listUnreplaced(findings: readonly DatedFinding[], { facts }: CheckInput, scope: 'any peer' | 'same peer') {
  const failed = findings.filter(({ check }) => check === 'BgpTransitSessionDown');
  if (failed.length === 0) return [];
  const keyOf = ({ afi, peer, vrf }: Labels) => `${vrf} ${afi} ${scope === 'same peer' ? peer : ''}`;
  const carried = new Set<string>();
  for (const { established, families: own, name: peer, role, vrf } of currentList(facts, frrFacts, 'peers'))
    for (const [afi, isUp] of Object.entries(own))
      if (role === 'transit' && established && isUp) carried.add(keyOf({ afi, peer, vrf }));
  return withLabels(failed, (labels) =>
    labels['safi'] === 'unicast' && !carried.has(keyOf(labels)) ? labels : undefined,
  );
}

/** The finding about the redundancy decides, if there is one. Only the sessions know the VRF. */
const lostTransit: SelectFindings = (findings, input) => {
  const sessions = listUnreplaced(findings, input, 'any peer');
  const vrfOf = (afi?: string) =>
    sessions.flatMap(labelSetsOf).find((labels) => labels['afi'] === afi)?.['vrf'] ?? 'default';
  const lost = belowMinimum(({ name: afi, part }) => (part === 'bgp_transit' ? { vrf: vrfOf(afi), afi } : undefined))(
    findings,
    input,
  );
  const isCounted = ({ afi, vrf }: Labels) =>
    lost.flatMap(labelSetsOf).some((one) => one['afi'] === afi && one['vrf'] === vrf);
  return [...lost, ...withLabels(sessions, (labels) => (isCounted(labels) ? undefined : labels))];
};

const bgpTransitLost = defineFault({
  name: 'BgpTransitLost',
  judgedAs: 'RedundancyBelowMinimum',
  inputs: ['transit-role'],
  metrics: ['frr_bgp_peer_state', 'frr_bgp_peer_info'],
  alert: {
    group: 'frr',
    component: 'frr',
    severity: 'critical',
    for: ['1m', 'longer than a reset of a session'],
    thingLabels: [],
    otherLabels: ['vrf', 'afi'],
    firesFor: lostTransit,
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
  const known = families.filter((afi) =>
    hadProviders.some(({ target }) =>
      hasSeen({ source: 'frr', target, kind: 'bgp_family', name: `default ${afi}/unicast` }),
    ),
  );
  return [
    {
      state: 'broken',
      thing: thingOf('redundancy', 'providers'),
      name: 'providers',
      labels: (known.length > 0 ? known : ['ipv4']).map((afi) => ({ vrf: 'default', afi })),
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

/** Sessions with providers remain, but all that have received the routes of one address family are no longer configured. */
function findLostFamilies({ facts, hasSeen, missing }: CheckInput): readonly Fault[] {
  const providers = completeList(facts, frrFacts, 'peers')?.filter(({ role }) => role === 'transit') ?? [];
  if (providers.every(({ adminDown }) => adminDown)) return [];
  return families.flatMap((afi): Fault | [] => {
    const removed = missing.filter(({ kind, name, target }) => {
      const session = `${name.split(' ', 2).join(' ')} ${afi}`;
      return (
        kind.startsWith('bgp_peer') && hasSeen({ source: 'frr', target, kind: sessionRoutes.received, name: session })
      );
    });
    if (removed.length === 0 || providers.some((peer) => afi in peer.families)) return [];
    return {
      state: 'broken',
      thing: thingOf('redundancy', 'providers', afi),
      name: `providers for ${afi}`,
      labels: { vrf: removed[0]?.name.split(' ')[0], afi },
      text: `no router has an ${familyTitle(afi)} session with a provider any more`,
      affectsAll: true,
      cuts: 'providers',
      cutsOnly: [allAddressesOf(afi)],
      possibleCauses: removed.map((one) => missingThing(one).id),
    };
  });
}

const bgpTransitGone = defineFault({
  name: 'BgpTransitGone',
  action: 'Restore bgpd and its configuration on the routers',
  metrics: ['frr_bgp_peer_state', 'frr_bgp_peer_info'],
  check: { part: 'routing', find: allOf(findNoProviders, findLostFamilies) },
  alert: {
    group: 'frr',
    component: 'frr',
    severity: 'critical',
    for: ['2m', 'a restarted bgpd lists its sessions immediately'],
    thingLabels: [],
    otherLabels: ['vrf', 'afi'],
    dashboard: ['rackwatch-routing', 'Sessions'],
  },
});

const bgpTransitPeerDown = defineFault({
  name: 'BgpTransitPeerDown',
  judgedAs: 'BgpTransitSessionDown',
  metrics: ['frr_bgp_peer_state', 'frr_bgp_peer_info'],
  alert: {
    group: 'frr',
    component: 'frr',
    severity: 'warning',
    for: ['3m', 'ignores a reset, and a restart of the only router with a session'],
    thingLabels: ['vrf', 'peer'],
    otherLabels: ['afi', 'peer_as'],
    firesFor: (findings, input) => listUnreplaced(findings, input, 'same peer'),
    dashboard: ['rackwatch-routing', 'Sessions'],
  },
});

const bgpTransitSessionDown = defineFault({
  name: 'BgpTransitSessionDown',
  action: 'Check the WAN links, then call the provider',
  metrics: ['frr_bgp_peer_state', 'frr_bgp_peer_info'],
  check: {
    // Only this BGP check has `needs`, so that a failed collector is reported once.
    part: 'routing',
    needs: { source: frrFacts, collectors: ['bgp'], subject: 'the state of the BGP sessions' },
    find: findFailedSessions(({ role }) => role === 'transit'),
  },
  alert: {
    group: 'frr',
    component: 'frr',
    severity: 'warning',
    for: ['3m', 'a router opens its sessions within a minute after its start'],
    thingLabels: ['router', 'vrf', 'peer'],
    otherLabels: ['afi', 'local_as', 'peer_as'],
    dashboard: ['rackwatch-routing', 'Sessions'],
  },
});

export const transitFaults: readonly FaultDefinition[] = [
  bgpTransitLost,
  bgpTransitGone,
  bgpTransitPeerDown,
  bgpTransitSessionDown,
];
