import { accents, colors } from '../kit/colors.ts';
import { graph } from '../kit/panels.ts';
import { job } from '../kit/shared.ts';

/** Sum of all instances. `labels` distinguish the series of one instance. */
const total = (family: string, labels: string, matchers = job): string =>
  `sum(max by (project, name, ${labels}) (rate(${family}{${matchers}}[$__rate_interval])))`;

export const nsd = graph({
  title: 'NSD',
  description: 'Queries per second to all authoritative servers.',
  next: 'dns',
  queries: { queries: total('nsd_queries_total', 'server') },
  styles: { queries: { color: accents.first } },
  unit: 'reqps',
  needs: 'the source nsd',
});

export const unbound = graph({
  title: 'unbound',
  description: 'Queries per second to all resolvers, and those that were answered from the cache.',
  next: 'dns',
  queries: {
    queries: total('unbound_queries_total', 'thread'),
    'cache hits': total('unbound_cache_hits_total', 'thread'),
  },
  styles: { queries: { color: accents.first }, 'cache hits': { color: accents.second } },
  unit: 'reqps',
  needs: 'the source unbound',
});

export const haproxy = graph({
  title: 'HAProxy',
  description: 'HTTP requests per second to all load balancers, and responses with a 5xx status.',
  next: 'haproxy',
  queries: {
    requests: total('haproxy_frontend_http_requests_total', 'proxy'),
    '5xx': total('haproxy_frontend_http_responses_total', 'proxy', `${job}, code="5xx"`),
  },
  styles: { requests: { color: accents.first }, '5xx': { color: colors.bad } },
  unit: 'reqps',
  needs: 'the source haproxy',
});
