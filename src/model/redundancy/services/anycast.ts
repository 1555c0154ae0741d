import type { FactsView } from '../../../engine/insight.ts';
import { frrFacts } from '../../../sources/frr/facts.ts';
import type { InstanceFacts } from '../../../sources/lxd/facts.ts';
import { isRunning } from '../../cluster-view.ts';
import { instanceName, knownInstances } from '../../instances/index-of-instances.ts';
import { isStoppedOnPurpose } from '../../instances/instances.ts';
import { seemsToRun } from '../../members/index-of-members.ts';
import { memberThatMoves } from '../../members/maintenance.ts';
import { nexthopsOfInstance } from '../../routing/plan.ts';
import { parsePrefix } from '../../routing/prefix.ts';
import { listAnnouncingSessions, listLostSessions } from '../../routing/sessions.ts';
import { servesDns } from '../../services/dns.ts';
import { type Thing, thingOf } from '../../things.ts';
import { hostOfInstance } from '../survival/hosts.ts';
import type { Service, ServiceKind, Survey } from './service.ts';

const anycast: ServiceKind = {
  component: 'anycast_origin',
  condition: { kind: 'service', services: 'anycast addresses', units: 'instances', check: 'PrefixUnreachable' },
  isMobile: true,
};

/**
 * External routes that several instances share. An instance works if it runs and its route is announced. A monitored
 * DNS server must also respond correctly. Instances that were stopped on purpose are not expected.
 */
export const listAnycastAddresses = ({ facts, nowMs }: Survey): readonly Service[] =>
  [...instancesByExternalRoute(facts)]
    .filter(([, instances]) => instances.length > 1)
    .map(([route, instances]) => {
      const prefix = parsePrefix(route)?.text ?? route;
      const expected = instances.filter((instance) => !isStoppedOnPurpose(instance)).length;
      return {
        of: anycast,
        name: route,
        subject: { title: `the address ${route}`, thing: thingOf('prefix', route) },
        units: instances.map((instance) => ({
          name: instanceName(instance),
          host: hostOfInstance(instance),
          works:
            seemsToRun(facts, instance) &&
            servesDns(facts, instance, nowMs) !== false &&
            !isWithdrawn(facts, instance, prefix),
          isUnproven: !isRunning(instance),
          needs: [
            ...['authoritative', 'resolver'].map((role) => thingOf('dns', role, instance.project, instance.name)),
            ...[memberThatMoves(facts, instance) ?? []].flat().map((member) => thingOf('server', member)),
            ...listCausesOfWithdrawal(facts, instance, prefix),
          ],
        })),
        expected,
        isUncounted: expected < 2,
      };
    });

/**
 * Whether routers have the route, but not through this instance. If no router has it, the insight `routes` decides
 * whether it is missing.
 */
function isWithdrawn(facts: FactsView, instance: InstanceFacts, prefix: string): boolean {
  const nexthops = nexthopsOfInstance(facts, instance, prefix);
  const paths = facts.of(frrFacts).flatMap(({ facts: { routes }, up }) => (up && routes?.paths.get(prefix)) || []);
  // Paths of a peer that has disconnected are kept for a while (RFC 4724).
  const announced = paths.filter(({ stale, valid }) => valid && !stale).flatMap((path) => path.nexthops);
  const isAnnounced = nexthops.some((nexthop) => nexthop === '' || announced.includes(nexthop));
  return nexthops.length > 0 && announced.length > 0 && !isAnnounced;
}

/** The lost BGP sessions that would announce the route of a running instance. */
function listCausesOfWithdrawal(facts: FactsView, instance: InstanceFacts, prefix: string): readonly Thing[] {
  if (!isRunning(instance) || !isWithdrawn(facts, instance, prefix)) return [];
  return nexthopsOfInstance(facts, instance, prefix)
    .flatMap((nexthop) => listLostSessions(listAnnouncingSessions(facts, prefix, nexthop)))
    .map(({ thing }) => thing);
}

function instancesByExternalRoute(facts: FactsView): ReadonlyMap<string, readonly InstanceFacts[]> {
  const byRoute = new Map<string, InstanceFacts[]>();
  for (const instance of knownInstances(facts) ?? []) {
    for (const { externalRoutes } of instance.nics)
      for (const route of externalRoutes) {
        const instances = byRoute.getOrInsert(route, []);
        if (instances.at(-1) !== instance) instances.push(instance);
      }
  }
  return byRoute;
}
