import type { FactsView, HasSeen } from '../../engine/insight.ts';
import type {
  InstanceFacts,
  ListenerFacts,
  ListenerTargetFacts,
  NetworkFacts,
  NicFacts,
} from '../../sources/lxd/facts.ts';
import { lxdFacts } from '../../sources/lxd/facts.ts';
import { isRunning } from '../cluster-view.ts';
import { instanceName, knownInstances, knowsAllDevices, lacksDevices } from '../instances/index-of-instances.ts';
import type { Inventory } from '../inventories/things.ts';
import { currentList, knownList } from '../known-list.ts';
import { oncePerView } from '../once-per-view.ts';
import { families } from '../routing/announcements.ts';
import { canonicalAddress, contains, familyOf, parsePrefix } from '../routing/prefix.ts';
import type { Thing } from '../things.ts';
import { thingOf } from '../things.ts';
import { networkOfNic } from './index-of-networks.ts';
import { isRouted } from './segments.ts';
/** A forward or load balancer, with the instances behind it. */
export interface Listener extends ListenerFacts {
  readonly kind: 'forward' | 'load balancer';
  readonly thing: Thing;
  readonly network: NetworkFacts;
  readonly targets: readonly ListenerTarget[];
}

interface ListenerTarget extends ListenerTargetFacts {
  /** The instances that have the address, or get it when they start. */
  readonly instances: readonly InstanceFacts[];
  /** The instances that have the address on another member's bridge, where the listener doesn't reach them. */
  readonly elsewhere: readonly InstanceFacts[];
}

interface Attachment {
  readonly instance: InstanceFacts;
  readonly nic: NicFacts;
}

const keyOf = ({ name, project }: NetworkFacts): string => `${project}/${name}`;

/** Networks can have the same subnet, so an address only counts on its own network. */
const attachmentsByNetwork = oncePerView((facts): ReadonlyMap<string, readonly Attachment[]> => {
  const attachments = new Map<string, Attachment[]>();
  for (const instance of knownInstances(facts) ?? [])
    for (const nic of instance.nics) {
      const network = networkOfNic(facts, instance, nic);
      if (network) attachments.getOrInsert(keyOf(network), []).push({ instance, nic });
    }
  return attachments;
});

/** The current addresses of the family, or else the assigned ones. */
function addressesOf({ instance, nic }: Attachment, family: string): readonly string[] {
  const ofFamily = (addresses: readonly string[] = []) => addresses.filter((address) => familyOf(address) === family);
  const current = ofFamily(nic.addresses);
  return instance.reportsAddresses && current.length > 0 ? current : [...current, ...ofFamily(nic.assignedAddresses)];
}

/** Returns a function that finds the instances with an address, or with a route to it. */
function createInstanceLookup(attachments: readonly Attachment[] = []) {
  const byAddress = new Map<string | undefined, InstanceFacts[]>();
  for (const attachment of attachments)
    for (const address of [
      ...families.flatMap((family) => addressesOf(attachment, family)),
      ...(attachment.instance.innerAddresses ?? []),
    ])
      byAddress.getOrInsert(canonicalAddress(address), []).push(attachment.instance);
  return (address: string): readonly InstanceFacts[] => [
    ...new Set(
      byAddress.get(address) ?? attachments.flatMap(({ instance, nic }) => (isRouted(nic, address) ? instance : [])),
    ),
  ];
}

/** Empty while LXD does not answer. */
export const listListeners = (facts: FactsView): readonly Listener[] =>
  currentList(facts, lxdFacts, 'networks').length > 0 ? knownListeners(facts) : [];

export const knownListeners = oncePerView((facts): readonly Listener[] =>
  (knownList(facts, lxdFacts, 'networks') ?? []).flatMap((network) => {
    const { forwards = [], loadBalancers = [], name, project } = network;
    if (forwards.length + loadBalancers.length === 0) return [];
    const instancesWith = createInstanceLookup(attachmentsByNetwork(facts).get(keyOf(network)));
    const describe =
      (kind: Listener['kind']) =>
      (listener: ListenerFacts): Listener => ({
        ...listener,
        kind,
        network,
        thing: thingOf('listener', project, name, listener.address, ...(listener.member ? [listener.member] : [])),
        targets: (listener.targets ?? []).map((target) => {
          const address = canonicalAddress(target.address) ?? target.address;
          const holders = instancesWith(address);
          const local = holders.filter(({ member }) => member === listener.member);
          const instances =
            local.length > 0 ? local : holders.filter((holder) => serves(facts, network, listener, holder));
          return { ...target, address, instances, elsewhere: holders.filter((holder) => !instances.includes(holder)) };
        }),
      });
    return [...forwards.map(describe('forward')), ...loadBalancers.map(describe('load balancer'))];
  }),
);

/**
 * A bridge's forward only reaches the instances on its member, unless a tunnel or an interface joins the bridges. A
 * user can also create the forward on each member, so that its address can follow the instance.
 */
