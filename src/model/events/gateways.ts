import type { FactsView } from '../../engine/insight.ts';
import type { GatewayFacts } from '../../sources/ovn/facts.ts';
import { ovnFacts } from '../../sources/ovn/facts.ts';
import { viewCluster } from '../cluster-view.ts';
import { currentList } from '../known-list.ts';
import { isMemberDown } from '../members/index-of-members.ts';
import { reportedPhase } from '../members/maintenance.ts';
import { networkTitle } from '../network/index-of-networks.ts';
import { thingOf } from '../things.ts';
import type { Message } from './event.ts';

/**
 * Returns a message for each gateway that has left an online member. OVN moves a gateway without any message if the
 * tunnels to its member fail.
 */
export function gatewayMessages(facts: FactsView, before: readonly GatewayFacts[], nowMs: number): readonly Message[] {
  const formerChassis = new Map(before.map(({ active, logicalPort }) => [logicalPort, active]));
  return currentList(facts, ovnFacts, 'gateways').flatMap(({ active, candidates, logicalPort, network }): Message[] => {
    const former = formerChassis.get(logicalPort);
    if (!former || former.chassis === active?.chassis || !isInUse(facts, former.member)) return [];
    const [formerRank = -1, rank = -1] = [former, active].map((host) =>
      candidates.findIndex(({ chassis }) => chassis === host?.chassis),
    );
    // OVN also moves a gateway when a chassis with a higher priority returns or joins.
    const isFailover = formerRank >= 0 && rank > formerRank;
    const move = active ? `moved from ${former.member} to ${active.member}` : `left ${former.member}`;
    return [
      {
        ...{ id: `${logicalPort} ${nowMs}`, atMs: nowMs, source: ovnFacts.source },
        ...{ thing: thingOf('gateway', network), name: networkTitle(facts, network), member: former.member },
        part: 'network',
        level: isFailover ? 'error' : 'info',
        text: `The gateway has ${move}${isFailover ? `, while ${former.member} was listed as online` : ''}`,
      },
    ];
  });
}

function isInUse(facts: FactsView, name: string): boolean {
  const view = viewCluster(facts);
  const member = view.members?.find((candidate) => candidate.name === name);
  // A dead member is listed as online until it has missed its heartbeats.
  if (view.reachable.get(name) === false) return false;
  return member?.status === 'online' && !isMemberDown(facts, name) && !reportedPhase(member, view);
}
