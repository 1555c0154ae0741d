import { sumOf } from '../../engine/lists.ts';
import { drivesOf } from '../drives.ts';
import { type DemoOsd, members, osds } from '../rack.ts';
import { type CephCluster, VERSION } from './cluster.ts';
import type { Line, MetricsWriter } from './metrics-writer.ts';
import type { OsdLoad } from './osd-load.ts';

type OsdWithLoad = DemoOsd & { readonly load: OsdLoad };

/** Metric families with one sample for each OSD of which the manager has a report. */
const families: readonly (readonly [
  name: string,
  type: 'counter' | 'gauge',
  help: string,
  value: (osd: OsdWithLoad) => number,
])[] = [
  ['osd_commit_latency_ms', 'gauge', 'OSD stat commit_latency_ms', ({ load }) => load.commitLatencyMs],
  ['osd_apply_latency_ms', 'gauge', 'OSD stat apply_latency_ms', ({ load }) => load.commitLatencyMs],
  ['osd_stat_bytes', 'gauge', 'OSD size', ({ sizeBytes }) => sizeBytes],
  ['osd_stat_bytes_used', 'gauge', 'Used space', ({ load }) => load.usedBytes],
  ['osd_numpg', 'gauge', 'Placement groups', ({ load }) => load.pgs],
  ['osd_op_r', 'counter', 'Client read operations', ({ load }) => load.reads],
  ['osd_op_w', 'counter', 'Client write operations', ({ load }) => load.writes],
  ['osd_op_r_out_bytes', 'counter', 'Client data read', ({ load }) => load.readBytes],
  ['osd_op_w_in_bytes', 'counter', 'Client data written', ({ load }) => load.writtenBytes],
];

export function writeOsdMetrics(writer: MetricsWriter, cluster: CephCluster): void {
  const osdsWithLoad = [...cluster.collectReports()].map(([osd, load]) => ({ ...osd, load }));
  writeOsdMap(writer, cluster);
  const { slowOps } = cluster.state.faults;
  writer.family(
    'daemon_health_metrics',
    'gauge',
    'Health metrics for Ceph daemons',
    osdsWithLoad.map((osd) => [{ type: 'SLOW_OPS', ...labelsOf(osd) }, slowOps.get(osd.id) ?? 0]),
  );
  for (const [name, type, help, value] of families) {
    const lines = osdsWithLoad.map((osd): Line => [labelsOf(osd), value(osd)]);
    writer.family(name, type, help, lines);
  }
  const writeAverage = (name: string, help: string, value: (load: OsdLoad) => [sum: number, count: number]) => {
    const lines = osdsWithLoad.map((osd) => [labelsOf(osd), ...value(osd.load)] as const);
    writer.average(name, help, lines);
  };
  writeAverage('osd_op_r_latency', 'Latency of read operation', (load) => [load.readSeconds, load.reads]);
  writeAverage('osd_op_w_latency', 'Latency of write operation', (load) => [load.writeSeconds, load.writes]);
  writeAverage('bluestore_commit_lat', 'Average commit latency', (load) => [load.commitSeconds, load.writes]);
  const usedBytes = sumOf(osdsWithLoad, ({ load }) => load.usedBytes);
  writer.singleSample(
    'cluster_total_bytes',
    'gauge',
    'DF total_bytes',
    sumOf(osdsWithLoad, ({ sizeBytes }) => sizeBytes),
  );
  writer.singleSample('cluster_total_used_bytes', 'gauge', 'DF total_used_bytes', usedBytes);
  writer.singleSample('cluster_total_used_raw_bytes', 'gauge', 'DF total_used_raw_bytes', usedBytes);
}

const labelsOf = ({ id }: DemoOsd) => ({ ceph_daemon: `osd.${id}` });

const listDisks = ({ name: instance }: { readonly name: string }) =>
  drivesOf(instance).map(({ device, model, osd, serial }): Line => {
    const devices = { device: `/dev/${device}`, db_device: '', wal_device: '', instance, devices: device };
    return [
      { ceph_daemon: `osd.${osd}`, ...devices, device_ids: `${device}=${model.replaceAll(' ', '_')}_${serial}` },
      1,
    ];
  });

function writeOsdMap(writer: MetricsWriter, cluster: CephCluster): void {
  const metadata = osds.map((osd): Line => {
    const address = members.find(({ name }) => name === osd.member)?.address ?? '';
    const labels = {
      back_iface: '',
      ...labelsOf(osd),
      cluster_addr: address,
      device_class: osd.deviceClass,
      front_iface: '',
      hostname: osd.member,
      objectstore: 'bluestore',
      public_addr: address,
      ceph_version: VERSION,
    };
    return [labels, 1];
  });
  writer.family('osd_metadata', 'untyped', 'OSD Metadata', metadata);
  writer.family('disk_occupation', 'untyped', 'Associate Ceph daemon with disk used', members.flatMap(listDisks));
  const linesOf = (value: (osd: DemoOsd) => number) => osds.map((osd): Line => [labelsOf(osd), value(osd)]);
  const upLines = linesOf((osd) => (cluster.isOsdUp(osd) ? 1 : 0));
  const allOnes = linesOf(() => 1);
  writer.family('osd_up', 'untyped', 'OSD status up', upLines);
  writer.family('osd_in', 'untyped', 'OSD status in', allOnes);
  writer.family('osd_weight', 'untyped', 'OSD status weight', allOnes);
}
