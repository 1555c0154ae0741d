import {
  ADVERTISED_PREFIX,
  prefixName,
  receiversOf,
  splitPrefixName,
  withProvider,
} from '../../model/inventories/advertised-things.ts';
import type { KnownThing } from '../../model/inventories/things.ts';
import { knowsNetworks } from '../../model/network/index-of-networks.ts';
import { isPrefixIdle } from '../../model/routing/owners.ts';
import { instancesByPrefix } from '../../model/routing/plan.ts';
import { contains, familyOf, parsePrefix } from '../../model/routing/prefix.ts';
import { idsOfUnusableRoutes } from '../../model/routing/unusable.ts';
import type { Thing } from '../../model/things.ts';
import { partOf, thingId, thingOf } from '../../model/things.ts';
import { sessionThing } from '../../model/things-of-facts.ts';
import type { Direction, FrrFacts } from '../../sources/frr/facts.ts';
import { defaultRoutes, frrFacts } from '../../sources/frr/facts.ts';
import { lxdFacts } from '../../sources/lxd/facts.ts';
import type { CheckInput } from '../framework/check.ts';
import type { Fault } from '../framework/finding.ts';
import { enumerate } from '../framework/finding.ts';
import { maxAgeMsOf } from '../framework/missing-input.ts';
import { titleOf } from './sessions.ts';
export const outageThing = (vrf: string, direction: Direction, family: string): Thing =>
  thingOf('route', 'providers', vrf, direction, family);

/** The prefixes that a router no longer advertises to some providers or to all, unless that is intended. */
export function listWithdrawals(input: CheckInput) {
  const { facts, hasSeen, missing } = input;
  const routers = facts.of(frrFacts).filter(({ up }) => up);
  return missing.flatMap((thing) => {
    const { facts: router } = routers.find(({ target }) => target === thing.target) ?? {};
    if (thing.kind !== ADVERTISED_PREFIX || !router) return [];
    const { peer, prefix, vrf } = splitPrefixName(thing.name);
    const isInTable = peer !== undefined || (vrf === 'default' ? hasValidPath(router, prefix) : undefined);
    if (isPrefixIdle(facts, prefix, thing.of?.name, isInTable === true)) return [];
    const name = prefixName(prefix, vrf);
    if (wasExplainedByLxd(thing, isInTable, input)) return [];
    const formerReceivers = (router.peers ?? []).filter(
      (other) =>
        other.role === 'transit' &&
        other.vrf === vrf &&
        (peer ?? other.name) === other.name &&
        hasSeen({ ...thing, name: withProvider(name, other.name) }),
    );
    const isOutage = !routers.some(
      (other) =>
        receiversOf(other.facts, prefix, vrf).some(
          ({ getsIt }) => getsIt ?? hasSeen({ ...thing, target: other.target, name }),
        ) || isAggregated(other.facts, prefix, vrf),
    );
    // The route of an instance follows it to the router of another server.
    if (!isOutage && !isInTable && instancesByPrefix(facts).has(prefix)) return [];
    return { router: thing.target, name, prefix, vrf, isInTable, isOutage, formerReceivers };
  });
}

/** An old loss without a finding had a reason in LXD, such as a stopped instance. A failed read does not make it a fault. */
function wasExplainedByLxd(
  { missingSinceMs = 0, name, of }: KnownThing,
  isInTable: boolean | undefined,
  input: CheckInput,
): boolean {
  const { facts, nowMs, previousFindings = [] } = input;
  if (isInTable || of?.name !== 'lxd' || knowsNetworks(facts) || nowMs - missingSinceMs < maxAgeMsOf(input, lxdFacts))
    return false;
  const { prefix } = splitPrefixName(name);
  return !previousFindings.some(
    ({ items, thing }) => thing === thingId('prefix', name, 'advertised') || items?.includes(prefix),
  );
}

type Withdrawal = ReturnType<typeof listWithdrawals>[number];

const hasValidPath = ({ routes }: Partial<FrrFacts>, prefix: string): boolean | undefined =>
  routes?.paths.get(prefix)?.some(({ valid }) => valid) ??
  (routes?.complete.includes(familyOf(prefix)) ? false : undefined);

