import type { BannerObservation, MonitorObservation, Observations, PageObservation } from './observations.ts';

/** Default `scrape_interval` of managers, used until the actual one is known. */
const DEFAULT_PERIOD_MS = 15_000;
/** Maximum time without a collection while the period is unknown: three default scrape intervals of Prometheus. */
const FALLBACK_MAX_UNCHANGED_MS = 180_000;
/** Number of collections that may be missed, because one can be slow and one can fall between two reads. */
const MAX_MISSED_PERIODS = 3;
/** After losing the quorum, monitors keep answering for 20 to 25 s before they close their sessions. */
const LOSS_DETECTION_MS = 30_000;
/** Monitors send their counters to the manager every five seconds. */
const REPORT_INTERVAL_MS = 5_000;

/** Time without an increase after which the collection counter of a manager counts as stopped. */
const maxUnchangedMs = ({ periodMs }: PageObservation, frozenAfterMs: number): number =>
  Math.max(frozenAfterMs, periodMs === undefined ? FALLBACK_MAX_UNCHANGED_MS : MAX_MISSED_PERIODS * periodMs);

/** Maximum delay until a change in the cluster appears in the metrics of the manager. */
export const reportDelayMs = (page: PageObservation | undefined): number =>
  (page?.periodMs ?? DEFAULT_PERIOD_MS) + REPORT_INTERVAL_MS;

export const hasStopped = (page: PageObservation, frozenAfterMs: number): boolean =>
  page.unchangedMs !== undefined && page.unchangedMs >= maxUnchangedMs(page, frozenAfterMs);

/**
 * Whether the counter of `current` has not changed for two collection periods of `other`, whose counter still
 * increases. If the counter of `current` was never seen to increase, a single increase of the other one is enough.
 */
export function isSuperseded(current: PageObservation, other: PageObservation): boolean {
  if (current.unchangedMs === undefined || other.unchangedMs === undefined || !other.hasIncreased) return false;
  if (!current.hasIncreased) return true;
  const period = other.periodMs ?? DEFAULT_PERIOD_MS;
  return current.unchangedMs >= 2 * period && other.unchangedMs < Math.min(2 * period, current.unchangedMs);
}

/**
 * Milliseconds since a majority of the monitors was last reachable; undefined if a majority is reachable now.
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
 * Whether the response of a monitor proves a quorum. A monitor still reports a quorum for about 20 s after its loss.
 * If too few monitors are reachable, the response therefore only counts after `LOSS_DETECTION_MS`.
 */
export const provesQuorum = (monitor: MonitorObservation | undefined, lostForMs: number | undefined): boolean =>
  monitor !== undefined &&
  monitor.quorum.length > monitor.monitorCount / 2 &&
  (lostForMs === undefined || lostForMs >= LOSS_DETECTION_MS);

interface QuorumContext {
  /** Metrics page of the selected manager. */
  readonly page: PageObservation | undefined;
  readonly monitorCount: number;
  readonly majority: number | undefined;
  /** Result of `timeWithoutMajority`. */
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

/** Determines whether there is a quorum. Precedence: the monitors' responses, their Paxos commits, reachability. */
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
  const stoppedCounters = commits.filter(({ unchangedMs }) => unchangedMs >= limitMs);
  return { quorum: stoppedCounters.length >= majority ? 'no' : 'unknown' };
}

/**
 * Determines the quorum state if too few monitors are reachable. Commits after the loss of contact prove a quorum.
 * If no monitor is reachable and no commits are known, the state is unknown while a manager still collects, because
 * that requires a monitor. Counter increases are reported with a delay, so the first ones after the loss are ignored.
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
