import type { FactsView } from '../../../engine/insight.ts';
import { defaultRoutes, frrFacts } from '../../../sources/frr/facts.ts';
import type { LinkFacts, NetworkFacts } from '../../../sources/lxd/facts.ts';
import { currentList } from '../../known-list.ts';
import { oncePerView } from '../../once-per-view.ts';
import { exchangedFamilies } from '../../redundancy/services/routing.ts';
import { auditTable, type RouteAudit } from '../../routing/audit.ts';
import { planRoutes } from '../../routing/plan.ts';
import { parsePrefix } from '../../routing/prefix.ts';
import { routesOf, withoutForeignRoutes } from '../../routing/routes.ts';
import { thingOf } from '../../things.ts';
import { linkThing, portThing, sessionThing } from '../../things-of-facts.ts';
import { findCables } from '../cables.ts';
import { currentUplinks, linksAndBonds } from '../links.ts';
import { uplinkOf } from '../uplinks.ts';
import { type PathFault, type PathFaults, type SharedStep, type Step, stateOfUnits, withFaults } from './path.ts';

/** The uplink of an OVN network on the member of its gateway, and the switch behind it. */
export function uplinkSteps(facts: FactsView, network: string, member: string): readonly Step[] {
  const uplink = uplinkOf(facts, network, member);
  if (!uplink) return [{ kind: 'uplink', name: member, keys: [member], state: 'unknown', status: 'not read' }];
  const names = uplink.ports.map(({ name }) => name);
  const link = [...currentUplinks(facts), ...linksAndBonds(facts)].find(
    (candidate) => candidate.member === member && names.includes(candidate.device),
  );
  if (link && uplink.works && link.up !== undefined) return linkSteps(facts, link);
  const [state, status] = uplink.works ? (['up', 'up'] as const) : (['down', 'no link'] as const);
  return [
    {
      kind: 'uplink',
      name: names.join(', ') || 'none',
      keys: [member],
      things: [thingOf('gateway', network)],
      state,
      status,
    },
    ...switchSteps(facts, member, [...names, ...uplink.lowerDevices]),
  ];
}

/** A link of a host, and the switch behind it. */
export function linkSteps(
  facts: FactsView,
  { device, lowerDevices = [], member, ports, up }: LinkFacts,
): readonly Step[] {
  const things = [device, ...lowerDevices].map((name) => linkThing({ member, device: name }));
  const step = { kind: 'uplink', name: device, keys: [member], things } as const;
  const working = ports.filter((port) => port.up !== false).length;
  const status = ports.length > 1 ? `${working} of ${ports.length} links` : 'up';
  const linkStep: Step =
    up === undefined
      ? { ...step, state: 'unknown', status: 'carrier not verified' }
      : { ...step, state: !up ? 'down' : working < ports.length ? 'degraded' : 'up', status: up ? status : 'no link' };
  return [linkStep, ...switchSteps(facts, member, [device, ...lowerDevices, ...ports.map((port) => port.device)])];
}

function switchSteps(facts: FactsView, member: string, devices: readonly string[]): readonly Step[] {
  const all = findCables(facts).filter((cable) => cable.member === member && devices.includes(cable.device));
  // The bundle of a bond is listed beside its ports.
  const cables = all.filter(({ device }) => !all.some(({ bond }) => bond === device));
  const switches = [...new Set(cables.map((cable) => cable.switch))];
  if (cables.length === 0) return [];
  const upCount = cables.filter(({ isUpAtSwitch }) => isUpAtSwitch).length;
  const status =
    upCount === cables.length
      ? cables.map(({ ifName }) => ifName).join(', ')
      : `${upCount} of ${cables.length} ports up`;
  const things = cables.map((cable) => portThing(cable.switch, cable.ifName));
  const state = stateOfUnits(upCount, cables.length);
  return [{ kind: 'switch', name: switches.join(', '), keys: switches, things, state, status }];
}

/** The routes that LXD or Incus announces, without the settings of the insight. */
export const defaultPlan = oncePerView((facts) => planRoutes(facts, { ignore: [], expect: [], origins: ['network'] }));

/** Unlike `auditRouters`, this does not change which prefixes the routers are asked for in later cycles. */
const auditNetworks = oncePerView((facts) => {
  const plan = defaultPlan(facts);
  const audits = facts
    .of(frrFacts)
    .flatMap(({ facts: { peers = [], routes }, target, up }) =>
      up && routes ? auditTable(plan, target, routes, peers) : [],
    );
  return withoutForeignRoutes(plan, audits);
});

