import { isIP } from 'node:net';
import type { FaultName } from '../../../engine/fault-names.ts';
import { type FrrPeer, frrFacts } from '../../../sources/frr/facts.ts';
import { droppedFamilies } from '../../routing/forwarding.ts';
import { isLinkLocal, virtualAddresses } from '../../routing/vrrp.ts';
import type { Thing } from '../../things.ts';
import { thingOf } from '../../things.ts';
import { sessionThing } from '../../things-of-facts.ts';
import { createPeerMemberLookup } from '../survival/absences.ts';
import { thingsOfHost } from '../survival/hosts.ts';
import { createMemberLookup } from '../survival/server-members.ts';
import type { Service, ServiceKind, Survey, Unit } from './service.ts';

const kindOf = (services: string, units: string, check: FaultName): ServiceKind => ({
  condition: { kind: 'network', services, units, check },
});
const routing = kindOf('clusters', 'routers', 'FrrAllRoutersSilent');
const providers = kindOf('address families', 'routers with a provider', 'BgpTransitGone');
const hostSessions = kindOf('members with BGP', 'routers with a session to it', 'BgpSessionDown');
const prefixes = kindOf('prefixes that a router lacks', 'routers with a route', 'PrefixUnreachable');
const virtualRouters: ServiceKind = {
  ...kindOf('virtual addresses', 'VRRP routers', 'VrrpMasterCount'),
  component: 'vrrp_backup',
};

export interface RouterUnit extends Unit {
  readonly peers: readonly FrrPeer[];
}

export function listRouters({ facts, hasSeen, locate }: Survey): readonly RouterUnit[] {
  const routers = new Map(facts.of(frrFacts).map((router) => [router.target, router.facts]));
  return facts.reachability(frrFacts).map(({ target: name, up }) => {
    const router = routers.get(name) ?? {};
    const { daemons = [], instance, peers = [] } = router;
    const forwards =
      daemons.every((daemon) => daemon.up || !['zebra', 'bgpd'].includes(daemon.name)) &&
      droppedFamilies(router, name, hasSeen).length === 0;
    const host = locate(instance ?? { name });
    return { name, thing: thingOf('router', name), host, peers, works: up ? forwards : undefined };
  });
}

/** The routers, and what they provide: providers, sessions with the members, and virtual addresses. */
export function listRoutingServices(survey: Survey, routers: readonly RouterUnit[]): readonly Service[] {
  return [
    { of: routing, subject: { title: 'the cluster', thing: thingOf('redundancy', 'routers') }, units: routers },
    ...listProviders(routers),
    ...listHostSessions(survey, routers),
    ...listVirtualAddresses(survey, routers),
  ];
}

const targetOf = (router: string): Thing => thingOf('target', frrFacts.source, router);

/**
 * Creates a unit for one function of a router, such as its provider sessions. For a router that doesn't answer,
 * `hasFunction` is the last known state.
 */
const unitFor = ({ host, name, works }: Unit, hasFunction: boolean): Unit => ({
  name,
  host,
  works: hasFunction && works,
  needs: [targetOf(name), thingOf('daemon', name)],
});

/** Each address family of a VRF needs a transit peer, and a router that has one. */
function listProviders(routers: readonly RouterUnit[]): readonly Service[] {
  const sessions = routers.flatMap((router) =>
    router.peers
      .filter(({ role }) => role === 'transit')
      .flatMap((peer) =>
        Object.keys(peer.families).map((afi) => ({
          router,
          peer,
          family: peer.vrf === 'default' ? afi : `${afi} ${peer.vrf}`,
          works: exchangedFamilies(peer).includes(afi),
        })),
      ),
  );
  const isRead = routers.some(({ peers, works }) => works !== undefined && peers.length > 0);
  return [...Map.groupBy(sessions, ({ family }) => family)].flatMap(([family, ofFamily]): Service[] => {
    const peers = listPeers(ofFamily);
    const units = [...Map.groupBy(ofFamily, ({ router }) => router)].map(([router, routerSessions]) => ({
      ...unitFor(
        router,
        routerSessions.some(({ works }) => works),
      ),
      name: `the providers of ${router.name}`,
      thing: thingOf('router', router.name, 'transit', family),
    }));
    const subject = { title: `the transit for ${family}`, thing: thingOf('redundancy', 'bgp_transit', family) };
    return [
      { of: providers, subject, units },
      { of: { component: 'bgp_transit' }, name: family, units: peers, isUncounted: !isRead || peers.length === 0 },
    ];
  });
}

