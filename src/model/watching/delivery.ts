/** What rackwatch knows about the way of its alerts. `waiting` is neither proved nor failed, as just after a start. */
export interface Delivery {
  readonly scrapes: 'works' | 'missing' | 'waiting' | 'unknown';
  /** It `works` if it has the alert Watchdog of our rules. */
  readonly alertmanager: 'works' | 'silent' | 'no-watchdog' | 'waiting' | 'unknown';
  /** Why Alertmanager is `silent` or `unknown`. */
  readonly reason?: string | undefined;
}

/** An alert about this cluster that is neither silenced nor inhibited. */
export interface ActiveAlert {
  readonly labels: Readonly<Record<string, string>>;
  readonly annotations: Readonly<Record<string, string>>;
  readonly startedAtMs: number;
}

/** In the order of a start, so that Prometheus finds the new routes. */
export const alertingPrograms = ['alertmanager', 'prometheus'] as const;
export type AlertingProgram = (typeof alertingPrograms)[number];

/**
 * `foreign` files are maintained by hand, or are those of another cluster. An `unverified` file is edited and lacks the
 * current digest, so only its owner knows whether it has the current settings.
 */
export type FileState = 'current' | 'outdated' | 'unverified' | 'foreign' | 'unknown';

/** Whether the programs run the files that `configure` would write now. */
export interface RunningFiles extends Readonly<Record<AlertingProgram, FileState>> {
  /** Applies the configuration. */
  readonly command: string;
}
