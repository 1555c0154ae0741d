import type { DatedFinding } from '../../checks/framework/finding.ts';
import { timing } from '../../model/timing.ts';
import type { InstanceLabels } from '../alerts/series.ts';
import type { EndReason } from '../end-reasons.ts';
import type { OutageTexts } from '../text/outage-texts.ts';

/** A confirmed incident in which clients have lost something. It sends one notification, and one closing message. */
export interface Outage extends OutageDescription {
  /** The id of a thing, so that replicas choose the same id, and a silence cannot cover an unrelated outage. */
  readonly id: string;
  /** The server of that thing, or empty. */
  readonly member: string;
  /** Set if that thing is an instance, or is in one. */
  readonly instance?: InstanceLabels | undefined;
  /** A critical outage never becomes a warning again. */
  readonly isCritical: boolean;
  /** Whether scrapes have seen it as a warning. */
  readonly wasWarning?: boolean | undefined;
  readonly sinceMs: number;
  /** Faults that begin until this time belong to the same event. */
  readonly growsUntilMs: number;
  /** Set while the outage has no trigger. */
  readonly endedAtMs?: number | undefined;
  /** Undefined if the outage has not ended, or rackwatch doesn't know why it has. */
  readonly endReason?: EndReason | undefined;
  /** The keys of the triggers. A trigger that has just ended has the time of its end. */
  readonly triggers: ReadonlyMap<string, number | undefined>;
  /** Each trigger that this process has seen, by the key of its finding. The stored findings restore this map. */
  readonly seenTriggers: ReadonlyMap<string, DatedFinding>;
  /** Set if the outage reports failed servers. */
  readonly absence?: Absence | undefined;
}

/** What an outage has last taken over from its incidents. */
export interface OutageDescription {
  readonly texts: OutageTexts;
  readonly describedAtMs: number;
  /** Ids of things. */
  readonly causes: ReadonlySet<string>;
  /** Names of the instances that are down. */
  readonly lost: ReadonlySet<string>;
}

export interface Absence {
  /** Ids of the servers, or of the cluster's target in a blackout. */
  readonly things: readonly string[];
  /** The servers themselves were gone, and not just their daemons. */
  readonly wasSilent: boolean;
  readonly returnedAtMs?: number | undefined;
  /** Replaces the title in the closing message, if something else has outlasted the return. */
  readonly closingTitle?: string | undefined;
}

/** A copy of an outage that `nextOutages` changes during one update. */
export type OutageDraft = { -readonly [Field in keyof Outage]: Outage[Field] };

/** When each condition began, by its key. A timer ends in the first update in which its condition is false. */
export type Timers = ReadonlyMap<string, number>;

export interface OutageState {
  /** The oldest first, including those that have just been resolved. */
  readonly all: readonly Outage[];
  /** For the triggers that no outage reports yet, by their thing. */
  readonly pendingTriggers: Timers;
  /** For the warnings that have a reason to become critical, by their id. */
  readonly escalations: Timers;
  /** For the queues of instances that servers start after a boot, by server and length of the queue. */
  readonly bootQueues: Timers;
}

export const noOutages: OutageState = {
  all: [],
  pendingTriggers: new Map(),
  escalations: new Map(),
  bootQueues: new Map(),
};

/** `pending` has no `Outage` yet, only the timers of its triggers. */
export type OutagePhase = 'pending' | 'firing' | 'recovering' | 'resolving' | 'resolved';

export function phaseOf(outage: Outage, nowMs: number): Exclude<OutagePhase, 'pending'> {
  if (outage.endedAtMs === undefined) return hasReturned(outage) ? 'recovering' : 'firing';
  return nowMs - outage.endedAtMs < timing.outage.keepFiringFor ? 'resolving' : 'resolved';
}

/** Whether an incident can still continue the outage. */
export const isOpen = (outage: Outage, nowMs: number): boolean => phaseOf(outage, nowMs) !== 'resolved';

/** Whether the outage is resolving or resolved. */
export const hasEnded = ({ endedAtMs }: Outage): boolean => endedAtMs !== undefined;

/** Whether the failed servers of the outage answer again. This stays true after its end. */
export const hasReturned = ({ absence }: Outage): boolean => absence?.returnedAtMs !== undefined;

/** Whether the outage has ended although it still had triggers. Without causes, no incident can continue it. */
export const isForceResolved = (outage: Outage): boolean => hasEnded(outage) && outage.causes.size === 0;

export const hasLiveTrigger = ({ triggers }: Outage, key: string): boolean =>
  triggers.has(key) && triggers.get(key) === undefined;

/** The severity of the outage that reports a finding. `pending`: an outage will report it if it lasts. */
export type OutageSeverity = 'critical' | 'warning' | 'pending';
