import type { FactsView } from '../../../engine/insight.ts';
import { frrFacts } from '../../../sources/frr/facts.ts';
import type { InstanceFacts, NicFacts } from '../../../sources/lxd/facts.ts';
import { hasFamily } from '../../inventories/address-things.ts';
import type { PlacedProbe } from '../../probes/probes.ts';
import { inRanges, LOOPBACK_RANGES, PRIVATE_RANGES } from '../../routing/address-ranges.ts';
import { contains, familyOf, parsePrefix } from '../../routing/prefix.ts';
import { listAnnouncingSessions, listLostSessions, listProviderSessions } from '../../routing/sessions.ts';
import { type Thing, thingOf } from '../../things.ts';
import { defaultPlan, providerStep } from './beyond-server.ts';
import { type PathFaults, pathToServer, type Step, type StepKind, stateOfUnits, toPath, withFaults } from './path.ts';
import { pathsToInternet } from './to-internet.ts';

/** Whether the probe leads to nothing in the cluster, so that it leaves through the routers and their providers. */
export const isOutside = ({ instances, publication }: PlacedProbe): boolean => !publication && instances.length === 0;

const isLocal = inRanges([...PRIVATE_RANGES, ...LOOPBACK_RANGES]);

/** The probe goes to a private address outside the cluster, and may cross no router. */
export const isBesideCluster = (probe: PlacedProbe): boolean => isOutside(probe) && isLocal(probe.address ?? '');

export const familyOfProbe = ({ address = '' }: PlacedProbe) => familyOf(address);

/** The longest prefix that the cluster announces for an address. */
function announcedPrefixOf(facts: FactsView, address: string): string | undefined {
  const host = parsePrefix(address);
  const matching = defaultPlan(facts).destinations.filter(
    ({ allowed, prefix }) => allowed.length > 0 && contains(prefix, host),
  );
  return matching.find(({ prefix }) => matching.every((other) => contains(other.prefix, prefix)))?.prefix.text;
}

/**
 * The steps from the providers through the routers to a probe's address. Empty if no monitored router is on that path.
 */
export function stepsToAddress(facts: FactsView, probe: PlacedProbe, faults: PathFaults): readonly Step[] {
  const { address } = probe;
  if (address === undefined || facts.reachability(frrFacts).length === 0) return [];
  const prefix = announcedPrefixOf(facts, address);
  const isRouted = prefix !== undefined || isOutside(probe);
  const steps = [
    providersOfProbe(facts, probe, faults),
    withFaults(routerStep(facts), faults.cutting('routers', address)),
  ].filter((step) => isRouted || step?.fault);
  if (prefix !== undefined) steps.push(sessionStep(facts, prefix));
  steps.push(routeStep(facts, address, prefix, faults));
  const known = steps.filter((step) => step !== undefined);
  return toPath(address, known, faults).steps;
}

/** The provider step, with `things` limited to the lost sessions that can affect the probe. */
function providersOfProbe(facts: FactsView, probe: PlacedProbe, faults: PathFaults): Step | undefined {
  const step = providerStep(facts, faults.cutting('providers', probe.address) ?? findWithdrawal(probe, faults));
  if (!step?.things?.length) return step;
  const sessions = isBesideCluster(probe) ? [] : listProviderSessions(facts, familyOfProbe(probe));
  return { ...step, things: listLostSessions(sessions).map(({ thing }) => thing) };
}

/**
 * Replies from outside return to one of the cluster's prefixes. Which one is unknown, so any withdrawn prefix counts.
 */
function findWithdrawal(probe: PlacedProbe, faults: PathFaults) {
  if (!isOutside(probe)) return undefined;
  return faults.routes
    .filter(({ keys: [prefix = '', part] }) => part === 'advertised' && familyOf(prefix) === familyOfProbe(probe))
    .map(({ keys }) => faults.about('prefix', ...keys))
    .find((fault) => fault?.state === 'broken');
}

