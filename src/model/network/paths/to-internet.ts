import type { FactsView } from '../../../engine/insight.ts';
import type { InstanceFacts, NetworkFacts, NicFacts } from '../../../sources/lxd/facts.ts';
import { type GatewayFacts, ovnFacts, type PortFacts } from '../../../sources/ovn/facts.ts';
import { isRunning } from '../../cluster-view.ts';
import { currentList } from '../../known-list.ts';
import { oncePerView } from '../../once-per-view.ts';
import { parsePrefix } from '../../routing/prefix.ts';
import { type Thing, thingOf } from '../../things.ts';
import { gatewaysByNetwork, networkOfNic } from '../index-of-networks.ts';
import { currentLinks, currentUplinks } from '../links.ts';
import { movingGateways } from '../moving-gateways.ts';
import { linkSteps, lostRouteStep, routingSteps, uplinkSteps } from './beyond-server.ts';
import { type Path, type PathFaults, type Step, serverStep, sharedSteps, toPath, withFaults } from './path.ts';

/** The path from each network device of an instance to the internet, as far as the sources know it. */
export const pathsToInternet = (facts: FactsView, instance: InstanceFacts, faults: PathFaults): readonly Path[] =>
  instance.nics.map((nic) => {
    const network = networkOfNic(facts, instance, nic);
    const port = portsByInstance(facts)
      .get(instance.uuid ?? '')
      ?.find(({ device }) => device === nic.device);
    const portFault = faults.about('nic', instance.project, instance.name, nic.device);
    const isOvn = network?.kind === 'ovn';
    const hostFault = isOvn && isRunning(instance) ? faults.cutting('ports', instance.member) : undefined;
    const steps = [
      serverStep(facts, instance.member),
      withFaults(portStep(instance, nic, port, isOvn), portFault, hostFault),
      ...(network ? stepsOfNetwork(facts, network, faults, instance.member) : unmanagedSteps(facts, instance, nic)),
      ...lostRoutesOf(nic, faults).map(lostRouteStep),
    ];
    return toPath(nic.device, steps, faults);
  });

const lostRoutesOf = ({ externalRoutes }: NicFacts, faults: PathFaults): readonly string[] =>
  externalRoutes
    .map((route) => parsePrefix(route)?.text ?? route)
    .filter((prefix) => faults.about('prefix', prefix)?.state === 'broken');

const portsByInstance = oncePerView((facts) =>
  Map.groupBy(currentList(facts, ovnFacts, 'ports'), ({ instanceUuid }) => instanceUuid),
);

const ovnThingsOf = (member: string): readonly Thing[] => [thingOf('vswitch', member), thingOf('controller', member)];

function portStep(instance: InstanceFacts, nic: NicFacts, port: PortFacts | undefined, isOvn: boolean): Step {
  const step = { kind: 'port', name: nic.device, needs: isOvn ? ovnThingsOf(instance.member) : [] } as const;
  if (instance.configUnknown || instance.state === 'error') return { ...step, state: 'unknown', status: 'not read' };
  if (!isRunning(instance)) return { ...step, state: 'idle', status: instance.state };
  if (nic.isDisconnected) return { ...step, state: 'idle', status: 'disconnected' };
  if (port?.state === 'down' || port?.state === 'disabled') return { ...step, state: 'down', status: port.state };
  const [address] = nic.addresses;
  if (port?.state === 'up') return { ...step, state: 'up', status: address ?? 'up' };
  return { ...step, state: address !== undefined && !isOvn ? 'up' : 'unknown', status: address ?? 'no address' };
}

/** A device on a bridge of the host. With several such bridges, it is unknown which one it uses. */
function unmanagedSteps(
  facts: FactsView,
  { member, parentBridges = [] }: InstanceFacts,
  nic: NicFacts,
): readonly Step[] {
  const parent = nic.network ?? (parentBridges.length === 1 ? parentBridges[0] : undefined);
  const link = currentLinks(facts).find((candidate) => candidate.member === member && candidate.device === parent);
  return link
    ? linkSteps(facts, link)
    : [{ kind: 'uplink', name: parent ?? 'host', state: 'unknown', status: 'not read' }];
}

