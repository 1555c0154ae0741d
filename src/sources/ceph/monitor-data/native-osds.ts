import type { OsdMapOsd } from '../../../protocols/ceph-monitor/answers/osd-map.ts';
import { textIn } from '../../../protocols/json.ts';
import { type NativeFamily, nativeFamily } from './native-family.ts';
import type { MonitorData } from './reader.ts';

/** Flags for which a Ceph manager exposes a metric, whether they are set or not. */
const flags = ['noup', 'nodown', 'noout', 'noin', 'nobackfill', 'norebalance', 'norecover', 'noscrub', 'nodeep-scrub'];

/** Builds the `ceph_osd_*` families of the manager's Prometheus module from the data of the monitors. */
export function* nativeOsds({ answers }: MonitorData): Generator<NativeFamily> {
  const { osdMap, osdLatency, osdUsage } = answers;
  if (!osdMap) return;
  const family = (name: string, help: string, read: (osd: OsdMapOsd) => number | undefined) => {
    const samples = osdMap.osds.map((osd) => [{ ceph_daemon: `osd.${osd.id}` }, read(osd)] as const);
    return nativeFamily(`ceph_osd_${name}`, 'untyped', help, samples);
  };
  yield family('up', 'OSD status up', ({ up }) => (up ? 1 : 0));
  yield family('in', 'OSD status in', (osd) => (osd.in ? 1 : 0));
  yield family('weight', 'OSD status weight', ({ weight }) => weight);
  yield metadataFamily(answers);
  for (const flag of flags) {
    const isSet = osdMap.flags.includes(flag) ? 1 : 0;
    yield nativeFamily(`ceph_osd_flag_${flag.replace('-', '_')}`, 'untyped', `OSD Flag ${flag}`, [[{}, isSet]]);
  }
  yield family('numpg', 'Placement groups', ({ id }) => osdUsage?.get(id)?.pgs);
  yield family('stat_bytes', 'OSD size', ({ id }) => osdUsage?.get(id)?.sizeBytes);
  yield family('stat_bytes_used', 'Used bytes', ({ id }) => osdUsage?.get(id)?.usedBytes);
  yield family('commit_latency_ms', 'OSD stat commit_latency_ms', ({ id }) => osdLatency?.get(id)?.commitMs);
  yield family('apply_latency_ms', 'OSD stat apply_latency_ms', ({ id }) => osdLatency?.get(id)?.applyMs);
}

function metadataFamily({ osdMap, osdMetadata, crushMap }: MonitorData['answers']): NativeFamily {
  const samples = (osdMap?.osds ?? []).map(({ id }) => {
    const { host = '', version = '', labels = {} } = osdMetadata?.get(String(id)) ?? {};
    const osdLabels = {
      back_iface: textIn(labels, 'back_iface') ?? '',
      ceph_daemon: `osd.${id}`,
      cluster_addr: hostOf(textIn(labels, 'back_addr')),
      device_class: crushMap?.devices.get(id)?.deviceClass ?? '',
      front_iface: textIn(labels, 'front_iface') ?? '',
      hostname: host,
      objectstore: textIn(labels, 'osd_objectstore') ?? '',
      public_addr: hostOf(textIn(labels, 'front_addr')),
      ceph_version: version,
    };
    return [osdLabels, 1] as const;
  });
  return nativeFamily('ceph_osd_metadata', 'untyped', 'OSD Metadata', samples);
}

/** Returns the first IP address in `[v2:10.0.0.1:6800/1,v1:10.0.0.1:6801/1]` or `10.0.0.1:6800/1`. */
const hostOf = (address = ''): string => /^(?:\[?v\d:)?(.+?):\d+\/\d+/.exec(address)?.[1] ?? '';
