import { badAbove0 } from '../kit/colors.ts';
import { stat } from '../kit/panels.ts';
import { job } from '../kit/shared.ts';

const downCount = { thresholds: badAbove0 };

export const dnsServersDown = stat({
  title: 'DNS servers down',
  next: 'dns',
  description: 'Servers that do not answer at their own address.',
  queries: { servers: `sum(max by (project, name, role) (dns_up{${job}, role!="anycast"}) == bool 0)` },
  ...downCount,
  needs: 'the source dns',
});

export const dnsQueries = stat({
  title: 'DNS queries',
  next: 'dns',
  description: 'Queries per second that resolvers and authoritative servers report.',
  queries: {
    resolvers: `sum(max by (project, name, thread) (rate(unbound_queries_total{${job}}[$__rate_interval])))`,
    authoritative: `sum(max by (project, name, server) (rate(nsd_queries_total{${job}}[$__rate_interval])))`,
  },
  unit: 'reqps',
  showNames: true,
  needs: 'the source unbound or nsd',
});

export const loadBalancersDown = stat({
  title: 'Load balancers down',
  next: 'haproxy',
  description: 'Running instances whose HAProxy does not answer.',
  queries: { 'load balancers': `sum(max by (project, name) (haproxy_up{${job}}) == bool 0)` },
  ...downCount,
  needs: 'the source haproxy',
});

export const backendsWithoutServer = stat({
  title: 'Backends without a server',
  next: 'haproxy',
  description: 'Backends without any reachable server. Their users get errors.',
  queries: { backends: `sum(min by (project, proxy) (haproxy_backend_status{${job}, state="DOWN"}))` },
  ...downCount,
  needs: 'the source haproxy',
});
