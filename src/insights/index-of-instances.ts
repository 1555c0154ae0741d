import { type InstanceFacts, lxdFacts } from '../sources/lxd/facts.ts';
import { knownList } from './known-list.ts';
import { oncePerView } from './once-per-view.ts';

/** Latest list of all instances; undefined if LXD has never returned one. */
export const instancesOf = oncePerView((facts) => knownList(facts, lxdFacts, 'instances'));

/** Instances by `volatile.uuid`, which is part of the names of their OVN ports. */
export const instancesByUuid = oncePerView(
  (facts): ReadonlyMap<string, InstanceFacts> =>
    new Map(
      (instancesOf(facts) ?? []).flatMap((instance) =>
        instance.uuid === undefined ? [] : [[instance.uuid, instance] as const],
      ),
    ),
);

/** `PROJECT/NAME`, which is unique. */
export const instanceName = ({ name, project }: Pick<InstanceFacts, 'name' | 'project'>): string =>
  `${project}/${name}`;

/** Member whose absence affects the instance: its original member after an evacuation, otherwise its current one. */
export const homeOf = ({ evacuateOrigin, member }: InstanceFacts): string => evacuateOrigin ?? member;
