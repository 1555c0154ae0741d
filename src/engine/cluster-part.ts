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
  /** Parts of the cluster that this source covers, each with the sentence that is shown while the part is healthy. */
  readonly healthy: Readonly<Partial<Record<ClusterPart, string>>>;
  /** Parts that a target covers; all keys of `healthy` by default. */
  partsOf?(target: string): readonly ClusterPart[];
  /** Name of the alert for an unreachable target. */
  silenceAlert(target: string): string;
  /** Whether a target that is not up has partly answered. Then a check of the source replaces `silenceAlert`. */
  hasAnswered?(facts: object): boolean;
  /** Dashboard UIDs by kind of thing: `osd`, `session`. */
  readonly dashboards: Readonly<Record<string, string>>;
}
