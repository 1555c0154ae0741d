import type { ErrorCode } from './errors.ts';
import type { KeysByList } from './kept-facts.ts';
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
  /** Set for an `ExpectedRefusal`. */
  readonly isExpected?: true;
}

export const isUnexpected = (failure: Failure | undefined): failure is Failure =>
  failure !== undefined && !failure.isExpected;

/** Whether samples of the collector are exposed: it succeeded, or failed only for some items. */
export const isExposed = ({ failure, partial }: CollectorOutcome): boolean => !failure || partial === true;

/** Stands for all items of a collector that has failed. */
const ALL_ITEMS = '*';

/** What one collector has read in one cycle, and what not. */
export interface CollectorRead {
  readonly collector: string;
  readonly facts: object;
  /** Absent if the collector has failed. */
  readonly families?: Families;
  /** The names of the items that it has not read. */
  readonly unread: readonly string[];
  /** The names of the facts that may lack entries for that reason. */
  readonly shortLists: readonly string[];
  /** See `Collector.entryKeys`. */
  readonly entryKeys: KeysByList;
  /** If `facts` include those of earlier cycles: when the oldest were read, in milliseconds of the monotonic clock. */
  readonly keptAt?: number;
  /** The names of these facts. */
  readonly oldLists?: readonly string[];
}

export const hasFailed = ({ unread }: Pick<CollectorRead, 'unread'>): boolean => unread.includes(ALL_ITEMS);

export const failedRead = ({ entryKeys = {}, name }: { name: string; entryKeys?: KeysByList }): CollectorRead => ({
  collector: name,
  facts: {},
  unread: [ALL_ITEMS],
  shortLists: [],
  entryKeys,
});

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
  /** The last samples of what the cycle has not read. They are exposed, but are no new values. */
  readonly keptTexts?: readonly Families[];
  /** The facts of all `reads`. */
  readonly facts: object;
  readonly reads?: readonly CollectorRead[];
}

export const withReads = (snapshot: Omit<Snapshot, 'facts'>, reads: readonly CollectorRead[]): Snapshot => ({
  ...snapshot,
  reads,
  facts: Object.assign({}, ...reads.map(({ facts }) => facts)),
});

export const exposedTexts = (snapshot: Snapshot | undefined): readonly Families[] => [
  ...(snapshot?.texts ?? []),
  ...(snapshot?.keptTexts ?? []),
];

export const countSeries = (snapshot: Snapshot): number =>
  exposedTexts(snapshot)
    .flatMap((families) => [...families.values()])
    .reduce((sum, { series }) => sum + series, 0);

/** Whether at least one collector that requires a response from the target has succeeded. */
export function hasAnswered({ outcomes }: Snapshot): boolean {
  const relevantOutcomes = outcomes.filter((outcome) => outcome.provesReachable);
  return (relevantOutcomes.length > 0 ? relevantOutcomes : outcomes).some(isExposed);
}

/** Uses the message, because the code `connect` also covers a reset after a delay. */
export const isRefusal = ({ failure }: CollectorOutcome): boolean =>
  failure?.code === 'connect' && failure.message.includes('ECONNREFUSED');

/** No delay in rackwatch causes this. */
export const wasRefused = ({ outcomes }: Snapshot): boolean => outcomes.every(isRefusal);

export const hasTimedOut = ({ outcomes }: Snapshot): boolean =>
  outcomes.some(({ failure }) => failure?.code === 'timeout');

/** The message of the first rejected login in a cycle. */
export const findLoginError = (cycle: Snapshot | undefined): string | undefined =>
  cycle?.outcomes.find(({ failure }) => failure?.code === 'auth')?.failure?.message;
