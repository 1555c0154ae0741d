import { yieldIfNeeded } from '../../../engine/event-loop.ts';
import { merge } from '../../../engine/merge.ts';
import { counter, emitKnown } from '../../../engine/metric.ts';
import { parseLxdVolume } from '../lxd-volume.ts';
import { type CephCollector, emitSummary, requireMetrics, summary } from './collector.ts';

const labels = ['pool', 'namespace', 'image', 'project', 'name', 'operation'] as const;

const operations = counter('rackwatch_ceph_rbd_operations_total', { help: 'Operations on an RBD image.', labels });
const bytes = counter('rackwatch_ceph_rbd_bytes_total', {
  help: 'Bytes read from or written to an RBD image.',
  labels,
});
const latency = summary('rackwatch_ceph_rbd_latency_seconds', {
  help: 'Time that operations on an RBD image took.',
  labels,
});

export const images: CephCollector = {
  name: 'images',
  help: 'IO and latency of RBD images by LXD instance, for the pools in mgr/prometheus/rbd_stats_pools.',
  metrics: [operations, bytes, latency],
  async collect({ client, emit, family, signal }) {
    const { cluster } = requireMetrics(await client.read(signal));
    const imagesWithVolume = cluster.images.map((image) => merge(image, { volume: parseLxdVolume(image.image) }));
    for (const { pool, namespace, image, volume, read, write } of imagesWithVolume) {
      const name = volume && volume.kind !== 'custom' ? volume.name : '';
      const imageLabels = { pool, namespace, image, project: volume?.project ?? '', name };
      for (const [operation, io] of [['read', read] as const, ['write', write] as const]) {
        emitKnown(emit, operations, merge(imageLabels, { operation }), io.operations);
        emitKnown(emit, bytes, merge(imageLabels, { operation }), io.bytes);
        emitSummary(family, latency, merge(imageLabels, { operation }), io.latency);
      }
      await yieldIfNeeded();
    }
    return { images: imagesWithVolume };
  },
};
