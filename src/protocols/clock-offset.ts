/** The server may have read its clock at any time during a request. */
const MAX_RESPONSE_MS = 2000;

/**
 * Returns how far a remote clock is ahead of the local one. The reported time is truncated to whole seconds, so the
 * result is accurate to half a second plus half the response time. An offset that a slow response could explain counts as 0.
 * @param reportedMs reported time in milliseconds since the epoch; NaN gives undefined
 */
export function clockOffsetSeconds(
  reportedMs: number,
  requestedAtMs: number,
  respondedAtMs: number,
): number | undefined {
  const offsetMs = reportedMs + 500 - (requestedAtMs + respondedAtMs) / 2;
  const responseMs = respondedAtMs - requestedAtMs;
  const isUncertain = responseMs > MAX_RESPONSE_MS && Math.abs(offsetMs) <= responseMs;
  if (Number.isNaN(offsetMs)) return undefined;
  return isUncertain ? 0 : offsetMs / 1000;
}
