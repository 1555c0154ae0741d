import type { FactsView } from '../../engine/insight.ts';
import { type GatewayFacts, ovnFacts } from '../../sources/ovn/facts.ts';
import { daemonsByMember, membersByName, powerByMember } from '../members/index-of-members.ts';
import { oncePerView } from '../once-per-view.ts';

/** BFD notices a dead chassis after three seconds, and another one then claims its gateways. */
const FAILOVER_SECONDS = 10;

/**
 * The gateways that OVN listed on a server before it could move them away from there. Only a later read shows whether
 * their networks are cut off.
 */
export const movingGateways = oncePerView((facts): ReadonlySet<GatewayFacts> => {
  const canTakeOver = (member = '') => membersByName(facts).get(member)?.answers === true;
  const isMoving = ({ active, candidates }: GatewayFacts, ageSeconds: number) =>
    active !== undefined &&
    secondsSinceLoss(facts, active.member) - ageSeconds < FAILOVER_SECONDS &&
    candidates.some(({ member }) => member !== active.member && canTakeOver(member));
  return new Set(
    facts
      .of(ovnFacts)
      .filter(({ up }) => up)
      .flatMap(({ ageSeconds, facts: { gateways = [] } }) => gateways.filter((one) => isMoving(one, ageSeconds))),
  );
});

/** Infinite for a server that is there. Its BMC can report the loss before its daemon is read again. */
function secondsSinceLoss(facts: FactsView, member: string): number {
  const { unansweredSeconds, up } = daemonsByMember(facts).get(member) ?? {};
  const isOff = powerByMember(facts).get(member) === false;
  if (up) return isOff ? (unansweredSeconds ?? 0) : Number.POSITIVE_INFINITY;
  return unansweredSeconds ?? Number.POSITIVE_INFINITY;
}