/**
 * The return route of a network on the routers, and their providers. Empty without routers.
 * @param network undefined if OVN has the network, but LXD's name for it is unknown
 */
export function routingSteps(facts: FactsView, network: NetworkFacts | undefined, faults: PathFaults): readonly Step[] {
  if (facts.reachability(frrFacts).length === 0) return [];
  const cutting = (step: SharedStep) =>
    sourcesOf(network)
      .map((source) => faults.cutting(step, source))
      .find(Boolean);
  const ofRouters = cutting('routers');
  const steps = [
    ofRouters && withFaults({ kind: 'routers', name: 'FRR', state: 'up', status: '' }, ofRouters),
    network && routeStep(facts, network),
    providerStep(facts, cutting('providers')),
  ];
  return steps.filter((step) => step !== undefined);
}

/** The source addresses with which a network's traffic reaches the routers, or all addresses if they are unknown. */
function sourcesOf(network: NetworkFacts | undefined): readonly string[] {
  const families = network ? [network.ipv4, network.ipv6] : [];
  const sources = families
    .map(({ address, nat, natAddress, nexthop }) => (nat ? (natAddress ?? nexthop) : address))
    .filter((source) => source !== undefined);
  return sources.length > 0 ? sources : Object.values(defaultRoutes);
}

function routeStep(facts: FactsView, network: NetworkFacts): Step | undefined {
  const nexthops = [network.ipv4.nexthop, network.ipv6.nexthop];
  // A parent and its children have the same next hops.
  const ownPrefixes = sourcesOf(network).map((source) => parsePrefix(source)?.text);
  const isOwn = ({ labels }: RouteAudit) => nexthops.includes(labels.nexthop) && ownPrefixes.includes(labels.prefix);
  const routesByRouter = auditNetworks(facts)
    .map((audit) => routesOf(audit).filter(isOwn))
    .filter((routes) => routes.length > 0);
  const complete = routesByRouter.filter((routes) => !routes.some(({ missing }) => missing)).length;
  const all = routesByRouter.flat();
  const prefixes = [...new Set(all.map(({ labels }) => labels.prefix))];
  const lost = prefixes.find((prefix) => all.every(({ labels, missing }) => labels.prefix !== prefix || missing));
  if (lost) return lostRouteStep(lost);
  const [name] = prefixes;
  if (name === undefined) return undefined;
  const foreignRouters = auditNetworks(facts).filter(({ destinations }) =>
    destinations.some((destination) => destination?.prefix === name && destination.routes.length === 0),
  );
  const routerCount = facts.reachability(frrFacts).length - foreignRouters.length;
  const state = complete < routerCount ? 'degraded' : 'up';
  return { kind: 'route', name, state, status: `on ${complete} of ${routerCount} routers` };
}

export const lostRouteStep = (prefix: string): Step => ({
  kind: 'route',
  name: prefix,
  things: [thingOf('prefix', prefix)],
  state: 'down',
  status: 'on no router',
});

/** Undefined for routers that have no providers by design. */
export function providerStep(facts: FactsView, fault: PathFault | undefined): Step | undefined {
  const peers = currentList(facts, frrFacts, 'peers').filter(({ adminDown, role }) => role === 'transit' && !adminDown);
  const isRead = facts.reachability(frrFacts).every(({ up }) => up);
  if (peers.length === 0) {
    if (fault) return { kind: 'providers', name: 'BGP', state: 'down', status: 'no session', fault };
    return isRead ? undefined : { kind: 'providers', name: 'BGP', state: 'unknown', status: 'not read' };
  }
  const working = peers.filter((peer) => exchangedFamilies(peer).length > 0).length;
  const name = [...new Set(peers.map(({ remoteAs }) => `AS${remoteAs}`))].join(', ');
  const status = `${working} of ${peers.length} sessions`;
  // A router that does not answer may still have its providers.
  const things = isRead ? transitSessions(facts) : [];
  return withFaults({ kind: 'providers', name, things, state: stateOfUnits(working, peers.length), status }, fault);
}

const transitSessions = oncePerView((facts) =>
  facts
    .of(frrFacts)
    .flatMap(({ facts: { peers = [] }, target }) =>
      peers.filter(({ role }) => role === 'transit').map((peer) => sessionThing(target, peer)),
    ),
);
