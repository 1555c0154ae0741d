import type { FactsView, HasSeen } from '../../engine/insight.ts';
import { lxdFacts, type NetworkFacts } from '../../sources/lxd/facts.ts';
import { isRedirectOfSwitch, networkOfExternalPort, ovnFacts } from '../../sources/ovn/facts.ts';
import { ANSWERED_PORT } from '../../sources/probes/facts.ts';
import { viewCluster } from '../cluster-view.ts';
import { instanceName } from '../instances/index-of-instances.ts';
import { isStoppedOnPurpose } from '../instances/instances.ts';
import { completeList, currentList, knownList } from '../known-list.ts';
import { hasOwnGateway, networkNames, networksByName, unnamedNetworks } from '../network/index-of-networks.ts';
import { currentVswitches } from '../network/uplinks.ts';
import { oncePerView } from '../once-per-view.ts';
import { isPrefixDeleted } from '../routing/owners.ts';
import { ADDRESS, isAddressRemoved } from './address-things.ts';
import { ADVERTISED_PREFIX, splitPrefixName } from './advertised-things.ts';
import { isDaemonRemoved } from './ceph-things.ts';
import { isDriveReplaced } from './drive-things.ts';
import type { KnownThing } from './things.ts';

/** Whether a missing thing is gone because a user has replaced it, or has deleted or stopped it or its owner. */
export function isDeleted(thing: KnownThing, facts: FactsView, hasSeen: HasSeen): boolean {
  const { kind, name, of: owner } = thing;
  if (isMemberRemoved(thing, facts)) return true;
  switch (kind) {
    // The server lists pools from its database, including broken ones, so an unlisted pool was deleted.
    case 'storage_pool':
    case ANSWERED_PORT:
      return true;
    case 'drive':
      return isDriveReplaced(thing, facts);
    case 'chassis':
      return isChassisRetired(thing, facts);
    case 'monitor':
    case 'osd':
    case 'daemon_socket':
      return isDaemonRemoved(thing, facts);
    case 'manager':
    case 'mds':
      return owner !== undefined && isUnlistedMember(owner.name, facts);
    case ADDRESS:
      return isAddressRemoved(thing, facts, hasSeen);
    case ADVERTISED_PREFIX:
      return owner?.name === 'lxd' && isPrefixDeleted(facts, splitPrefixName(name).prefix);
    case 'link':
      return owner !== undefined && hasAllNetworks(facts) && !networksByName(facts).has(`default/${owner.name}`);
    case 'gateway':
      return isGatewayDeleted(thing, facts);
    default:
      return isInstanceRetired(thing, facts);
  }
}

function isInstanceRetired(thing: KnownThing, facts: FactsView): boolean {
  const instance = instanceOfTarget(thing);
  if (instance === undefined) return false;
  const view = viewCluster(facts);
  const listed = view.instances?.find((candidate) => instanceName(candidate) === instanceName(instance));
  return listed ? isStoppedOnPurpose(listed) : completeList(facts, lxdFacts, 'instances') !== undefined;
}

/**
 * A cluster lists its members from its database, including dead ones. Only `cluster remove` and `rename` remove a name.
 */
function isMemberRemoved({ kind, name, source }: KnownThing, facts: FactsView): boolean {
  if (kind !== 'member' && kind !== 'target') return false;
  const isOfCluster = facts
    .of(lxdFacts)
    .some((target) => (target.source ?? lxdFacts.source) === source && target.facts.clustered);
  return isOfCluster && isUnlistedMember(name, facts);
}

/** ovn-controller also removes its chassis when it stops, so the member must be gone or have a working successor. */
function isChassisRetired({ member, name, of: owner }: KnownThing, facts: FactsView): boolean {
  if (currentVswitches(facts).some(({ systemId }) => systemId === name)) return false;
  const hasSuccessor = currentList(facts, ovnFacts, 'chassis').some(
    (other) => other.member === member && member !== '' && !other.configLag,
  );
  return hasSuccessor || (owner !== undefined && isUnlistedMember(owner.name, facts));
}

const isUnlistedMember = (name: string, facts: FactsView): boolean =>
  completeList(facts, lxdFacts, 'members')?.every((member) => member.name !== name) === true;

function isGatewayDeleted({ name, of: owner }: KnownThing, facts: FactsView): boolean {
  // The state file of an earlier release can contain such a redirect port as a gateway.
  if (isRedirectOfSwitch(name)) return true;
  return networkOfExternalPort(name) !== undefined && isNetworkDeleted(owner?.name, facts);
}

/**
 * A network that was created again has a new gateway under the same name.
 * @param network `PROJECT/NAME`; if it was never known, it can be any listed network without a gateway
 */
const isNetworkDeleted = (network: string | undefined, facts: FactsView): boolean =>
  networksWithoutGateway(facts)?.every(({ name, project }) => network && network !== `${project}/${name}`) ?? false;

const hasAllNetworks = (facts: FactsView): boolean => completeList(facts, lxdFacts, 'networks') !== undefined;

/** Networks with an uplink that LXD lists and OVN does not have. Undefined if the list is incomplete. */
const networksWithoutGateway = oncePerView((facts): readonly NetworkFacts[] | undefined => {
  if (!hasAllNetworks(facts)) return undefined;
  const gateways = new Set(knownList(facts, ovnFacts, 'gateways')?.map(({ network }) => network));
  const withGateway = new Map([...networkNames(facts)].filter(([network]) => gateways.has(network)));
  return unnamedNetworks(facts, withGateway).filter(hasOwnGateway);
});

/** The instance of a service whose target is named like `infra/dns1` or `resolver infra/dns1`. */
export function instanceOfTarget({ kind, name: target }: KnownThing) {
  const [, project, name] = (kind === 'target' && /([^ /]+)\/([^ /]+)/.exec(target)) || [];
  return project === undefined || name === undefined ? undefined : { project, name };
}
