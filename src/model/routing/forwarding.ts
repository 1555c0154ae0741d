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
 * has had forwarding enabled.
 */
export function routedFamilies(router: Partial<FrrFacts>, target: string, hasSeen: HasSeen): readonly Family[] {
  const { ospfAdjacentInterfaces = [], peers = [], vrrp = [] } = router;
  return families.filter((family) => {
    if (vrrp.some(({ afi, shutdown }) => afi === family && !shutdown)) return true;
    const exchanging = peers.filter(({ withRoutes }) =>
      directions.some((direction) => withRoutes?.[direction].includes(family)),
    );
    if (exchanging.some(({ role }) => role === 'transit' || role === 'host')) return true;
    const sides = new Set(exchanging.map(({ remoteAs }) => remoteAs)).size;
    const links = family === 'ipv4' ? ospfAdjacentInterfaces.length : 0;
    return (
      Math.max(sides, links) > (hasSeen({ source: frrFacts.source, target, kind: FORWARDED, name: family }) ? 0 : 1)
    );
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
