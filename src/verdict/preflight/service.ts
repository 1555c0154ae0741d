import type { FaultName } from '../../engine/fault-names.ts';
import type { Host } from '../../model/survival/hosts.ts';
import type { Condition } from './result.ts';

/** One of the interchangeable daemons of a service. */
export interface Unit {
  readonly name: string;
  readonly host: Host;
  /** Undefined if unknown. */
  readonly works: boolean | undefined;
  /** Set for units that must work again after the reboot of their member. */
  readonly thing?: string;
}

/** The properties that services of one kind share. */
export interface ServiceKind {
  readonly kind: Condition['kind'];
  /** Plural noun for the services, such as `networks`. */
  readonly services: string;
  /** Plural noun for their units, such as `gateway chassis`. */
  readonly units: string;
  /** The alert that fires if such a service fails. */
  readonly check: FaultName;
  /** Set if each unit has a host name or address of its own, so that a server runs at most one of unknown location. */
  readonly hasOnePerHost?: true;
  /** Set if instances cannot start without such a service, so that a reboot makes its outage worse. */
  readonly isNeededToStart?: true;
}

/** Something that needs a number of working units: a quorum, a gateway, a DNS zone. */
export interface Service {
  readonly of: ServiceKind;
  /** Subject of sentences, such as `the network web`. */
  readonly title: string;
  readonly thing: string;
  readonly units: readonly Unit[];
  /** Number of units, if `units` does not list them all. */
  readonly total?: number;
  /** One by default. */
  readonly minimum?: number;
  /** A member for which the service exists. It does not matter during the reboot of this member. */
  readonly servedMember?: string;
  /** Replaces the default advice. */
  readonly remedy?: string;
}
