import { publicAddressOf } from './daemons.ts';
import { groupBy, indexBy, sumAndCount, toBoolean } from './lookup.ts';
import type { Sample, Samples } from './samples.ts';

/** Indicates that performance counters of OSDs are present. Since Reef, managers omit them by default. */
export const PERF_COUNTER_FAMILY = 'ceph_osd_op_r_latency_count';

/** Metrics of an OSD. A value is undefined if no manager or exporter reports it, or if it is outdated. */
export type Osd = ReturnType<typeof decodeOsds>[number];

/** Values of one OSD by the name of their family, without `ceph_`. */
type Values = ReadonlyMap<string, number>;

/**
 * Returns every OSD that has metadata, an `up` or `in` state, or a size. Any of these is enough, because releases
 * report different ones for stopped OSDs (ceph#53993). OSDs with only other metrics, such as counters, are omitted.
 */
export function decodeOsds(samples: Samples) {
  const metadata = new Map((samples.get('ceph_osd_metadata') ?? []).map(({ labels }) => [osdOf(labels), labels]));
  const isDown = createDownTest(samples);
  const osds = [...groupBy(samples, 'ceph_', osdOf)].flatMap(([osd, values]) => {
    if (!['osd_metadata', 'osd_up', 'osd_in', 'osd_stat_bytes'].some((name) => values.has(name))) return [];
    const [up, isIn] = [toBoolean(values.get('osd_up')), toBoolean(values.get('osd_in'))];
    const current: Values = isDown(osd) ? new Map() : values;
    // The space of an OSD that is out is not part of the cluster, and `ceph osd df` shows none.
    const lastUsage = isIn === false ? undefined : decodeUsage(values);
    const usage = isDown(osd) ? undefined : lastUsage;
    return [
      {
        /** OSD number. */
        id: osd.slice('osd.'.length),
        /** Host name as reported by Ceph. */
        host: metadata.get(osd)?.['hostname'] || undefined,
        /** IP address without the port. */
        address: publicAddressOf(metadata.get(osd)),
        deviceClass: metadata.get(osd)?.['device_class'] || undefined,
        up,
        in: isIn,
        sizeBytes: usage?.sizeBytes,
        usedBytes: usage?.usedBytes,
        /** Also set for an OSD that is down but still in: Ceph's totals include it, and its data must be recovered. */
        lastUsage,
        pgs: current.get('osd_numpg'),
        ...decodeLatencies(current),
      },
    ];
  });
  return osds.sort((a, b) => Number(a.id) - Number(b.id));
}

/**
 * Returns a test for names such as `osd.3`. A manager keeps the last report of a dead OSD until its next failover. Some
 * releases omit the state of such an OSD, so an OSD without a state counts as down if others have one.
 */
export function createDownTest(samples: Samples): (osd: string) => boolean {
  const states = indexBy(samples, 'ceph_osd_up', 'ceph_daemon');
  return (osd) => states.size > 0 && states.get(osd) !== 1;
}

/** Whether the statistics of the pools include the last report of a dead OSD. Its latency is part of that report. */
export const countsDeadOsd = (samples: Samples): boolean =>
  [...indexBy(samples, 'ceph_osd_commit_latency_ms', 'ceph_daemon').keys()].some(createDownTest(samples));

function decodeUsage(values: Values) {
  // Ceph reports a size of 0 until the OSD has started for the first time.
  const sizeBytes = values.get('osd_stat_bytes');
  return sizeBytes ? { sizeBytes, usedBytes: values.get('osd_stat_bytes_used') } : undefined;
}

function decodeLatencies(values: Values) {
  const latency = (name: string) => sumAndCount(values.get(`${name}_sum`), values.get(`${name}_count`));
  return {
    /** Average over the last few seconds, as reported by the OSD; 0 when idle. */
    commitLatencySeconds: toSeconds(values.get('osd_commit_latency_ms')),
    applyLatencySeconds: toSeconds(values.get('osd_apply_latency_ms')),
    readLatency: latency('osd_op_r_latency'),
    writeLatency: latency('osd_op_w_latency'),
    // Later releases use the second name.
    bluestoreCommitLatency: latency('bluestore_commit_lat') ?? latency('bluestore_txc_commit_lat'),
  };
}

/** Such as `osd.0`. Early releases of ceph-exporter use `ceph-osd.0` (ceph#52774). */
const osdOf = ({ ceph_daemon: daemon }: Sample['labels']): string | undefined =>
  /^(?:ceph-)?(osd\..*)$/.exec(daemon ?? '')?.[1];

const toSeconds = (ms: number | undefined): number | undefined => (ms === undefined ? undefined : ms / 1000);
