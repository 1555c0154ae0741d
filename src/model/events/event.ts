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

/** One message of a system. Its source lists it in many cycles. */
export interface Message extends Origin {
  /** Unique within the source, and the same after a restart. */
  readonly id: string;
  readonly atMs: number;
  readonly source: string;
  readonly level: (typeof eventLevels)[number];
  /** Foreign text. It must not become a label. */
  readonly text: string;
  /** Number of repetitions, if the system counts them. */
  readonly count?: number;
  readonly failedStart?: { readonly error: string; readonly isNew: boolean };
}

/** A message with its repetitions. `id`, `atMs` and `text` are those of the last one. */
export interface SystemEvent extends Omit<Message, 'failedStart'> {
  readonly firstAtMs: number;
  readonly count: number;
  /** Whether a fault or a maintenance has explained the last repetition. */
  readonly isExplained: boolean;
}
