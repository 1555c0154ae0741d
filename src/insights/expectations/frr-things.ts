import { type FrrBfdSession, type FrrFacts, frrFacts } from '../../sources/frr/facts.ts';
import { isLinkLocal } from '../vrrp.ts';
import { type Inventory, listThings, type Thing, type ThingId } from './things.ts';

const daemon = (name: string): ThingId => ({ kind: 'daemon', name });
const instance = (vrf: string): ThingId => ({ kind: 'bgp_instance', name: vrf });

/** A router's daemons, BGP instances, address families, peers, virtual addresses, BFD sessions and OSPF neighbours. */
export const frrThings = listThings(frrFacts, (facts) => [
  facts.daemons && { kind: 'daemon', things: facts.daemons.map(({ name }) => ({ name })) },
  ...bgpThings(facts),
  facts.vrrp && facts.vrrpComplete && { kind: 'vrrp_address', things: vrrpThings(facts.vrrp) },
  facts.ospfAdjacent && {
    kind: 'ospf_adjacency',
    things: facts.ospfAdjacent.map((name) => ({ name, of: daemon('ospfd') })),
  },
  facts.bfdSessions &&
    facts.peers &&
    facts.peersComplete &&
    facts.bfdSessions.every(isIdentified) && {
      kind: 'bfd_session',
      things: staticSessions(facts.bfdSessions, facts.peers).map((session) => ({
        ...nameSession(session),
        of: daemon('bfdd'),
      })),
      // FRR removes the session of a peer that an administrator shuts down.
      unread: facts.peers.flatMap(({ adminDown, name, vrf }) => (adminDown ? `${vrf} ${name}` : [])),
    },
]);

/**
 * A virtual router is identified by VRID and address, because interfaces can be renamed. The interface is only added if
 * a router has the same VRID and address on several interfaces.
 */
function vrrpThings(virtual: FrrFacts['vrrp']): readonly Thing[] {
  const addresses = virtual.flatMap((router) =>
    router.addresses.map((address) => ({ name: `${router.vrid} ${address}`, device: router.interface })),
  );
  return addresses.map(({ device, name }) => {
    const isUnique = addresses.filter((address) => address.name === name).length === 1;
    const nameWithDevice = `${name}%${device}`;
    return {
      ...(isUnique ? { name, formerly: nameWithDevice } : { name: nameWithDevice }),
      of: daemon('vrrpd'),
    };
  });
}

/** Link-local peers are identified by their interface. FRR omits it for some sessions that are down. */
const isIdentified = (session: FrrBfdSession): boolean => !isLinkLocal(session.peer) || session.interface !== '';

/** Link-local addresses change with the network card of the peer, but the interface of the session does not. */
function nameSession({ interface: device, name, peer, vrf }: FrrBfdSession): Pick<Thing, 'name' | 'formerly'> {
  const nameWith = (peerName: string) => [vrf, peerName, ...(name === '' ? [] : [name])].join(' ');
  return isLinkLocal(peer)
    ? { name: nameWith(device), formerly: nameWith(`${peer}%${device}`) }
    : { name: nameWith(peer) };
}

/** Excludes sessions of peers from a listen range, which can disappear normally. */
function staticSessions(sessions: FrrFacts['bfdSessions'], peers: FrrFacts['peers']): FrrFacts['bfdSessions'] {
  const dynamicPeers = new Set(peers.filter(({ dynamic }) => dynamic).map(({ name, vrf }) => `${vrf} ${name}`));
  return sessions.filter(({ peer, vrf }) => !dynamicPeers.has(`${vrf} ${peer}`));
}

/** Excludes peers from a listen range, which can disappear normally. */
function bgpThings(facts: Partial<FrrFacts>): readonly Inventory[] {
  const { bgpInstances, exchangedFamilies = new Set(), peers, peersComplete, rolesComplete } = facts;
  if (!bgpInstances || !peers || !peersComplete) return [];
  const staticPeers = peers.filter(({ dynamic }) => !dynamic);
  const configured = staticPeers.flatMap((peer) => {
    const unicast = Object.keys(peer.families).map((afi) => `${afi}/unicast`);
    const parent = { kind: 'bgp_peer', name: `${peer.vrf} ${peer.name}` };
    const families = [...unicast, ...Object.keys(peer.otherFamilies), ...(peer.unusedFamilies ?? [])];
    return families.map((family) => ({ name: `${peer.vrf} ${peer.name} ${family}`, of: parent }));
  });
  // Only negotiated families are learned, because a peer briefly has IPv4 enabled while it is being configured.
  const exchanged = configured.filter(({ name }) => exchangedFamilies.has(name));
  const unread = configured.map(({ name }) => name);
  return [
    { kind: 'bgp_instance', things: bgpInstances.map(({ vrf }) => ({ name: vrf, of: daemon('bgpd') })) },
    {
      kind: 'bgp_family',
      things: bgpInstances.flatMap(({ families, vrf }) =>
        families.map((family) => ({ name: `${vrf} ${family}`, of: instance(vrf) })),
      ),
    },
    { kind: 'bgp_peer', things: staticPeers.map(({ name, vrf }) => ({ name: `${vrf} ${name}`, of: instance(vrf) })) },
    { kind: 'bgp_peer_family', things: exchanged, unread },
    {
      kind: 'bgp_exchanged_family',
      things: exchanged.map(({ name }) => ({ name, of: { kind: 'bgp_peer_family', name } })),
      unread,
      recalled: exchangedFamilies,
    },
    ...(rolesComplete ? [{ kind: 'bgp_role', things: rolesOf(staticPeers) }] : []),
  ];
}

/** Roles that alerts depend on: if no peer has the role, there is no session that could be reported as down. */
function rolesOf(peers: FrrFacts['peers']): readonly Thing[] {
  const things = peers.flatMap(({ role, vrf }) =>
    role === 'other' ? [] : [[`${vrf} ${role}`, { name: `${vrf} ${role}`, of: instance(vrf) }] as const],
  );
  return [...new Map(things).values()];
}
