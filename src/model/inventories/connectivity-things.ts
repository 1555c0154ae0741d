import type { FactsView } from '../../engine/insight.ts';
import {
  type Direction,
  defaultRoutes,
  type FrrFacts,
  type FrrPeer,
  hasFullTable,
  hasStaticDefault,
  isProvider,
} from '../../sources/frr/facts.ts';
import { INSTANCE_ADDRESS } from '../../sources/lxd/facts.ts';
import { families } from '../routing/announcements.ts';
import { familyOf } from '../routing/prefix.ts';
import { ADVERTISED_PREFIX, listAdvertised, splitPrefixName } from './advertised-things.ts';
import type { Inventory, KnownThing } from './things.ts';

type Family = (typeof families)[number];

export const DEFAULT_ROUTE = 'default_route';
export const INSTALLED_ROUTES = 'installed_routes';
export const sessionRoutes = { received: 'received_routes', advertised: 'advertised_routes' } as const;

const kinds: ReadonlySet<string> = new Set([
  INSTANCE_ADDRESS,
  ADVERTISED_PREFIX,
  DEFAULT_ROUTE,
  INSTALLED_ROUTES,
  ...Object.values(sessionRoutes),
]);

/** Clients need these things, so their loss has its own checks. */
export const isConnectivity = ({ kind }: Pick<KnownThing, 'kind'>): boolean => kinds.has(kind);

export const sessionRoutesName = ({ name, vrf }: Pick<FrrPeer, 'name' | 'vrf'>, family: string): string =>
  `${vrf} ${name} ${family}`;

/** The routes that a router exchanges with its providers, and installs in its kernel. */
export function listRoutes(router: Partial<FrrFacts>, view: FactsView): readonly Inventory[] {
  const { peers } = router;
  if (!peers) return [];
  const prefixes = listAdvertised(router, view);
  return [
    listSessionRoutes(peers, 'received'),
    withOwner(listSessionRoutes(peers, 'advertised'), prefixes),
    listInstalled(router),
    prefixes,
    listDefaultRoutes(router),
  ];
}

/** Marks the sessions that carry LXD's prefixes. Such a session becomes empty when a user deletes the last prefix. */
function withOwner(sessions: Inventory, { things: prefixes }: Inventory): Inventory {
  const ofLxd = new Set(prefixes.flatMap(({ name, of }) => (of?.name === 'lxd' ? name : [])));
  const carrying = new Set(
    prefixes
      .filter(({ of }) => of && ofLxd.has(of.name))
      .map(({ name }) => splitPrefixName(name))
      .map(({ peer = '', prefix, vrf }) => sessionRoutesName({ name: peer, vrf }, familyOf(prefix))),
  );
  const of = { kind: 'owner', name: 'lxd' };
  return { ...sessions, things: sessions.things.map(({ name }) => (carrying.has(name) ? { name, of } : { name })) };
}

/** Only a working session with a provider can lack routes. Other checks report the rest. */
function listSessionRoutes(peers: readonly FrrPeer[], direction: Direction): Inventory {
  const working = peers
    .filter(({ role, withRoutes }) => role === 'transit' && withRoutes)
    .flatMap((peer) =>
      families
        .filter((family) => peer.families[family])
        .map((family) => ({
          name: sessionRoutesName(peer, family),
          hasRoutes: peer.withRoutes?.[direction].includes(family),
        })),
    );
  return toInventory(sessionRoutes[direction], working);
}

/** A table only needs routes from BGP if a peer sends some, and the router does not prefer its own routes to all of them. */
export function needsInstalledRoutes(router: Partial<FrrFacts>, vrf: string, family: string): boolean {
  const { peers = [], routes } = router;
  const isOfFamily = (other: string) => other === family;
  if (!peers.some((peer) => peer.vrf === vrf && peer.withRoutes?.received.some(isOfFamily))) return false;
  if (vrf !== 'default' || !routes?.complete.some(isOfFamily)) return true;
  const isReplaced = (prefix: string) => prefix === defaultRoutes[familyOf(prefix)] && hasStaticDefault(router, family);
  // A route whose next hop is unreachable has no best path, and is missing in the kernel too.
  return [...routes.paths].some(
    ([prefix, paths]) =>
      familyOf(prefix) === family &&
      !isReplaced(prefix) &&
      paths.some(({ peer }) => peer !== '') &&
      !paths.some(({ best, peer }) => best && peer === ''),
  );
}

function listInstalled(router: Partial<FrrFacts>): Inventory {
  const expected = (router.installedRoutes ?? []).filter(({ afi, vrf }) => needsInstalledRoutes(router, vrf, afi));
  return toInventory(
    INSTALLED_ROUTES,
    expected.map(({ afi, count, vrf }) => ({ name: `${vrf} ${afi}`, hasRoutes: count > 0 })),
  );
}

/**
 * Whether a provider sends the default route, or the router has a static one or a full table. Undefined if the route
 * was not read.
 */
export function hasDefaultRoute(router: Partial<FrrFacts>, family: Family): boolean | undefined {
  const { peers = [], routes } = router;
  if (hasFullTable(router, family) || hasStaticDefault(router, family)) return true;
  const paths = routes?.paths.get(defaultRoutes[family]) ?? (routes?.complete.includes(family) ? [] : undefined);
  return paths?.some(({ peer, valid }) => valid && peers.some((other) => other.name === peer && isProvider(other)));
}

/** Whether a provider sends any routes of the family. */
export const receivesRoutes = ({ peers = [] }: Partial<FrrFacts>, family: Family): boolean =>
  peers.some((peer) => isProvider(peer) && peer.withRoutes?.received.includes(family));

/** The default route is only expected while a provider sends other routes. Other checks report the rest. */
function listDefaultRoutes(router: Partial<FrrFacts>): Inventory {
  const checked = families
    .filter((family) => receivesRoutes(router, family))
    .map((family) => ({ name: defaultRoutes[family], hasRoutes: hasDefaultRoute(router, family) }))
    .filter(({ hasRoutes }) => hasRoutes !== undefined);
  return toInventory(DEFAULT_ROUTE, checked);
}

function toInventory(
  kind: string,
  checked: readonly { readonly name: string; readonly hasRoutes: boolean | undefined }[],
): Inventory {
  const names = new Set(checked.map(({ name }) => name));
  return {
    kind,
    things: checked.flatMap(({ hasRoutes, name }) => (hasRoutes ? { name } : [])),
    unread: (name) => !names.has(name),
  };
}
