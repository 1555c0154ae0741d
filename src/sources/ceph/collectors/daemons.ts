import { emitKnown, gauge } from '../../../engine/metric.ts';
import type { MdsDaemon } from '../../../protocols/ceph/manager/daemons.ts';
import { memberOf } from '../config.ts';
import type { MonitorData } from '../monitor-data/reader.ts';
import { type CephCollector, requireMetrics } from './collector.ts';

const mgrActive = gauge('rackwatch_ceph_mgr_active', {
  help: '1 if the manager is active, 0 if it is a standby.',
  labels: ['mgr', 'member'],
});
const mgrStandbys = gauge('rackwatch_ceph_mgrs_standby', { help: 'Number of standby managers.' });
const mdsRank = gauge('rackwatch_ceph_mds_rank', {
  help: 'Rank of an MDS in its file system.',
  labels: ['mds', 'member', 'filesystem'],
});
const fsRanks = gauge('rackwatch_ceph_filesystem_ranks', {
  help: 'Number of ranks of a file system that are held by an MDS.',
  labels: ['filesystem'],
});
const mdsStandbys = gauge('rackwatch_ceph_mds_standbys', { help: 'Number of standby MDS daemons.' });
export const daemonCount = gauge('rackwatch_ceph_daemons', {
  help: 'Daemons by type and version.',
  labels: ['kind', 'version'],
});

export const daemons: CephCollector = {
  name: 'daemons',
  help: 'Active and standby managers and MDS.',
  metrics: [mgrActive, mgrStandbys, mdsRank, fsRanks, mdsStandbys, daemonCount],
  async collect({ client, config, emit, signal }) {
    const reading = await client.read(signal);
    const { mgrs, mdss, filesystems, versions } = requireMetrics(reading).cluster.daemons;
    // With a keyring, the collector `monitor-data` has the versions from the monitors.
    if (config.monitor_keyring === undefined)
      for (const { daemons: count, kind, version } of versions) emit(daemonCount, { kind, version }, count);
    for (const { id, host, active } of mgrs) {
      emitKnown(emit, mgrActive, { mgr: id, member: memberOf(config, host) }, active);
    }
    const areStatesKnown = mgrs.length > 0 && mgrs.every(({ active }) => active !== undefined);
    if (areStatesKnown) emit(mgrStandbys, {}, mgrs.filter(({ active }) => !active).length);
    const rankedMdss = mdss.filter(({ rank }) => rank !== undefined);
    for (const { id, host, filesystem = '', rank = 0 } of rankedMdss) {
      emit(mdsRank, { mds: id, member: memberOf(config, host), filesystem }, rank);
    }
    // Managers report the same rank for a standby-replay MDS as for the active one, so each rank is counted once.
    const filesystemByRank = new Map(rankedMdss.map((mds) => [`${mds.filesystem}/${mds.rank}`, mds.filesystem]));
    for (const filesystem of filesystems) {
      emit(fsRanks, { filesystem }, [...filesystemByRank.values()].filter((name) => name === filesystem).length);
    }
    if (filesystems.length > 0) emit(mdsStandbys, {}, mdss.length - filesystemByRank.size);
    return {
      filesystems,
      rankCounts: new Map(filesystems.map((name) => [name, countRanks(name, mdss, reading.monitorData)])),
      mgrs: mgrs.map(({ id, host, active }) => ({
        name: id,
        member: memberOf(config, host),
        ...(host === undefined ? {} : { host }),
        active,
      })),
      mdss: mdss.map(({ id, host, ...mds }) => ({ name: id, member: memberOf(config, host), ...mds })),
    };
  },
};

/** Only the monitors list a failed rank. Ranks start at 0, so the highest one that is held gives a lower bound. */
function countRanks(name: string, mdss: readonly MdsDaemon[], monitorData: MonitorData | undefined): number {
  const listed = monitorData?.answers.filesystems?.fileSystems.find((fileSystem) => fileSystem.name === name);
  const held = mdss.filter(({ filesystem }) => filesystem === name).map(({ rank = 0 }) => rank + 1);
  return Math.max(1, listed?.existingRanks ?? 0, ...held);
}
