import type { FactsView, HasSeen } from '../../engine/insight.ts';
import type { InstanceFacts, LxdFacts, NicFacts } from '../../sources/lxd/facts.ts';
import { INSTANCE_ADDRESS, lxdFacts } from '../../sources/lxd/facts.ts';
import { isRunning } from '../cluster-view.ts';
import { addressKey, isUnproven } from '../instances/established/established.ts';
import { instanceName, instancesByUuid } from '../instances/index-of-instances.ts';
import { completeList } from '../known-list.ts';
import { networkOfNic } from '../network/index-of-networks.ts';
import { isFamilyOff } from '../network/segments.ts';
import { families } from '../routing/announcements.ts';
import { familyOf } from '../routing/prefix.ts';
import type { Inventory, KnownThing } from './things.ts';

type Family = (typeof families)[number];

export const ADDRESS = INSTANCE_ADDRESS;

export const addressName = (instance: InstanceFacts, { device }: NicFacts, family: Family): string =>
  `${instanceName(instance)} ${device} ${family}`;

const lostAddresses = new WeakMap<readonly KnownThing[], ReadonlyMap<string, KnownThing>>();

/** The missing addresses by name. Cached, because each of their findings looks them up. */
export function indexLostAddresses(missing: readonly KnownThing[]): ReadonlyMap<string, KnownThing> {
  const index =
    lostAddresses.get(missing) ??
    new Map(missing.filter(({ kind }) => kind === ADDRESS).map((lost) => [lost.name, lost]));
  lostAddresses.set(missing, index);
  return index;
}

const WAIVED_ADDRESS = 'waived_address';

/**
 * Replaces a missing address once the user accepts its loss. Otherwise it would be reported again, as an address that
 * never appeared.
 */
export const waiverOf = ({ kind, name, of, sinceMs, source, target }: KnownThing): KnownThing | undefined =>
  kind === ADDRESS ? { kind: WAIVED_ADDRESS, name: `${name} ${of?.name}`, source, target, sinceMs } : undefined;

/** @param name the result of `addressName` */
export function hasHadAddress(facts: FactsView, hasSeen: HasSeen, { uuid = '' }: InstanceFacts, name: string): boolean {
  const { source = lxdFacts.source, target = '' } = facts.of(lxdFacts).find((read) => read.facts.instances) ?? {};
  return (
    hasSeen({ source, target, kind: ADDRESS, name }) ||
    hasSeen({ source, target, kind: WAIVED_ADDRESS, name: `${name} ${uuid}` })
  );
}

export const hasHadAnyAddress = (facts: FactsView, hasSeen: HasSeen, instance: InstanceFacts): boolean =>
  addressSlots(instance).some(({ name }) => hasHadAddress(facts, hasSeen, instance, name));

export const hasFamily = ({ addresses }: NicFacts, family: Family): boolean =>
  addresses.some((address) => familyOf(address) === family);

export const isFixed = ({ fixedAddresses }: NicFacts, family: Family): boolean =>
  fixedAddresses?.some((address) => familyOf(address) === family) ?? false;

/** Each address family of each interface of an instance. */
export const addressSlots = (instance: InstanceFacts) =>
  instance.nics.flatMap((nic) => families.map((family) => ({ nic, family, name: addressName(instance, nic, family) })));

/** The address families that running instances have on their interfaces. */
export function listAddresses({ instances, isRestricted }: Partial<LxdFacts>): Inventory | undefined {
  if (!instances) return undefined;
  const isRead = (instance: InstanceFacts) => isRunning(instance) && instance.reportsAddresses === true;
  const things = instances.filter(isRead).flatMap((instance) =>
    addressSlots(instance)
      .filter(({ family, nic }) => hasFamily(nic, family))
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

/**
 * Whether a missing address is no longer expected: its instance or interface was deleted, replaced or disconnected,
 * its address family is disabled, or the address is neither fixed nor established.
 */
export function isAddressRemoved({ name, of: owner }: KnownThing, facts: FactsView, hasSeen: HasSeen): boolean {
  const instances = completeList(facts, lxdFacts, 'instances');
  const instance = owner?.name
    ? instancesByUuid(facts).get(owner.name)
    : instances?.find((other) => name.startsWith(`${instanceName(other)} `));
  const slot = instance && addressSlots(instance).find((candidate) => candidate.name === name);
  if (!slot) return instances !== undefined && !instance?.configUnknown;
  if (slot.nic.isDisconnected || (slot.family === 'ipv4' && slot.nic.hasNoIpv4)) return true;
  const isOff = slot.family === 'ipv6' && slot.nic.isIpv6Off;
  if (!isFixed(slot.nic, slot.family) && (isOff || isUnproven(hasSeen, addressKey(name)))) return true;
  return isFamilyOff(facts, networkOfNic(facts, instance, slot.nic), slot.family);
}
