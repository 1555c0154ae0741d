import type { FactsView, HasSeen } from '../../engine/insight.ts';
import type { InstanceFacts } from '../../sources/lxd/facts.ts';
import { ANSWERED_PORT, answeredPortName, type ProbeResult, probesFacts } from '../../sources/probes/facts.ts';
import { isRunning } from '../cluster-view.ts';
import { isUnproven, portKey } from '../instances/established/established.ts';
import { instancesByAddress, knownInstances } from '../instances/index-of-instances.ts';
import { holderName } from '../network/listeners.ts';
import { knowsPublications } from '../probes/published.ts';
import { listCandidates } from '../probes/targets.ts';
import { familyOf } from '../routing/prefix.ts';
import { hasFamily } from './address-things.ts';
import { createLister } from './things.ts';

const PROBED_INSTANCE = 'probed_instance';

/**
 * Remembers which published ports have answered, for as long as they are published, and which instance had each probed
 * address.
 */
export const probeThings = createLister(probesFacts, ({ results }, facts) => {
  const isComplete = knowsPublications(facts);
  return [
    results && {
      kind: ANSWERED_PORT,
      things: results.flatMap((result) =>
        result.owner && result.hasAnswered ? { name: answeredPortName(result) } : [],
      ),
      unread: isComplete
        ? listCandidates(facts).flatMap(({ isExcluded, target }) =>
            target && !isExcluded ? answeredPortName(target) : [],
          )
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
export const hasEverAnswered = (result: ProbeResult, hasSeen: HasSeen): boolean =>
  result.hasAnswered ||
  hasSeen({ source: probesFacts.source, target: 'derived', kind: ANSWERED_PORT, name: answeredPortName(result) });

/** Whether the probe is configured, or its port has answered for long enough to be established. */
export const mustAnswer = (result: ProbeResult, hasSeen: HasSeen): boolean =>
  !result.owner || (hasEverAnswered(result, hasSeen) && !isUnproven(hasSeen, portKey(answeredPortName(result))));

/**
 * The instance that has an address, or that had it before stopping or losing it. Empty if several instances match,
 * because networks can have the same subnet.
 */
export function holdersOf(facts: FactsView, address: string, hasSeen?: HasSeen): readonly InstanceFacts[] {
  const hadAddress = (instance: InstanceFacts) =>
    (!isRunning(instance) || instance.nics.some((nic) => !hasFamily(nic, familyOf(address)))) &&
    hasSeen?.({
      source: probesFacts.source,
      target: 'configured',
      kind: PROBED_INSTANCE,
      name: holderName(instance, address),
    });
  const holders = instancesByAddress(facts).get(address) ?? (hasSeen && knownInstances(facts)?.filter(hadAddress));
  return holders?.length === 1 ? holders : [];
}
