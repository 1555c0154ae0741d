import type { CheckInput } from '../checks/framework/check.ts';
import type { FactsView } from '../engine/insight.ts';
import { isRunning } from '../model/cluster-view.ts';
import { instanceName } from '../model/instances/index-of-instances.ts';
import { membersByName } from '../model/members/index-of-members.ts';
import { oncePerView } from '../model/once-per-view.ts';
import type { Departure } from '../model/redundancy/services/remainder.ts';
import type { Unit } from '../model/redundancy/services/service.ts';
import { type Destination, findDestinations } from '../model/redundancy/survival/destinations.ts';
import type { Host } from '../model/redundancy/survival/hosts.ts';
import type { InstanceFacts } from '../sources/lxd/facts.ts';
import type { Outcome } from './result.ts';

/** The facts that are the same for the reboot of any member. */
export type Cluster = Pick<
  CheckInput,
  'facts' | 'nowMs' | 'targets' | 'layers' | 'services' | 'missingRoutes' | 'outdated' | 'clusterValues' | 'remembered'
>;

/** The evacuation and reboot of one member. */
export interface Reboot extends Cluster {
  readonly member: string;
  readonly destinations: readonly Destination[];
  /** Running instances that the server deletes when it stops them. They have no destination. */
  readonly ephemeral: readonly InstanceFacts[];
  /** Names of the instances that the evacuation moves. */
  readonly moving: ReadonlySet<string>;
  readonly departure: Departure;
}

/** Tests some conditions of a reboot. It is prepared once, with everything that is the same for all members. */
export type Judge = (reboot: Reboot) => readonly Outcome[];

export function planReboot(cluster: Cluster, member: string): Reboot {
  // No further evacuation moves what still runs on an evacuated member.
  const isEvacuated = membersByName(cluster.facts).get(member)?.status === 'evacuated';
  const all = findDestinations(cluster.facts, member, 'reboots');
  const ephemeral = all.map(({ instance }) => instance).filter(({ isEphemeral }) => isEphemeral);
  const destinations = all
    .filter(({ instance }) => !instance.isEphemeral)
    .map(
      (destination): Destination =>
        isEvacuated ? { instance: destination.instance, members: [], obstacle: 'policy' } : destination,
    );
  const moving = new Set(
    destinations.flatMap(({ instance, members }) => (members?.length === 0 ? [] : instanceName(instance))),
  );
  const departure: Departure = {
    how: 'reboots',
    member,
    moves: (host) => fateOf({ member, moving }, host) === 'moves',
    mayBeDown: distrustFor(cluster.facts, member),
  };
  return { ...cluster, member, destinations, ephemeral, moving, departure };
}

const isOnDownHost = oncePerView(
  (facts) =>
    ({ host }: Unit) =>
      isHostDown(facts, host),
);

/** What still works on a member that is listed as offline is lost with its reboot. */
function distrustFor(facts: FactsView, member: string): (unit: Unit) => boolean {
  const isDown = isOnDownHost(facts);
  return isOff(facts, member) ? (unit) => isDown(unit) && !(unit.works && unit.host.member === member) : isDown;
}

/** What the reboot does to the daemons on a host. */
export function fateOf(
  { member, moving }: Pick<Reboot, 'member' | 'moving'>,
  host: Host,
): 'stays' | 'moves' | 'stops' | 'unknown' {
  if (host.member === undefined) return 'unknown';
  if (host.member !== member) return 'stays';
  return host.instance && moving.has(instanceName(host.instance)) ? 'moves' : 'stops';
}

/** Whether LXD reports the member as offline, or it is evacuated and does not answer. */
export function isOff(facts: FactsView, name: string): boolean {
  const member = membersByName(facts).get(name);
  return member?.status === 'offline' || (member?.status === 'evacuated' && !member.answers);
}

/** Whether preflight counts the daemons on a host as down. Ceph and BGP can take much longer to notice that. */
export const isHostDown = (facts: FactsView, { instance, member = '' }: Host): boolean =>
  isOff(facts, member) || (instance !== undefined && !instance.configUnknown && !isRunning(instance));

/** The members that are not off. */
export const runningMembers = oncePerView(
  (facts): ReadonlySet<string> => new Set([...membersByName(facts).keys()].filter((name) => !isOff(facts, name))),
);

/** Number of the other members that are not off. */
export const countRemaining = ({ facts, member }: Reboot): number =>
  runningMembers(facts).size - (runningMembers(facts).has(member) ? 1 : 0);
