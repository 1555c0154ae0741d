/** What has gone wrong in this process of rackwatch. The counts are since its start. */
export interface ProcessHealth {
  readonly hasRejectedConfig: boolean;
  readonly uncaughtErrors: number;
  readonly droppedLines: number;
  /** The names of those that failed in the last scrape. */
  readonly failedInsights: readonly string[];
}
