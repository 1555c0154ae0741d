import type { BannerObservation, MonitorObservation, Observations, PageObservation } from './observations.ts';

/** Default `scrape_interval` of managers, used until the actual one is known. */
const USUAL_PERIOD_MS = 15_000;
/** Maximum time without a collection while the period is unknown: three default scrape intervals of Prometheus. */
const MAX_WAIT_MS = 180_000;
/** Number of collections that may be missed, because one can be slow and one can fall between two reads. */
const MISSED_PERIODS = 3;
/** Monitors without a quorum close their sessions after 20 to 25 s, and answer until then. */
const LOSS_DETECTION_MS = 30_000;
/** Monitors send their counters to the manager every five seconds. */
const REPORT_MS = 5_000;

/** Time without an increase after which the collection counter of a manager counts as stopped. */
const maxUnchangedMs = ({ periodMs }: PageObservation, frozenAfterMs: number): number =>
  Math.max(frozenAfterMs, periodMs === undefined ? MAX_WAIT_MS : MISSED_PERIODS * periodMs);

/** Maximum delay until a change in the cluster appears in the metrics of the manager. */
export const reportDelayMs = (page: PageObservation | undefined): number =>
  (page?.periodMs ?? USUAL_PERIOD_MS) + REPORT_MS;

export const hasStopped = (page: PageObservation, frozenAfterMs: number): boolean =>
  page.unchangedMs !== undefined && page.unchangedMs >= maxUnchangedMs(page, frozenAfterMs);

/**
 * Whether the counter of `current` has not changed for two collection periods of `other`, whose counter still
 * increases. If the counter of `current` was never seen to increase, a single increase of the other one is enough.
 */
export function isSuperseded(current: PageObservation, other: PageObservation): boolean {
  if (current.unchangedMs === undefined || other.unchangedMs === undefined || !other.hasIncreased) return false;
  if (!current.hasIncreased) return true;
  const period = other.periodMs ?? USUAL_PERIOD_MS;
  return current.unchangedMs >= 2 * period && other.unchangedMs < Math.min(2 * period, current.unchangedMs);
}

/**
 * For how long fewer than a majority of the monitors have been reachable; undefined if a majority is reachable.
 * Monitors that are not configured count as reachable.
 */
export function timeWithoutMajority(
  banners: readonly BannerObservation[],
  monitorCount: number,
  majority: number,
): number | undefined {
  const unreachable = banners.filter(({ reachable }) => !reachable);
  const reachableCount = Math.max(monitorCount, banners.length) - unreachable.length;
  if (banners.length === 0 || reachableCount >= majority) return undefined;
  return Math.min(...unreachable.map(({ unchangedMs }) => unchangedMs));
}

/**
 * Whether the response of a monitor proves a quorum. A monitor that has lost it keeps reporting it for about 20 s, so
 * if too few monitors are reachable, the response only counts after that time.
 */
export const provesQuorum = (monitor: MonitorObservation | undefined, lostForMs: number | undefined): boolean =>
  monitor !== undefined &&
  monitor.quorum.length > monitor.monitorCount / 2 &&
  (lostForMs === undefined || lostForMs >= LOSS_DETECTION_MS);

interface QuorumContext {
  /** The selected page. */
  readonly page: PageObservation | undefined;
  readonly monitorCount: number;
  readonly majority: number | undefined;
  /** For how long fewer than a majority of the monitors have been reachable. */
  readonly lostForMs: number | undefined;
  readonly areMonitorsTrusted: boolean;
  readonly frozenAfterMs: number;
}

interface QuorumState {
  readonly quorum: 'yes' | 'no' | 'unknown';
  /** Whether too few monitors are reachable, but it is too early to conclude that the quorum is lost. */
  readonly isUndecided?: boolean;
  /** Whether too few monitors are reachable, although other data show a quorum. */
  readonly areMonitorsUnreachable?: boolean;
}

/** Uses the responses of the monitors first, then their commits, and finally whether rackwatch reaches them. */
export function findQuorum(observations: Observations, context: QuorumContext): QuorumState {
  const { areMonitorsTrusted, frozenAfterMs, lostForMs, majority, monitorCount, page } = context;
  const { commits, monitor } = observations;
  if (majority === undefined) return { quorum: 'unknown' };
  if (areMonitorsTrusted) return { quorum: 'yes', areMonitorsUnreachable: lostForMs !== undefined };
  if (monitor?.quorum.length === 0 && monitorCount - 1 < majority) return { quorum: 'no' };
  if (lostForMs !== undefined) return findQuorumAfterLoss(observations, lostForMs, page);
  const limitMs = page ? maxUnchangedMs(page, frozenAfterMs) : frozenAfterMs;
  if (commits.some(({ hasIncreased, increasedAgoMs }) => hasIncreased && increasedAgoMs < limitMs))
    return { quorum: 'yes' };
  const stopped = commits.filter(({ unchangedMs }) => unchangedMs >= limitMs);
  return { quorum: stopped.length >= majority ? 'no' : 'unknown' };
}

/**
 * Decides about the quorum if too few monitors are reachable. Commits after that loss prove a quorum. If no monitor
 * is reachable and no commits are known, a manager that still collects makes the quorum unknown, because collecting
 * needs a monitor. Increases seen shortly after the loss do not count, because they may have happened before it.
 */
function findQuorumAfterLoss(
  { banners, commits }: Observations,
  lostForMs: number,
  page: PageObservation | undefined,
): QuorumState {
  const isAnyReachable = banners.some(({ reachable }) => reachable);
  const collections =
    page?.unchangedMs === undefined ? [] : [{ hasIncreased: page.hasIncreased, increasedAgoMs: page.unchangedMs }];
  const counters = commits.length > 0 || isAnyReachable ? commits : collections;
  if (counters.length === 0) return { quorum: 'no' };
  const delayMs = reportDelayMs(page);
  const hasIncreasedSince = counters.some(
    ({ hasIncreased, increasedAgoMs }) =>
      hasIncreased && lostForMs - increasedAgoMs >= delayMs && increasedAgoMs < 2 * delayMs,
  );
  if (hasIncreasedSince) return { quorum: commits.length > 0 ? 'yes' : 'unknown', areMonitorsUnreachable: true };
  return lostForMs < 2 * delayMs ? { quorum: 'unknown', isUndecided: true } : { quorum: 'no' };
}
