import { statisticsToSamples } from '../../../config/service-statistics.ts';
import { type Service, type ServiceClient, serviceLabels } from '../../../config/services.ts';
import { merge } from '../../../engine/merge.ts';
import { gauge, type Metric } from '../../../engine/metric.ts';
import type { Collector } from '../../../engine/source.ts';
import { type OpenFamily, renderSeries, renderValue } from '../../../engine/text/family-text.ts';
import { readStatistics } from '../../../protocols/control/statistics.ts';
import type { UnboundFacts } from '../facts.ts';
import { families } from '../families.ts';

const up = gauge('unbound_up', {
  help: '1 if unbound answers on its control channel, 0 if not.',
  labels: serviceLabels,
});

const responseTime: Metric<(typeof serviceLabels)[number]> = {
  name: 'unbound_response_time_seconds',
  type: 'histogram',
  help: 'Duration of recursive queries.',
  labels: serviceLabels,
};

const bucketMetric = {
  ...responseTime,
  name: `${responseTime.name}_bucket`,
  labels: [...serviceLabels, 'le'] as const,
};
const countMetric = { ...responseTime, name: `${responseTime.name}_count` };
const sumMetric = { ...responseTime, name: `${responseTime.name}_sum` };

/** If unbound does not respond, the collector still succeeds and sets `unbound_up` to 0. */
export const statistics: Collector<ServiceClient, UnboundFacts> = {
  name: 'statistics',
  scope: 'service',
  help: 'Statistics of unbound: `unbound-control stats_noreset`.',
  metrics: [up, responseTime, ...families.map(({ metric }) => metric)],
  async collect({ client: { channel, service }, emit, family, log, signal }) {
    const { hasTimedOut, silence, text } = await channel.ask(signal);
    emit(up, service, text === undefined ? 0 : 1);
    if (text === undefined) {
      log.info({ reason: silence }, 'unbound does not answer');
      return { service, answers: false, ...(hasTimedOut && { hasTimedOut }) };
    }
    const values = readStatistics(text);
    for (const { labels, metric, value } of statisticsToSamples(families, values))
      emit(metric, merge(service, labels), value);
    writeResponseTimes(values, service, family);
    return { service, answers: true };
  },
};

/** Only buckets whose upper bound is in this range are exposed. */
const MIN_BUCKET_SECONDS = 0.001;
const MAX_BUCKET_SECONDS = 8;

/** The upper bounds of unbound's buckets are 1, 2, 4 … µs below one second, and then 1, 2, 4 … s. */
function writeResponseTimes(values: ReadonlyMap<string, number>, service: Service, family: OpenFamily): void {
  const buckets = [...values].flatMap(([name, queries]) => {
    const [, start, end] = /^histogram\.(\d+\.\d+)\.to\.(\d+\.\d+)$/.exec(name) ?? [];
    return start === undefined ? [] : [{ start: Number(start), end: Number(end), queries }];
  });
  if (buckets.length === 0) return;
  const write = (series: string, value: number) => family(responseTime)?.add(series, renderValue(value));
  let totalQueries = 0;
  let totalSeconds = 0;
  for (const { end, queries, start } of buckets.sort((a, b) => a.end - b.end)) {
    totalQueries += queries;
    totalSeconds += (queries * (start + end)) / 2;
    if (end >= MIN_BUCKET_SECONDS && end <= MAX_BUCKET_SECONDS)
      write(renderSeries(bucketMetric, merge(service, { le: renderValue(end) })), totalQueries);
  }
  write(renderSeries(bucketMetric, merge(service, { le: '+Inf' })), totalQueries);
  write(renderSeries(sumMetric, service), totalSeconds);
  write(renderSeries(countMetric, service), totalQueries);
}
