import { emitKnown, gauge } from '../../../engine/metric.ts';
import { type CephCollector, requireMetrics } from './collector.ts';

const clusterSize = gauge('rackwatch_ceph_cluster_size_bytes', { help: 'Raw capacity of all OSDs.' });
const clusterUsed = gauge('rackwatch_ceph_cluster_used_bytes', {
  help: 'Raw capacity in use: all copies and overhead.',
});
const clusterAvailable = gauge('rackwatch_ceph_cluster_available_bytes', { help: 'Raw capacity not in use.' });
const clusterUsedRatio = gauge('rackwatch_ceph_cluster_used_ratio', {
  help: 'Fraction of the raw capacity that is in use.',
});

const labels = ['device_class'] as const;

const classSize = gauge('rackwatch_ceph_device_class_size_bytes', {
  help: 'Raw capacity of all OSDs of a device class.',
  labels,
});
const classUsed = gauge('rackwatch_ceph_device_class_used_bytes', {
  help: 'Used raw capacity of a device class.',
  labels,
});
const classAvailable = gauge('rackwatch_ceph_device_class_available_bytes', {
  help: 'Unused raw capacity of a device class.',
  labels,
});
const classUsedRatio = gauge('rackwatch_ceph_device_class_used_ratio', {
  help: 'Fraction of the raw capacity of a device class that is in use.',
  labels,
});

const fullRatio = gauge('rackwatch_ceph_full_ratio', {
  help: 'Ratio of used space at which an OSD counts as nearfull, backfillfull or full.',
  labels: ['threshold'],
});

export const capacity: CephCollector = {
  name: 'capacity',
  help: 'Raw capacity of the cluster and of each device class, and the full ratios of OSDs.',
  metrics: [
    ...[clusterSize, clusterUsed, clusterAvailable, clusterUsedRatio],
    ...[classSize, classUsed, classAvailable, classUsedRatio, fullRatio],
  ],
  async collect({ client, emit, signal }) {
    const reading = await client.read(signal);
    const { classes, ratios, sizeBytes, usedBytes } = requireMetrics(reading).cluster;
    const thresholds = { ...ratios, ...reading.monitorData?.answers.osdMap?.ratios };
    for (const [name, value] of Object.entries(thresholds)) emitKnown(emit, fullRatio, { threshold: name }, value);
    emitKnown(emit, clusterSize, {}, sizeBytes);
    emitKnown(emit, clusterUsed, {}, usedBytes);
    if (sizeBytes && usedBytes !== undefined) {
      emit(clusterAvailable, {}, sizeBytes - usedBytes);
      emit(clusterUsedRatio, {}, usedBytes / sizeBytes);
    }
    for (const [deviceClass, { sizeBytes: size, usedBytes: used }] of classes) {
      const classLabels = { device_class: deviceClass };
      emit(classSize, classLabels, size);
      emit(classUsed, classLabels, used);
      emit(classAvailable, classLabels, size - used);
      emit(classUsedRatio, classLabels, used / size);
    }
    return { fullRatios: thresholds };
  },
};
