import { steps } from '../kit/colors.ts';
import { bars, graph } from '../kit/panels.ts';
import { orNoRow } from '../kit/query.ts';
import { job, routerColumn, toleranceSteps } from '../kit/shared.ts';
import { table } from '../kit/table.ts';
import { selected } from './selectors.ts';

const routeColumns = [
  routerColumn,
  { field: 'prefix', title: 'Prefix', width: 240 },
  { field: 'nexthop', title: 'Next hop', width: 240 },
];

const listRoutes = (fault: string): string =>
  orNoRow(
    `max by (router, prefix, nexthop) (rackwatch_route_${fault}{${selected}}) == 1`,
    `rackwatch_route_missing{${selected}}`,
    'prefix',
  );

export const missingRoutes = table({
  title: 'Missing routes',
  description:
    'Prefixes that LXD or OVN should announce, but that a router lacks. They may be unreachable from outside.',
  queries: [listRoutes('missing')],
  columns: routeColumns,
});

export const unexpectedRoutes = table({
  title: 'Unexpected routes',
  description: 'Prefixes that do not belong to any network, instance, forward or load balancer.',
  queries: [listRoutes('unexpected')],
  columns: routeColumns,
});

export const routersByPrefix = table({
  title: 'Routers by prefix',
  description:
    'Number of routers that have each expected prefix. A prefix that no router has is unreachable from outside.',
  queries: [`sum by (prefix) (max by (router, prefix) (rackwatch_route_received{${selected}}))`],
  columns: [
    { field: 'prefix', title: 'Prefix', width: 240 },
    { field: 'Value', title: 'Routers', thresholds: steps([0, 'bad'], [1, 'good']) },
  ],
  sortBy: { title: 'Routers' },
});

export const spareAnycastOrigins = bars({
  title: 'Spare anycast origins',
  description:
    'Number of origins that may still fail for each anycast prefix. At 0, the next failure causes an outage.',
  queries: {
    '{{name}}': `min by (name) (rackwatch_redundancy_faults_tolerated{${job}, component="anycast_origin"})`,
  },
  thresholds: toleranceSteps,
  needs: 'anycast prefixes',
});

export const routesByProtocol = graph({
  title: 'Routes by protocol',
  description: 'Number of routes of each router by protocol.',
  queries: {
    '{{router}} {{afi}} {{route_type}}': `max by (router, afi, route_type) (frr_route_rib_count{${selected}})`,
  },
  table: true,
  count: true,
});

export const routesNotInFib = graph({
  title: 'Routes not in the FIB',
  description: 'Routes that FRR has selected but the kernel does not use, so traffic takes another path.',
  queries: {
    '{{router}} {{afi}}': `max by (router, afi) (frr_route_total{${selected}}) - min by (router, afi) (frr_route_total_fib{${selected}})`,
  },
  count: true,
});
