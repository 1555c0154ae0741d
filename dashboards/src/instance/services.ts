import { texts } from '../kit/colors.ts';
import { graph, timeline } from '../kit/panels.ts';
import { selected } from './selectors.ts';

const correctTexts = texts(
  { value: 0, text: '✗ wrong or missing', color: 'bad' },
  { value: 1, text: '✓ correct', color: 'good' },
);

// Only for instances that are monitored as DNS server, load balancer or web server.

export const dnsResponses = timeline({
  title: 'DNS responses',
  description: 'Whether the DNS server in the instance responds correctly at its own address.',
  queries: { '{{zone}}{{domain}}': `max by (role, zone, domain) (dns_answer_correct{${selected}})` },
  mappings: correctTexts,
  needs: 'the source dns',
});

export const dnsQueries = graph({
  title: 'DNS queries',
  description: 'Queries per second that the server reports.',
  queries: {
    unbound: `sum(max by (thread) (rate(unbound_queries_total{${selected}}[$__rate_interval])))`,
    NSD: `sum(max by (server) (rate(nsd_queries_total{${selected}}[$__rate_interval])))`,
  },
  unit: 'reqps',
  needs: 'the source unbound or nsd',
});

export const httpRequests = graph({
  title: 'HTTP requests',
  description: 'Requests per second to HAProxy by frontend, and to nginx.',
  queries: {
    '{{proxy}}': `max by (proxy) (rate(haproxy_frontend_http_requests_total{${selected}}[$__rate_interval]))`,
    nginx: `sum(rate(nginx_http_requests_total{${selected}}[$__rate_interval]))`,
  },
  unit: 'reqps',
  needs: 'the source haproxy or nginx',
});
