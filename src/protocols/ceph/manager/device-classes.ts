import { indexBy } from './lookup.ts';
import type { Osd } from './osds.ts';
import type { Samples } from './samples.ts';

/** Raw capacity of all OSDs of a device class. */
export interface ClassCapacity {
  readonly sizeBytes: number;
  readonly usedBytes: number;
}

/**
 * Returns the capacity of each class, which monitors and, since Reef, managers report. Otherwise it sums the OSDs. An
 * OSD that is `in` but has no size then removes its class from the result, or all classes if its class is unknown.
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
  const isIncomplete = (osd: Osd) => osd.in !== false && (osd.sizeBytes === undefined || osd.usedBytes === undefined);
  const incomplete = new Set(osds.filter(isIncomplete).map(({ deviceClass }) => deviceClass));
  const classes = new Map<string, ClassCapacity>();
  if (incomplete.has(undefined)) return classes;
  for (const { deviceClass, sizeBytes, usedBytes = 0 } of osds) {
    if (deviceClass === undefined || sizeBytes === undefined || incomplete.has(deviceClass)) continue;
    const sum = classes.get(deviceClass) ?? { sizeBytes: 0, usedBytes: 0 };
    classes.set(deviceClass, { sizeBytes: sum.sizeBytes + sizeBytes, usedBytes: sum.usedBytes + usedBytes });
  }
  return classes;
}
