import type { MonotonicMs } from '../../engine/clock.ts';
import { lowMedian } from '../../engine/lists.ts';
import { createMemory, type Memory, numbersIn, remember, rememberNames } from '../../engine/memory.ts';
import { DAY_MS } from '../../engine/units.ts';
import { type Evaluation, evaluate } from './evaluate.ts';
import type { BannerObservation, CommitObservation, Observations, PageObservation } from './observations.ts';

/** `ceph_paxos_commit` by monitor. */
interface Commits {
  readonly commits: ReadonlyMap<string, number>;
}

/** Data of one cycle. */
export interface CycleData extends Pick<Observations, 'ports' | 'monitor'> {
  /** Current time on the monotonic clock. */
  readonly nowMs: MonotonicMs;
  readonly pages: readonly (Pick<PageObservation, 'manager' | 'activeManager' | 'standbys' | 'quorum' | 'collections'> &
    Commits)[];
  readonly banners: readonly Pick<BannerObservation, 'monitor' | 'reachable'>[];
  readonly exporters: readonly Commits[];
  /** Number of monitors according to the cluster; 0 until it was reported. */
  readonly monitorCount: number;
}

export interface Freshness extends Evaluation {
  /** Last time at which the data were current, on the monotonic clock. */
  readonly freshAtMs: number | undefined;
}

/** A counter keeps this many periods (times between two increases). Using their median ignores a single outlier. */
const MAX_PERIODS = 5;

const STALE_REASON = 'stale_reason';
const STALE_PAGE = 'stale_page';

/** The rest of the URL can have a secret. */
const hostOf = (manager: string): string => (URL.canParse(manager) ? new URL(manager).host : manager);

interface Counter {
  readonly value: number;
  readonly changedAtMs: number;
  readonly hasIncreased: boolean;
  readonly periods: readonly number[];
}

/** Tracks managers' collection counters and monitors' Paxos commits to detect outdated data. Does no I/O. */
export class FreshnessTracker {
  readonly #frozenAfterMs: number;
  readonly #memory: Memory;
  readonly #collections = new Map<string, Counter>();
  readonly #commits = new Map<string, Counter>();
  readonly #banners = new Map<string, { readonly reachable: boolean; readonly sinceMs: number }>();
  #last: Evaluation | undefined;
  #freshAtMs: number | undefined;

  constructor(frozenAfterMs: number, memory = createMemory()) {
    this.#memory = memory;
    this.#frozenAfterMs = frozenAfterMs;
  }

  evaluate(cycle: CycleData): Freshness {
    const { monitor, monitorCount, nowMs, ports } = cycle;
    const observations: Observations = {
      pages: cycle.pages.map((page) => this.#observePage(page, nowMs)),
      banners: cycle.banners.map((banner) => this.#observeBanner(banner, nowMs)),
      commits: this.#observeCommits(cycle),
      ports,
      monitor,
    };
    const last = this.#last;
    const evaluation = evaluate(observations, {
      frozenAfterMs: this.#frozenAfterMs,
      monitorCount,
      selected: last?.selected,
      hadLostQuorum: this.#memory.get(STALE_REASON).has('no_quorum'),
    });
    // Keeps the selected manager while no manager serves metrics, because it may just be slow.
    this.#last = { ...evaluation, selected: evaluation.selected ?? last?.selected };
    if (evaluation.reasons.size === 0) this.#freshAtMs = nowMs;
    rememberNames(this.#memory, STALE_REASON, evaluation.reasons);
    const isStopped = evaluation.reasons.has('frozen') || evaluation.reasons.has('no_quorum');
    for (const { collections, manager } of cycle.pages)
      remember(this.#memory, STALE_PAGE, hostOf(manager), isStopped ? collections?.toString() : undefined);
    return { ...evaluation, freshAtMs: this.#freshAtMs };
  }

  /** A page that was outdated before a restart of rackwatch stays so until its manager collects again. */
  #recallCounter(manager: string, nowMs: MonotonicMs): Counter | undefined {
    const [value] = numbersIn(this.#memory.get(STALE_PAGE).get(hostOf(manager)));
    return value === undefined ? undefined : { value, changedAtMs: nowMs - DAY_MS, hasIncreased: false, periods: [] };
  }

  #observePage({ commits: _, ...page }: CycleData['pages'][number], nowMs: MonotonicMs): PageObservation {
    const { collections, manager } = page;
    if (collections === undefined) return { ...page, hasIncreased: false, isIncreasing: true };
    const counter = updateCounter(
      this.#collections.get(manager) ?? this.#recallCounter(manager, nowMs),
      collections,
      nowMs,
      true,
    );
    this.#collections.set(manager, counter);
    const { changedAtMs, hasIncreased, periods } = counter;
    const unchangedMs = nowMs - changedAtMs;
    return {
      ...page,
      hasIncreased,
      isIncreasing: unchangedMs === 0,
      unchangedMs,
      periodMs: periods.length > 0 ? lowMedian(periods) : undefined,
    };
  }

  #observeBanner({ monitor, reachable }: CycleData['banners'][number], nowMs: MonotonicMs): BannerObservation {
    const last = this.#banners.get(monitor);
    const sinceMs = last?.reachable === reachable ? last.sinceMs : nowMs;
    this.#banners.set(monitor, { reachable, sinceMs });
    return { monitor, reachable, unchangedMs: nowMs - sinceMs };
  }

  /** Uses the highest commit count of each monitor, because a frozen manager reports an old one. */
  #observeCommits({ exporters, nowMs, pages }: CycleData): CommitObservation[] {
    const commits = new Map<string, number>();
    for (const { commits: reported } of [...pages, ...exporters]) {
      for (const [monitor, count] of reported) commits.set(monitor, Math.max(count, commits.get(monitor) ?? 0));
    }
    const hasExporter = exporters.some(({ commits: reported }) => reported.size > 0);
    const collectedAtMs = Math.max(...pages.map(({ manager }) => this.#collections.get(manager)?.changedAtMs ?? nowMs));
    return [...commits].map(([monitor, count]) => {
      const counter = updateCounter(this.#commits.get(monitor), count, nowMs, false);
      this.#commits.set(monitor, counter);
      const { changedAtMs, hasIncreased } = counter;
      const readAtMs = hasExporter ? nowMs : Math.max(collectedAtMs, changedAtMs);
      const unchangedMs = readAtMs - changedAtMs;
      return { monitor, unchangedMs, increasedAgoMs: nowMs - changedAtMs, hasIncreased };
    });
  }
}

/**
 * @param resetIsIncrease whether a decrease, which indicates a restart, counts as an increase. True for a manager,
 * which has collected since the restart. False for a monitor, which may have had no quorum since the restart.
 */
function updateCounter(
  last: Counter | undefined,
  value: number,
  nowMs: MonotonicMs,
  resetIsIncrease: boolean,
): Counter {
  if (!last) return { value, changedAtMs: nowMs, hasIncreased: false, periods: [] };
  if (value === last.value) return last;
  if (value < last.value) return { value, changedAtMs: nowMs, hasIncreased: resetIsIncrease, periods: last.periods };
  const period = (nowMs - last.changedAtMs) / (value - last.value);
  // The time before the first observed increase is not a full period.
  const periods = last.hasIncreased ? [...last.periods, period].slice(-MAX_PERIODS) : last.periods;
  return { value, changedAtMs: nowMs, hasIncreased: true, periods };
}
