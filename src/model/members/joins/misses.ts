import type { FactsView } from '../../../engine/insight.ts';
import { bmcFacts } from '../../../sources/bmc/facts.ts';
import { cephFacts } from '../../../sources/ceph/facts.ts';
import { lxdFacts } from '../../../sources/lxd/facts.ts';
import { ovnFacts } from '../../../sources/ovn/facts.ts';
import { isRunning } from '../../cluster-view.ts';
import { instanceName, knownInstances, lacksDevices } from '../../instances/index-of-instances.ts';
import { knownList } from '../../known-list.ts';
import { knownInstancePorts } from '../../network/index-of-networks.ts';

/** A join matches the things of two systems. The keys are the values of the label `join`. */
export const joinDescriptions = {
  instance_port: 'instance ports in OVN that match an instance in LXD',
  port_chassis: 'ports of running instances that are bound to a chassis',
  chassis_member: 'chassis that are on a member of LXD',
  osd_member: 'OSDs that are on a member of LXD',
  bmc_member: 'BMCs that belong to a member of LXD',
  image_instance: 'instance images in Ceph that match an instance in LXD',
  instance_member: 'instances that are on a member of LXD',
} as const;

export type JoinName = keyof typeof joinDescriptions;

/** Result of matching the things of two systems. */
export interface Join {
  readonly join: JoinName;
  /** Number of things to match; never 0. */
  readonly total: number;
  readonly missed: number;
  /** Names of the unmatched things, at most `MAX_NAMES`. */
  readonly names: readonly string[];
}

/** Enough to see what the unmatched things have in common. */
const MAX_NAMES = 20;

/** All joins for which both sides are known and not empty. */
export function measureJoins(facts: FactsView): readonly Join[] {
  return [...joinImages(facts), ...joinInstances(facts), ...joinPorts(facts), ...joinHosts(facts)];
}

/** Skips custom volumes, and RBD images that LXD did not create, because they do not belong to instances. */
function joinImages(facts: FactsView): readonly Join[] {
  const instances = knownInstances(facts);
  const images = knownList(facts, cephFacts, 'images')?.filter(({ volume }) => volume && volume.kind !== 'custom');
  if (!instances || !images) return [];
  const names = new Set(instances.map(instanceName));
  return measure(
    'image_instance',
    images,
    ({ volume }) => volume !== undefined && names.has(instanceName(volume)),
    ({ image, pool }) => `image ${pool}/${image}`,
  );
}

function joinInstances(facts: FactsView): readonly Join[] {
  const instances = knownInstances(facts);
  const members = memberNames(facts);
  if (!instances || !members) return [];
  return measure(
    'instance_member',
    instances,
    ({ member }) => members.has(member),
    (instance) => `instance ${instanceName(instance)} on ${instance.member}`,
  );
}

/** Only ports of running instances must be bound. While the instances are unknown, all ports are included. */
function joinPorts(facts: FactsView): readonly Join[] {
  const ports = knownInstancePorts(facts);
  const areInstancesKnown = knownInstances(facts) !== undefined;
  const requiredPorts = areInstancesKnown ? ports.filter(({ instance }) => instance && isRunning(instance)) : ports;
  return [
    ...measure(
      'instance_port',
      // Without their UUIDs, the ports of instances on a silent member cannot match.
      knownInstances(facts)?.some(lacksDevices) === false ? ports : [],
      ({ instance }) => instance !== undefined,
      ({ device, instanceUuid, network }) => `port ${device} of instance ${instanceUuid} on ${network}`,
    ),
    ...measure(
      'port_chassis',
      requiredPorts,
      ({ chassis, state }) => chassis !== undefined || state === 'disabled',
      ({ device, instance, instanceUuid, network }) =>
        `port ${device} of instance ${instance ? instanceName(instance) : instanceUuid} on ${network}`,
    ),
  ];
}

function joinHosts(facts: FactsView): readonly Join[] {
  const members = memberNames(facts);
  if (!members) return [];
  const isMember = ({ member }: { readonly member: string }) => members.has(member);
  const bmcs = facts.of(bmcFacts).flatMap(({ facts: { member } }) => (member === undefined ? [] : [{ member }]));
  // A BMC that matches no member is only counted in `missed` if some member has no BMC.
  const allMembersHaveBmc = [...members].every((name) => bmcs.some(({ member }) => member === name));
  return [
    ...measure(
      'chassis_member',
      knownList(facts, ovnFacts, 'chassis'),
      isMember,
      ({ chassis, hostname }) => `chassis ${chassis}${hostSuffix(hostname)}`,
    ),
    ...measure(
      'osd_member',
      knownList(facts, cephFacts, 'osds'),
      isMember,
      ({ host, id }) => `osd.${id}${hostSuffix(host)}`,
    ),
    ...measure(
      'bmc_member',
      bmcs,
      (bmc) => allMembersHaveBmc || isMember(bmc),
      ({ member }) => `BMC of ${member}`,
    ),
  ];
}

const hostSuffix = (host: string | undefined): string => (host ? ` on host ${host}` : ' on an unknown host');

function memberNames(facts: FactsView): ReadonlySet<string> | undefined {
  const members = knownList(facts, lxdFacts, 'members');
  return members && new Set(members.map(({ name }) => name));
}

/** Empty if there is nothing to match. */
function measure<T>(
  join: JoinName,
  things: readonly T[] | undefined,
  hasMatch: (thing: T) => boolean,
  nameOf: (thing: T) => string,
): readonly Join[] {
  if (!things || things.length === 0) return [];
  const unmatched = things.filter((thing) => !hasMatch(thing));
  return [{ join, total: things.length, missed: unmatched.length, names: unmatched.slice(0, MAX_NAMES).map(nameOf) }];
}
