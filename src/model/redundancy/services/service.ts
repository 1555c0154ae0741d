import type { FaultName } from '../../../engine/fault-names.ts';
import type { FactsView, HasSeen } from '../../../engine/insight.ts';
import type { Thing } from '../../things.ts';
import type { Host, Locate } from '../survival/hosts.ts';
import type { Resource } from '../survival/loss.ts';
import type { ServerMembers } from '../survival/server-members.ts';
/** Values of the label `component`. docs/reference/redundancy.md describes what is counted for each. */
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
  /** Based on the unit's own state, regardless of the status of its member. Undefined if unknown. */
  readonly works: boolean | undefined;
  /** Set if the unit seems to work, but the evidence is too weak to permit a reboot. */
  readonly isUnproven?: boolean;
  /** Whether a voter answers. A voter that answers but doesn't work is only waiting for a majority. */
  readonly isReachable?: boolean | undefined;
  /**
   * A fault of this thing explains why the unit is missing. The thing must work again after its member has rebooted.
   */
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

/** The properties that services of one kind share. The first three decide where these services are reported. */
export interface ServiceKind {
  /** If set, the services get redundancy rows (rows.ts). */
  readonly component?: Component;
  /** If set, the effect of losing each member is computed (losses.ts). */
  readonly resource?: Resource;
  readonly condition?: RebootCondition;
  /**
   * Set if each host has one name or address, so that a member is at most one of the hosts with an unknown location.
   */
  readonly hasOnePerHost?: true;
  /** Set if the units are instances, which are not tied to a member by design. An evacuation affects no other unit. */
  readonly isMobile?: true;
}

/** The units that a service lacks in some situation. */
export interface Shortfall<U extends Unit = Unit> {
  readonly how: 'fails' | 'reboots';
  /** Whether to assume the worst about what is unknown. */
  readonly isWorst: boolean;
  /** Units that don't work now. */
  readonly down: readonly U[];
  /** Units that would stop. */
  readonly lost: readonly U[];
  /** Units that would be unavailable for a moment. */
  readonly moving: readonly U[];
}

/** Something that needs a number of working units: a quorum, a pool, a gateway, the fans of a server. */
export interface Service<U extends Unit = Unit> {
  readonly of: ServiceKind;
  /** `member` and `name` are the service's labels in metrics. */
  readonly member?: string;
  readonly name?: string;
  /** Replaces `name` in texts, if users know the service under another name. */
  readonly alias?: string;
  /**
   * How preflight names the service: `the network web`. Absent if the service is not a separate preflight condition.
   */
  readonly subject?: { readonly title: string; readonly thing: Thing };
  readonly units: readonly U[];
  /** Number of units that the service should have. Defaults to the length of `units`. */
  readonly expected?: number;
  /** Number of working units that the service needs. Defaults to 1. */
  readonly minimum?: number;
  /** Whether the service works now, if it reports that itself. Takes precedence over the number of working units. */
  readonly isServing?: boolean | undefined;
  /**
   * Set if the service gets no row and no losses, because too little is known or other services have the same units.
   */
  readonly isUncounted?: boolean;
  /** Things whose faults can explain a missing unit that has no thing, or that is no longer listed. */
  readonly needs?: readonly Thing[];
  /** What to do about missing units that no finding explains. See `Fault.hint`. */
  readonly hint?: string | undefined;
  /** The member that this service exists for. The service is ignored for a reboot of that member. */
  readonly servedMember?: string;
  /** Replaces the default advice. */
  readonly remedy?: string;
  /** Replaces the default advice if the state of some units is unknown. */
  readonly remedyOfDoubt?: string;
  /** Set if `minimum` counts copies of data, and not units. */
  readonly copies?: Copies<U>;
  /** The service as it would be when the member reboots, if that differs, for example after a handover of roles. */
  beforeReboot?(member: string): Service<U>;
}

export interface Copies<U extends Unit> {
  /** The lowest number of copies that any data can have. */
  remaining(shortfall: Shortfall<U>): number;
  /** Like `remaining`, but assumes that all units except `lost` work. */
  remainingByDesign(lost: readonly U[]): number;
  /** For each server or rack, its units that take data and work. */
  readonly groups: readonly (readonly U[])[];
  /**
   * The groups that the redundancy row counts. If the device class is unknown, these are the groups of the weakest
   * class.
   */
  readonly countedGroups: readonly (readonly U[])[];
  /** All units of the system, such as all OSDs. They show which members the system knows by name. */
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