/** @param member the member on which the traffic enters the network. Empty unless the path is for a single instance. */
export const stepsOfNetwork = (
  facts: FactsView,
  network: NetworkFacts,
  faults: PathFaults,
  member = '',
): readonly Step[] =>
  sharedSteps(faults, `network ${network.project}/${network.name} ${member}`, () =>
    networkSteps(facts, network, faults, member),
  );

function networkSteps(facts: FactsView, network: NetworkFacts, faults: PathFaults, member: string): readonly Step[] {
  const { kind, name, project, up } = network;
  const networkStep: Step = {
    kind: 'network',
    name: `${project}/${name}`,
    keys: [project, name],
    needs: [thingOf('network', project, name)],
    state: up === false ? 'down' : 'up',
    status: up === false ? 'unavailable' : kind,
  };
  const first = withFaults(
    networkStep,
    faults.about('network', project, name),
    faults.about('network', project, name, member),
  );
  if (kind === 'ovn') return [first, ...ovnSteps(facts, network, faults, member)];
  const parent = currentUplinks(facts).find((link) => link.member === member && link.network === name);
  if (parent) return [first, ...linkSteps(facts, parent)];
  const status = kind === 'bridge' ? 'its routes are not read' : 'not read';
  return [first, { kind: 'uplink', name: member || 'host', state: 'unknown', status }];
}

function ovnSteps(facts: FactsView, network: NetworkFacts, faults: PathFaults, member: string): readonly Step[] {
  const gateway = gatewaysByNetwork(facts).get(`${network.project}/${network.name}`);
  if (gateway) return stepsOfGateway(facts, gateway, faults, network, member);
  if (network.isIsolated) return [{ kind: 'gateway', name: 'OVN', state: 'idle', status: 'isolated' }];
  const unread: Step = { kind: 'gateway', name: 'OVN', state: 'unknown', status: 'not read' };
  return [unread, ...routingSteps(facts, network, faults)];
}

/** @param network undefined if OVN has the network, but LXD's name for it is unknown */
export function stepsOfGateway(
  facts: FactsView,
  gateway: GatewayFacts,
  faults: PathFaults,
  network?: NetworkFacts,
  member = '',
): readonly Step[] {
  const fault = faults.about('gateway', gateway.network) ?? faults.cutting('gateway', gateway.network);
  const host = gateway.active?.member;
  const key = network ? `${network.project}/${network.name}` : gateway.network;
  const routing = sharedSteps(faults, `routing ${key}`, () => routingSteps(facts, network, faults));
  if (host === undefined) {
    const unbound: Step = { kind: 'gateway', name: 'none', state: 'down', status: 'on no server' };
    return [withFaults(unbound, fault), ...routing];
  }
  if (!fault && movingGateways(facts).has(gateway))
    return [{ kind: 'gateway', name: host, keys: [host], state: 'unknown', status: 'may be moving' }, ...routing];
  const server = serverStep(facts, host);
  const needs = [thingOf('gateway', gateway.network), ...ovnThingsOf(host), ...(server.needs ?? [])];
  const active: Step = { ...server, kind: 'gateway', needs, ...(server.state === 'up' && { status: 'active' }) };
  const outside = uplinkSteps(facts, gateway.network, host);
  // A finding about the gateway can also be caused by a later step. If one is down, only that step shows the outage.
  const isCutOutside = [...outside, ...routing].some(({ state }) => state === 'down');
  return [
    ...(member === '' || member === host ? [] : [tunnelStep(facts, member, host)]),
    isCutOutside ? active : withFaults(active, fault),
    ...outside,
    ...routing,
  ];
}

function tunnelStep(facts: FactsView, from: string, to: string): Step {
  const states = currentList(facts, ovnFacts, 'tunnels')
    .filter(({ member, peer }) => (member === from && peer === to) || (member === to && peer === from))
    .map(({ up }) => up);
  const things = [thingOf('tunnel', from, to), thingOf('tunnel', to, from)];
  const step = { kind: 'tunnel', name: `to ${to}`, things } as const;
  if (states.includes(false)) return { ...step, state: 'down', status: 'down' };
  return states.includes(true)
    ? { ...step, state: 'up', status: 'up' }
    : { ...step, state: 'unknown', status: 'not read' };
}