const serves = (facts: FactsView, network: NetworkFacts, listener: ListenerFacts, { member }: InstanceFacts): boolean =>
  listener.member === undefined ||
  network.kind !== 'bridge' ||
  network.forwards?.some((forward) => forward.address === listener.address && forward.member === member) ||
  isExtended(facts, network);

const isExtended = (facts: FactsView, network: NetworkFacts): boolean =>
  network.isExtended ?? knownList(facts, lxdFacts, 'extendedNetworks')?.includes(keyOf(network)) ?? false;

const TARGET = 'forward_target';
const targetName = (network: NetworkFacts, address: string): string => `${keyOf(network)} ${address}`;
export const holderName = (instance: InstanceFacts, target: string): string =>
  `${instance.uuid ?? instanceName(instance)} (${target})`;

/**
 * Remembers which instance last had each target address, because a stopped instance reports no address. These entries
 * never count as missing.
 */
export const listHeldTargets = (facts: FactsView): Inventory => ({
  kind: TARGET,
  things: listListeners(facts).flatMap(({ network, targets }) =>
    targets.flatMap(({ address, instances }) => {
      const slot = targetName(network, address);
      return instances.flatMap((instance) => [{ name: slot }, { name: holderName(instance, slot), slot }]);
    }),
  ),
  unread: 'others',
});

/** The instances of the network that were last seen with the address. Undefined if none was ever seen with it. */
export function formerHolders(facts: FactsView, { network }: Listener, address: string, hasSeen: HasSeen) {
  const isKnown = knownTargets(facts, hasSeen);
  const slot = targetName(network, address);
  const attachments = attachmentsByNetwork(facts).get(keyOf(network)) ?? [];
  return isKnown(slot) ? attachments.filter(({ instance }) => isKnown(holderName(instance, slot))) : undefined;
}

/**
 * Like `formerHolders`, for instances whose interfaces are unknown because their server has been down since rackwatch
 * started.
 */
export function unreadHolders(facts: FactsView, { network }: Listener, address: string, hasSeen: HasSeen) {
  const isKnown = knownTargets(facts, hasSeen);
  const slot = targetName(network, address);
  return (knownInstances(facts) ?? []).filter(
    (instance) => lacksDevices(instance) && isKnown(holderName(instance, slot)),
  );
}

function knownTargets(facts: FactsView, hasSeen: HasSeen): (name: string) => boolean {
  const { source = lxdFacts.source, target = '' } = facts.of(lxdFacts).find((read) => read.facts.networks) ?? {};
  return (name) => hasSeen({ source, target, kind: TARGET, name });
}

/** Who may have an address: an unlisted instance, another device, an instance that reports none, or a stopped one. */
export type Doubt = 'hidden' | 'outside' | 'silent' | 'stopped';

/** Explains why a target address that no instance has may still be correct. Undefined if it is certainly wrong. */
export function doubtAbout(facts: FactsView, listener: Listener, address: string, hasSeen: HasSeen): Doubt | undefined {
  const { network } = listener;
  const family = familyOf(address);
  if (!knowsAllDevices(facts)) return 'hidden';
  const former = formerHolders(facts, listener, address, hasSeen);
  if (!former && mayBeOutside(facts, network, address)) return 'outside';
  const candidates = (attachmentsByNetwork(facts).get(keyOf(network)) ?? []).filter((attachment) => {
    const { instance } = attachment;
    if (!serves(facts, network, listener, instance)) return false;
    const lacksAddress = addressesOf(attachment, family).length === 0;
    // `InstanceAddressLost` reports an instance that runs without its address.
    if (former?.includes(attachment)) return lacksAddress || !instance.reportsAddresses;
    if (instance.reportsAddresses) return false;
    // Without an agent, the server only knows the addresses that it has assigned.
    return isRunning(instance) ? lacksAddress || !former : lacksAddress && !former && !instance.neverStarted;
  });
  if (candidates.length === 0) return undefined;
  return candidates.some(({ instance }) => isRunning(instance)) ? 'silent' : 'stopped';
}

/** Whether the host itself, or a device beyond the network, may have the address. */
function mayBeOutside(facts: FactsView, network: NetworkFacts, address: string): boolean {
  const { address: subnet = '' } = network[familyOf(address)];
  if (isExtended(facts, network)) return true;
  return (
    !contains(parsePrefix(subnet), parsePrefix(address)) || canonicalAddress(subnet.replace(/\/.*/, '')) === address
  );
}

/** The projects that have an instance with unknown addresses on the network. */
export const projectsWithoutAddress = (facts: FactsView, { network }: Listener): readonly string[] =>
  (attachmentsByNetwork(facts).get(keyOf(network)) ?? []).flatMap(({ instance, nic }) =>
    nic.addresses.length === 0 ? instance.project : [],
  );
