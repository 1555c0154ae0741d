import type { FactsView } from '../../engine/insight.ts';
import { type InstanceFacts, lxdFacts, type NetworkFacts } from '../../sources/lxd/facts.ts';
import { instanceName, knownInstances, knowsAllDevices } from '../instances/index-of-instances.ts';
import { knownList } from '../known-list.ts';
import { apiHostOf, membersByName } from '../members/index-of-members.ts';
import { knowsNetworks, networksByName } from '../network/index-of-networks.ts';
import { oncePerView } from '../once-per-view.ts';
import {
  type Announcement,
  announcementsOfInstance,
  announcementsOfNetwork,
  asOptional,
  describeSpeaker,
  type Origin,
  reservedPrefixesOf,
} from './announcements.ts';
import { mayHostsAnnounce } from './announcers.ts';
import { canonicalAddress, coveredBy, type Prefix, parsePrefix } from './prefix.ts';

export interface PlanOptions {
  readonly ignore: readonly string[];
  readonly expect: readonly { readonly prefix: string; readonly nexthop?: string | undefined }[];
  /** Kinds of routes that LXD announces (label `origin`). Other software may announce routes of other kinds. */
  readonly origins: readonly Origin[];
}

/** Appears in `allowed` for a configured route without a next hop. */
export const ANY_NEXTHOP = '*';

/** Expected and allowed routes of a prefix. */
export interface Destination {
  readonly prefix: Prefix;
  /** Required routes, one per next hop and origin. Each entry is the label set of a sample. */
  readonly expected: readonly (Pick<Announcement, 'nexthop' | 'origin'> & { readonly prefix: string })[];
  /** Expected next hops without duplicates. */
  readonly nexthops: readonly string[];
  /** Allowed next hops, both required and optional. An empty one stands for all addresses of the cluster. */
  readonly allowed: readonly string[];
}

/** Expected routes with which the routers are compared. */
export interface Plan {
  readonly destinations: readonly Destination[];
  /** The prefix of each entry of `destinations`, in the same order. */
  readonly prefixes: readonly string[];
  readonly prefixesByFamily: Readonly<Record<Prefix['family'], readonly string[]>>;
  /** Whether `destinations` contains the prefix. */
  isKnown(prefix: string): boolean;
  /** True if the prefix is within a range that only LXD may announce. False for prefixes that `ignore` covers. */
  isReserved(prefix: Prefix): boolean;
  /** Next hops that belong to the cluster: the addresses of its members and the next hops of its networks. */
  readonly nexthops: ReadonlySet<string>;
  /** The `scope` of each route that has one, by `PREFIX NEXTHOP`. Configured routes have none. */
  readonly scopes: ReadonlyMap<string, string>;
}

const speakerOf = oncePerView((facts) => {
  const targets = facts.of(lxdFacts);
  return describeSpeaker(
    knownList(facts, lxdFacts, 'networks') ?? [],
    targets.some(({ source }) => source === 'incus'),
    targets.find((target) => target.facts.serverVersion)?.facts.serverVersion ?? '',
  );
});

/** Derives the expected routes from LXD and the configuration. */
export function planRoutes(facts: FactsView, { expect, ignore, origins }: PlanOptions): Plan {
  const isIgnored = coveredBy(ignore.flatMap((text) => parsePrefix(text) ?? []));
  const networks = knownList(facts, lxdFacts, 'networks') ?? [];
  const speaker = speakerOf(facts);
  const requiredOrigins = new Set<string>([...(speaker.hasPeers || mayHostsAnnounce(facts) ? origins : []), 'config']);
  const instanceAnnouncements = announcementsOfInstances(facts);
  const announcements = [
    ...configuredAnnouncements(expect),
    ...networks.flatMap((network) => announcementsOfNetwork(network, speaker)),
    ...(instanceAnnouncements?.flat() ?? []),
  ]
    .filter(({ prefix }) => !isIgnored(prefix))
    .map((announcement) => (requiredOrigins.has(announcement.origin) ? announcement : asOptional(announcement)));
  const groups = Map.groupBy(announcements, ({ prefix }) => prefix.text);
  const destinations = [...groups.values()].map(toDestination);
  const isInReservedRange =
    knowsAllDevices(facts) && knowsNetworks(facts) ? coveredBy(reservedPrefixesOf(networks, speaker)) : () => false;
  const prefixes = destinations.map(({ prefix }) => prefix);
  const prefixesOfFamily = (family: Prefix['family']) =>
    prefixes.filter((prefix) => prefix.family === family).map(({ text }) => text);
  return {
    destinations,
    prefixes: prefixes.map(({ text }) => text),
    prefixesByFamily: { ipv4: prefixesOfFamily('ipv4'), ipv6: prefixesOfFamily('ipv6') },
    isKnown: (prefix) => groups.has(prefix),
    isReserved: (prefix) => isInReservedRange(prefix) && !isIgnored(prefix),
    nexthops: new Set([...addressesOfMembers(facts), ...nexthopsOfNetworks(networks)]),
    scopes: scopesOf(announcements),
  };
}

function scopesOf(announcements: readonly Announcement[]): ReadonlyMap<string, string> {
  const keyOf = ({ nexthop, prefix }: Announcement) => `${prefix.text} ${nexthop}`;
  const scopes = new Map<string, string>();
  for (const route of announcements) if (route.scope !== undefined) scopes.set(keyOf(route), route.scope);
  for (const route of announcements) if (route.origin === 'config') scopes.delete(keyOf(route));
  return scopes;
}

