import type {
  BannerObservation,
  EvaluationSettings,
  Observations,
  PageObservation,
  PortObservation,
} from './observations.ts';
import {
  findQuorum,
  hasStopped,
  isSuperseded,
  provesQuorum,
  reportDelayMs,
  timeWithoutMajority,
} from './quorum-rules.ts';

/** Reasons why the managers' metrics are outdated. A manager keeps serving its last metrics, including HEALTH_OK. */
export const staleReasonTexts = {
  no_manager: 'no manager serves metrics',
  no_quorum: 'too few monitors are reachable for a quorum, or they no longer commit anything',
  quorum_unclear: 'too few monitors are reachable for a quorum, but it is too early to conclude that it is lost',
  frozen: "the active manager's collection counter has stopped",
} as const;

export type StaleReason = keyof typeof staleReasonTexts;

/** Contradictions between managers, monitors and connection probes. The data of the selected daemon are exposed. */
export const conflictDescriptions = {
  several_active: 'several managers claim to be active; the one with an increasing collection counter is used',
  monitors_unreachable: 'rackwatch reaches too few monitors for a quorum, but the cluster works',
  other_active: 'the monitors report another active manager',
} as const;

export type Conflict = keyof typeof conflictDescriptions;

export type Evaluation = ReturnType<typeof evaluate>;

export function evaluate(observations: Observations, settings: EvaluationSettings) {
  const { banners, monitor, pages, ports } = observations;
  const { frozenAfterMs, hadLostQuorum, selected } = settings;
  // Prefers the cluster's count, because the configuration can contain monitors that were replaced.
  const monitorCount = settings.monitorCount || banners.length;
  const majority = majorityOf(monitorCount);
  const lostForMs = timeWithoutMajority(banners, monitorCount, majority ?? 0);
  const areMonitorsTrusted = provesQuorum(monitor, lostForMs);
  const activeManager = areMonitorsTrusted ? monitor?.activeManager : undefined;
  const page = selectPage(pages, selected, activeManager);
  const { quorum, isUndecided, areMonitorsUnreachable } = findQuorum(observations, {
    page,
    monitorCount,
    majority,
    lostForMs,
    areMonitorsTrusted,
    frozenAfterMs,
  });
  const reasons = new Set<StaleReason>();
  if (!page) reasons.add('no_manager');
  if (quorum === 'no' || (hadLostQuorum && !page?.isIncreasing)) reasons.add('no_quorum');
  else if (isUndecided) reasons.add('quorum_unclear');
  if (page && hasStopped(page, frozenAfterMs)) reasons.add('frozen');
  const reportedManagers = new Set([activeManager, page?.activeManager].filter((name) => name !== undefined));
  const foundConflicts = new Set<Conflict>();
  if (countManagers(pages) > 1) foundConflicts.add('several_active');
  if (areMonitorsUnreachable) foundConflicts.add('monitors_unreachable');
  if (reportedManagers.size > 1) foundConflicts.add('other_active');
  const currentPage = reasons.size === 0 ? page : undefined;
  return {
    /** Manager whose page (its response at /metrics) is used; undefined if no manager serves metrics. */
    selected: page?.manager,
    quorum,
    /** Whether the response of a monitor proves a quorum. The response then has precedence over all managers. */
    areMonitorsTrusted,
    /** Monitors required for a quorum; undefined while their number is unknown. */
    majority,
    /** Why the selected page is outdated; empty if it is current. */
    reasons,
    conflicts: foundConflicts,
    /** Managers that do not answer, but are standbys according to a current page. */
    silentStandbys: currentPage ? findSilentStandbys(currentPage, ports) : [],
    /** Monitors that do not answer and that no manager reports as part of the quorum. */
    downMonitors: findDownMonitors(banners, currentPage),
  };
}

/**
 * Prefers the manager that the monitors report as active, then one whose collection counter has increased. Only a
 * manager whose counter has increased replaces the manager of the last cycle, so that values do not flap.
 */
function selectPage(
  pages: readonly PageObservation[],
  lastSelected: string | undefined,
  activeManager: string | undefined,
): PageObservation | undefined {
  const previous = pages.find(({ manager }) => manager === lastSelected);
  const others = pages.filter((page) => page !== previous);
  const active = others.find((page) => page.activeManager !== undefined && page.activeManager === activeManager);
  if (!previous) return active ?? others.find(({ hasIncreased }) => hasIncreased) ?? others[0];
  if (previous.activeManager !== activeManager && active?.hasIncreased) return active;
  return others.find((other) => isSuperseded(previous, other)) ?? previous;
}

const majorityOf = (monitors: number): number | undefined =>
  monitors === 0 ? undefined : Math.floor(monitors / 2) + 1;

/** Counts distinct managers. Pages with the same active manager and counters at most 1 apart are from one manager. */
function countManagers(pages: readonly PageObservation[]): number {
  const distinct: PageObservation[] = [];
  for (const page of pages) {
    const isDuplicate = distinct.some(
      ({ activeManager, collections = 0 }) =>
        activeManager === page.activeManager && Math.abs(collections - (page.collections ?? 0)) <= 1,
    );
    if (!isDuplicate) distinct.push(page);
  }
  return distinct.length;
}

/** Unreachable monitors. Omits a monitor that the manager still lists in the quorum after twice `reportDelayMs`. */
const findDownMonitors = (banners: readonly BannerObservation[], page: PageObservation | undefined): string[] =>
  banners.flatMap(({ monitor, reachable, unchangedMs }) => {
    const isInQuorum = page?.quorum?.includes(monitor) && unchangedMs >= 2 * reportDelayMs(page);
    return reachable || isInQuorum ? [] : [monitor];
  });

/** Returns the managers that do not answer if the active manager reports enough standbys to account for them all. */
function findSilentStandbys({ standbys = 0 }: PageObservation, ports: readonly PortObservation[]): string[] {
  const unreachable = ports.flatMap(({ respondsAsStandby, manager }) => (respondsAsStandby ? [] : [manager]));
  return standbys - (ports.length - unreachable.length) >= unreachable.length ? unreachable : [];
}
