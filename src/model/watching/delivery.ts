/**
 * What rackwatch knows about the delivery of its alerts. `waiting` means that there is no result yet, as just after a
 * start.
 */
export interface Delivery {
  readonly scrapes: 'works' | 'missing' | 'waiting' | 'unknown';
  /** `works` if Alertmanager has received the Watchdog alert from rackwatch's rules. */
  readonly alertmanager: 'works' | 'silent' | 'no-watchdog' | 'waiting' | 'unknown';
  /** Why Alertmanager is `silent` or `unknown`. */
  readonly reason?: string | undefined;
  /** Set if a `silent` Alertmanager was connected to others at its last answer. They may still deliver. */
  readonly hasPeers?: true | undefined;
}

/** An alert about this cluster that is neither silenced nor inhibited. */
export interface ActiveAlert {
  readonly labels: Readonly<Record<string, string>>;
  readonly annotations: Readonly<Record<string, string>>;
  readonly startedAtMs: number;
}

/** Alertmanager comes first, so that its new routes are in place when Prometheus sends alerts. */
export const alertingPrograms = ['alertmanager', 'prometheus'] as const;
export type AlertingProgram = (typeof alertingPrograms)[number];

/**
 * `foreign` files are maintained by hand, or belong to another cluster. An `unverified` file was edited and lacks the
 * current digest, so only the user knows whether it has the current settings.
 */
export type FileState = 'current' | 'outdated' | 'unverified' | 'foreign' | 'unknown';

/** Whether the programs run the files that `configure` would write now. */
export interface RunningFiles extends Readonly<Record<AlertingProgram, FileState>> {
  /** The command that applies the configuration. */
  readonly command: string;
}
