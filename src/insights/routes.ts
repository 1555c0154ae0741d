import { isIP } from 'node:net';
import * as z from 'zod';
import { defineInsight } from '../engine/insight.ts';
import { type Emit, gauge, info } from '../engine/metric.ts';
import { origins } from '../model/routing/announcements.ts';
import type { Audit } from '../model/routing/audit.ts';
import { type Plan, planRoutes, routesOfInstances } from '../model/routing/plan.ts';
import { parsePrefix } from '../model/routing/prefix.ts';
import { auditRouters, routesOf } from '../model/routing/routes.ts';

const routeLabels = ['router', 'prefix', 'nexthop'] as const;

const expected = gauge('rackwatch_route_expected', {
  help: 'Routes that the cluster must announce.',
  labels: ['prefix', 'nexthop', 'origin'],
});
const received = gauge('rackwatch_route_received', {
  help: '1 if the router has the expected route in its BGP table.',
  labels: routeLabels,
});
const missing = gauge('rackwatch_route_missing', {
  help: '1 if the router has no usable path for the expected route.',
  labels: routeLabels,
});
const unexpected = gauge('rackwatch_route_unexpected', {
  help: '1 if a router has a route to the cluster that the cluster should not announce.',
  labels: routeLabels,
});
const originCount = gauge('rackwatch_route_origins', {
  help: 'Number of different next hops for the expected prefix.',
  labels: ['prefix'],
});

const instanceRoute = info('rackwatch_instance_route_info', {
  help: 'Routes of an instance (`ipvX.routes.external`) by prefix and next hop.',
  labels: ['project', 'name', 'prefix', 'nexthop'],
});

const prefixSchema = z
  .string()
  .refine((text) => text.includes('/') && parsePrefix(text), 'not a prefix such as 192.0.2.0/24');

const configSchema = z.strictObject({
  ignore: z
    .array(prefixSchema)
    .default([])
    .describe('Prefixes that are not checked, including all prefixes inside them.'),
  expect: z
    .array(
      z.strictObject({
        prefix: prefixSchema.describe('Prefix, such as 0.0.0.0/0.'),
        nexthop: z
          .string()
          .refine((text) => isIP(text) > 0, 'not an address')
          .optional()
          .describe('Next hop. If omitted, any next hop is accepted.'),
      }),
    )
    .default([])
    .describe('Additional routes that every router must have.'),
  origins: z
    .array(z.enum(origins))
    .default([...origins])
    .describe('Kinds of routes that LXD announces. Remove forward and load_balancer if lxd-bgp announces them.'),
});

/**
 * Side effect: if a router's table is too large to read in full, this insight asks the FRR source to look up the
 * expected prefixes in its next cycle.
 */
export const routes = defineInsight({
  name: 'routes',
  help: 'Compares the announcements that LXD must make with the BGP tables of the routers.',
  metrics: [expected, received, missing, unexpected, originCount, instanceRoute],
  configSchema,
  derive({ config, emit, facts }) {
    const plan = planRoutes(facts, config);
    for (const destination of plan.destinations)
      for (const expectedRoute of destination.expected) emit(expected, expectedRoute, 1);
    const audits = auditRouters(plan, facts);
    for (const audit of audits) {
      for (const route of routesOf(audit)) {
        emit(received, route.labels, route.received ? 1 : 0);
        emit(missing, route.labels, route.missing ? 1 : 0);
      }
      for (const route of audit.unexpected) emit(unexpected, { router: audit.router, ...route }, 1);
    }
    emitNexthopCounts(plan, audits, emit);
    for (const route of routesOfInstances(facts)) emit(instanceRoute, route, 1);
  },
});

/** Emits the number of next hops of each expected prefix. If the routers differ, the highest number is used. */
function emitNexthopCounts({ destinations }: Plan, audits: readonly Audit[], emit: Emit): void {
  for (const [index, destination] of destinations.entries()) {
    if (destination.expected.length === 0) continue;
    const count = Math.max(-1, ...audits.map((audit) => audit.destinations[index]?.nexthopCount ?? -1));
    if (count >= 0) emit(originCount, { prefix: destination.prefix.text }, count);
  }
}
