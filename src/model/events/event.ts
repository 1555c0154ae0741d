import type { ClusterPart } from '../../engine/cluster-part.ts';
import type { Thing } from '../things.ts';

export const eventLevels = ['error', 'warning', 'info'] as const;

/** What an event is about. */
export interface Origin {
  readonly thing: Thing;
  /** Display name of the thing. */
  readonly name: string;
  readonly member?: string | undefined;
  readonly part: ClusterPart;
}

/** A message from a monitored system. Its source returns the same message in many read cycles. */
export interface Message extends Origin {
  /** Unique within the source, and the same after a restart. */
  readonly id: string;
  readonly atMs: number;
  readonly source: string;
  readonly level: (typeof eventLevels)[number];
  /** Untrusted text from the monitored system. Never use it as a label value. */
  readonly text: string;
  /** Number of repetitions, if the system counts them. */
  readonly count?: number;
  readonly failedStart?: { readonly error: string; readonly isNew: boolean };
}

/** A message with its repetitions. `id`, `atMs` and `text` come from the last repetition. */
export interface SystemEvent extends Omit<Message, 'failedStart'> {
  readonly firstAtMs: number;
  readonly count: number;
  /** Whether a fault or a maintenance has explained the last repetition. */
  readonly isExplained: boolean;
  /** For an instance: whether it has not yet lasted for a day. Absent until `limitEvents` has seen the event. */
  readonly isYoung?: boolean | undefined;
}
