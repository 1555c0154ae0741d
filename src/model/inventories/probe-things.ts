import type { FactsView, HasSeen } from '../../engine/insight.ts';
import type { InstanceFacts } from '../../sources/lxd/facts.ts';
import { type ProbeResult, type ProbeTarget, probesFacts } from '../../sources/probes/facts.ts';
import { isRunning } from '../cluster-view.ts';
import { instancesByAddress, knownInstances, lacksDevices } from '../index-of-instances.ts';
import { knowsNetworks } from '../index-of-networks.ts';
import { holderName } from '../listeners.ts';
import { listCandidates } from '../probes/targets.ts';
import { createLister } from './things.ts';

export const ANSWERED_PORT = 'answered_port';
const PROBED_INSTANCE = 'probed_instance';

const nameOf = ({ name, owner }: ProbeTarget): string => `${name} ${owner}`;

/** Remembers which published ports have answered, for as long as their objects exist, and who had a probed address. */
export const probeThings = createLister(probesFacts, ({ results }, facts) => {
  const isComplete = knowsNetworks(facts) && !knownInstances(facts)?.some(lacksDevices);
  return [
    results && {
      kind: ANSWERED_PORT,
      things: results.flatMap((result) => (result.owner && result.hasAnswered ? { name: nameOf(result) } : [])),
      unread: isComplete
        ? listCandidates(facts).flatMap(({ isExcluded, target }) => (target && !isExcluded ? nameOf(target) : []))
        : 'others',
    },
    results && {
      kind: PROBED_INSTANCE,
      things: results.flatMap(({ address = '' }) =>
        holdersOf(facts, address).map((instance) => ({ name: holderName(instance, address), slot: address })),
      ),
      unread: 'others',
    },
  ];
});

/** A derived port that has never answered may be closed on purpose, or only be open to other clients. */
export const mustAnswer = (result: ProbeResult, hasSeen: HasSeen): boolean =>
  !result.owner ||
  result.hasAnswered ||
  hasSeen({ source: probesFacts.source, target: 'derived', kind: ANSWERED_PORT, name: nameOf(result) });

/** The only instance that has an address, or the one that had it before it stopped. Networks can have the same subnet. */
export function holdersOf(facts: FactsView, address: string, hasSeen?: HasSeen): readonly InstanceFacts[] {
  const hadIt = (instance: InstanceFacts) =>
    !isRunning(instance) &&
    hasSeen?.({
      source: probesFacts.source,
      target: 'configured',
      kind: PROBED_INSTANCE,
      name: holderName(instance, address),
    });
  const holders = instancesByAddress(facts).get(address) ?? (hasSeen && knownInstances(facts)?.filter(hadIt));
  return holders?.length === 1 ? holders : [];
}
