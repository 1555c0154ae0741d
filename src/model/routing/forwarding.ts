import type { HasSeen } from '../../engine/insight.ts';
import type { FrrFacts, FrrForwarding } from '../../sources/frr/facts.ts';
import { directions, frrFacts } from '../../sources/frr/facts.ts';
import type { Inventory } from '../inventories/things.ts';
import { families } from './announcements.ts';

type Family = FrrForwarding['afi'];
const FORWARDED = 'forwarded_family';

/** Remembers the address families that a router has forwarded. These entries never count as missing. */
export const listForwarded = ({ forwarding = [] }: Partial<FrrFacts>): Inventory => ({
  kind: FORWARDED,
  things: forwarding.flatMap(({ afi, isOn }) => (isOn ? { name: afi } : [])),
  unread: 'others',
});

/**
 * The address families for which other machines send traffic through the router. FRR also runs on route reflectors and
 * on hosts that announce their own address, so a router with a single neighbouring AS or OSPF link only counts once it
 * has had forwarding enabled. The role of a peer is no evidence, because `init` guesses one for the neighbour of such a
 * host too.
 */
export function routedFamilies(router: Partial<FrrFacts>, target: string, hasSeen: HasSeen): readonly Family[] {
  const { ospfAdjacentInterfaces = [], peers = [], vrrp = [] } = router;
  return families.filter((family) => {
    if (vrrp.some(({ afi, shutdown }) => afi === family && !shutdown)) return true;
    const exchanging = peers.filter(({ withRoutes }) =>
      directions.some((direction) => withRoutes?.[direction].includes(family)),
    );
    const links = family === 'ipv4' ? ospfAdjacentInterfaces.length : 0;
    const internal = exchanging.filter(({ localAs, remoteAs }) => remoteAs === localAs);
    const external = exchanging.filter((peer) => !internal.includes(peer));
    // Internal sessions usually run over the OSPF links.
    const sides =
      new Set(external.map(({ remoteAs }) => remoteAs)).size + Math.max(links, Math.min(1, internal.length));
    const hasForwarded = hasSeen({ source: frrFacts.source, target, kind: FORWARDED, name: family });
    return sides >= (hasForwarded ? 1 : 2);
  });
}

/** The address families that the router should route, but for which forwarding is disabled. */
export const droppedFamilies = (
  router: Partial<FrrFacts>,
  target: string,
  hasSeen: HasSeen,
): readonly FrrForwarding[] =>
  (router.forwarding ?? []).filter(
    ({ afi, isOn }) => isOn === false && routedFamilies(router, target, hasSeen).includes(afi),
  );