function routerStep(facts: FactsView): Step {
  const routers = facts.reachability(frrFacts);
  const names = routers.map(({ target }) => target);
  const isRead = routers.some(({ up }) => up);
  const needs = names.flatMap((name) => [
    thingOf('router', name),
    thingOf('daemon', name),
    thingOf('route', name, 'kernel'),
  ]);
  return {
    kind: 'routers',
    name: names.length === 1 ? names.join() : 'FRR',
    keys: names,
    needs: [...needs, thingOf('vrrp')],
    state: isRead ? 'up' : 'unknown',
    status: isRead ? `${routers.filter(({ up }) => up).length} of ${routers.length} answer` : 'not read',
  };
}

function sessionStep(facts: FactsView, prefix: string): Step | undefined {
  const sessions = listAnnouncingSessions(facts, prefix);
  if (sessions.length === 0) return undefined;
  const working = sessions.filter(({ works }) => works).length;
  return {
    kind: 'sessions',
    name: 'BGP',
    needs: listLostSessions(sessions).map(({ thing }) => thing),
    // A graceful restart keeps the route without a session, so only the route can cut the path.
    state: working < sessions.length ? 'degraded' : 'up',
    status: `${working} of ${sessions.length} up`,
  };
}

const prefixOf = ({ keys, kind }: Thing): string => keys[kind === 'route' ? 1 : 0] ?? '';

/**
 * @param announced undefined if the cluster announces no prefix for the address. A wrong route can still attract the
 * traffic.
 */
function routeStep(facts: FactsView, address: string, announced: string | undefined, faults: PathFaults) {
  const needs = faults.routes.filter((thing) => contains(parsePrefix(prefixOf(thing)), parsePrefix(address)));
  const name = announced ?? needs.map(prefixOf)[0];
  if (name === undefined) return undefined;
  const tables = facts.of(frrFacts).flatMap((router) => (router.up && router.facts.routes) || []);
  const count = tables.filter(({ paths }) => paths.get(name)?.some(({ valid }) => valid)).length;
  const step: Step = {
    kind: 'addressRoute',
    name,
    needs,
    state: count === 0 ? 'unknown' : stateOfUnits(count, tables.length),
    status: tables.length === 0 ? 'not read' : `on ${count} of ${tables.length} routers`,
  };
  const ofPrefixes = needs.filter(({ kind }) => kind === 'prefix').map(({ keys }) => faults.about('prefix', ...keys));
  return withFaults(step, ...ofPrefixes);
}

/** The device of an instance that gets the connections. Undefined if a process on its server accepts them. */
export function nicOfProbe({ address = '', publication }: PlacedProbe, { nics }: InstanceFacts): NicFacts | undefined {
  if (publication?.listener) return nics.find(({ network }) => network === publication.listener?.network.name);
  if (publication?.kind === 'proxy device') return publication.isProxied || nics.length > 1 ? undefined : nics[0];
  const holder = nics.find(({ addresses, externalRoutes }) =>
    [...addresses, ...externalRoutes].some((prefix) => contains(parsePrefix(prefix), parsePrefix(address))),
  );
  // The instance may have lost the probed address.
  return holder ?? nics.find((nic) => !hasFamily(nic, familyOf(address)));
}

/** These steps of an instance are about its subnet, and not about the address of a probe. */
const stepsOfSubnet: readonly StepKind[] = ['route', 'routers', 'providers'];

/**
 * The steps from the routers to one of a probe's instances. They are the instance's path to the routers, in reverse.
 */
export function stepsToInstance(
  facts: FactsView,
  probe: PlacedProbe,
  instance: InstanceFacts,
  faults: PathFaults,
): readonly Step[] {
  const { device } = nicOfProbe(probe, instance) ?? {};
  const path = pathsToInternet(facts, instance, faults).find(({ name }) => name === device);
  if (!path) return pathToServer(facts, instance, faults).steps;
  return path.steps
    .filter(({ kind }) => !stepsOfSubnet.includes(kind))
    .map((step) => (step.kind === 'tunnel' ? { ...step, name: `to ${instance.member}` } : step))
    .toReversed();
}
