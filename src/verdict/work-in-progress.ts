import type { CheckInput } from '../checks/check.ts';
import type { DatedFinding } from '../checks/finding.ts';
import type { FactsView } from '../engine/insight.ts';
import { currentList } from '../model/known-list.ts';
import { changesInstance, lxdFacts } from '../sources/lxd/facts.ts';
import { ovnFacts } from '../sources/ovn/facts.ts';
import { findCauses } from './causes.ts';

/** Time in which a change reaches all layers: LXD or Incus, OVN with its tunnels, the routers, and Ceph. */
const SETTLE_MS = 30_000;

/** Checks that compare layers or see intermediate states while something is created, stopped, moved or deleted. */
const affectedChecks: ReadonlySet<string> = new Set([
  ...['InstanceDown', 'NetworkUnavailable', 'LinkDown', 'StoragePoolUnavailable', 'CephPgsInactive'],
  ...['OvnGatewayUnbound', 'OvnUplinkDown', 'OvnTunnelDown', 'OvnPortDown', 'OvnPortMisplaced'],
  ...['OvnBackendDown', 'OvnLoadBalancerDown', 'RouteMissing', 'RouteUnexpected', 'PrefixUnreachable'],
]);

/** The same for checks that cover all kinds of things. */
const affectedThings =
  /^(redundancy\.(ovn_gateway|anycast_origin)|missing\.[^.]+\.[^.]*\.(gateway|link|target)|collector\.(lxd|incus))(\.|$)|\.POOL_APP_NOT_ENABLED$/;

/**
 * Turns faults that have begun during ordinary work into notes, until a read has confirmed them after the work has had
 * time to settle. Faults that another, confirmed fault explains are not delayed.
 * @param previous undefined for the first verdict of a complete read, because the age of its faults is unknown
 */
export function awaitConfirmation(
  findings: readonly DatedFinding[],
  previous: readonly DatedFinding[] | undefined,
  { facts, nowMs }: CheckInput,
): readonly DatedFinding[] {
  if (!previous) return findings;
  const wasUnconfirmed = new Map(previous.map(({ isUnconfirmed = false, key }) => [key, isUnconfirmed]));
  const { isWorking, readAtMs } = observeWork(facts, nowMs);
  const young = new Set(
    findings.filter(
      ({ key, sinceMs, state }) =>
        state !== 'info' && (wasUnconfirmed.get(key) ?? isWorking) && readAtMs - sinceMs < SETTLE_MS,
    ),
  );
  if (young.size === 0) return findings;
  const causes = findCauses(findings);
  return findings.map((finding) => {
    const root = causes.get(finding) ?? finding;
    const isAffected = affectedChecks.has(root.check) || affectedThings.test(root.thing);
    if (!isAffected || !young.has(finding) || !young.has(root)) return finding;
    return { ...finding, state: 'info', isUnconfirmed: true, text: `${finding.text}, during a change` };
  });
}

/** OVN shows the deletion of a network or a forward before LXD reports it. */
function observeWork(facts: FactsView, nowMs: number) {
  const targets = [...facts.of(lxdFacts), ...facts.of(ovnFacts)].filter(({ up }) => up);
  const readAtMs = nowMs - 1000 * Math.min(...targets.map(({ ageSeconds = 0 }) => ageSeconds));
  const isWorking =
    targets.some(({ facts: { lastChangeAtMs = 0 } }) => readAtMs - lastChangeAtMs < SETTLE_MS) ||
    currentList(facts, lxdFacts, 'operations').some(changesInstance);
  return { isWorking, readAtMs: targets.length === 0 ? nowMs : readAtMs };
}
