import type { VerdictState } from '../../checks/framework/finding.ts';
import type { ErrorCode } from '../../engine/errors.ts';
import type { JoinName } from '../../model/members/joins/misses.ts';
import type { NextFailure } from '../../model/redundancy/next-failure/next-failure.ts';
import type { Layer } from '../../model/watching/layers.ts';
import type { UnconfiguredSource } from '../alerts/not-configured.ts';
import type { Duplicate } from './duplicates.ts';
import type { ProbeReport } from './probes.ts';
import type { SeriesReport } from './series.ts';
import type { UnmatchedLine } from './unmatched/line.ts';
import type { WithoutInput } from './without-input.ts';

/**
 * The report of `doctor`. `--json` prints it unchanged, so its keys are a stable interface. Null means unknown.
 * Fields marked "informational" do not affect `ok`.
 */
export interface Report {
  readonly version: string;
  /** True if every target was read, every name matched, and all `idle_alerts` are intended. */
  readonly ok: boolean;
  /** State of the cluster as on the status page; informational. */
  readonly verdict: {
    readonly state: VerdictState;
    readonly sentence: string;
    readonly accepted_outages?: number | undefined;
  };
  /** The reasons for which alerts reach nobody. */
  readonly notifications: readonly { readonly problem: string; readonly remedy: string }[];
  /** Not empty if Prometheus or Alertmanager runs other files than `configure` would write. */
  readonly not_applied: Report['notifications'];
  readonly targets: readonly TargetReport[];
  readonly missing: readonly Missing[];
  /** Values that a monitored system does not report with its current settings; informational. */
  readonly untold: readonly UnreportedValues[];
  /** The layers that the cluster uses, and the source that can read each; informational. */
  readonly layers: readonly (Omit<Layer, 'source'> & { readonly source: string | null })[];
  /** What rackwatch cannot check on this cluster; informational. */
  readonly not_verified: readonly NotVerifiedReport[];
  /** The probes, and what the cluster publishes without one; informational. Empty without the source `probes`. */
  readonly probes: readonly ProbeReport[];
  /** Active health checks of Ceph; informational. */
  readonly health_checks: readonly HealthCheck[];
  readonly idle_alerts: readonly AlertsThatCannotFire[];
  /** Lines of the configuration that match nothing. */
  readonly unmatched: readonly UnmatchedLine[];
  /** Why the rules in Prometheus miss faults, or those in Alertmanager mute outages. */
  readonly rules: Report['notifications'];
  /** Alerts and panels whose metrics have no series in this cluster; informational. */
  readonly without_input: WithoutInput;
  /** Sources that are not configured; informational. */
  readonly not_configured: readonly UnconfiguredSource[];
  /** How many names match between two systems, such as OSD hosts and members. */
  readonly joins: readonly JoinReport[];
  /** Number of series, and families that could be dropped; informational. */
  readonly series: SeriesReport;
  /** Series that the Prometheus of `links` also gets from other jobs; informational. */
  readonly duplicates: readonly Duplicate[];
  readonly next_failure: NextFailure;
}

export interface TargetReport {
  readonly source: string;
  readonly target: string;
  readonly reached: boolean;
  /** Error code; null if the target was reached. */
  readonly code: ErrorCode | null;
  readonly reason: string | null;
  /** Version of the system; firmware version of a BMC. */
  readonly version: string | null;
  /** Clock of the target minus the local clock, in whole seconds: most protocols have no finer resolution. */
  readonly clock_offset_seconds: number | null;
  readonly took_seconds: number | null;
  /** Configured addresses that do not answer while another address of the target does. */
  readonly unreached_addresses: readonly {
    readonly address: string;
    readonly code: ErrorCode;
    readonly cause?: string;
  }[];
  /** Recommended changes, and what the identity may do; informational. */
  readonly advice: readonly string[];
}

/** Missing data: a collector that failed on reachable targets, or an insight that failed. */
export interface Missing {
  /** `insights` for a failed insight. */
  readonly source: string;
  readonly targets: readonly string[];
  readonly collector: string;
  /** Errors may be temporary, except `forbidden` and `auth` (missing rights) and `unsupported` (wrong version). */
  readonly code: ErrorCode;
  readonly reason: string;
  /** Help text of the collector, which describes the missing data. */
  readonly lost: string;
}

export interface HealthCheck {
  readonly target: string;
  readonly check: string;
  readonly level: 'warn' | 'error';
  readonly muted: boolean | null;
  /** Message from Ceph; null unless rackwatch logs in to the monitors with a keyring. */
  readonly summary: string | null;
  readonly details: readonly string[];
}

export interface UnreportedValues {
  readonly source: string;
  readonly target: string;
  readonly subject: string;
  readonly what: string;
  /** Command or configuration key that makes the system report the values. */
  readonly remedy: string;
  /** Alerts that cannot fire without the values. */
  readonly alerts: readonly string[];
}

export interface NotVerifiedReport {
  readonly source: string;
  readonly subject: string;
  readonly reason: string;
  readonly remedy: string;
  /** Alerts that miss the fault. */
  readonly alerts: readonly string[];
}

export interface JoinReport {
  readonly join: JoinName;
  readonly total: number;
  readonly missed: number;
  /** Names of the first unmatched things. */
  readonly names: readonly string[];
}

/** Alerts that cannot fire, and the reason. */
export interface AlertsThatCannotFire {
  /** `insights` for a disabled insight. */
  readonly source: string;
  readonly reason: string;
  /** Empty if only some entries of an FRR role match no BGP peer: the alerts can still fire for the others. */
  readonly alerts: readonly string[];
  /** True if the configuration disables the alerts on purpose. Such an entry is informational. */
  readonly intended: boolean;
}

/** Images without an instance are informational: the managers of Ceph list a deleted image for five more minutes. */
export const isMismatch = ({ join, missed }: JoinReport): boolean => missed > 0 && join !== 'image_instance';

export const isOk = ({
  idle_alerts,
  joins,
  missing,
  not_applied,
  notifications,
  targets,
  unmatched,
}: Omit<Report, 'ok'>): boolean =>
  targets.every(({ reached, unreached_addresses }) => reached && unreached_addresses.length === 0) &&
  missing.length === 0 &&
  notifications.length === 0 &&
  not_applied.length === 0 &&
  unmatched.length === 0 &&
  idle_alerts.every(({ intended }) => intended) &&
  !joins.some(isMismatch);