/** Whether a provider still gets a shorter prefix of the cluster that contains this one. */
const isAggregated = ({ advertisements = [] }: Partial<FrrFacts>, prefix: string, vrf: string): boolean =>
  advertisements.some(
    ({ afi, prefixes = [], ...session }) =>
      session.vrf === vrf &&
      [...prefixes].some(
        ([other, origin]) =>
          origin !== 'foreign' && other !== defaultRoutes[afi] && contains(parsePrefix(other), parsePrefix(prefix)),
      ),
  );

function describeReason({ isInTable, name, router }: Withdrawal): string {
  if (isInTable === undefined) return `${router} advertised ${name} before.`;
  return isInTable
    ? `${router} still has ${name} in its BGP table, but does not send it.`
    : `${router} has no valid path to ${name} in its BGP table.`;
}

/** `RouteMissing` reports a route of LXD that has not arrived at the router. */
const listUnexplained = (input: CheckInput): readonly Withdrawal[] =>
  listWithdrawals(input).filter(
    ({ isInTable, prefix, router }) =>
      isInTable || !input.missingRoutes.some((route) => route.prefix === prefix && route.router === router),
  );

/** Reports the prefixes that no provider gets any more. */
export function findWithdrawnPrefixes(input: CheckInput): readonly Fault[] {
  const { unreachablePrefixes = [] } = input;
  const outages = listWithdrawals(input).filter(
    ({ isOutage, prefix }) => isOutage && !unreachablePrefixes.includes(prefix),
  );
  const byName = Map.groupBy(outages, ({ name }) => name);
  return [...byName].map(([name, withdrawals]) => ({
    state: 'broken',
    thing: thingOf('prefix', name, 'advertised'),
    name: `routes to ${name} are advertised`,
    text: `${name} is no longer advertised to any provider`,
    plural: 'prefixes are no longer advertised to any provider',
    cuts: 'providers',
    cutsOnly: withdrawals.map(({ prefix }) => prefix),
    ...(byName.size > 1 && { brief: `${enumerate([...byName.keys()])} are no longer advertised to any provider` }),
    details: withdrawals.map(describeReason),
    possibleCauses: withdrawals.flatMap(({ formerReceivers, prefix, router, vrf }) => [
      ...(vrf === 'default' ? idsOfUnusableRoutes(input.facts, prefix, router) : []),
      outageThing(vrf, 'advertised', familyOf(prefix)).id,
      ...formerReceivers.map((peer) => sessionThing(router, peer).id),
      ...unreachablePrefixes
        .filter((part) => contains(parsePrefix(prefix), parsePrefix(part)))
        .map((part) => thingId('prefix', part)),
    ]),
  }));
}

/** Reports the sessions that have lost some of their prefixes, which the internet still reaches in another way. */
export function findPartlyWithdrawn(input: CheckInput): readonly Fault[] {
  const losses = listUnexplained(input)
    .filter(({ isOutage }) => !isOutage)
    .flatMap((withdrawal) =>
      withdrawal.formerReceivers
        .filter(
          ({ established, withRoutes }) => established && withRoutes?.advertised.includes(familyOf(withdrawal.prefix)),
        )
        .map((peer) => ({ ...withdrawal, peer })),
    );
  return [...Map.groupBy(losses, ({ peer }) => peer)].map(([peer, own]) => {
    const [router, items] = [own[0]?.router ?? '', own.map(({ prefix }) => prefix)];
    return {
      state: 'degraded',
      thing: partOf(sessionThing(router, peer), 'advertised', 'prefixes'),
      name: `routes to some prefixes advertised by ${router} with ${titleOf(peer)}`,
      text: `${router} no longer advertises ${enumerate(items)} to ${titleOf(peer)}`,
      items,
      details: own.slice(0, 10).map(describeReason),
      possibleCauses: items.flatMap((prefix) => idsOfUnusableRoutes(input.facts, prefix, router)),
    };
  });
}