interface Session {
  readonly router: RouterUnit;
  readonly peer: FrrPeer;
  /** The last known state if the router does not answer. */
  readonly works: boolean;
}

/**
 * Sessions from two routers to one address count once, unless it is link-local. Peers that are shut down do not count.
 */
function listPeers(sessions: readonly Session[]): readonly Unit[] {
  const enabled = sessions.filter(({ peer }) => !peer.adminDown);
  return [...Map.groupBy(enabled, ({ peer, router }) => uniquePeerName(router.name, peer.name))].map(
    ([name, peerSessions]) => ({
      name,
      host: { name },
      works: peerSessions.some(({ router, works }) => works && router.works !== undefined),
      needs: peerSessions.flatMap(({ peer, router }) => [
        sessionThing(router.name, peer),
        ...(router.works === undefined ? [targetOf(router.name), ...thingsOfHost(router.host)] : []),
      ]),
    }),
  );
}

/** A member without a session cannot announce the prefixes of its instances. */
function listHostSessions({ facts, servers }: Survey, routers: readonly RouterUnit[]): readonly Service[] {
  const memberOf = createPeerMemberLookup(facts, createMemberLookup(facts, servers));
  const sessions = routers.flatMap((router) =>
    router.peers.filter(({ role }) => role === 'host').map((peer) => ({ router, peer, member: memberOf(peer) })),
  );
  return [...Map.groupBy(sessions, ({ member }) => member)].flatMap(([member, ofMember]): Service[] => {
    if (member === undefined) return [];
    const units = [...Map.groupBy(ofMember, ({ router }) => router)].map(([router, routerSessions]) => ({
      ...unitFor(
        router,
        routerSessions.some(({ peer }) => peer.established),
      ),
      name: `the session between ${router.name} and ${member}`,
    }));
    return [
      { of: hostSessions, subject: { title: member, thing: thingOf('server', member) }, units, servedMember: member },
    ];
  });
}

/** The prefixes that some routers lack. */
export function listPrefixes(
  missingRoutes: readonly { readonly router: string; readonly prefix: string }[],
  routers: readonly RouterUnit[],
): readonly Service[] {
  return [...Map.groupBy(missingRoutes, ({ prefix }) => prefix)].map(([prefix, missing]) => {
    const lacking = [...new Set(missing.map(({ router }) => router))];
    return {
      of: prefixes,
      subject: { title: prefix, thing: thingOf('prefix', prefix) },
      units: routers.map((router) => unitFor(router, !lacking.includes(router.name))),
      remedy: `restore the route on ${lacking.join(' and ')}`,
    };
  });
}

/** A router works if it is a backup, or a master with carrier. A silent one is still expected. */
const listVirtualAddresses = ({ facts }: Survey, routers: readonly RouterUnit[]): readonly Service[] =>
  [...new Map(virtualAddresses(facts).map((virtual) => [`${virtual.vrid}/${virtual.address}`, virtual]))].map(
    ([name, { address, holders, vrid }]) => {
      const thing = thingOf('vrrp', `${vrid}`, address);
      return {
        of: virtualRouters,
        name,
        subject: { title: `the virtual address ${address}`, thing },
        units: routers.flatMap((router) => {
          const holder = holders.findLast((candidate) => candidate.router === router.name);
          if (!holder) return [];
          const works = (holder.master || holder.state === 'Backup') && (holder.up || undefined);
          // VRRP runs without BGP, but a reboot must not leave the address on a router that forwards nothing.
          return { ...unitFor(router, true), works, isUnproven: !router.works };
        }),
        isUncounted: !facts.of(frrFacts).some((target) => target.up && target.facts.vrrp),
        needs: [thing],
      };
    },
  );

/** Address families whose unicast routes the peer exchanges. Without a routing policy, there are none (RFC 8212). */
export const exchangedFamilies = ({ families, withoutPolicy = [] }: FrrPeer): readonly string[] =>
  Object.entries(families).flatMap(([afi, isNegotiated]) =>
    isNegotiated && !withoutPolicy.includes(`${afi}/unicast`) ? [afi] : [],
  );

const uniquePeerName = (router: string, peer: string): string =>
  isIP(peer) && !isLinkLocal(peer) ? peer : `${router} ${peer}`;
