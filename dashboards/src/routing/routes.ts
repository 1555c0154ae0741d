import { steps } from '../kit/colors.ts';
import type { Row } from '../kit/dashboard.ts';
import { bars, graph } from '../kit/panels.ts';
import { orNoRow } from '../kit/query.ts';
import { job, routerColumn, toleranceSteps } from '../kit/shared.ts';
import { table } from '../kit/table.ts';
import { selected } from './selectors.ts';

const routeColumns = [routerColumn, { field: 'prefix', title: 'Prefix' }, { field: 'nexthop', title: 'Next hop' }];

const listRoutes = (fault: string): string =>
  orNoRow(
    `max by (router, prefix, nexthop) (rackwatch_route_${fault}{${selected}}) == 1`,
    `rackwatch_route_${fault}{${selected}}`,
    'prefix',
  );

export const expectedRoutes: Row = {
  title: 'Expected routes',
  panels: [
    table({
      title: 'Missing routes',
      description:
        'Prefixes that LXD or OVN should announce, but that a router lacks. They may be unreachable from outside.',
      queries: [listRoutes('missing')],
      columns: routeColumns,
      width: 8,
      height: 7,
    }),
    table({
      title: 'Unexpected routes',
      description: 'Prefixes that do not belong to any network, instance, forward or load balancer.',
      queries: [listRoutes('unexpected')],
      columns: routeColumns,
      width: 8,
      height: 7,
    }),
    table({
      title: 'Routers by prefix',
      description:
        'Number of routers that have each expected prefix. A prefix that no router has is unreachable from outside.',
      queries: [`sum by (prefix) (max by (router, prefix) (rackwatch_route_received{${selected}}))`],
      columns: [
        { field: 'prefix', title: 'Prefix' },
        { field: 'Value', title: 'Routers', thresholds: steps([0, 'bad'], [1, 'good']) },
      ],
      sortBy: { title: 'Routers' },
      width: 8,
      height: 7,
    }),
    bars({
      title: 'Expected routes by origin',
      description: 'Number of expected routes of networks, instances, forwards and load balancers.',
      queries: {
        '{{origin}}': `count by (origin) (max by (prefix, nexthop, origin) (rackwatch_route_expected{${job}}))`,
      },
      width: 8,
      height: 7,
    }),
  ],
};

export const routes: Row = {
  title: 'Routes',
  panels: [
    bars({
      title: 'Redundancy of anycast prefixes',
      description:
        'Number of origins that may still fail for each anycast prefix. At 0, the next failure causes an outage.',
      queries: {
        '{{name}}': `min by (name) (rackwatch_redundancy_faults_tolerated{${job}, component="anycast_origin"})`,
      },
      thresholds: toleranceSteps,
      needs: 'anycast prefixes in the configuration',
      width: 8,
    }),
    graph({
      title: 'Routes by kind',
      description: 'Number of routes of each router by protocol.',
      queries: {
        '{{router}} {{afi}} {{route_type}}': `max by (router, afi, route_type) (frr_route_rib_count{${selected}})`,
      },
      table: true,
      width: 8,
    }),
    graph({
      title: 'Unused routes',
      description: 'Routes that FRR has selected but the kernel does not use, so traffic takes another path.',
      queries: {
        '{{router}} {{afi}}': `max by (router, afi) (frr_route_total{${selected}}) - min by (router, afi) (frr_route_total_fib{${selected}})`,
      },
      count: true,
      width: 8,
    }),
  ],
};
