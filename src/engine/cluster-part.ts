import type { FaultName } from './fault-names.ts';
export const clusterParts = [
  'members',
  'hardware',
  'storage',
  'network',
  'routing',
  'instances',
  'services',
  'watching',
] as const;
export type ClusterPart = (typeof clusterParts)[number];

/** Describes a source for the status page and the checks. */
export interface SourceProfile {
  /** Display name: `Ceph`. */
  readonly title: string;
  /** For each part of the cluster that this source covers, the sentence that is shown while the part is healthy. */
  readonly healthyTexts: Readonly<Partial<Record<ClusterPart, string>>>;
  /** Parts that a target covers; all keys of `healthyTexts` by default. */
  partsOf?(target: string): readonly ClusterPart[];
  /** Name of the alert that fires if the target does not answer. */
  unreachableAlert(target: string): FaultName;
  /** Whether a daemon answers although its target is down. Then a check of the source replaces `unreachableAlert`. */
  hasAnswered?(facts: object): boolean;
  /** False if the facts only report that the system is silent or out of date. They then end no finding. */
  isCurrent?(facts: object): boolean;
  /** Whether the facts report a fault that may only be a timeout. A process that is short of CPU time discards them. */
  mayRestOnTimeout?(facts: object): boolean;
  /** Maps a kind of monitored object, such as `osd` or `session`, to the UID of its dashboard. */
  readonly dashboards: Readonly<Record<string, string>>;
}
