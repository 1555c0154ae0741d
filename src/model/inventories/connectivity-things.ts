import { isIPv4 } from 'node:net';
import type { FactsView, HasSeen } from '../../engine/insight.ts';
import { type Direction, defaultRoutes, type FrrFacts, type FrrPeer } from '../../sources/frr/facts.ts';
import type { InstanceFacts, LxdFacts, NicFacts } from '../../sources/lxd/facts.ts';
import { INSTANCE_ADDRESS, lxdFacts } from '../../sources/lxd/facts.ts';
import { isRunning } from '../cluster-view.ts';
import { instanceName, instancesByUuid } from '../index-of-instances.ts';
import { networkOfNic } from '../index-of-networks.ts';
import { completeList } from '../known-list.ts';
import { families } from '../routes/announcements.ts';
import { familyOf } from '../routes/prefix.ts';
import { ADVERTISED_PREFIX, listAdvertised, splitPrefixName } from './advertised-things.ts';
import type { Inventory, KnownThing } from './things.ts';

type Family = (typeof families)[number];

export const ADDRESS = INSTANCE_ADDRESS;
export const DEFAULT_ROUTE = 'default_route';
export const INSTALLED_ROUTES = 'installed_routes';
export const sessionRoutes = { received: 'received_routes', advertised: 'advertised_routes' } as const;

const kinds: ReadonlySet<string> = new Set([
  ADDRESS,
  ADVERTISED_PREFIX,
  DEFAULT_ROUTE,
  INSTALLED_ROUTES,
  ...Object.values(sessionRoutes),
]);

/** Clients need these things, so their loss has its own checks, and is reported until it is repaired or accepted. */
export const isConnectivity = ({ kind }: Pick<KnownThing, 'kind'>): boolean => kinds.has(kind);

export const addressName = (instance: InstanceFacts, { device }: NicFacts, family: Family): string =>
  `${instanceName(instance)} ${device} ${family}`;

const WAIVED_ADDRESS = 'waived_address';

/** Takes the place of an address whose loss is accepted, which would otherwise be missed as one that never came. */
export const waiverOf = ({ kind, name, of, sinceMs, source, target }: KnownThing): KnownThing | undefined =>
  kind === ADDRESS ? { kind: WAIVED_ADDRESS, name: `${name} ${of?.name}`, source, target, sinceMs } : undefined;

/** @param name of the address */
export function hasHadAddress(facts: FactsView, hasSeen: HasSeen, { uuid = '' }: InstanceFacts, name: string): boolean {
  const { source = lxdFacts.source, target = '' } = facts.of(lxdFacts).find((one) => one.facts.instances) ?? {};
  return (
    hasSeen({ source, target, kind: ADDRESS, name }) ||
    hasSeen({ source, target, kind: WAIVED_ADDRESS, name: `${name} ${uuid}` })
  );
}

/** Each address family of each interface of an instance. */
const addressSlots = (instance: InstanceFacts) =>
  instance.nics.flatMap((nic) => families.map((family) => ({ nic, family, name: addressName(instance, nic, family) })));

/** The address families that running instances have on their interfaces. */
export function listAddresses({ instances, isRestricted }: Partial<LxdFacts>): Inventory | undefined {
  if (!instances) return undefined;
  const isRead = (instance: InstanceFacts) => isRunning(instance) && instance.reportsAddresses === true;
  const things = instances.filter(isRead).flatMap((instance) =>
    addressSlots(instance)
      .filter(({ family, nic }) => nic.addresses.some((address) => isIPv4(address) === (family === 'ipv4')))
      .map(({ name }) => ({ name, of: { kind: 'instance', name: instance.uuid ?? '' } })),
  );
  const namesOf = (list: readonly InstanceFacts[]) =>
    list.flatMap((instance) => addressSlots(instance).map(({ name }) => name));
  // The interfaces of an instance on a silent member may be unknown.
  if (!isRestricted && !instances.some(({ configUnknown }) => configUnknown))
    return { kind: ADDRESS, things, unread: namesOf(instances.filter((instance) => !isRead(instance))) };
  const read = new Set(namesOf(instances.filter(isRead)));
  return { kind: ADDRESS, things, unread: (name) => !read.has(name) };
}

/** Whether the instance or its interface was deleted or replaced, or its network no longer has the address family. */
export function isAddressRemoved({ name, of: owner }: KnownThing, facts: FactsView): boolean {
  const instances = completeList(facts, lxdFacts, 'instances');
  const instance = owner?.name
    ? instancesByUuid(facts).get(owner.name)
    : instances?.find((other) => name.startsWith(`${instanceName(other)} `));
  const slot = instance && addressSlots(instance).find((candidate) => candidate.name === name);
  if (!slot) return instances !== undefined && !instance?.configUnknown;
  if (slot.family === 'ipv4' && slot.nic.hasNoIpv4) return true;
  const network = networkOfNic(facts, instance, slot.nic);
  return (
    network !== undefined && ['bridge', 'ovn'].includes(network.kind) && network[slot.family].address === undefined
  );
}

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

/** Marks the sessions that carry prefixes of LXD. They become empty when a user deletes the last one. */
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

/** A table only needs routes from BGP if a peer sends some, and BGP does not prefer the router's own routes to all of them. */
export function needsInstalledRoutes({ peers = [], routes }: Partial<FrrFacts>, vrf: string, family: string): boolean {
  const isOfFamily = (other: string) => other === family;
  if (!peers.some((peer) => peer.vrf === vrf && peer.withRoutes?.received.some(isOfFamily))) return false;
  if (vrf !== 'default' || !routes?.complete.some(isOfFamily)) return true;
  // A route whose next hop is unreachable has no best path, and is missing in the kernel too.
  return [...routes.paths].some(
    ([prefix, paths]) =>
      familyOf(prefix) === family &&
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

/** A router with this many routes has a full table of the internet, which replaces a default route. */
const FULL_TABLE_ROUTES = 100_000;

/** Whether a provider sends the default route, or the router has a full table. Undefined if the route was not read. */
export function hasDefaultRoute(router: Partial<FrrFacts>, family: Family): boolean | undefined {
  const { installedRoutes = [], peers = [], routes } = router;
  const table = installedRoutes.find(({ afi, vrf }) => afi === family && vrf === 'default');
  if (table && table.count >= FULL_TABLE_ROUTES) return true;
  const paths = routes?.paths.get(defaultRoutes[family]) ?? (routes?.complete.includes(family) ? [] : undefined);
  return paths?.some(({ peer, valid }) => valid && peers.some((other) => other.name === peer && isProvider(other)));
}

const isProvider = ({ role, vrf }: FrrPeer): boolean => role === 'transit' && vrf === 'default';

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
