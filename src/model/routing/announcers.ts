import type { FactsView } from '../../engine/insight.ts';
import { type FrrFacts, frrFacts } from '../../sources/frr/facts.ts';
import { knownInstances } from '../instances/index-of-instances.ts';

/**
 * Whether a host of the cluster may be, or may have been, a BGP peer of a router. False if every peer is a provider or
 * a monitored router. LXD then announces nothing and, by default, answers ARP requests for its addresses on the
 * uplink instead.
 */
export function mayHostsAnnounce(facts: FactsView): boolean {
  const targets = facts.of(frrFacts);
  const routers = new Set(targets.map(({ target }) => target));
  const routerInstances = (knownInstances(facts) ?? []).filter(({ name }) => routers.has(name));
  const addresses = routerInstances.flatMap(({ nics }) => nics.flatMap((nic) => nic.addresses));
  const routerIdentifiers = new Set([...routers, ...addresses]);
  const withPeers = targets.filter((target) => target.facts.peers?.length);
  return withPeers.length === 0 || withPeers.some((target) => hasHostPeer(target.facts, routerIdentifiers));
}

/** @param routers names and addresses of the monitored routers */
function hasHostPeer({ dynamicPeers = new Set(), peers = [] }: Partial<FrrFacts>, routers: ReadonlySet<string>) {
  const currentPeers = new Set(peers.map(({ name, vrf }) => `${vrf} ${name}`));
  return (
    peers.some(
      // After a restart, FRR does not know the host name of a peer until their first session.
      ({ description = '', hostname = '', name, role }) =>
        role !== 'transit' && ![description, hostname, name].some((text) => routers.has(text)),
    ) ||
    // Peers from a listen range disappear with their session.
    [...dynamicPeers].some((peer) => !currentPeers.has(peer) && !routers.has(peer.slice(peer.lastIndexOf(' ') + 1)))
  );
}
