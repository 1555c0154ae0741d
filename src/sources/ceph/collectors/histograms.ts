import type { Metric } from '../../../engine/metric.ts';
import { renderSeries, renderValue } from '../../../engine/text/family-text.ts';
import { decodeHistogram } from '../../../protocols/ceph/admin-socket/osd-counters.ts';
import { memberOf } from '../config.ts';
import type { CephCollector } from './collector.ts';

const labels = ['osd', 'member', 'device_class', 'operation'] as const;

type Label = (typeof labels)[number];

const duration: Metric<Label> = {
  name: 'rackwatch_ceph_osd_operation_duration_seconds',
  type: 'histogram',
  help: 'Duration of client operations on an OSD of this host, by operation.',
  labels,
};

export const histograms: CephCollector = {
  name: 'histograms',
  help: 'Latency histograms of OSDs with admin sockets on this host.',
  metrics: [duration],
  isNeeded: (config) => config.admin_sockets !== undefined,
  async collect({ client, config, family, signal }) {
    const [dumps, reading] = await Promise.all([client.queryOsds('perf histogram dump', signal), client.read(signal)]);
    const osds = new Map((reading.lastCluster?.osds ?? []).map((osd) => [osd.id, osd]));
    const write = (series: string, value: number) => family(duration)?.add(series, renderValue(value));
    for (const [osd, dump] of dumps) {
      const { host, deviceClass = '' } = osds.get(osd) ?? {};
      const osdLabels = { osd, member: memberOf(config, host), device_class: deviceClass };
      for (const operation of ['read', 'write'] as const) {
        const histogram = decodeHistogram(dump, operation);
        if (histogram) writeHistogram(write, { ...osdLabels, operation }, histogram);
      }
    }
    return undefined;
  },
};

const bucketMetric = { ...duration, name: `${duration.name}_bucket`, labels: [...labels, 'le'] as const };
const countMetric = { ...duration, name: `${duration.name}_count` };

function writeHistogram(
  write: (series: string, value: number) => void,
  labelValues: Readonly<Record<Label, string>>,
  histogram: NonNullable<ReturnType<typeof decodeHistogram>>,
): void {
  for (const [i, bound] of histogram.boundsSeconds.entries()) {
    write(renderSeries(bucketMetric, { ...labelValues, le: renderValue(bound) }), histogram.cumulative[i] as number);
  }
  write(renderSeries(bucketMetric, { ...labelValues, le: '+Inf' }), histogram.count);
  write(renderSeries(countMetric, labelValues), histogram.count);
}
