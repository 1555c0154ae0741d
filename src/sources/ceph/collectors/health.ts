import { type Emit, emitKnown, emitState, gauge } from '../../../engine/metric.ts';
import type { Cluster } from '../../../protocols/ceph/manager/cluster.ts';
import type { Health } from '../../../protocols/ceph/manager/health.ts';
import { memberOf } from '../config.ts';
import type { CephCheckFacts } from '../facts.ts';
import { inactivePgsOf } from '../monitor-data/inactive-pgs.ts';
import { type CephCollector, isHealthKnown, requireMetrics } from './collector.ts';

const healthState = gauge('rackwatch_ceph_health_state', {
  help: 'Health of the cluster (ok, warn or error): 1 for the current state, 0 for the others.',
  labels: ['state'],
});
const checkActive = gauge('rackwatch_ceph_health_check_active', {
  help: '1 for each active health check that is not muted.',
  labels: ['check', 'level'],
});
const checkMuted = gauge('rackwatch_ceph_health_check_muted', {
  help: '1 if an active health check is muted, 0 if not.',
  labels: ['check', 'level'],
});
const recentCrash = gauge('rackwatch_ceph_recent_crash', { help: '1 if a daemon has an unacknowledged recent crash.' });
const flagSet = gauge('rackwatch_ceph_flag_set', {
  help: '1 if a flag such as noout is set for all OSDs, 0 if not.',
  labels: ['flag'],
});
/** Flags that only monitors report. */
const monitorOnlyFlags = ['full', 'pauserd', 'pausewr', 'nosnaptrim', 'notieragent', 'noautoscale'];
const slowOps = gauge('rackwatch_ceph_daemon_slow_ops', {
  help: 'Operations of a daemon that take longer than osd_op_complaint_time.',
  labels: ['daemon', 'member'],
});
const degraded = gauge('rackwatch_ceph_objects_degraded', { help: 'Copies of objects that are missing.' });
const misplaced = gauge('rackwatch_ceph_objects_misplaced', {
  help: 'Copies of objects that are not on their designated OSD.',
});
const unfound = gauge('rackwatch_ceph_objects_unfound', { help: 'Objects for which Ceph finds no valid copy.' });

export const health: CephCollector = {
  name: 'health',
  help: 'Health status, active health checks, flags, slow operations, and degraded, misplaced and unfound objects.',
  metrics: [healthState, checkActive, checkMuted, recentCrash, flagSet, slowOps, degraded, misplaced, unfound],
  async collect({ client, config, emit, signal }) {
    const reading = await client.read(signal);
    const { cluster } = requireMetrics(reading);
    const { degradedObjects, misplacedObjects, unfoundObjects } = cluster.health;
    const { health: monitorHealth, osdMap, status } = reading.monitorData?.answers ?? {};
    const hasHealth = isHealthKnown(reading);
    // Only monitors report the messages of a check and whether it is muted.
    const checks: readonly CephCheckFacts[] = hasHealth ? (monitorHealth?.checks ?? cluster.health.checks) : [];
    if (hasHealth) {
      emitHealth(emit, cluster.health, checks);
      const hosts = hostsByDaemon(cluster);
      for (const [daemon, count] of cluster.health.slowOps) {
        emit(slowOps, { daemon, member: memberOf(config, hosts.get(daemon)) }, count);
      }
    }
    const flags = new Map(cluster.health.flags);
    if (osdMap) for (const name of monitorOnlyFlags) flags.set(name, osdMap.flags.includes(name));
    for (const [name, isSet] of flags) emit(flagSet, { flag: name }, isSet ? 1 : 0);
    emitKnown(emit, degraded, {}, degradedObjects);
    emitKnown(emit, misplaced, {}, misplacedObjects);
    emitKnown(emit, unfound, {}, unfoundObjects);
    return {
      health: {
        status: hasHealth ? cluster.health.status : undefined,
        checks: checks.filter((check) => !check.muted),
        muted: checks.filter((check) => check.muted),
        flags: [...flags].flatMap(([name, isSet]) => (isSet ? [name] : [])),
        ...(hasHealth ? { slowOps: cluster.health.slowOps } : {}),
        unfoundObjects,
        inactivePgs: inactivePgsOf(reading.monitorData)?.total,
        ...(status
          ? { pgStates: status.byState, laggyPgs: status.byState.get('laggy') }
          : { laggyPgs: countLaggyPgs(cluster) }),
      },
    };
  },
};

const countLaggyPgs = ({ pools }: Cluster): number =>
  pools.reduce((sum, { pgStates }) => sum + (pgStates.get('laggy') ?? 0), 0);

function emitHealth(emit: Emit, reported: Health, checks: readonly CephCheckFacts[]): void {
  if (reported.status) emitState(emit, healthState, {}, 'state', ['ok', 'warn', 'error'], reported.status);
  for (const { level, muted: isMuted, name } of checks) {
    if (!isMuted) emit(checkActive, { check: name, level }, 1);
    emitKnown(emit, checkMuted, { check: name, level }, isMuted);
  }
  // Managers before 16.2.8 do not report which health checks are active.
  if (reported.status === 'ok' || reported.checks.length > 0)
    emit(recentCrash, {}, reported.checks.some(({ name }) => name === 'RECENT_CRASH') ? 1 : 0);
}

const hostsByDaemon = ({ osds, daemons }: Cluster): ReadonlyMap<string, string | undefined> =>
  new Map([
    ...osds.map(({ id, host }) => [`osd.${id}`, host] as const),
    ...daemons.mons.map(({ id, host }) => [`mon.${id}`, host] as const),
  ]);
