/** A setting whose value is outdated, because the cluster now works with a different value. */
export interface OutdatedSetting {
  /** `sources.frr.roles.transit` */
  readonly key: string;
  /** What has changed, as clauses: `the member m3 is now called orilla`. */
  readonly changes: readonly string[];
  /** Ids of the things that only seem to be silent or gone. */
  readonly things: readonly string[];
}
