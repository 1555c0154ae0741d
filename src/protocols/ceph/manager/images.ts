import { groupBy, sumAndCount } from './lookup.ts';
import type { Samples } from './samples.ts';

/** Excludes the other `ceph_rbd_` families, which describe mirroring. */
export const imageFamilyPrefixes: readonly string[] = ['ceph_rbd_read_', 'ceph_rbd_write_'];

/** All releases report latencies in nanoseconds, although some HELP texts say msec (up to ceph#51090). */
const NS_PER_SECOND = 1e9;

/** An RBD image with IO. Managers only list the pools in `mgr/prometheus/rbd_stats_pools`. */
export type RbdImage = ReturnType<typeof decodeImages>[number];

export function decodeImages(samples: Samples) {
  // None of the names can contain a slash.
  const images = groupBy(samples, 'ceph_rbd_', ({ pool, namespace = '', image }) =>
    pool === undefined || image === undefined ? undefined : `${pool}/${namespace}/${image}`,
  );
  return [...images].map(([path, values]) => {
    const [pool = '', namespace = '', image = ''] = path.split('/');
    return { pool, namespace, image, read: decodeIo(values, 'read'), write: decodeIo(values, 'write') };
  });
}

/** IO of one direction since the manager started to monitor the image. */
function decodeIo(values: ReadonlyMap<string, number>, direction: 'read' | 'write') {
  const latencySum = values.get(`${direction}_latency_sum`);
  return {
    operations: values.get(`${direction}_ops`),
    bytes: values.get(`${direction}_bytes`),
    latency: sumAndCount(latencySum && latencySum / NS_PER_SECOND, values.get(`${direction}_latency_count`)),
  };
}
