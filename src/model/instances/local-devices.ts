import type { FactsView } from '../../engine/insight.ts';
import { type InstanceFacts, isLocalNetworkType, lxdFacts } from '../../sources/lxd/facts.ts';
import { networkOfNic } from '../network/index-of-networks.ts';
import { oncePerView } from '../once-per-view.ts';

const serverOf = oncePerView((facts) => facts.of(lxdFacts).find((target) => target.facts.server)?.facts.server);

/** Whether an evacuation stops the instance by default, because one of its devices can't migrate. */
export const usesLocalDevice = (facts: FactsView, instance: InstanceFacts): boolean =>
  instance.hasLocalDevice ??
  instance.nics.some((nic) => {
    // A device with a `nictype` names an interface of the host, which may have the name of a network.
    const network = nic.nictype === undefined ? networkOfNic(facts, instance, nic) : undefined;
    return network !== undefined && isLocalNetworkType(network.kind, serverOf(facts));
  });
