import type { ErrorCode } from './errors.ts';
import type { Families } from './text/family-text.ts';

/** The result of one collector in one cycle, without its samples. */
export interface CollectorOutcome {
  readonly collector: string;
  readonly durationSeconds: number;
  /** Number of duplicate series that were dropped. A value above 0 indicates a bug in the collector. */
  readonly duplicates: number;
  readonly failure?: Failure;
  /** True if the collector failed only for some items. Samples of the other items are exposed. */
  readonly partial?: boolean;
  /** False if the collector also succeeds when the target does not answer. */
  readonly provesReachable: boolean;
}

export interface Failure {
  readonly code: ErrorCode;
  /** Contains no secret. */
  readonly message: string;
}

/** Whether samples of the collector are exposed: it succeeded, or failed only for some items. */
export const isExposed = ({ failure, partial }: CollectorOutcome): boolean => !failure || partial === true;

/** The immutable result of one cycle of one target. */
export interface Snapshot {
  readonly source: string;
  readonly target: string;
  /** When the cycle ended, in milliseconds of the monotonic clock. */
  readonly takenAt: number;
  readonly durationSeconds: number;
  readonly outcomes: readonly CollectorOutcome[];
  /** Number of series that were dropped because of `max_series`. */
  readonly droppedSeries?: number;
  /** The samples of every successful collector. */
  readonly texts: readonly Families[];
  readonly facts: object;
}

export const countSeries = ({ texts }: Snapshot): number =>
  texts.flatMap((families) => [...families.values()]).reduce((sum, { series }) => sum + series, 0);
