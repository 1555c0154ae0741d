import type { FaultName } from '../engine/fault-names.ts';
import type { RebootCondition } from '../model/redundancy/services/service.ts';
import type { Identity } from './identity.ts';

/** Whether a member can be rebooted now, with the proof or the reasons against it. */
export interface Preflight {
  readonly member: string;
  /** `unknown` if all reasons against the reboot are missing information. */
  readonly answer: 'yes' | 'no' | 'unknown';
  /** Known reasons come first, and among them the existing faults. */
  readonly reasons: readonly Reason[];
  /** The conditions for a reboot that hold. Each one that does not hold is a reason. */
  readonly conditions: readonly Condition[];
  /** Facts that do not prevent the reboot, such as unrelated faults and running operations. */
  readonly notes: readonly Note[];
  /** Running instances that can move, with the members that may run them. */
  readonly moves: readonly { readonly instance: string; readonly to: readonly string[] }[];
  /**
   * Running instances that no other member can run. Instances that a placement scriptlet assigns are neither here
   * nor in `moves`.
   */
  readonly stops: readonly string[];
  /** The daemons and instances that belong to the member. */
  readonly units: readonly { readonly thing: string; readonly works: boolean }[];
  /** Ids of the instances of all members that have crashed or failed to start, or that a maintenance has stopped. */
  readonly unrequestedStops: readonly string[];
  readonly identity: Identity;
}

export interface Reason {
  /** `now` for an existing fault, `then` for a fault that the reboot would cause. */
  readonly when: 'now' | 'then';
  readonly isUnknown: boolean;
  readonly text: string;
  /** Name of the alert whose runbook describes the fault. */
  readonly check: FaultName;
  readonly thing: string;
  /** What would end the reason, such as `wait until Ceph has recovered`. */
  readonly remedy: string;
}

export interface Condition {
  readonly kind: RebootCondition['kind'] | 'instances';
  /** A sentence with its numbers, such as `Ceph keeps 2 of 3 monitors, and needs 2`. */
  readonly text: string;
}

export interface Note {
  readonly text: string;
  /** Set if the note is a finding. */
  readonly check?: FaultName;
  readonly thing?: string;
}

/** One result of testing a condition. */
export type Outcome = { readonly condition: Condition } | { readonly reason: Reason } | { readonly note: Note };

export const holds = (kind: Condition['kind'], text: string): Outcome => ({ condition: { kind, text } });

export const note = (text: string): Outcome => ({ note: { text } });

export type Objection = Omit<Reason, 'when' | 'isUnknown'>;

/** A fault that exists, and that the reboot would make worse. */
export const already = (objection: Objection): Outcome => ({ reason: { when: 'now', isUnknown: false, ...objection } });

/** A fault that the reboot would cause. */
export const wouldFail = (objection: Objection): Outcome => ({
  reason: { when: 'then', isUnknown: false, ...objection },
});

export const unknown = (objection: Objection, when: Reason['when'] = 'now'): Outcome => ({
  reason: { when, isUnknown: true, ...objection },
});

export const hasReason = (outcomes: readonly Outcome[]): boolean => outcomes.some((outcome) => 'reason' in outcome);
