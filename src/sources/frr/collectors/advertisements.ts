import { describeError } from '../../../engine/errors.ts';
import { merge } from '../../../engine/merge.ts';
import type { Afi } from '../../../protocols/vty/commands.ts';
import { afis } from '../../../protocols/vty/commands.ts';
import type { FrrConfig } from '../config.ts';
import type { FrrAdvertisement, FrrRoutes, PeerRole, RouteOrigin } from '../facts.ts';
import type { PeerEntry } from '../router/bgp-view.ts';
import { eachPeer, peerId, unicast } from '../router/bgp-view.ts';
import type { RouterClient } from '../router/client.ts';
import { roleOf } from './peer-families.ts';
/** Reads what the router advertises to its providers. An error only means that this is not verified. */
export async function readAdvertisements(
  client: RouterClient,
  config: FrrConfig,
  table: FrrRoutes['paths'],
  signal: AbortSignal,
): Promise<readonly FrrAdvertisement[]> {
  if (config.roles.transit.length === 0) return [];
  const view = await client.bgp.readView(signal);
  const neighbors = config.collectors.neighbors === false ? undefined : await client.bgp.readNeighbors(signal);
  const sessions = Array.from(eachPeer(view), (entry) => {
    const { instance, peer } = entry;
    const group = neighbors?.find(instance.vrf, peer)?.neighbor?.peerGroup;
    return merge(entry, { role: roleOf(peer, group, instance.localAs, config.roles) });
  });
  const originOf = createOriginLookup(sessions, config.roles);
  const read = async (session: Session, afi: Afi): Promise<FrrAdvertisement> => {
    const id = { vrf: session.instance.vrf, peer: session.peer.name, afi };
    const senderOf = (prefix: string) =>
      id.vrf === 'default' ? table.get(prefix)?.find(({ best }) => best)?.peer : undefined;
    try {
      const paths = await client.advertised.read(session, afi, signal);
      return {
        ...id,
        prefixes: new Map(Array.from(paths, ([prefix, path]) => [prefix, originOf(path, senderOf(prefix))])),
      };
    } catch (error) {
      return { ...id, error: describeError(error) };
    }
  };
  const providers = sessions.filter(({ peer, role }) => role === 'transit' && peer.state === 'Established');
  return Promise.all(
    afis.flatMap((afi) =>
      providers.filter(({ family }) => family.key === unicast(afi).key).map((session) => read(session, afi)),
    ),
  );
}

type Session = PeerEntry & { readonly role: PeerRole };

/** The peer that has sent a route, if known, counts too: a host can be in the same AS, and `remove-private-AS` hides it. */
function createOriginLookup(sessions: readonly Session[], roles: FrrConfig['roles']) {
  const numbersOf = (wanted: keyof typeof roles) => [
    ...roles[wanted],
    ...sessions.flatMap(({ peer, role }) => (role === wanted ? peer.remoteAs : [])),
  ];
  const local = new Set([
    ...numbersOf('internal'),
    ...sessions.flatMap(({ instance, peer }) => [instance.localAs, peer.localAs]),
  ]);
  const hosts = new Set(numbersOf('host'));
  const rolesByPeer = new Map(sessions.map(({ id, role }) => [id, role]));
  return (asPath: readonly number[], sender = ''): RouteOrigin => {
    const role = rolesByPeer.get(peerId('default', sender));
    const others = asPath.filter((as) => !local.has(as));
    if (role === 'transit' || role === 'other' || others.some((as) => !hosts.has(as))) return 'foreign';
    return role === 'host' || others.length > 0 ? 'host' : 'local';
  };
}
