import { emitKnown, gauge } from '../../../engine/metric.ts';
import type { StorageVolume } from '../../../protocols/lxd/api.ts';
import { parseTimestamp } from '../../../protocols/lxd/limits.ts';
import { isConnectionError } from '../../../protocols/lxd/member.ts';
import { listPools } from '../../../protocols/lxd/pool-list.ts';
import { readEach } from '../../../protocols/lxd/read-each.ts';
import { newestCreatedAt, snapshotDeadline } from '../../../protocols/lxd/snapshot-schedule.ts';
import { listVolumesWithSnapshots, poolScopes } from '../../../protocols/lxd/volume-list.ts';
import type { SnapshotDeadlineFacts } from '../limit-facts.ts';
import { type ClusterCollector, itemTimeoutMs } from './collector.ts';

const labels = ['project', 'pool', 'volume', 'member'] as const;

const snapshotCount = gauge('lxd_volume_snapshots', { help: 'Snapshots of the custom volume.', labels });
const newestSnapshot = gauge('lxd_volume_newest_snapshot_timestamp_seconds', {
  help: 'Time of the newest snapshot of the volume, in seconds since the epoch.',
  labels,
});
const deadlineGauge = gauge('lxd_volume_snapshot_deadline_timestamp_seconds', {
  help: 'Time by which the volume must have a new scheduled snapshot, in seconds since the epoch.',
  labels,
});

export const volumes: ClusterCollector = {
  name: 'volumes',
  help: 'Snapshots of custom volumes and their schedules. Requires the API extension storage_volumes_created_at, which LXD 5.0 lacks.',
  scope: 'cluster',
  metrics: [snapshotCount, newestSnapshot, deadlineGauge],
  entryKeys: { snapshotDeadlines: ['project', 'pool', 'name', 'member'] },
  async collect({ client, clock, config, emit, memory, reportItemError, reportUnread, signal }) {
    const { info, members } = await client.topology(signal);
    if (!info.api_extensions.includes('storage_volumes_created_at')) return undefined;
    const volumeLists = await readEach({
      items: poolScopes(client, await listPools(client, signal), members),
      signal,
      timeoutMs: itemTimeoutMs(config),
      hasAnswered: true,
      read: async (poolScope, itemSignal) =>
        (await listVolumesWithSnapshots(client, poolScope, itemSignal)).map((volume) => ({
          volume,
          volumeLabels: labelsOf(poolScope.pool.name, volume),
        })),
      onFailure({ member, pool }, error) {
        const item = `volumes of storage pool ${pool.name}${member ? ` on ${member.name}` : ''}`;
        // The member's own target already reports that the member does not answer.
        if (member && isConnectionError(error)) reportUnread(item);
        else reportItemError(item, error);
      },
    });
    const entries = new Map(
      volumeLists.flat().map((entry) => [JSON.stringify(Object.values(entry.volumeLabels)), entry]),
    );
    const configs = new Map([...entries].map(([key, { volume }]) => [key, volume.config ?? {}]));
    const { volumes: schedules } = client.schedules;
    schedules.update(configs, clock.now() / 1000, memory);
    const snapshotDeadlines: SnapshotDeadlineFacts[] = [];
    for (const [key, { volume, volumeLabels }] of entries) {
      emit(snapshotCount, volumeLabels, volume.snapshots?.length ?? 0);
      const newestAt = newestCreatedAt(volume.snapshots ?? []);
      emitKnown(emit, newestSnapshot, volumeLabels, newestAt);
      const scheduleValidSince = schedules.validSince(key, newestAt !== undefined);
      const startTimes = [newestAt, parseTimestamp(volume.created_at), scheduleValidSince];
      const dueAt = snapshotDeadline(volume.config ?? {}, startTimes);
      if (dueAt === undefined) continue;
      emit(deadlineGauge, volumeLabels, dueAt);
      const { member, pool, project, volume: name } = volumeLabels;
      snapshotDeadlines.push({ project, name, pool, deadline: dueAt, ...(member === '' ? {} : { member }) });
    }
    return { snapshotDeadlines };
  },
};

const labelsOf = (pool: string, { location = '', name, project = 'default' }: StorageVolume) => ({
  project,
  pool,
  volume: name,
  member: location === 'none' ? '' : location,
});
