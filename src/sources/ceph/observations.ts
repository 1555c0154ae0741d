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
  /** Time since the collection counter increased or was first seen; undefined without a counter. */
  readonly unchangedMs?: number | undefined;
  /** Whether the counter has ever increased since rackwatch first read it. */
  readonly hasIncreased: boolean;
  /** Whether the counter has increased since the last cycle. True without a counter. */
  readonly isIncreasing: boolean;
  /** Time between two collections; undefined until it is measured. */
  readonly periodMs?: number | undefined;
}

/** A manager that serves no metrics. */
export interface PortObservation {
  readonly manager: string;
  /** Whether it responds like a standby. */
  readonly answers: boolean;
}

/** Whether a monitor sends its banner when rackwatch connects. */
export interface BannerObservation {
  readonly monitor: string;
  readonly reachable: boolean;
  /** Time since `reachable` changed. */
  readonly unchangedMs: number;
}

/** `ceph_paxos_commit` of a monitor on a current page. */
export interface CommitObservation {
  readonly monitor: string;
  /** Time without an increase, excluding the time for which the page itself did not change. */
  readonly unchangedMs: number;
  readonly increasedAgoMs: number;
  readonly hasIncreased: boolean;
}

/** Response of a monitor that is read with a key. */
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
  /** Undefined without a key, and if no monitor responds. */
  readonly monitor: MonitorObservation | undefined;
}

export interface EvaluationSettings {
  /** Minimum time without an increase after which a counter counts as stopped. */
  readonly frozenAfterMs: number;
  /** Number of monitors according to the cluster; 0 until it was reported. */
  readonly monitorCount: number;
  /** Manager that was selected in the last cycle. */
  readonly selected?: string | undefined;
  /** Whether the quorum was lost in the last cycle. Pages are then outdated until the manager collects again. */
  readonly hadLostQuorum: boolean;
}
