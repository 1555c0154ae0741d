import { indexBy, scalarValue } from './lookup.ts';
import { createDownTest } from './osds.ts';
import type { Samples } from './samples.ts';

export interface HealthCheck {
  /** Ceph's code, such as `OSD_DOWN`. */
  readonly name: string;
  /** Monitors report the current severity. Managers of Ceph 18 keep the severity that the check first had. */
  readonly level: 'warn' | 'error';
  /** Muted by an operator. Managers do not report this, so a check counts as muted if the status is HEALTH_OK. */
  readonly muted?: boolean;
}

export const FLAG_FAMILY_PREFIX = 'ceph_osd_flag_';

const statuses = ['ok', 'warn', 'error'] as const;

export type Health = ReturnType<typeof decodeHealth>;

export function decodeHealth(samples: Samples) {
  const status = scalarValue(samples, 'ceph_health_status');
  return {
    status: status === undefined ? undefined : statuses[status],
    checks: decodeChecks(samples, status === 0),
    flags: decodeFlags(samples),
    /** Number of slow operations by daemon, such as osd.3. */
    slowOps: decodeSlowOps(samples),
    degradedObjects: scalarValue(samples, 'ceph_num_objects_degraded'),
    misplacedObjects: scalarValue(samples, 'ceph_num_objects_misplaced'),
    unfoundObjects: scalarValue(samples, 'ceph_num_objects_unfound'),
  };
}

/**
 * Checks that have cleared stay in the list with the value 0. The family is missing if no check was ever raised,
 * and before 16.2.8. If a check is listed several times, with different severities or messages, the worst one is used.
 */
function decodeChecks(samples: Samples, isOk: boolean): HealthCheck[] {
  const checks = new Map<string, HealthCheck>();
  for (const { labels, value } of samples.get('ceph_health_detail') ?? []) {
    const { name, severity } = labels;
    if (value !== 1 || !name) continue;
    const level = severity === 'HEALTH_ERR' || checks.get(name)?.level === 'error' ? 'error' : 'warn';
    checks.set(name, { name, level, ...(isOk ? { muted: true } : {}) });
  }
  return [...checks.values()];
}

/** Omits OSDs that are down and monitors outside the quorum, because the manager keeps their last report. */
function decodeSlowOps(samples: Samples): ReadonlyMap<string, number> {
  const isOsdDown = createDownTest(samples);
  const quorum = indexBy(samples, 'ceph_mon_quorum_status', 'ceph_daemon');
  const isDown = (daemon: string) => (daemon.startsWith('osd.') ? isOsdDown(daemon) : quorum.get(daemon) === 0);
  return new Map(
    (samples.get('ceph_daemon_health_metrics') ?? []).flatMap(({ labels: { ceph_daemon: daemon, type }, value }) =>
      type === 'SLOW_OPS' && daemon !== undefined && !isDown(daemon) ? [[daemon, value] as const] : [],
    ),
  );
}

function decodeFlags(samples: Samples): ReadonlyMap<string, boolean> {
  const flags = new Map<string, boolean>();
  for (const family of samples.keys()) {
    const value = family.startsWith(FLAG_FAMILY_PREFIX) ? scalarValue(samples, family) : undefined;
    if (value !== undefined) flags.set(family.slice(FLAG_FAMILY_PREFIX.length), value === 1);
  }
  return flags;
}
