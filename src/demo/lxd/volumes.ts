import { DAY_MS } from '../../engine/units.ts';
import { VOLUME_GIB, volumeOf } from '../load.ts';
import { instances, isStandalone } from '../rack.ts';
import type { RackState } from '../state.ts';
import { ApiError, type ApiRequest, formatTime, urlOf } from './request.ts';
import { mainPool, storagePools } from './storage.ts';

export const snapshotSchedule = '0 3 * * *';

/** Times of the last two snapshots, oldest first. With the fault `failedSnapshots`, both are three days older. */
export function snapshotTimes(instanceOrVolume: string, state: RackState): readonly [number, number] {
  const timeOfDayMs = 3 * 3_600_000;
  const scheduledAt = Math.floor((state.clock.now() - timeOfDayMs) / DAY_MS) * DAY_MS + timeOfDayMs;
  const lastAt = scheduledAt - (state.faults.failedSnapshots.has(instanceOrVolume) ? 3 * DAY_MS : 0);
  return [lastAt - DAY_MS, lastAt];
}

/** `GET /1.0/storage-pools/NAME/volumes/custom?recursion=1&all-projects=true`: each volume, then its snapshots. */
export const listVolumes = ({ path: [pool], state }: ApiRequest) =>
  pool !== mainPool
    ? []
    : instances.filter(volumeOf).flatMap((instance) => {
        const { project } = instance;
        const name = `${instance.name}-data`;
        const common = {
          description: '',
          type: 'custom',
          location: isStandalone ? instance.home : '',
          content_type: 'filesystem',
          project,
        };
        const volume = {
          ...common,
          config: { size: `${VOLUME_GIB}GiB`, 'snapshots.schedule': snapshotSchedule },
          name,
          used_by: [urlOf('instances', instance.name, project)],
          created_at: formatTime(Date.UTC(2024, 5, 1)),
        };
        const snapshots = snapshotTimes(`${project}/${name}`, state).map((time, index) => ({
          ...common,
          config: {},
          name: `${name}/snap${index}`,
          used_by: [],
          created_at: formatTime(time),
        }));
        return [volume, ...snapshots];
      });

/** `GET /1.0/storage-pools/NAME/buckets?recursion=1&all-projects=true` */
export function listBuckets({ path: [name] }: ApiRequest) {
  const pool = storagePools.find((candidate) => candidate.name === name);
  if (!pool) throw new ApiError(404, 'Storage pool not found');
  if (pool.driver !== 'zfs') throw new ApiError(400, `Storage pool driver "${pool.driver}" does not support buckets`);
  if (isStandalone) return [];
  const config = { size: '50GiB' };
  return [{ name: 'photos', description: '', s3_url: '', location: 'abydos', project: 'home', config }];
}
