export const [ORIGIN, POWER] = ['volatile.evacuate.origin', 'volatile.last_state.power'];

export interface FakeInstance {
  readonly name: string;
  readonly project: string;
  /** The member on which it is at the start of a test. */
  readonly home: string;
  readonly config: Record<string, string>;
  location: string;
  status: string;
  ephemeral?: boolean;
  expanded_config?: Record<string, string>;
  expanded_devices?: object;
  state?: object;
}

export const createInstance = (name: string, home: string, status = 'Running'): FakeInstance => ({
  ...{ name, project: 'db.eu', home, location: home, status },
  config: { 'volatile.eth0.hwaddr': `00:16:3e:00:00:0${home}`, [POWER]: status.toUpperCase() },
});

/** As a request of a client, or a crash. */
export function setStatus(instance: FakeInstance, status: 'Running' | 'Stopped'): undefined {
  instance.status = status;
  instance.config[POWER] = status.toUpperCase();
}

/**
 * How the releases differ. `recordings.test.ts` compares the result with test/fixtures/lxd/maintenance.
 * `afterFailure`: what an evacuation does to the later instances. `restarts`: whether it starts those that an earlier
 * one has stopped.
 */
export const releases = {
  'lxd-5.0.2': { afterFailure: 'skip', failedStatus: 'Online', restarts: false, restoresOnline: false },
  'lxd-6.9': { afterFailure: 'skip', failedStatus: 'Evacuated', restarts: true, restoresOnline: false },
  'incus-6.0.4': { afterFailure: 'stop', failedStatus: 'Online', restarts: true, restoresOnline: false },
  'incus-7.0.2': { afterFailure: 'move', failedStatus: 'Online', restarts: true, restoresOnline: true },
} as const;
export type Release = keyof typeof releases;
export const releaseNames = Object.keys(releases) as Release[];

interface Cluster {
  readonly release: Release;
  readonly instances: readonly FakeInstance[];
}

/** Returns whether all instances have left or stopped. */
export function moveAway({ instances, release }: Cluster, member: string, immovable?: string): boolean {
  const { afterFailure, restarts } = releases[release];
  let hasFailed = false;
  for (const instance of instances.filter(({ location }) => location === member)) {
    const action = hasFailed ? afterFailure : (instance.expanded_config?.['cluster.evacuate'] ?? 'move');
    if (action === 'skip') break;
    const status = restarts && instance.config[POWER] === 'RUNNING' ? 'Running' : instance.status;
    instance.status = 'Stopped';
    if (action === 'stop') continue;
    instance.config[ORIGIN] ??= member;
    if (instance.name === immovable) hasFailed = true;
    else Object.assign(instance, { location: 'elsewhere', status });
  }
  return !hasFailed;
}

/** Returns whether all instances have returned. */
export function moveBack({ instances, release }: Cluster, member: string, immovable?: string): boolean {
  for (const instance of instances)
    if (instance.location === member && instance.config[POWER] === 'RUNNING') instance.status = 'Running';
  const away = instances.filter(({ config, location }) => location !== member && config[ORIGIN] === member);
  for (const instance of away) {
    if (instance.name !== immovable) {
      instance.location = member;
      delete instance.config[ORIGIN];
      continue;
    }
    if (instance.status === 'Running') setStatus(instance, 'Stopped');
    if (releases[release].afterFailure === 'skip') break;
  }
  return away.every(({ location }) => location === member);
}
