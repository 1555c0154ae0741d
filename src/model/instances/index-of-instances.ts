import type { FactsView } from '../../engine/insight.ts';
import { type InstanceFacts, lxdFacts } from '../../sources/lxd/facts.ts';
import { completeList, knownList } from '../known-list.ts';
import { oncePerView } from '../once-per-view.ts';

/** Latest list of all instances; undefined if LXD has never returned one. */
export const knownInstances = oncePerView((facts) => knownList(facts, lxdFacts, 'instances'));

/** All instances of the cluster. Undefined if the list is old or incomplete, or if projects may be hidden. */
export const allInstances = oncePerView((facts) =>
  hasHiddenProjects(facts) ? undefined : completeList(facts, lxdFacts, 'instances'),
);

export const hasHiddenProjects = (facts: FactsView): boolean =>
  facts.of(lxdFacts).some((target) => target.facts.isRestricted);

/**
 * False if the instance list is incomplete, or if an instance is on a member that has not answered since rackwatch
 * started.
 */
export const knowsAllDevices = oncePerView((facts): boolean => allInstances(facts)?.some(lacksDevices) === false);

export const lacksDevices = ({ configUnknown, lastKnownState }: InstanceFacts): boolean =>
  configUnknown === true && lastKnownState === undefined;

/**
 * Instances by `volatile.uuid`, which is part of their OVN port names. A restored backup has the same UUID as its
 * original, so a stopped instance never replaces another one here.
 */
export const instancesByUuid = oncePerView((facts): ReadonlyMap<string, InstanceFacts> => {
  const byUuid = new Map<string, InstanceFacts>();
  for (const instance of knownInstances(facts) ?? [])
    if (instance.uuid !== undefined && !(instance.state === 'stopped' && byUuid.has(instance.uuid)))
      byUuid.set(instance.uuid, instance);
  return byUuid;
});

/** Instances by their current member. */
export const instancesByMember = oncePerView(
  (facts): ReadonlyMap<string, readonly InstanceFacts[]> =>
    Map.groupBy(knownInstances(facts) ?? [], ({ member }) => member),
);

/** Instances by `PROJECT/NAME`. */
export const instancesByName = oncePerView(
  (facts): ReadonlyMap<string, InstanceFacts> =>
    new Map((knownInstances(facts) ?? []).map((instance) => [instanceName(instance), instance])),
);

export const instancesByAddress = oncePerView((facts): ReadonlyMap<string, readonly InstanceFacts[]> => {
  const byAddress = new Map<string, InstanceFacts[]>();
  for (const instance of knownInstances(facts) ?? [])
    for (const { addresses } of instance.nics)
      for (const address of addresses) byAddress.getOrInsert(address, []).push(instance);
  return byAddress;
});

/** `PROJECT/NAME`, which is unique in the cluster. */
export const instanceName = ({ name, project }: Pick<InstanceFacts, 'name' | 'project'>): string =>
  `${project}/${name}`;

/** The instance's original member if the instance was evacuated, otherwise its current member. */
export const homeMemberOf = ({ evacuateOrigin, member }: InstanceFacts): string => evacuateOrigin ?? member;
