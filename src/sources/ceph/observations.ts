/* Observations about a Ceph cluster. The README of the source lists what each of them proves. */

/** Summary of a manager's page: the metrics text that it serves at /metrics. */
export interface PageObservation {
  /** Address of the manager. */
  readonly manager: string;
  /** Active manager according to `ceph_mgr_status`, usually this one. */
  readonly activeManager: string | undefined;
  /** Number of standbys according to `ceph_mgr_status`. */
  readonly standbys?: number | undefined;
  /** Monitors in the quorum, named as in `BannerObservation`. */
  readonly quorum?: readonly string[] | undefined;
  /** Collection counter: how often the manager has collected its metrics. */
  readonly collections?: number | undefined;
  /** Time since the collection counter last increased or was first seen; undefined if the page has no counter. */
  readonly unchangedMs?: number | undefined;
  /** Whether the counter has ever increased since rackwatch first read it. */
  readonly hasIncreased: boolean;
  /** Whether the counter has increased since the last cycle. True if the page has no counter. */
  readonly isIncreasing: boolean;
  /** Time between two collections; undefined until it is measured. */
  readonly periodMs?: number | undefined;
}

/** Result of a request to a manager that serves no metrics. */
export interface PortObservation {
  readonly manager: string;
  readonly respondsAsStandby: boolean;
}

/** Whether a monitor sends its banner when rackwatch connects. */
export interface BannerObservation {
  readonly monitor: string;
  readonly reachable: boolean;
  /** Time since `reachable` changed. */
  readonly unchangedMs: number;
}

/** Progress of a monitor's counter `ceph_paxos_commit`, read from a page that is not outdated. */
export interface CommitObservation {
  readonly monitor: string;
  /** Time without an increase, excluding the time for which the page itself did not change. */
  readonly unchangedMs: number;
  readonly increasedAgoMs: number;
  readonly hasIncreased: boolean;
}

/** Response of the monitor to which rackwatch has logged in with `monitor_keyring`. */
export interface MonitorObservation {
  /** Names of the monitors in its quorum; empty if it has none. */
  readonly quorum: readonly string[];
  /** Number of monitors in the cluster. */
  readonly monitorCount: number;
  readonly activeManager?: string | undefined;
}

export interface Observations {
  readonly pages: readonly PageObservation[];
  readonly ports: readonly PortObservation[];
  readonly banners: readonly BannerObservation[];
  readonly commits: readonly CommitObservation[];
  /** Undefined if `monitor_keyring` is not set or no monitor responds. */
  readonly monitor: MonitorObservation | undefined;
}

export interface EvaluationSettings {
  /** Minimum time without an increase after which a counter counts as stopped. */
  readonly frozenAfterMs: number;
  /** Number of monitors according to the cluster; 0 until it was reported. */
  readonly monitorCount: number;
  /** Manager whose page was used in the last cycle. */
  readonly selected?: string | undefined;
  /** Whether the quorum was lost in the last cycle. Pages are then outdated until the manager collects again. */
  readonly hadLostQuorum: boolean;
}
