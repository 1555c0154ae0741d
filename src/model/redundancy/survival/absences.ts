import type { FactsView } from '../../../engine/insight.ts';
import { type FrrPeer, frrFacts } from '../../../sources/frr/facts.ts';
import type { InstanceFacts } from '../../../sources/lxd/facts.ts';
import { ovnFacts } from '../../../sources/ovn/facts.ts';
import { findName } from '../../find-name.ts';
import { homeMemberOf, instancesByUuid, knownInstances } from '../../instances/index-of-instances.ts';
import { knownList } from '../../known-list.ts';
import { membersByName } from '../../members/index-of-members.ts';
import { findCables } from '../../network/cables.ts';
import { meshLinks } from '../../network/mesh-links.ts';
import { oncePerView } from '../../once-per-view.ts';
import { createMemberLookup, type ServerMembers } from './server-members.ts';

/** `absent` is the offline member. The other labels identify the affected thing, as in the metrics of its source. */
export const absenceLabels = [
  ...(['absent', 'server', 'target', 'router', 'vrf', 'peer', 'member', 'device'] as const),
  ...(['switch', 'ifName', 'network', 'backend'] as const),
] as const;

/** A thing that is down whenever the member `absent` is offline. Labels that do not apply to the thing are empty. */
export type Absence = Readonly<Record<(typeof absenceLabels)[number], string>>;

const emptyLabels = Object.fromEntries(absenceLabels.map((label) => [label, ''])) as Absence;

/** The things that are known to depend on each member. */
export function absences(facts: FactsView, configured: ServerMembers): readonly Absence[] {
  const memberOf = createMemberLookup(facts, configured);
  const all: readonly Partial<Absence>[] = [
    ...databaseServers(facts, memberOf),
    ...preferredMembers(facts),
    ...backends(facts),
    ...findCables(facts).map(({ ifName, member, switch: name }) => ({ absent: member, switch: name, ifName })),
    ...meshLinks(facts).map(({ device, member, peerMember }) => ({ absent: peerMember, member, device })),
    ...[...membersByRouter(facts)].map(([target, absent]) => ({ absent, target })),
    ...bgpSessions(facts, memberOf),
  ];
  return all.map((labels) => ({ ...emptyLabels, ...labels }));
}

type MemberLookup = (address: string) => string | undefined;

/** Servers of the OVN databases. A server that is configured for both databases is listed once. */
function databaseServers(facts: FactsView, memberOf: MemberLookup): readonly Partial<Absence>[] {
  const databases = knownList(facts, ovnFacts, 'databases') ?? [];
  const servers = new Set(databases.flatMap((database) => database.servers.map(({ server }) => server)));
  return [...servers].flatMap((server) => {
    const absent = memberOf(server);
    return absent === undefined ? [] : [{ absent, server }];
  });
}

/**
 * Maps each gateway to its preferred member, because the gateway fails over while that member is offline. If the two
 * highest priorities are equal, no member is preferred.
 */
export const preferredMembers = (facts: FactsView): readonly Pick<Absence, 'absent' | 'network'>[] =>
  (knownList(facts, ovnFacts, 'gateways') ?? []).flatMap(({ candidates: [preferred, next], network }) =>
    !preferred?.member || preferred.priority === next?.priority ? [] : [{ absent: preferred.member, network }],
  );

const backends = (facts: FactsView): readonly Partial<Absence>[] =>
  (knownList(facts, ovnFacts, 'backends') ?? []).flatMap(({ backend, instanceUuid, network }) => {
    const instance = instancesByUuid(facts).get(instanceUuid);
    return instance ? [{ absent: homeMemberOf(instance), network, backend }] : [];
  });

/** Maps each router to the instance of the same name. Omits a router if several projects have such an instance. */
export const instancesOfRouters = oncePerView((facts): ReadonlyMap<string, InstanceFacts> => {
  const instances = knownInstances(facts) ?? [];
  return new Map(
    facts.reachability(frrFacts).flatMap(({ target }) => {
      const [instance, ...others] = instances.filter(({ name }) => name === target);
      return instance && others.length === 0 ? [[target, instance] as const] : [];
    }),
  );
});

const routersByAddress = oncePerView(
  (facts): ReadonlyMap<string, string> =>
    new Map(
      [...instancesOfRouters(facts)].flatMap(([router, { nics }]) =>
        nics.flatMap(({ addresses }) => addresses.map((address) => [address, router] as const)),
      ),
    ),
);

/** Maps each router to the member that hosts it, or to its original member after an evacuation. */
const membersByRouter = oncePerView(
  (facts): ReadonlyMap<string, string> =>
    new Map([...instancesOfRouters(facts)].map(([router, instance]) => [router, homeMemberOf(instance)])),
);

/**
 * BGP sessions with the members at both ends: `member` hosts the router, and `absent` hosts the peer. For provider
 * sessions, both are the member that hosts the router.
 */
function bgpSessions(facts: FactsView, memberOf: MemberLookup): readonly Partial<Absence>[] {
  const memberOfPeer = createPeerMemberLookup(facts, memberOf);
  return facts.of(frrFacts).flatMap(({ facts: { peers = [] }, target: router }) => {
    const member = membersByRouter(facts).get(router) ?? '';
    return peers.flatMap((peer) => {
      const absent = peer.role === 'transit' ? member : (memberOfPeer(peer) ?? '');
      return absent === '' && member === '' ? [] : [{ absent, member, router, vrf: peer.vrf, peer: peer.name }];
    });
  });
}

/**
 * Finds the router at the other end of a BGP session by the peer's address. Falls back to the peer's description and
 * host name, because a stopped instance has no address.
 */
export const findRouterOf = oncePerView((facts): ((peer: FrrPeer) => string | undefined) => {
  const routers = facts.reachability(frrFacts).map(({ target }) => target);
  return ({ description = '', hostname = '', name, vrf }) =>
    (vrf === 'default' ? routersByAddress(facts).get(name) : undefined) ??
    findName(description, routers) ??
    routers.find((router) => router === hostname.split('.')[0]);
});

/**
 * Returns a function that maps a BGP peer (a host or another router) to its member. It tries the peer's address, then
 * its description, then its host name, which is the only hint for unnumbered peers. The address is only used in the
 * default VRF, because it can belong to a different host in another VRF.
 */
export function createPeerMemberLookup(facts: FactsView, memberOf: MemberLookup) {
  const members = new Map([...membersByName(facts).keys()].map((name) => [name, name]));
  const membersByHost = new Map([...membersByRouter(facts), ...members]);
  const hosts = [...membersByHost.keys()];
  return ({ description = '', hostname = '', name, vrf }: FrrPeer): string | undefined => {
    const router = routersByAddress(facts).get(name) ?? '';
    const byAddress = vrf === 'default' ? (memberOf(name) ?? membersByRouter(facts).get(router)) : undefined;
    const byDescription = membersByHost.get(description) ?? membersByHost.get(findName(description, hosts) ?? '');
    return byAddress ?? byDescription ?? memberOf(hostname) ?? membersByHost.get(hostname.split('.')[0] ?? '');
  };
}
