import type { FactsView } from '../../engine/insight.ts';
import type { InstanceFacts } from '../../sources/lxd/facts.ts';
import type { PlacedProbe } from '../probes/probes.ts';
import { contains, parsePrefix } from '../routes/prefix.ts';
import { type PathFaults, pathToServer, type Step } from './path.ts';
import { pathsToInternet } from './to-internet.ts';

/** The way of a probe to one of its instances, which is that of the instance to the internet, reversed. */
export function stepsFromClient(
  facts: FactsView,
  { address = '', publication }: PlacedProbe,
  instance: InstanceFacts,
  faults: PathFaults,
): readonly Step[] {
  const { device } =
    instance.nics.find(({ addresses, externalRoutes, network }) =>
      publication?.listener
        ? network === publication.listener.network.name
        : [...addresses, ...externalRoutes].some((own) => contains(parsePrefix(own), parsePrefix(address))),
    ) ?? {};
  const path = pathsToInternet(facts, instance, faults).find(({ name }) => name === device);
  if (!path) return pathToServer(facts, instance, faults).steps;
  // Its route is the one to the subnet, and not to a published address.
  return path.steps
    .filter(({ kind }) => kind !== 'route')
    .map((step) => (step.kind === 'tunnel' ? { ...step, name: `to ${instance.member}` } : step))
    .toReversed();
}
