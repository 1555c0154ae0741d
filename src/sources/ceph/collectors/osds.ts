import { SourceError } from '../../../engine/errors.ts';
import { merge } from '../../../engine/merge.ts';
import { type Emit, emitKnown, gauge } from '../../../engine/metric.ts';
import type { ClassCapacity } from '../../../protocols/ceph/manager/device-classes.ts';
import type { Osd } from '../../../protocols/ceph/manager/osds.ts';
import { memberOf } from '../config.ts';
import { type CephCollector, emitSummary, requireMetrics, summary } from './collector.ts';

const labels = ['osd', 'member', 'device_class'] as const;

/** The keys are the properties of `Osd` that the gauges expose. */
const gauges = {
  up: gauge('rackwatch_ceph_osd_up', { help: '1 if the OSD is up, 0 if not.', labels }),
  in: gauge('rackwatch_ceph_osd_in', { help: '1 if the OSD is in and receives data, 0 if not.', labels }),
  sizeBytes: gauge('rackwatch_ceph_osd_size_bytes', { help: 'Raw capacity of an OSD.', labels }),
  usedBytes: gauge('rackwatch_ceph_osd_used_bytes', { help: 'Used raw capacity of an OSD.', labels }),
  pgs: gauge('rackwatch_ceph_osd_pgs', { help: 'Placement groups on an OSD.', labels }),
  commitLatencySeconds: gauge('rackwatch_ceph_osd_commit_latency_seconds', {
    help: 'Average time that an OSD took to commit a write, over the last few seconds.',
    labels,
  }),
  applyLatencySeconds: gauge('rackwatch_ceph_osd_apply_latency_seconds', {
    help: 'Average time that an OSD took to apply a write, over the last few seconds.',
    labels,
  }),
} as const;
const usage = gauge('rackwatch_ceph_osd_used_ratio', { help: "Used fraction of an OSD's raw capacity.", labels });
const deviation = gauge('rackwatch_ceph_osd_deviation_ratio', {
  help: 'Relative difference between the usage of the OSD and that of its device class.',
  labels,
});
const operationLatency = summary('rackwatch_ceph_osd_operation_latency_seconds', {
  help: 'Duration of client operations on an OSD, including replication, since the start of the OSD.',
  labels: [...labels, 'operation'],
});
const bluestoreLatency = summary('rackwatch_ceph_osd_bluestore_commit_latency_seconds', {
  help: 'Time BlueStore took to commit a transaction to the device, since the start of the OSD.',
  labels,
});

export const osds: CephCollector = {
  name: 'osds',
  help: 'State, capacity, placement groups and latency of each OSD.',
  metrics: [...Object.values(gauges), usage, deviation, operationLatency, bluestoreLatency],
  async collect({ client, config, emit, family, reportItemError, signal }) {
    const reading = await client.read(signal);
    const { cluster } = requireMetrics(reading);
    const devices = reading.monitorData?.answers.crushMap?.devices;
    const reservedOsds = reading.monitorData?.answers.osdMap?.reservedIds.map(String);
    return {
      ...(reservedOsds && { reservedOsds }),
      osds: cluster.osds.map((osd) => {
        const { id, host, deviceClass = '', sizeBytes, usedBytes, pgs } = osd;
        if (osd.up && host === undefined)
          reportItemError(`osd.${id}`, new SourceError('not_found', 'no manager reports its host'));
        const member = memberOf(config, host);
        const osdLabels = { osd: id, member, device_class: deviceClass };
        emitOsd(emit, osdLabels, osd, cluster.classes.get(deviceClass));
        emitSummary(family, bluestoreLatency, osdLabels, osd.bluestoreCommitLatency);
        emitSummary(family, operationLatency, merge(osdLabels, { operation: 'read' }), osd.readLatency);
        emitSummary(family, operationLatency, merge(osdLabels, { operation: 'write' }), osd.writeLatency);
        const place = devices?.get(Number(id))?.location;
        const lastUsedBytes = osd.up === false ? osd.lastUsage?.usedBytes : undefined;
        return {
          id,
          member,
          address: osd.address,
          deviceClass,
          up: osd.up,
          in: osd.in,
          sizeBytes,
          usedBytes,
          pgs,
          ...(host === undefined ? {} : { host }),
          ...(lastUsedBytes === undefined ? {} : { lastUsedBytes }),
          ...(place ? { place } : {}),
        };
      }),
    };
  },
};

function emitOsd(
  emit: Emit,
  osdLabels: Readonly<Record<(typeof labels)[number], string>>,
  osd: Osd,
  classCapacity: ClassCapacity | undefined,
): void {
  for (const property of Object.keys(gauges) as (keyof typeof gauges)[])
    emitKnown(emit, gauges[property], osdLabels, osd[property]);
  if (osd.sizeBytes === undefined || osd.usedBytes === undefined) return;
  const usedRatio = osd.usedBytes / osd.sizeBytes;
  emit(usage, osdLabels, usedRatio);
  if (classCapacity?.usedBytes)
    emit(deviation, osdLabels, usedRatio / (classCapacity.usedBytes / classCapacity.sizeBytes) - 1);
}
