import { indexBy } from './lookup.ts';
import type { Osd } from './osds.ts';
import type { Samples } from './samples.ts';

/** Raw capacity of all OSDs of a device class. */
export interface ClassCapacity {
  readonly sizeBytes: number;
  readonly usedBytes: number;
}

/**
 * Returns the capacity of each device class. Monitors report it, and so do managers since Reef. Without these metrics,
 * it is the same sum over the OSDs that are in. A class is then omitted if one of these has no size. If the class of
 * that OSD is unknown, the result is empty.
 */
export function decodeClasses(samples: Samples, osds: readonly Osd[]): ReadonlyMap<string, ClassCapacity> {
  const sizes = indexBy(samples, 'ceph_cluster_by_class_total_bytes', 'device_class');
  const used = indexBy(samples, 'ceph_cluster_by_class_total_used_raw_bytes', 'device_class');
  if (sizes.size > 0) {
    return new Map(
      [...sizes].flatMap(([name, sizeBytes]) => {
        const usedBytes = used.get(name);
        return sizeBytes > 0 && usedBytes !== undefined ? [[name, { sizeBytes, usedBytes }] as const] : [];
      }),
    );
  }
  const isIncomplete = (osd: Osd) => osd.in !== false && osd.lastUsage?.usedBytes === undefined;
  const incompleteClasses = new Set(osds.filter(isIncomplete).map(({ deviceClass }) => deviceClass));
  const classes = new Map<string, ClassCapacity>();
  if (incompleteClasses.has(undefined)) return classes;
  for (const { deviceClass, lastUsage } of osds) {
    if (deviceClass === undefined || !lastUsage || incompleteClasses.has(deviceClass)) continue;
    const { sizeBytes, usedBytes = 0 } = lastUsage;
    const sum = classes.get(deviceClass) ?? { sizeBytes: 0, usedBytes: 0 };
    classes.set(deviceClass, { sizeBytes: sum.sizeBytes + sizeBytes, usedBytes: sum.usedBytes + usedBytes });
  }
  return classes;
}
