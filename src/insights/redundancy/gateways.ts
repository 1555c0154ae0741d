import type { FactsView } from '../../engine/insight.ts';
import { type ChassisFacts, ovnFacts } from '../../sources/ovn/facts.ts';
import { isDead } from '../index-of-members.ts';
import { knownList } from '../known-list.ts';
import { uplinkOf } from '../uplinks.ts';

interface GatewayRedundancy {
  readonly network: string;
  /** Members with a working chassis that may host the gateway. */
  readonly available: readonly string[];
  readonly expected: number;
}

/** Maximum delay with which a chassis may confirm a configuration. */
const MAX_DELAY_SECONDS = 15;

/**
 * Units are the chassis that may host the gateway of a network, according to OVN's configuration. One is sufficient. A
 * chassis works if it is registered, its member answers and has a working uplink, and it confirms configurations in
 * time. Failed chassis stay registered but stop confirming.
 */
export function gatewayRedundancies(facts: FactsView, nowMs: number): readonly GatewayRedundancy[] {
  const behind = new Set(facts.of(ovnFacts).flatMap((target) => chassisBehind(target.facts.chassis ?? [], nowMs)));
  return (knownList(facts, ovnFacts, 'gateways') ?? []).map(({ active, candidates, network }) => {
    // Without a group of candidates, the gateway cannot move.
    const places = candidates.length === 0 && active ? [active] : candidates;
    const available = places.flatMap(({ chassis, member }) =>
      member !== undefined &&
      !behind.has(chassis) &&
      !isDead(facts, member) &&
      uplinkOf(facts, network, member)?.works !== false
        ? [member]
        : [],
    );
    return { network, available, expected: Math.max(1, places.length) };
  });
}

/**
 * Chassis that have not confirmed the newest configuration, although another one confirmed it some time ago.
 * @param newestConfigAtSeconds time of the newest configuration, used as the start if no chassis has confirmed it
 */
export function chassisBehind(
  all: readonly ChassisFacts[],
  nowMs: number,
  newestConfigAtSeconds = Number.POSITIVE_INFINITY,
): readonly string[] {
  const confirmations = all.flatMap(({ configLag, confirmedAtSeconds = Number.POSITIVE_INFINITY }) =>
    configLag === 0 ? [confirmedAtSeconds] : [],
  );
  const startSeconds = confirmations.length > 0 ? Math.min(...confirmations) : newestConfigAtSeconds;
  if (nowMs / 1000 - startSeconds < MAX_DELAY_SECONDS) return [];
  return all.filter(({ configLag }) => configLag).map(({ chassis }) => chassis);
}
