import type { FactsView } from '../../engine/insight.ts';
import { type ChassisFacts, ovnFacts } from '../../sources/ovn/facts.ts';
import { isMemberDown } from '../index-of-members.ts';
import { knownList } from '../known-list.ts';
import { uplinkOf } from '../uplinks.ts';

interface GatewayRedundancy {
  readonly network: string;
  /** Members with a working chassis that may host the gateway. */
  readonly available: readonly string[];
  readonly expected: number;
}

/** Time that a chassis has to confirm a new OVN configuration (`nb_cfg`). */
const MAX_CONFIRMATION_DELAY_SECONDS = 15;

/**
 * Lists the chassis that OVN allows to host the gateway of each network. One is sufficient. A chassis counts as working
 * if it is registered, confirms new configurations and ports in time, and its member responds and has a working uplink. A failed
 * chassis stays registered but stops confirming.
 */
export function gatewayRedundancies(facts: FactsView, nowMs: number): readonly GatewayRedundancy[] {
  const lagging = new Set(facts.of(ovnFacts).flatMap((target) => chassisBehind(target.facts.chassis ?? [], nowMs)));
  const stalled = new Set(knownList(facts, ovnFacts, 'stalledControllers')?.map(({ member }) => member));
  return (knownList(facts, ovnFacts, 'gateways') ?? []).map(({ active, candidates, network }) => {
    // Without a group of candidates, the gateway cannot move.
    const hosts = candidates.length === 0 && active ? [active] : candidates;
    const available = hosts.flatMap(({ chassis, member }) =>
      member !== undefined &&
      !lagging.has(chassis) &&
      !stalled.has(member) &&
      !isMemberDown(facts, member) &&
      uplinkOf(facts, network, member)?.works !== false
        ? [member]
        : [],
    );
    return { network, available, expected: Math.max(1, hosts.length) };
  });
}

/**
 * Chassis that have not confirmed the newest configuration, although another one confirmed it some time ago.
 * @param newestConfigAtSeconds time of the newest configuration; the delay counts from it if no chassis confirmed it
 */
export function chassisBehind(
  allChassis: readonly ChassisFacts[],
  nowMs: number,
  newestConfigAtSeconds = Number.POSITIVE_INFINITY,
): readonly string[] {
  const confirmationTimes = allChassis.flatMap(({ configLag, confirmedAtSeconds = Number.POSITIVE_INFINITY }) =>
    configLag === 0 ? [confirmedAtSeconds] : [],
  );
  const startSeconds = confirmationTimes.length > 0 ? Math.min(...confirmationTimes) : newestConfigAtSeconds;
  if (nowMs / 1000 - startSeconds < MAX_CONFIRMATION_DELAY_SECONDS) return [];
  return allChassis.filter(({ configLag }) => configLag).map(({ chassis }) => chassis);
}
