import { groupBy, sumAndCount, toBoolean } from './lookup.ts';
import type { Sample, Samples } from './samples.ts';

/** Indicates that performance counters of OSDs are present. Since Reef, managers omit them by default. */
export const PERF_COUNTER_FAMILY = 'ceph_osd_op_r_latency_count';

/** Metrics of an OSD. A value is undefined if no manager or exporter reports it. */
export type Osd = ReturnType<typeof decodeOsds>[number];

/**
 * Returns every OSD that has metadata, an `up` or `in` state, or a size. Any of these is enough, because releases
 * report different ones for stopped OSDs (ceph#53993). OSDs with only other metrics, such as counters, are omitted.
 */
export function decodeOsds(samples: Samples) {
  const metadata = new Map((samples.get('ceph_osd_metadata') ?? []).map(({ labels }) => [osdOf(labels), labels]));
  const osds = [...groupBy(samples, 'ceph_', osdOf)].flatMap(([osd, values]) => {
    if (!['osd_metadata', 'osd_up', 'osd_in', 'osd_stat_bytes'].some((name) => values.has(name))) return [];
    const latency = (name: string) => sumAndCount(values.get(`${name}_sum`), values.get(`${name}_count`));
    // Ceph reports a size of 0 until the OSD has started for the first time.
    const sizeBytes = values.get('osd_stat_bytes') || undefined;
    return [
      {
        /** OSD number. */
        id: osd.slice('osd.'.length),
        /** Host name as reported by Ceph. */
        host: metadata.get(osd)?.['hostname'] || undefined,
        deviceClass: metadata.get(osd)?.['device_class'] || undefined,
        up: toBoolean(values.get('osd_up')),
        in: toBoolean(values.get('osd_in')),
        sizeBytes,
        usedBytes: sizeBytes && values.get('osd_stat_bytes_used'),
        pgs: values.get('osd_numpg'),
        /** Average over the last few seconds, as reported by the OSD; 0 when idle. */
        commitLatencySeconds: toSeconds(values.get('osd_commit_latency_ms')),
        applyLatencySeconds: toSeconds(values.get('osd_apply_latency_ms')),
        readLatency: latency('osd_op_r_latency'),
        writeLatency: latency('osd_op_w_latency'),
        // Later releases use the second name.
        bluestoreCommitLatency: latency('bluestore_commit_lat') ?? latency('bluestore_txc_commit_lat'),
      },
    ];
  });
  return osds.sort((a, b) => Number(a.id) - Number(b.id));
}

/** Such as `osd.0`. Early releases of ceph-exporter use `ceph-osd.0` (ceph#52774). */
const osdOf = ({ ceph_daemon: daemon }: Sample['labels']): string | undefined =>
  /^(?:ceph-)?(osd\..*)$/.exec(daemon ?? '')?.[1];

const toSeconds = (ms: number | undefined): number | undefined => (ms === undefined ? undefined : ms / 1000);
