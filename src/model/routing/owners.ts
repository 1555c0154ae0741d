import type { FactsView } from '../../engine/insight.ts';
import type { FrrFacts, RouteOrigin } from '../../sources/frr/facts.ts';
import { isRunning, viewCluster } from '../cluster-view.ts';
import { knownInstances, lacksDevices } from '../instances/index-of-instances.ts';
import { memberThatMoves, reportedPhase } from '../members/maintenance.ts';
import { knowsNetworks, networksByName } from '../network/index-of-networks.ts';
import { oncePerView } from '../once-per-view.ts';
import { origins } from './announcements.ts';
import type { Destination } from './plan.ts';
import { instancesByPrefix, planRoutes } from './plan.ts';
import { contains, parsePrefix } from './prefix.ts';
/** `lxd`: the prefix comes and goes with a network, forward or instance. */
export type PrefixOwner = 'lxd' | 'router';

const planOf = oncePerView((facts) => planRoutes(facts, { expect: [], ignore: [], origins }));

/** LXD's routes that are equal to the prefix or aggregated by it. */
function destinationsIn(facts: FactsView, text: string): readonly Destination[] {
  const outer = parsePrefix(text);
  return planOf(facts).destinations.filter(({ prefix }) => contains(outer, prefix));
}

/** Undefined if the owner is currently unknown. For example, LXD may have dropped a route that a router still has. */
export function ownerOfPrefix(
  facts: FactsView,
  { routes }: Partial<FrrFacts>,
  text: string,
  origin: RouteOrigin,
): PrefixOwner | undefined {
  const prefix = parsePrefix(text);
  if (origin === 'local') {
    if (destinationsIn(facts, text).some(({ allowed }) => allowed.length > 0)) return 'lxd';
    const mayBeAggregate = [...(routes?.paths ?? [])].some(
      ([other, paths]) => other !== text && paths.length > 0 && contains(prefix, parsePrefix(other)),
    );
    return knowsNetworks(facts) && !mayBeAggregate ? 'router' : undefined;
  }
  if (planOf(facts).isKnown(text)) return 'lxd';
  if (!prefix || origin === 'foreign') return undefined;
  const isOfInstance = [...networksByName(facts).values()].some(
    ({ [prefix.family]: { address = '', announcesInstances } }) =>
      announcesInstances && contains(parsePrefix(address), prefix),
  );
  return isOfInstance || planOf(facts).isReserved(prefix) ? 'lxd' : undefined;
}

/** Only meaningful for a prefix whose owner is LXD. */
export const isPrefixDeleted = (facts: FactsView, prefix: string): boolean =>
  knowsNetworks(facts) && !knownInstances(facts)?.some(lacksDevices) && destinationsIn(facts, prefix).length === 0;

/** Whether a prefix may be gone, because its instances do not run, or because a server is evacuated. */
export function isPrefixIdle(facts: FactsView, prefix: string, owner: string | undefined, isInTable: boolean): boolean {
  const view = viewCluster(facts);
  const mayBeEvacuated = !isInTable && (view.members ?? []).some((member) => reportedPhase(member, view));
  if (owner !== 'lxd') return owner === undefined && mayBeEvacuated;
  // While LXD's networks are unknown, nothing shows that the prefix may be gone.
  if (!knowsNetworks(facts) && destinationsIn(facts, prefix).length === 0) return false;
  return destinationsIn(facts, prefix).every(({ allowed, expected, prefix: { text } }) => {
    const instances = instancesByPrefix(facts).get(text);
    if (!isInTable && instances?.every((instance) => memberThatMoves(facts, instance))) return true;
    return expected.length === 0 && (allowed.length === 0 || mayBeEvacuated || instances?.some(isRunning) === false);
  });
}
