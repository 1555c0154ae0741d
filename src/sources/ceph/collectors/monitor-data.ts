import { SourceError } from '../../../engine/errors.ts';
import { type Emit, emitKnown, gauge } from '../../../engine/metric.ts';
import { readCommands } from '../../../protocols/ceph-monitor/commands.ts';
import { type CephSettings, memberOf } from '../config.ts';
import { readLogFacts } from '../monitor-data/log-facts.ts';
import type { MonitorData } from '../monitor-data/reader.ts';
import type { CephCollector } from './collector.ts';
import { daemonCount } from './daemons.ts';

const differenceCount = gauge('rackwatch_ceph_manager_differences', {
  help: 'Number of values that the active manager reports differently from the monitors.',
  labels: ['subject'],
});
const leader = gauge('rackwatch_ceph_mon_leader', {
  help: '1 if the monitor is the leader of the quorum, 0 if not.',
  labels: ['mon', 'member'],
});
const quorumAge = gauge('rackwatch_ceph_quorum_age_seconds', {
  help: 'Time since the monitors last elected a leader.',
});
const clockOffset = gauge('rackwatch_ceph_mon_clock_offset_seconds', {
  help: 'How far the clock of the monitor is ahead of that of the leader.',
  labels: ['mon', 'member'],
});
const checkCount = gauge('rackwatch_ceph_health_check_count', {
  help: 'Number of items, such as OSDs or placement groups, that an active health check affects.',
  labels: ['check', 'level'],
});
const pgs = gauge('rackwatch_ceph_pgs', { help: 'Placement groups of all pools.' });
const pgState = gauge('rackwatch_ceph_pgs_state', {
  help: 'Number of placement groups in the state, in all pools (one that is active+clean counts for both states).',
  labels: ['state'],
});
const mdsState = gauge('rackwatch_ceph_mds_state', {
  help: '1 for the current state of an MDS as Ceph names it, such as active, replay or standby-replay.',
  labels: ['mds', 'member', 'filesystem', 'state'],
});
const maxMds = gauge('rackwatch_ceph_filesystem_ranks_wanted', {
  help: 'Configured number of ranks of a file system (max_mds).',
  labels: ['filesystem'],
});
const crashes = gauge('rackwatch_ceph_crashes_new', {
  help: 'Crashes of a daemon that no operator has archived.',
  labels: ['daemon'],
});

export const monitorData: CephCollector = {
  name: 'monitor-data',
  help: 'Quorum, clocks, health checks, placement groups, MDS, crashes and versions, from the monitors with `monitor_keyring`.',
  metrics: [
    ...[differenceCount, leader, quorumAge, clockOffset, checkCount, pgs, pgState],
    ...[mdsState, maxMds, crashes, daemonCount],
  ],
  isNeeded: (config) => config.monitor_keyring !== undefined,
  async collect({ client, config, emit, reportItemError, signal }) {
    const { differences, lastCluster, monitorData: data, receivedMonitorData } = await client.read(signal);
    if (!receivedMonitorData) return undefined;
    const { answers, failures } = receivedMonitorData;
    const [firstError] = failures.values();
    // Without a session, all commands fail for the same reason, which is reported once.
    if (firstError !== undefined && Object.keys(answers).length === 0) throw firstError;
    for (const [name, error] of failures) reportItemError(readCommands[name].prefix, error);
    // Responses are only reliable if the monitor is in a quorum. If the quorum query failed, its error is thrown.
    if (!data)
      throw failures.get('quorum') ?? new SourceError('unavailable', 'the connected monitor is not in a quorum');
    for (const [subject, count] of differences) emit(differenceCount, { subject }, count);
    const hosts = new Map(lastCluster?.daemons.mons.map(({ id, host }) => [id, host]));
    emitQuorum(emit, data, (mon) => memberOf(config, hosts.get(mon)));
    emitHealth(emit, data);
    emitDaemons(emit, data, config);
    return {
      electionEpoch: data.answers.quorum?.electionEpoch,
      fsid: data.answers.quorum?.fsid,
      ...readLogFacts(data, config),
    };
  },
};

function emitQuorum(
  emit: Emit,
  { answers: { clocks, quorum } }: MonitorData,
  memberOfMon: (mon: string) => string,
): void {
  for (const { name } of quorum?.mons ?? [])
    emit(leader, { mon: name, member: memberOfMon(name) }, name === quorum?.leader ? 1 : 0);
  emitKnown(emit, quorumAge, {}, quorum?.ageSeconds);
  for (const [mon, offset] of clocks ?? []) emit(clockOffset, { mon, member: memberOfMon(mon) }, offset);
}

function emitHealth(emit: Emit, { answers: { health, status } }: MonitorData): void {
  for (const { name, level, count } of health?.checks ?? []) emitKnown(emit, checkCount, { check: name, level }, count);
  emitKnown(emit, pgs, {}, status?.total);
  for (const [state, count] of status?.byState ?? []) emit(pgState, { state }, count);
}

function emitDaemons(emit: Emit, { answers }: MonitorData, config: CephSettings): void {
  for (const { name, fileSystem: filesystem = '', state } of answers.filesystems?.mdss ?? []) {
    const member = memberOf(config, answers.mdsMetadata?.get(name)?.host);
    emit(mdsState, { mds: name, member, filesystem, state }, 1);
  }
  for (const { name, ranks } of answers.filesystems?.fileSystems ?? []) emit(maxMds, { filesystem: name }, ranks);
  for (const [daemon, all] of Map.groupBy(answers.crashes ?? [], (crash) => crash.daemon))
    emit(crashes, { daemon }, all.length);
  for (const { kind, version, daemons } of answers.versions ?? []) emit(daemonCount, { kind, version }, daemons);
}