/**
 * A next hop is allowed if a required or optional announcement uses it, even if a forbidden one has the same next hop.
 * @param announcements the announcements of one prefix, at least one
 */
function toDestination(announcements: readonly Announcement[]): Destination {
  const [{ prefix }] = announcements as [Announcement];
  const current = announcements.filter(({ isRequired }) => isRequired);
  const required = current.length > 0 ? current : announcements.filter(({ wasRequired }) => wasRequired);
  const routes = required.map(({ nexthop, origin }) => ({ prefix: prefix.text, nexthop, origin }));
  const isAnyAllowed = required.some(({ nexthop, origin }) => origin === 'config' && nexthop === '');
  return {
    prefix,
    expected: removeDuplicates(routes),
    nexthops: nexthopsOf(required),
    allowed: isAnyAllowed ? [ANY_NEXTHOP] : nexthopsOf(announcements.filter(({ isRequired }) => isRequired !== false)),
  };
}

const nexthopsOf = (announcements: readonly Announcement[]): readonly string[] =>
  removeDuplicates(announcements.map(({ nexthop }) => nexthop));

/** Most lists have a single item. */
const removeDuplicates = <T>(items: readonly T[]): readonly T[] =>
  items.length < 2 ? items : [...new Map(items.map((item) => [JSON.stringify(item), item])).values()];

/** One label set per external route of an instance. An empty `nexthop` matches any next hop. */
export const routesOfInstances = oncePerView((facts) => {
  const announcements = announcementsOfInstances(facts) ?? [];
  return (knownInstances(facts) ?? []).flatMap(({ name, project }, index) =>
    // Two devices on one network can have the same route.
    removeDuplicates(
      (announcements[index] ?? []).map(({ nexthop, prefix }) => ({ project, name, prefix: prefix.text, nexthop })),
    ),
  );
});

const routesByInstance = oncePerView((facts) => Map.groupBy(routesOfInstances(facts), instanceName));

/** The next hops through which the routers should reach an external route of the instance. */
export const nexthopsOfInstance = (facts: FactsView, instance: InstanceFacts, prefix: string): readonly string[] =>
  (routesByInstance(facts).get(instanceName(instance)) ?? [])
    .filter((route) => route.prefix === prefix)
    .map(({ nexthop }) => nexthop);

/** The instances that have each external route, except stopped ones. */
export const instancesByPrefix = oncePerView((facts): ReadonlyMap<string, readonly InstanceFacts[]> => {
  const announcements = announcementsOfInstances(facts) ?? [];
  const byPrefix = new Map<string, InstanceFacts[]>();
  for (const [index, instance] of (knownInstances(facts) ?? []).entries()) {
    const announced = (announcements[index] ?? []).filter(({ isRequired }) => isRequired !== false);
    for (const prefix of new Set(announced.map((route) => route.prefix.text)))
      byPrefix.getOrInsert(prefix, []).push(instance);
  }
  return byPrefix;
});

/** The members that announce each listen address of a bridge. OVN's listen addresses are announced by all members. */
export const announcersByPrefix = oncePerView((facts): ReadonlyMap<string, readonly string[]> => {
  const byPrefix = new Map<string, string[]>();
  for (const { forwards = [] } of knownList(facts, lxdFacts, 'networks') ?? [])
    for (const { address, member } of forwards) {
      const prefix = parsePrefix(address);
      if (prefix && member !== undefined) byPrefix.getOrInsert(prefix.text, []).push(member);
    }
  return byPrefix;
});

/** Announcements of each instance, in the order of `knownInstances`. Undefined while the instances are unknown. */
const announcementsOfInstances = oncePerView((facts): readonly (readonly Announcement[])[] | undefined => {
  const networks = networksByName(facts);
  const speaker = speakerOf(facts);
  return knownInstances(facts)?.map((instance) => {
    // Projects without their own networks use the networks of the `default` project.
    const networkOf = (name: string) => networks.get(`${instance.project}/${name}`) ?? networks.get(`default/${name}`);
    return announcementsOfInstance(instance, networkOf, speaker);
  });
});

/** The addresses of the API and of the monitored links of the members. Omits host names. */
const addressesOfMembers = (facts: FactsView): readonly string[] =>
  [
    ...[...membersByName(facts).values()].map(apiHostOf),
    ...(knownList(facts, lxdFacts, 'links') ?? []).flatMap(({ addresses = [] }) => addresses),
  ].flatMap((address) => canonicalAddress(address.replace(/\/.*/, '')) ?? []);

const configuredAnnouncements = (expect: PlanOptions['expect']): Announcement[] =>
  expect.flatMap(({ nexthop, prefix: text }) => {
    const prefix = parsePrefix(text);
    const address = nexthop === undefined ? '' : canonicalAddress(nexthop);
    return prefix && address !== undefined ? [{ prefix, nexthop: address, origin: 'config', isRequired: true }] : [];
  });

const nexthopsOfNetworks = (networks: readonly NetworkFacts[]): string[] =>
  networks.flatMap(({ ipv4, ipv6 }) => [ipv4, ipv6].flatMap(({ nexthop = '' }) => canonicalAddress(nexthop) ?? []));
