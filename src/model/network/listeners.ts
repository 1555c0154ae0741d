import type { FactsView, HasSeen } from '../../engine/insight.ts';
import { listAt } from '../../engine/list-at.ts';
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
  /** Those that have it on the bridge of another member. */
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
      if (network) listAt(attachments, keyOf(network)).push({ instance, nic });
    }
  return attachments;
});

/** The current addresses of the family, or else the assigned ones. */
function addressesOf({ instance, nic }: Attachment, family: string): readonly string[] {
  const ofFamily = (addresses: readonly string[] = []) => addresses.filter((one) => familyOf(one) === family);
  const current = ofFamily(nic.addresses);
  return instance.reportsAddresses && current.length > 0 ? current : [...current, ...ofFamily(nic.assignedAddresses)];
}

/** Returns a function that finds the instances with an address, or with a route to it. */
function createInstanceLookup(attachments: readonly Attachment[] = []) {
  const byAddress = new Map<string | undefined, InstanceFacts[]>();
  for (const one of attachments)
    for (const address of [
      ...families.flatMap((family) => addressesOf(one, family)),
      ...(one.instance.innerAddresses ?? []),
    ])
      listAt(byAddress, canonicalAddress(address)).push(one.instance);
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
          const instances = local.length > 0 ? local : holders.filter((one) => serves(facts, network, listener, one));
          return { ...target, address, instances, elsewhere: holders.filter((one) => !instances.includes(one)) };
        }),
      });
    return [...forwards.map(describe('forward')), ...loadBalancers.map(describe('load balancer'))];
  }),
);

/**
 * The forward of a bridge only reaches the instances of its member, unless a tunnel or an interface joins the bridges.
 * An owner can also create it on each member, so that its address can follow the instance.
 */
const serves = (facts: FactsView, network: NetworkFacts, listener: ListenerFacts, { member }: InstanceFacts): boolean =>
  listener.member === undefined ||
  network.kind !== 'bridge' ||
  network.forwards?.some((one) => one.address === listener.address && one.member === member) ||
  isExtended(facts, network);

const isExtended = (facts: FactsView, network: NetworkFacts): boolean =>
  network.isExtended ?? knownList(facts, lxdFacts, 'extendedNetworks')?.includes(keyOf(network)) ?? false;

const TARGET = 'forward_target';
const targetName = (network: NetworkFacts, address: string): string => `${keyOf(network)} ${address}`;
export const holderName = (instance: InstanceFacts, target: string): string =>
  `${instance.uuid ?? instanceName(instance)} (${target})`;

/** Remembers which instance had each target last, because a stopped one reports no address. Nothing is ever missing. */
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

/** The same for the instances whose interfaces are unknown, because rackwatch has started while their server was down. */
export function unreadHolders(facts: FactsView, { network }: Listener, address: string, hasSeen: HasSeen) {
  const isKnown = knownTargets(facts, hasSeen);
  const slot = targetName(network, address);
  return (knownInstances(facts) ?? []).filter((one) => lacksDevices(one) && isKnown(holderName(one, slot)));
}

function knownTargets(facts: FactsView, hasSeen: HasSeen): (name: string) => boolean {
  const { source = lxdFacts.source, target = '' } = facts.of(lxdFacts).find((one) => one.facts.networks) ?? {};
  return (name) => hasSeen({ source, target, kind: TARGET, name });
}

/** Who may have an address: an unlisted instance, another device, an instance that reports none, or a stopped one. */
export type Doubt = 'hidden' | 'outside' | 'silent' | 'stopped';

/** For a target without instances: why it may be right all the same. Undefined if it is certainly wrong. */
export function doubtAbout(facts: FactsView, listener: Listener, address: string, hasSeen: HasSeen): Doubt | undefined {
  const { network } = listener;
  const family = familyOf(address);
  if (!knowsAllDevices(facts)) return 'hidden';
  const former = formerHolders(facts, listener, address, hasSeen);
  if (!former && mayBeOutside(facts, network, address)) return 'outside';
  const candidates = (attachmentsByNetwork(facts).get(keyOf(network)) ?? []).filter((one) => {
    const { instance } = one;
    if (!serves(facts, network, listener, instance)) return false;
    const hasNone = addressesOf(one, family).length === 0;
    // `InstanceAddressLost` reports an instance that runs without its address.
    if (former?.includes(one)) return hasNone || !instance.reportsAddresses;
    if (instance.reportsAddresses) return false;
    // Without an agent, the server only knows the addresses that it has assigned.
    return isRunning(instance) ? hasNone || !former : hasNone && !former && !instance.neverStarted;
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
