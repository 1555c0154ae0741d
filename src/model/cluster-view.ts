import {
  type HistoryFacts,
  type InstanceFacts,
  type LxdFacts,
  lxdFacts,
  type MaintenanceFacts,
  type MemberFacts,
  type PastOutageFacts,
} from '../sources/lxd/facts.ts';
import { oncePerView } from './once-per-view.ts';

/** Combined facts of all LXD targets. A field is undefined while no target provides it. */
export interface ClusterView {
  readonly members: readonly MemberFacts[] | undefined;
  readonly maintenance: readonly MaintenanceFacts[] | undefined;
  readonly instances: readonly InstanceFacts[] | undefined;
  /** LXD's `cluster.healing_threshold`. 0 if healing is disabled. */
  readonly healingAfterSeconds: number | undefined;
  /** Start of the current outage of each unreachable member, in seconds since the epoch. */
  readonly currentOutages: ReadonlyMap<string, number> | undefined;
  /** Only contains outages that ended after `pastOutagesSince`. */
  readonly pastOutages: readonly PastOutageFacts[];
  readonly pastOutagesSince: number;
  readonly histories: ReadonlyMap<string, HistoryFacts>;
  /** By member, in seconds since the epoch. */
  readonly bootTimes: ReadonlyMap<string, number>;
  /** Whether rackwatch reaches each member. A member has no entry before the first attempt. */
  readonly reachable: ReadonlyMap<string, boolean>;
}

export const viewCluster = oncePerView((facts): ClusterView => {
  const targets = facts.of(lxdFacts);
  const findFact = <K extends keyof LxdFacts>(key: K): LxdFacts[K] | undefined =>
    targets.find((target) => target.facts[key] !== undefined)?.facts[key];
  const boots = targets.flatMap((target) => target.facts.boot ?? []);
  const currentOutages = findFact('currentOutages');
  return {
    members: findFact('members'),
    // LXD's operations may be unreadable. They are not needed if members have the states `evacuating` and `restoring`.
    maintenance: findFact('maintenance') ?? (findFact('statesShowMaintenance') ? [] : undefined),
    instances: findFact('instances'),
    healingAfterSeconds: findFact('healingAfterSeconds'),
    currentOutages: currentOutages && new Map(currentOutages.map(({ member, since }) => [member, since])),
    pastOutages: findFact('pastOutages') ?? [],
    pastOutagesSince: findFact('pastOutagesSince') ?? Number.POSITIVE_INFINITY,
    histories: new Map((findFact('histories') ?? []).map((history) => [history.member, history])),
    bootTimes: new Map(boots.map(({ at, member }) => [member, at])),
    reachable: new Map(facts.reachability(lxdFacts).map(({ target, up }) => [target, up])),
  };
});

/** Whether the state of the instance is reliable. LXD reports `error` for all instances of an offline member. */
export const hasKnownState = (
  { configUnknown, member, state }: InstanceFacts,
  { members, reachable }: ClusterView,
): boolean =>
  !configUnknown &&
  (state !== 'error' ||
    (reachable.get(member) === true && members?.find(({ name }) => name === member)?.status === 'online'));

/** Instances that were evacuated from the member and now run on other members. */
export function runningElsewhere(member: string, { instances = [] }: ClusterView): readonly InstanceFacts[] {
  return instances.filter(
    (instance) => instance.evacuateOrigin === member && instance.member !== member && isRunning(instance),
  );
}

export const isRunning = ({ state }: Pick<InstanceFacts, 'state'>): boolean => state === 'running' || state === 'ready';
