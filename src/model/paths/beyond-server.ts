import type { FactsView } from '../../engine/insight.ts';
import { frrFacts } from '../../sources/frr/facts.ts';
import type { LinkFacts, NetworkFacts } from '../../sources/lxd/facts.ts';
import { findCables } from '../cables.ts';
import { currentList } from '../known-list.ts';
import { currentUplinks, linksAndBonds } from '../links.ts';
import { oncePerView } from '../once-per-view.ts';
import { auditTable } from '../routes/audit.ts';
import { planRoutes } from '../routes/plan.ts';
import { routesOf } from '../routes.ts';
import { exchangedFamilies } from '../services/routing.ts';
import { uplinkOf } from '../uplinks.ts';
import { type PathFaults, type Step, stateOfUnits, withFaults } from './path.ts';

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
    { kind: 'uplink', name: names.join(', ') || 'none', keys: [member], state, status },
    ...switchSteps(facts, member, [...names, ...uplink.lowerDevices]),
  ];
}

/** A link of a host, and the switch behind it. */
export function linkSteps(
  facts: FactsView,
  { device, lowerDevices = [], member, ports, up }: LinkFacts,
): readonly Step[] {
  const step = { kind: 'uplink', name: device, keys: [member] } as const;
  const working = ports.filter((port) => port.up !== false).length;
  const status = ports.length > 1 ? `${working} of ${ports.length} links` : 'up';
  const own: Step =
    up === undefined
      ? { ...step, state: 'unknown', status: 'carrier not verified' }
      : { ...step, state: !up ? 'down' : working < ports.length ? 'degraded' : 'up', status: up ? status : 'no link' };
  return [own, ...switchSteps(facts, member, [device, ...lowerDevices, ...ports.map((port) => port.device)])];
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
  return [
    { kind: 'switch', name: switches.join(', '), keys: switches, state: stateOfUnits(upCount, cables.length), status },
  ];
}

/** Unlike `auditRouters`, this does not change which prefixes the next cycles read. */
const auditNetworks = oncePerView((facts) => {
  const plan = planRoutes(facts, { ignore: [], expect: [], origins: ['network'] });
  return facts
    .of(frrFacts)
    .flatMap(({ facts: { peers = [], routes }, target, up }) =>
      up && routes ? auditTable(plan, target, routes, peers) : [],
    );
});

/** The return route of a network on the routers, and their providers. Empty without routers. */
export function routingSteps(facts: FactsView, network: NetworkFacts, faults: PathFaults): readonly Step[] {
  const routerCount = facts.reachability(frrFacts).length;
  if (routerCount === 0) return [];
  const nexthops = [network.ipv4.nexthop, network.ipv6.nexthop];
  const routesByRouter = auditNetworks(facts)
    .map((audit) => routesOf(audit).filter(({ labels }) => nexthops.includes(labels.nexthop)))
    .filter((routes) => routes.length > 0);
  const complete = routesByRouter.filter((routes) => !routes.some(({ missing }) => missing)).length;
  const all = routesByRouter.flat();
  const prefixes = [...new Set(all.map(({ labels }) => labels.prefix))];
  const lost = prefixes.find((prefix) => all.every(({ labels, missing }) => labels.prefix !== prefix || missing));
  const route: Step = {
    kind: 'route',
    name: lost ?? prefixes[0] ?? '',
    state: lost ? 'down' : complete < routerCount ? 'degraded' : 'up',
    status: lost ? 'on no router' : `on ${complete} of ${routerCount} routers`,
  };
  const sources = [network.ipv4, network.ipv6].map(({ address, nat, natAddress, nexthop }) =>
    nat ? (natAddress ?? nexthop) : address,
  );
  const outage = faults.outage('routers');
  return [
    ...(outage ? [withFaults({ kind: 'routers', name: 'FRR', state: 'up', status: '' }, outage)] : []),
    ...(prefixes.length > 0 ? [route] : []),
    ...providerSteps(facts).map((step) =>
      withFaults(step, ...sources.map((source) => faults.outage('providers', source))),
    ),
  ];
}

function providerSteps(facts: FactsView): readonly Step[] {
  const peers = currentList(facts, frrFacts, 'peers').filter(({ adminDown, role }) => role === 'transit' && !adminDown);
  if (peers.length === 0) {
    const isRead = facts.reachability(frrFacts).every(({ up }) => up);
    return isRead ? [] : [{ kind: 'providers', name: 'BGP', state: 'unknown', status: 'not read' }];
  }
  const working = peers.filter((peer) => exchangedFamilies(peer).length > 0).length;
  const name = [...new Set(peers.map(({ remoteAs }) => `AS${remoteAs}`))].join(', ');
  return [
    {
      kind: 'providers',
      name,
      state: stateOfUnits(working, peers.length),
      status: `${working} of ${peers.length} sessions`,
    },
  ];
}
