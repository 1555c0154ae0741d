import { enumerate } from '../../checks/finding.ts';
import type { FaultName } from '../../engine/fault-names.ts';
import { groupBy } from '../../engine/list-at.ts';
import { knownInstances } from '../../model/index-of-instances.ts';
import { exchangedFamilies, servesRoute } from '../../model/redundancy/routing.ts';
import { createPeerMemberLookup } from '../../model/survival/absences.ts';
import { hostOfInstance } from '../../model/survival/hosts.ts';
import { createMemberLookup } from '../../model/survival/server-members.ts';
import { thingId } from '../../model/things.ts';
import { virtualAddresses } from '../../model/vrrp.ts';
import { type FrrPeer, frrFacts } from '../../sources/frr/facts.ts';
import { type Cluster, isOff } from './reboot.ts';
import type { Service, ServiceKind, Unit } from './service.ts';

const kindOf = (services: string, units: string, check: FaultName): ServiceKind => ({
  kind: 'network',
  services,
  units,
  check,
});
const routing = kindOf('clusters', 'routers', 'FrrAllRoutersSilent');
const providers = kindOf('address families', 'routers with a provider', 'BgpTransitGone');
const hostSessions = kindOf('members with BGP', 'routers with a session to it', 'BgpSessionDown');
const prefixes = kindOf('prefixes that a router lacks', 'routers with a route', 'PrefixUnreachable');
const virtualRouters = kindOf('virtual addresses', 'VRRP routers', 'VrrpMasterCount');
const anycast = { ...kindOf('anycast addresses', 'instances', 'PrefixUnreachable'), kind: 'service' } as const;

export interface RouterUnit extends Unit {
  readonly peers: readonly FrrPeer[];
}

export function listRouters({ facts, locate, targets }: Cluster): readonly RouterUnit[] {
  const routers = new Map(facts.of(frrFacts).map((router) => [router.target, router.facts]));
  return targets
    .filter(({ source }) => source === frrFacts.source)
    .map(({ target: name, up }) => {
      const { daemons = [], instance, peers = [] } = routers.get(name) ?? {};
      const forwards = daemons.every((daemon) => daemon.up || !['zebra', 'bgpd'].includes(daemon.name));
      const host = locate(instance ?? { name });
      return { name, thing: thingId('router', name), host, peers, works: up ? forwards : undefined };
    });
}

/** The routers, and what they provide: providers, sessions with the members, routes and virtual addresses. */
export function listRoutingServices(cluster: Cluster, routers: readonly RouterUnit[]): readonly Service[] {
  return [
    { of: routing, title: 'the cluster', thing: thingId('redundancy', 'routers'), units: routers },
    ...listProviders(routers),
    ...listHostSessions(cluster, routers),
    ...listPrefixes(cluster, routers),
    ...listVirtualAddresses(cluster, routers),
  ];
}

/** A router as the unit of one of its functions. Routers that do not answer have their last known state. */
const unitFor = ({ host, name, works }: Unit, hasFunction: boolean, thing?: string): Unit => ({
  name,
  host,
  works: hasFunction && works,
  ...(thing !== undefined && { thing }),
});

function listProviders(routers: readonly RouterUnit[]): readonly Service[] {
  const sessions = routers.flatMap((router) =>
    router.peers
      .filter(({ role }) => role === 'transit')
      .flatMap((peer) =>
        Object.keys(peer.families).map((afi) => ({
          router,
          family: peer.vrf === 'default' ? afi : `${afi} ${peer.vrf}`,
          works: exchangedFamilies(peer).includes(afi),
        })),
      ),
  );
  return [...groupBy(sessions, ({ family }) => family)].map(([family, ofFamily]) => ({
    of: providers,
    title: `the transit for ${family}`,
    thing: thingId('redundancy', 'bgp_transit', family),
    units: [...groupBy(ofFamily, ({ router }) => router)].map(([router, own]) => ({
      ...unitFor(
        router,
        own.some(({ works }) => works),
        thingId('router', router.name, 'transit', family),
      ),
      name: `the providers of ${router.name}`,
    })),
  }));
}

/** A member without a session cannot announce the prefixes of its instances. */
function listHostSessions({ facts, servers = {} }: Cluster, routers: readonly RouterUnit[]): readonly Service[] {
  const memberOf = createPeerMemberLookup(facts, createMemberLookup(facts, servers));
  const sessions = routers.flatMap((router) =>
    router.peers.filter(({ role }) => role === 'host').map((peer) => ({ router, peer, member: memberOf(peer) })),
  );
  return [...groupBy(sessions, ({ member }) => member)].flatMap(([member, ofMember]): Service[] => {
    if (member === undefined || isOff(facts, member)) return [];
    const units = [...groupBy(ofMember, ({ router }) => router)].map(([router, own]) => ({
      ...unitFor(
        router,
        own.some(({ peer }) => peer.established),
      ),
      name: `the session between ${router.name} and ${member}`,
    }));
    return [{ of: hostSessions, title: member, thing: thingId('server', member), units, servedMember: member }];
  });
}

function listPrefixes({ missingRoutes }: Cluster, routers: readonly RouterUnit[]): readonly Service[] {
  return [...groupBy(missingRoutes, ({ prefix }) => prefix)].map(([prefix, missing]) => {
    const lacking = [...new Set(missing.map(({ router }) => router))];
    return {
      of: prefixes,
      title: prefix,
      thing: thingId('prefix', prefix),
      units: routers.map((router) => unitFor(router, !lacking.includes(router.name))),
      remedy: `restore the route on ${enumerate(lacking)}`,
    };
  });
}

const listVirtualAddresses = ({ facts }: Cluster, routers: readonly RouterUnit[]): readonly Service[] =>
  virtualAddresses(facts).map(({ address, holders, vrid }) => ({
    of: virtualRouters,
    title: `the virtual address ${address}`,
    thing: thingId('vrrp', `${vrid}`, address),
    units: routers.flatMap((router) =>
      holders
        .filter((holder) => holder.router === router.name)
        .map(({ master, state }) => unitFor(router, master || state === 'Backup')),
    ),
  }));

/** External routes that several instances share. The address of a single instance moves or stops with it. */
export function listAnycastAddresses({ facts, nowMs, rows }: Cluster): readonly Service[] {
  const origins = (knownInstances(facts) ?? []).flatMap((instance) =>
    [...new Set(instance.nics.flatMap(({ externalRoutes }) => externalRoutes))].map((route) => ({ instance, route })),
  );
  return [...groupBy(origins, ({ route }) => route)]
    .filter(([, ofRoute]) => ofRoute.length > 1)
    .map(([route, ofRoute]) => ({
      of: anycast,
      title: `the address ${route}`,
      thing: thingId('prefix', route),
      minimum: rows.find(({ component, name }) => component === 'anycast_origin' && name === route)?.minimum ?? 1,
      units: ofRoute.map(({ instance }) => {
        const host = hostOfInstance(instance);
        return { name: host.name, host, works: servesRoute(facts, instance, route, nowMs) };
      }),
    }));
}
