import {
  type EndedInstanceFacts,
  type HistoryFacts,
  type InstanceFacts,
  type LxdFacts,
  lxdFacts,
  type MaintenanceFacts,
  type MemberFacts,
  type PastOutageFacts,
} from '../sources/lxd/facts.ts';
import { oncePerView } from './once-per-view.ts';

/** Combined facts of LXD's targets. A field is undefined while its target is unreachable. */
export interface ClusterView {
  readonly members: readonly MemberFacts[] | undefined;
  readonly maintenance: readonly MaintenanceFacts[] | undefined;
  readonly instances: readonly InstanceFacts[] | undefined;
  readonly endedInstances: readonly EndedInstanceFacts[];
  readonly healingAfterSeconds: number | undefined;
  /** Start of the current outage of each unreachable member, in seconds since the epoch. */
  readonly currentOutages: ReadonlyMap<string, number> | undefined;
  /** Past outages. The list only contains outages that ended after `pastOutagesSince`. */
  readonly pastOutages: readonly PastOutageFacts[];
  readonly pastOutagesSince: number;
  readonly histories: ReadonlyMap<string, HistoryFacts>;
  /** Boot time of each host, by member. */
  readonly boots: ReadonlyMap<string, number>;
  /** Whether rackwatch reaches each member. A member has no entry before the first attempt. */
  readonly reachable: ReadonlyMap<string, boolean>;
}

export const viewCluster = oncePerView((facts): ClusterView => {
  const targets = facts.of(lxdFacts);
  const find = <K extends keyof LxdFacts>(key: K): LxdFacts[K] | undefined =>
    targets.find((target) => target.facts[key] !== undefined)?.facts[key];
  const boots = targets.flatMap((target) => target.facts.boot ?? []);
  const currentOutages = find('currentOutages');
  return {
    members: find('members'),
    // Without permission to read operations, the states of the members can show maintenance.
    maintenance: find('maintenance') ?? (find('statesShowMaintenance') ? [] : undefined),
    instances: find('instances'),
    endedInstances: find('endedInstances') ?? [],
    healingAfterSeconds: find('healingAfterSeconds'),
    currentOutages: currentOutages && new Map(currentOutages.map(({ member, since }) => [member, since])),
    pastOutages: find('pastOutages') ?? [],
    pastOutagesSince: find('pastOutagesSince') ?? Number.POSITIVE_INFINITY,
    histories: new Map((find('histories') ?? []).map((history) => [history.member, history])),
    boots: new Map(boots.map(({ at, member }) => [member, at])),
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

/** Evacuated instances of a member that run on other members. */
export function runningElsewhere(member: string, { instances = [] }: ClusterView): readonly InstanceFacts[] {
  return instances.filter(
    (instance) => instance.evacuateOrigin === member && instance.member !== member && isRunning(instance),
  );
}

export const isRunning = ({ state }: InstanceFacts): boolean => state === 'running' || state === 'ready';
