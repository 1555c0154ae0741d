import { defaultRoutes, type FrrFacts, type FrrPeer } from './facts.ts';

/** An AS that is proposed for a role, with the reason. */
export interface ProposedAs {
  readonly as: number;
  readonly because: 'announces a default route' | 'is a public AS' | 'is a private AS';
}

/** Values for the setting `roles`. `transit` lists providers, and `host` lists servers of the cluster. */
export interface ProposedRoles {
  readonly transit: readonly ProposedAs[];
  readonly host: readonly ProposedAs[];
}

/** Private AS numbers are defined in RFC 6996. */
export const isPrivate = (as: number): boolean =>
  (as >= 64512 && as <= 65534) || (as >= 4_200_000_000 && as <= 4_294_967_294);

/**
 * Guesses which peers are providers and which are servers of the cluster. Providers announce a default route. If no
 * peer does, providers are the peers with a public AS. Servers have a private AS and announce no default route. Peers
 * of the router's own AS are internal.
 */
export function proposeRoles(routers: readonly Partial<FrrFacts>[]): ProposedRoles {
  const asNumbers = new Set<number>();
  const withDefaultRoute = new Set<number>();
  for (const { peers = [], routes } of routers) {
    const announcers = findDefaultRoutePeers(routes);
    for (const { name, remoteAs } of peers.filter(isExternal)) {
      asNumbers.add(remoteAs);
      if (announcers.has(name)) withDefaultRoute.add(remoteAs);
    }
  }
  const sorted = [...asNumbers].sort((a, b) => a - b);
  const transit = sorted.filter((as) => (withDefaultRoute.size > 0 ? withDefaultRoute.has(as) : !isPrivate(as)));
  const host = sorted.filter((as) => isPrivate(as) && !transit.includes(as));
  const transitReason = withDefaultRoute.size > 0 ? 'announces a default route' : 'is a public AS';
  return {
    transit: transit.map((as) => ({ as, because: transitReason })),
    host: host.map((as) => ({ as, because: 'is a private AS' })),
  };
}

/** AS 0 means that the AS is still unknown. */
const isExternal = ({ remoteAs, role }: FrrPeer): boolean => role !== 'internal' && remoteAs > 0;

export function findDefaultRoutePeers(routes: FrrFacts['routes'] | undefined): ReadonlySet<string> {
  const paths = Object.values(defaultRoutes).flatMap((prefix) => routes?.paths.get(prefix) ?? []);
  return new Set(paths.filter(({ internal, valid }) => valid && !internal).map(({ peer }) => peer));
}

/** Returns a text such as `transit: [64500] may be right: AS 64500 announces a default route`. */
export const describeProposal = (role: string, proposed: readonly ProposedAs[]): string =>
  `${role}: [${proposed.map(({ as }) => as).join(', ')}] may be right: ${proposed.map(describeAs).join(', ')}`;

export const describeAs = ({ as, because }: ProposedAs): string => `AS ${as} ${because}`;
