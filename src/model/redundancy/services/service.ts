import type { FaultName } from '../../../engine/fault-names.ts';
import type { FactsView, HasSeen } from '../../../engine/insight.ts';
import type { Thing } from '../../things.ts';
import type { Host, Locate } from '../survival/hosts.ts';
import type { Resource } from '../survival/loss.ts';
import type { ServerMembers } from '../survival/server-members.ts';
/** Values of the label `component`. src/insights/README.md describes what is counted for each. */
export const components = [
  ...(['psu', 'fan', 'bond_leg', 'mesh_link', 'switch'] as const),
  ...(['ceph_mon', 'ceph_mgr', 'ceph_mds', 'ceph_osd_host'] as const),
  ...(['ovn_nb', 'ovn_sb', 'ovn_northd', 'ovn_gateway'] as const),
  ...(['lxd_voter', 'vrrp_backup', 'bgp_transit', 'anycast_origin', 'backend'] as const),
] as const;

export type Component = (typeof components)[number];

/** One of the interchangeable items of a service, such as a fan or a Ceph monitor. */
export interface Unit {
  readonly name: string;
  readonly host: Host;
  /** According to its own evidence, whatever the cluster thinks of its member. Undefined if unknown. */
  readonly works: boolean | undefined;
  /** The evidence that it works is too weak to permit a reboot. */
  readonly isUnproven?: boolean;
  /** A voter that answers. If it does not work, it only lacks a majority. */
  readonly isReachable?: boolean | undefined;
  /** Its faults explain why the unit is missing. It must work again after the reboot of its member. */
  readonly thing?: Thing;
  /** Further things whose faults stop the unit, apart from its host. */
  readonly needs?: readonly Thing[];
}

/** How preflight reports the services of a kind. */
export interface RebootCondition {
  readonly kind: 'quorum' | 'storage' | 'network' | 'service';
  /** Plural noun for the services, such as `networks`. */
  readonly services: string;
  /** Plural noun for their units, such as `gateway chassis`. */
  readonly units: string;
  /** The alert that fires if such a service fails. */
  readonly check: FaultName;
  /** Set if instances cannot start without such a service, so that a reboot makes its outage worse. */
  readonly isNeededToStart?: true;
}

/** The properties that services of one kind share. The first three select who reports them. */
export interface ServiceKind {
  /** For rows.ts. */
  readonly component?: Component;
  /** For losses.ts. */
  readonly resource?: Resource;
  readonly condition?: RebootCondition;
  /** Set if each host has one name or address, so that a member is at most one of the hosts of unknown location. */
  readonly hasOnePerHost?: true;
  /** Set if the units are instances, whose place is no part of the design. An evacuation affects no other unit. */
  readonly isMobile?: true;
}

/** The units that a service lacks in some situation. */
export interface Shortfall<U extends Unit = Unit> {
  readonly how: 'fails' | 'reboots';
  /** Whether to assume the worst about what is unknown. */
  readonly isWorst: boolean;
  /** They do not work now. */
  readonly down: readonly U[];
  /** They would stop. */
  readonly lost: readonly U[];
  /** They would be away for a moment. */
  readonly moving: readonly U[];
}

/** Something that needs a number of working units: a quorum, a pool, a gateway, the fans of a server. */
export interface Service<U extends Unit = Unit> {
  readonly of: ServiceKind;
  /** Its labels in metrics. */
  readonly member?: string;
  readonly name?: string;
  /** Replaces `name` in texts, if users know the service under another name. */
  readonly alias?: string;
  /** How the sentences of preflight name it: `the network web`. Absent if it is no condition of its own. */
  readonly subject?: { readonly title: string; readonly thing: Thing };
  readonly units: readonly U[];
  /** Number of units that it should have, if that is not the length of `units`. */
  readonly expected?: number;
  /** One by default. */
  readonly minimum?: number;
  /** Whether it works now, if it shows that itself. That counts for more than the number of its units. */
  readonly isServing?: boolean | undefined;
  /** It has no row and no losses, because too little is known, or because other services have the same units. */
  readonly isUncounted?: boolean;
  /** Things whose faults can explain a missing unit that has no thing, or that is no longer listed. */
  readonly needs?: readonly Thing[];
  /** What to do about missing units that no finding explains. See `Fault.hint`. */
  readonly hint?: string | undefined;
  /** A member for which the service exists. It does not matter during the reboot of this member. */
  readonly servedMember?: string;
  /** Replaces the default advice. */
  readonly remedy?: string;
  /** Replaces the default advice if the state of some units is unknown. */
  readonly remedyOfDoubt?: string;
  /** Set if `minimum` counts copies of data, and not units. */
  readonly copies?: Copies<U>;
  /** The service as the reboot of a member finds it, if that differs. */
  beforeReboot?(member: string): Service<U>;
}

export interface Copies<U extends Unit> {
  /** The lowest number of copies that any data can have. */
  remaining(shortfall: Shortfall<U>): number;
  /** The same if everything worked but these units. */
  remainingByDesign(lost: readonly U[]): number;
  /** For each server or rack, its units that take data and work. */
  readonly groups: readonly (readonly U[])[];
  /** The groups that its row counts: those that it has at least. */
  readonly countedGroups: readonly (readonly U[])[];
  /** All units of the system, which show the members that it knows under their own names. */
  readonly siblings: readonly U[];
}

/** The input from which services are listed. */
export interface Survey {
  readonly facts: FactsView;
  readonly nowMs: number;
  readonly hasSeen: HasSeen;
  readonly servers: ServerMembers;
  readonly locate: Locate;
  /** Whether `insights.redundancy.expected` has an entry with this name. */
  readonly isConfigured: (component: string, name: string) => boolean;
}

export const majorityOf = (count: number): number => Math.floor(count / 2) + 1;

/** Units inside one device, of which only the states are known. */
export const unitsIn = (device: string, states: readonly (boolean | undefined)[]): readonly Unit[] =>
  states.map((works) => ({ name: device, host: { name: device }, works }));
