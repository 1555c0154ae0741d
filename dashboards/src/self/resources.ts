import { graph } from '../kit/panels.ts';
import { job } from '../kit/shared.ts';

export const insights = graph({
  title: 'Duration of insights',
  description: 'Duration of each insight, which is computed for every scrape.',
  queries: {
    '{{insight}}': `max by (insight) (rackwatch_insight_duration_seconds{${job}})`,
  },
  unit: 's',
  table: true,
});

export const cpu = graph({
  title: 'CPU',
  description: 'CPU usage of the process; 100 % is one core.',
  queries: {
    '{{instance}}': `rate(process_cpu_seconds_total{${job}}[$__rate_interval]) and on(instance, job) rackwatch_build_info{${job}}`,
  },
  unit: 'percentunit',
});

export const memory = graph({
  title: 'Memory',
  description: 'Resident memory of the process.',
  queries: {
    '{{instance}}': `process_resident_memory_bytes{${job}} and on(instance, job) rackwatch_build_info{${job}}`,
  },
  unit: 'bytes',
});

export const scrapeDuration = graph({
  title: 'Scrape duration',
  description: 'Mean response time of /metrics, including the time to read the targets.',
  queries: {
    '{{instance}}': `sum by (instance) (rate(rackwatch_http_request_duration_seconds_sum{${job}, route="/metrics"}[$__rate_interval])) / sum by (instance) (rate(rackwatch_http_request_duration_seconds_count{${job}, route="/metrics"}[$__rate_interval]))`,
  },
  unit: 's',
});
