import { type FrrBfdSession, type FrrFacts, frrFacts } from '../../sources/frr/facts.ts';
import { listForwarded } from '../routing/forwarding.ts';
import { isLinkLocal } from '../routing/vrrp.ts';
import { listRoutes } from './connectivity-things.ts';
import { createLister, type Inventory, type ListedName, type ListedThing } from './things.ts';

const daemonId = (name: string): ListedName => ({ kind: 'daemon', name });
const instanceId = (vrf: string): ListedName => ({ kind: 'bgp_instance', name: vrf });

/** A router's daemons, BGP instances, address families, peers, routes, virtual addresses, BFD sessions and OSPF neighbours. */
export const frrThings = createLister(frrFacts, (facts, view) => [
  facts.daemons && { kind: 'daemon', things: facts.daemons.map(({ name }) => ({ name })) },
  ...bgpThings(facts),
  ...listRoutes(facts, view),
  facts.forwarding && listForwarded(facts),
  facts.vrrp && { kind: 'vrrp_address', things: vrrpThings(facts.vrrp) },
  facts.ospfAdjacentInterfaces && {
    kind: 'ospf_adjacency',
    things: facts.ospfAdjacentInterfaces.map((name) => ({ name, of: daemonId('ospfd') })),
  },
  facts.bfdSessions &&
    facts.peers &&
    facts.bfdSessions.every(isIdentified) && {
      kind: 'bfd_session',
      things: staticSessions(facts.bfdSessions, facts.peers).map((session) => ({
        of: daemonId('bfdd'),
        ...sessionNames(session),
      })),
      // FRR removes the session of a peer that an administrator shuts down.
      unread: facts.peers.flatMap(({ adminDown, name, vrf }) => (adminDown ? `${vrf} ${name}` : [])),
    },
]);

/**
 * A virtual router is identified by VRID and address, because interfaces can be renamed. The interface is only added if
 * a router has the same VRID and address on several interfaces.
 */
function vrrpThings(virtualRouters: FrrFacts['vrrp']): readonly ListedThing[] {
  const addresses = virtualRouters.flatMap((router) =>
    router.addresses.map((address) => ({ name: `${router.vrid} ${address}`, device: router.interface })),
  );
  return addresses.map(({ device, name }) => {
    const isUnique = addresses.filter((address) => address.name === name).length === 1;
    const nameWithDevice = `${name}%${device}`;
    return {
      ...(isUnique ? { name, formerly: nameWithDevice } : { name: nameWithDevice }),
      of: daemonId('vrrpd'),
    };
  });
}

/** Link-local peers are identified by their interface. FRR omits it for some sessions that are down. */
const isIdentified = (session: FrrBfdSession): boolean => !isLinkLocal(session.peer) || session.interface !== '';

/** Names a link-local peer after the session's interface, because its address changes with its network card. */
function sessionNames({ interface: device, name, peer, vrf }: FrrBfdSession): Pick<ListedThing, 'name' | 'formerly'> {
  const nameWith = (peerName: string) => [vrf, peerName, ...(name === '' ? [] : [name])].join(' ');
  return isLinkLocal(peer)
    ? { name: nameWith(device), formerly: nameWith(`${peer}%${device}`) }
    : { name: nameWith(peer) };
}

/** Excludes the sessions of dynamic peers (`bgp listen range`), which come and go in normal operation. */
function staticSessions(sessions: FrrFacts['bfdSessions'], peers: FrrFacts['peers']): FrrFacts['bfdSessions'] {
  const dynamicPeers = new Set(peers.filter(({ dynamic }) => dynamic).map(({ name, vrf }) => `${vrf} ${name}`));
  return sessions.filter(({ peer, vrf }) => !dynamicPeers.has(`${vrf} ${peer}`));
}

/** Excludes dynamic peers (`bgp listen range`), which come and go in normal operation. */
function bgpThings(facts: Partial<FrrFacts>): readonly Inventory[] {
  const { bgpInstances, exchangedFamilies = new Set(), peers } = facts;
  if (!bgpInstances || !peers) return [];
  const staticPeers = peers.filter(({ dynamic }) => !dynamic);
  const configuredFamilies = staticPeers.flatMap((peer) => {
    const unicast = Object.keys(peer.families).map((afi) => `${afi}/unicast`);
    const parent = { kind: 'bgp_peer', name: `${peer.vrf} ${peer.name}` };
    const families = [...unicast, ...Object.keys(peer.otherFamilies), ...(peer.unusedFamilies ?? [])];
    return families.map((family) => ({ name: `${peer.vrf} ${peer.name} ${family}`, of: parent }));
  });
  // Only negotiated families are learned, because a peer briefly has IPv4 enabled while it is being configured.
  const negotiatedFamilies = configuredFamilies.filter(({ name }) => exchangedFamilies.has(name));
  const unread = configuredFamilies.map(({ name }) => name);
  return [
    { kind: 'bgp_instance', things: bgpInstances.map(({ vrf }) => ({ name: vrf, of: daemonId('bgpd') })) },
    {
      kind: 'bgp_family',
      things: bgpInstances.flatMap(({ families, vrf }) =>
        families.map((family) => ({ name: `${vrf} ${family}`, of: instanceId(vrf) })),
      ),
    },
    { kind: 'bgp_peer', things: staticPeers.map(({ name, vrf }) => ({ name: `${vrf} ${name}`, of: instanceId(vrf) })) },
    { kind: 'bgp_peer_family', things: negotiatedFamilies, unread },
    {
      kind: 'bgp_exchanged_family',
      things: negotiatedFamilies.map(({ name }) => ({ name, of: { kind: 'bgp_peer_family', name } })),
      unread,
      restoredNames: exchangedFamilies,
    },
    { kind: 'bgp_role', things: rolesOf(staticPeers) },
  ];
}

/** Peer roles, such as `transit`. Once the last peer of a role is removed, the role's session alerts cannot fire. */
function rolesOf(peers: FrrFacts['peers']): readonly ListedThing[] {
  const things = peers.flatMap(({ role, vrf }) =>
    role === 'other' ? [] : [[`${vrf} ${role}`, { name: `${vrf} ${role}`, of: instanceId(vrf) }] as const],
  );
  return [...new Map(things).values()];
}
