import { graph } from '../kit/panels.ts';
import { job } from '../kit/shared.ts';

const selected = `${job}, name=~"$name"`;
const needs = 'the source unbound';

const perServer = (family: string): string =>
  `max by (project, name) (sum without (thread, rcode) (rate(${family}{${selected}}[$__rate_interval])))`;

const dropReason = (family: string): string => family.replace(/^unbound_(queries_)?|_total$/g, '').replaceAll('_', ' ');

const dropCounters = [
  'unbound_request_list_exceeded_total',
  'unbound_queries_discard_timeout_total',
  'unbound_queries_wait_limit_total',
  'unbound_queries_replyaddr_limit_total',
  'unbound_queries_ip_ratelimited_total',
  'unbound_queries_timed_out_total',
];

export const queries = graph({
  title: 'unbound queries',
  description: 'Queries from clients.',
  queries: { '{{name}}': perServer('unbound_queries_total') },
  unit: 'reqps',
  needs,
});

export const cacheHitRate = graph({
  title: 'Cache hit rate',
  description: 'Share of queries that unbound answered from its cache, which is empty after a restart.',
  queries: { '{{name}}': `${perServer('unbound_cache_hits_total')} / ${perServer('unbound_queries_total')}` },
  unit: 'percentunit',
  needs,
});

export const failures = graph({
  title: 'SERVFAIL rate',
  description: 'Share of responses with SERVFAIL, because other servers did not answer or a signature is invalid.',
  queries: {
    '{{name}}': `max by (project, name) (rate(unbound_answer_rcodes_total{${selected}, rcode="SERVFAIL"}[$__rate_interval])) / ${perServer('unbound_answer_rcodes_total')}`,
  },
  unit: 'percentunit',
  needs,
});

export const recursion = graph({
  title: 'Recursion time',
  description: '95th percentile of the response time for queries that are not in the cache.',
  queries: {
    '{{name}}': `histogram_quantile(0.95, max by (project, name, le) (rate(unbound_response_time_seconds_bucket{${selected}}[$__rate_interval])))`,
  },
  unit: 's',
  needs,
});

export const droppedQueries = graph({
  title: 'Dropped queries',
  description: 'Queries that were dropped because the request list was full or a limit was reached.',
  queries: Object.fromEntries(dropCounters.map((family) => [`{{name}} ${dropReason(family)}`, perServer(family)])),
  table: true,
  unit: 'reqps',
  needs,
});

export const pendingRequests = graph({
  title: 'Pending requests',
  description: 'Client queries that wait for other servers. If the list is full, unbound drops queries.',
  queries: {
    '{{name}}': `max by (project, name) (sum without (thread) (unbound_request_list_current_user{${selected}}))`,
  },
  needs,
  count: true,
});
