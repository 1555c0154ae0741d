import { loadOf } from '../load.ts';
import { cephPoolOf } from '../lxd/storage.ts';
import { instances } from '../rack.ts';
import type { RackState } from '../state.ts';
import { fractionOf } from '../wave.ts';
import type { Line, MetricsWriter } from './metrics-writer.ts';

/** Mean latency of an operation on an image in nanoseconds, by pool. */
const latencies = { hdd: { read: 9_400_000, write: 23_500_000 }, ssd: { read: 480_000, write: 1_450_000 } };

const BYTES_PER_READ = 18_000;
const BYTES_PER_WRITE = 9000;

/** Writes the RBD metrics (rbd_stats_pools) for the disks of running instances. Images are named as LXD names them. */
export function writeImageMetrics(writer: MetricsWriter, state: RackState): void {
  const images = instances
    .filter((instance) => state.isRunning(instance))
    .map((instance) => {
      const { readBytes, writtenBytes } = loadOf(instance, state);
      const pool = cephPoolOf(instance.project);
      const suffix = instance.kind === 'virtual-machine' ? '.block' : '';
      const image = `${instance.kind}_${instance.project}_${instance.name}${suffix}`;
      const latencyFactor = 0.8 + 0.4 * fractionOf(image);
      const describeIo = (direction: 'read' | 'write', bytes: number, bytesPerOp: number) => {
        const ops = Math.floor(bytes / bytesPerOp);
        return { bytes, ops, nanoseconds: Math.floor(ops * latencies[pool][direction] * latencyFactor) };
      };
      return {
        labels: { pool: `lxd-${pool}`, namespace: '', image },
        read: describeIo('read', readBytes, BYTES_PER_READ),
        write: describeIo('write', writtenBytes, BYTES_PER_WRITE),
      };
    });
  for (const direction of ['write', 'read'] as const) {
    const linesOf = (property: 'bytes' | 'nanoseconds' | 'ops') =>
      images.map((image): Line => [image.labels, image[direction][property]]);
    const latencyHelp = `RBD image ${direction}s latency (msec)`;
    writer.family(`rbd_${direction}_ops`, 'counter', `RBD image ${direction}s count`, linesOf('ops'));
    writer.family(`rbd_${direction}_bytes`, 'counter', `RBD image bytes ${direction}`, linesOf('bytes'));
    writer.family(`rbd_${direction}_latency_sum`, 'counter', `${latencyHelp} Total`, linesOf('nanoseconds'));
    writer.family(`rbd_${direction}_latency_count`, 'counter', `${latencyHelp} Count`, linesOf('ops'));
  }
}
