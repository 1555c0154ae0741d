/**
 * Returns how far a remote clock is ahead of the local one. The reported time is truncated to whole seconds, so the
 * result is accurate to half a second plus half the response time.
 * @param reportedMs reported time in milliseconds since the epoch; NaN gives undefined
 */
export function clockOffsetSeconds(
  reportedMs: number,
  requestedAtMs: number,
  respondedAtMs: number,
): number | undefined {
  return Number.isNaN(reportedMs) ? undefined : (reportedMs + 500 - (requestedAtMs + respondedAtMs) / 2) / 1000;
}
