import type { AnySource } from '../engine/source.ts';
import { decodeDeviceHealth } from '../protocols/ceph-monitor/answers/device-health.ts';
import { drives } from '../sources/ceph/collectors/drives.ts';
import { ceph } from '../sources/ceph/index.ts';

/** The simulated monitors accept no login, so the demo passes their stored SMART samples directly to the decoder. */
export function withStoredSamples(
  sources: readonly AnySource[],
  samplesOf: (member: string, deviceId: string) => string,
): readonly AnySource[] {
  const collect: typeof drives.collect = async (input) => {
    const listed = (await drives.collect(input))?.drives;
    const sampled = listed?.map(async (drive) => {
      const health = await decodeDeviceHealth(Buffer.from(samplesOf(drive.member, drive.id)));
      return health ? { ...drive, ...health, unread: undefined } : drive;
    });
    return sampled && { drives: await Promise.all(sampled) };
  };
  const collectors = ceph.collectors.map((collector) => (collector === drives ? { ...drives, collect } : collector));
  const replacement: typeof ceph = { ...ceph, collectors };
  return sources.map((source) => (source.name === ceph.name ? replacement : source));
}
