import { groupBy } from '../engine/list-at.ts';
import { type InstanceFacts, lxdFacts, type NetworkFacts } from '../sources/lxd/facts.ts';
import { ovnFacts, type PortFacts } from '../sources/ovn/facts.ts';
import { instancesByUuid } from './index-of-instances.ts';
import { knownList } from './known-list.ts';
import { oncePerView } from './once-per-view.ts';

interface NetworkNames {
  readonly lxdNetwork: string;
  readonly project: string;
}

/** An OVN port, and the LXD instance that it belongs to. */
interface KnownPort {
  readonly port: PortFacts;
  /** Undefined if LXD has no instance with this UUID. */
  readonly instance: InstanceFacts | undefined;
}

/** Instance ports of all OVN targets. */
export const knownInstancePorts = oncePerView((facts): readonly KnownPort[] => {
  const instances = instancesByUuid(facts);
  const ports = knownList(facts, ovnFacts, 'ports') ?? [];
  return ports.map((port) => ({ port, instance: instances.get(port.instanceUuid) }));
});

/** Ports by network name in OVN. */
export const portsByNetwork = oncePerView(
  (facts): ReadonlyMap<string, readonly KnownPort[]> => groupBy(knownInstancePorts(facts), ({ port }) => port.network),
);

/** Networks of LXD by `PROJECT/NAME`, such as `default/web`. */
export const networksByName = oncePerView(
  (facts): ReadonlyMap<string, NetworkFacts> =>
    new Map(
      (knownList(facts, lxdFacts, 'networks') ?? []).map((network) => [`${network.project}/${network.name}`, network]),
    ),
);

/** Returns a function that maps an instance's project to the project of its networks: the same one or `default`. */
export const networkProjectLookup = oncePerView((facts): ((project: string) => string) => {
  const projects = knownList(facts, lxdFacts, 'projects') ?? [];
  const withoutNetworks = new Set(projects.filter(({ ownNetworks }) => !ownNetworks).map(({ name }) => name));
  return (project) => (withoutNetworks.has(project) ? 'default' : project);
});

/** Maps each OVN network to its name and project in LXD, using the first instance with a port on the network. */
export const networkNames = oncePerView((facts): ReadonlyMap<string, NetworkNames> => {
  const projectOf = networkProjectLookup(facts);
  const names = new Map<string, NetworkNames>();
  for (const [network, ports] of portsByNetwork(facts)) {
    for (const { instance, port } of ports) {
      const lxdNetwork = instance?.nics.find(({ device }) => device === port.device)?.network;
      if (!instance || lxdNetwork === undefined) continue;
      names.set(network, { lxdNetwork, project: projectOf(instance.project) });
      break;
    }
  }
  return names;
});
