import { badAbove0, upOrDown, warningAbove0 } from './kit/colors.ts';
import { defineDashboard, type Row } from './kit/dashboard.ts';
import { findingsOf } from './kit/findings.ts';
import { graph, stat, timeline } from './kit/panels.ts';
import { orZero } from './kit/query.ts';
import { job, jobsOf, variable } from './kit/shared.ts';
import { table } from './kit/table.ts';

const selected = `${job}, proxy=~"$proxy"`;

/** Sum over all load balancers. */
const perProxy = (expr: string): string => `sum by (project, proxy) (max by (project, name, member, proxy) (${expr}))`;

const rateOf = (family: string): string => perProxy(`rate(${family}{${selected}}[$__rate_interval])`);

const hasBackends = `haproxy_backend_status{${selected}}`;

const health: Row = {
  title: 'Health',
  panels: [
    stat({
      title: 'Backends without a server',
      description: 'Backends without any reachable server. Their users get errors.',
      queries: { backends: `sum(min by (project, proxy) (haproxy_backend_status{${selected}, state="DOWN"}))` },
      width: 6,
      thresholds: badAbove0,
    }),
    stat({
      title: 'Servers down',
      description: 'Servers that a load balancer cannot reach, excluding servers in maintenance.',
      queries: {
        servers: `sum(max by (project, proxy) (haproxy_backend_agg_server_status{${selected}, state="DOWN"}))`,
      },
      width: 6,
      thresholds: warningAbove0,
    }),
    stat({
      title: 'Load balancers down',
      description: 'Running instances whose HAProxy does not answer.',
      queries: { 'load balancers': `sum(max by (project, name) (haproxy_up{${job}}) == bool 0)` },
      width: 6,
      thresholds: badAbove0,
    }),
    stat({
      title: 'Queued requests',
      description: 'Requests that wait for a free server.',
      queries: {
        '': orZero(`sum(max by (project, name, proxy) (haproxy_backend_current_queue{${selected}}))`, hasBackends),
      },
      width: 6,
      thresholds: warningAbove0,
    }),
  ],
};

const traffic: Row = {
  title: 'Traffic',
  panels: [
    graph({
      title: 'Requests',
      description: 'HTTP requests per second at all load balancers.',
      queries: { '{{proxy}}': rateOf('haproxy_frontend_http_requests_total') },
      unit: 'reqps',
      width: 8,
    }),
    graph({
      title: 'Errors',
      description: 'Share of responses with a 5xx status. HAProxy itself returns 503 if no server is available.',
      queries: {
        '{{proxy}}': `${perProxy(`rate(haproxy_frontend_http_responses_total{${selected}, code="5xx"}[$__rate_interval])`)} / ${rateOf('haproxy_frontend_http_requests_total')}`,
      },
      unit: 'percentunit',
      width: 8,
    }),
    graph({
      title: 'Response time',
      description: 'Mean response time of servers for the last 1,024 requests, at the slowest load balancer.',
      queries: { '{{proxy}}': `max by (project, proxy) (haproxy_backend_response_time_average_seconds{${selected}})` },
      unit: 's',
      width: 8,
    }),
    graph({
      title: 'Traffic to clients',
      description: 'Bits per second that the load balancers send to clients.',
      queries: { '{{proxy}}': `8 * ${rateOf('haproxy_frontend_bytes_out_total')}` },
      unit: 'bps',
      width: 8,
    }),
    graph({
      title: 'Sessions',
      description:
        'Current sessions as a share of the session limit, on the load balancer that is closest to its limit.',
      queries: {
        '{{proxy}}': `max by (project, proxy) (haproxy_frontend_current_sessions{${selected}} / (haproxy_frontend_limit_sessions{${selected}} > 0))`,
      },
      unit: 'percentunit',
      width: 8,
    }),
    graph({
      title: 'Failed connections to servers',
      description: 'Connections that servers refused or did not answer. HAProxy then tries another server.',
      queries: { '{{proxy}}': rateOf('haproxy_backend_connection_errors_total') },
      unit: 'cps',
      width: 8,
    }),
  ],
};

const balancers: Row = {
  title: 'Backends and load balancers',
  panels: [
    table({
      title: 'Backends',
      description: 'Number of servers by state, as reported by the load balancer that reaches the fewest servers.',
      queries: [
        `max by (project, proxy) (haproxy_backend_agg_server_status{${selected}, state="DOWN"})`,
        `min by (project, proxy) (haproxy_backend_agg_server_status{${selected}, state="UP"})`,
        `max by (project, proxy) (haproxy_backend_agg_server_status{${selected}, state="MAINT"})`,
      ],
      columns: [
        { field: 'proxy', title: 'Backend' },
        { field: 'project', title: 'Project' },
        { field: 'Value #A', title: 'Down', unit: 'none', width: 90, thresholds: badAbove0 },
        { field: 'Value #B', title: 'Up', unit: 'none', width: 90 },
        { field: 'Value #C', title: 'Maintenance', unit: 'none', width: 110 },
      ],
      sortBy: { title: 'Down', descending: true },
      width: 12,
    }),
    timeline({
      title: 'Load balancers',
      description: 'Whether HAProxy answers in each instance.',
      queries: { '{{name}}': `max by (project, name) (haproxy_up{${job}})` },
      mappings: upOrDown,
      width: 6,
    }),
    graph({
      title: 'Failed reloads',
      description: 'Rejected reloads since the last successful one. HAProxy continues with the old configuration.',
      queries: { '{{name}}': `max by (project, name) (haproxy_failed_reloads{${job}})` },
      count: true,
      width: 6,
    }),
  ],
};

export const haproxy = defineDashboard({
  uid: 'rackwatch-haproxy',
  title: 'HAProxy',
  next: 'instances',
  description: 'Frontends and backends of all load balancers: errors, queues and available servers.',
  variables: [jobsOf('haproxy_up'), variable('proxy', 'Proxy', 'haproxy_backend_status')],
  runbooks: true,
  rows: [health, findingsOf('services', 'services'), traffic, balancers],
});
