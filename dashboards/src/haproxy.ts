import { badAbove0, upOrDown, warningAbove0 } from './kit/colors.ts';
import { defineDashboard } from './kit/dashboard.ts';
import { type FaultScope, faultRow, stateOf } from './kit/findings.ts';
import { line, row, top } from './kit/layout.ts';
import { graph, stat, timeline } from './kit/panels.ts';
import { orZero } from './kit/query.ts';
import { job, variable } from './kit/shared.ts';
import { table } from './kit/table.ts';

const selected = `${job}, proxy=~"$proxy"`;

/** Sum over all load balancers. */
const perProxy = (expr: string): string => `sum by (project, proxy) (max by (project, name, member, proxy) (${expr}))`;

const rateOf = (family: string): string => perProxy(`rate(${family}{${selected}}[$__rate_interval])`);

const hasBackends = `haproxy_backend_status{${selected}}`;

const backendsWithoutServer = stat({
  title: 'Backends down',
  details: 'Backends',
  description: 'Backends without any reachable server. Their users get errors.',
  queries: { backends: `sum(min by (project, proxy) (haproxy_backend_status{${selected}, state="DOWN"}))` },
  thresholds: badAbove0,
});

const serversDown = stat({
  title: 'Servers down',
  details: 'Backends',
  description: 'Servers that a load balancer cannot reach, excluding servers in maintenance.',
  queries: {
    servers: `sum(max by (project, proxy) (haproxy_backend_agg_server_status{${selected}, state="DOWN"}))`,
  },
  thresholds: warningAbove0,
});

const loadBalancersDown = stat({
  title: 'Load balancers down',
  details: 'Load balancers',
  description: 'Running instances whose HAProxy does not answer.',
  queries: { 'load balancers': `sum(max by (project, name) (haproxy_up{${job}}) == bool 0)` },
  thresholds: badAbove0,
});

const queuedRequests = stat({
  title: 'Queued requests',
  description: 'Requests that wait for a free server.',
  queries: {
    '': orZero(`sum(max by (project, name, proxy) (haproxy_backend_current_queue{${selected}}))`, hasBackends),
  },
  thresholds: warningAbove0,
});

const requests = graph({
  title: 'Requests',
  description: 'HTTP requests per second at all load balancers.',
  queries: { '{{proxy}}': rateOf('haproxy_frontend_http_requests_total') },
  unit: 'reqps',
});

const errors = graph({
  title: '5xx rate',
  description: 'Share of responses with a 5xx status. HAProxy itself returns 503 if no server is available.',
  queries: {
    '{{proxy}}': `${perProxy(`rate(haproxy_frontend_http_responses_total{${selected}, code="5xx"}[$__rate_interval])`)} / ${rateOf('haproxy_frontend_http_requests_total')}`,
  },
  unit: 'percentunit',
});

const responseTime = graph({
  title: 'Response time',
  description: 'Mean response time of servers for the last 1,024 requests, at the slowest load balancer.',
  queries: { '{{proxy}}': `max by (project, proxy) (haproxy_backend_response_time_average_seconds{${selected}})` },
  unit: 's',
});

const trafficToClients = graph({
  title: 'Traffic to clients',
  description: 'Bits per second that the load balancers send to clients.',
  queries: { '{{proxy}}': `8 * ${rateOf('haproxy_frontend_bytes_out_total')}` },
  unit: 'bps',
});

const sessions = graph({
  title: 'Sessions',
  description: 'Current sessions as a share of the session limit, on the load balancer that is closest to its limit.',
  queries: {
    '{{proxy}}': `max by (project, proxy) (haproxy_frontend_current_sessions{${selected}} / (haproxy_frontend_limit_sessions{${selected}} > 0))`,
  },
  unit: 'percentunit',
});

const connectionErrors = graph({
  title: 'Connection errors',
  description: 'Connections that servers refused or did not answer. HAProxy then tries another server.',
  queries: { '{{proxy}}': rateOf('haproxy_backend_connection_errors_total') },
  unit: 'cps',
});

const backends = table({
  title: 'Backends',
  description: 'Number of servers by state, as reported by the load balancer that reaches the fewest servers.',
  queries: [
    `max by (project, proxy) (haproxy_backend_agg_server_status{${selected}, state="DOWN"})`,
    `min by (project, proxy) (haproxy_backend_agg_server_status{${selected}, state="UP"})`,
    `max by (project, proxy) (haproxy_backend_agg_server_status{${selected}, state="MAINT"})`,
  ],
  columns: [
    { field: 'proxy', title: 'Backend', width: 180 },
    { field: 'project', title: 'Project' },
    { field: 'Value #A', title: 'Down', unit: 'none', thresholds: badAbove0 },
    { field: 'Value #B', title: 'Up', unit: 'none' },
    { field: 'Value #C', title: 'Maintenance', unit: 'none' },
  ],
  sortBy: { title: 'Down', descending: true },
});

const loadBalancers = timeline({
  title: 'Load balancers',
  description: 'Whether HAProxy answers in each instance.',
  queries: { '{{name}}': `max by (project, name) (haproxy_up{${job}})` },
  mappings: upOrDown,
});

const failedReloads = graph({
  title: 'Failed reloads',
  description: 'Rejected reloads since the last successful one. HAProxy continues with the old configuration.',
  queries: { '{{name}}': `max by (project, name) (haproxy_failed_reloads{${job}})` },
  count: true,
});

const certificates = table({
  title: 'Certificates',
  description: 'Time until each loaded certificate expires, on the load balancer that has the oldest one.',
  queries: [`min by (project, subject, file) (haproxy_certificate_expiry_timestamp_seconds{${job}}) - time()`],
  columns: [
    { field: 'subject', title: 'Name', width: 260 },
    { field: 'project', title: 'Project' },
    { field: 'file', title: 'File', width: 400 },
    { field: 'Value', title: 'Expires in', unit: 's', decimals: 0 },
  ],
  sortBy: { title: 'Expires in' },
});

const faults: FaultScope = {
  subjects: 'services',
  part: 'services',
  checks: { pattern: 'Haproxy.+|ServedCertificate.+', isRead: `haproxy_up{${job}}` },
};

export const haproxy = defineDashboard({
  name: 'haproxy',
  description: 'Frontends and backends of all load balancers: errors, queues and available servers.',
  variables: [variable('proxy', 'Proxy', 'haproxy_backend_status')],
  rows: [
    top(
      line(3, [stateOf(faults), 4], backendsWithoutServer, serversDown, loadBalancersDown, queuedRequests),
      line(7, requests, errors, responseTime),
      line(7, trafficToClients, sessions, connectionErrors),
    ),
    row('Backends and load balancers', line(7, backends, loadBalancers), line(6, certificates)),
    faultRow(faults, line(6, failedReloads)),
  ],
});
