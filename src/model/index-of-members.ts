import type { FactsView } from '../engine/insight.ts';
import { bmcFacts } from '../sources/bmc/facts.ts';
import { type HostFacts, lxdFacts, type MemberFacts } from '../sources/lxd/facts.ts';
import { knownList } from './known-list.ts';
import { oncePerView } from './once-per-view.ts';

/** A member in LXD's list, and whether it answers. */
export interface KnownMember extends MemberFacts {
  /**
   * Whether rackwatch reaches the member and LXD does not report it as offline. LXD's status alone is not enough: LXD
   * needs 20 s to detect a failed member, and never reports evacuated members as offline.
   */
  readonly answers: boolean;
}

/** Members by name. Empty while LXD's list is unknown. */
export const membersByName = oncePerView((facts): ReadonlyMap<string, KnownMember> => {
  const reachable = new Map(facts.reachability(lxdFacts).map(({ target, up }) => [target, up]));
  return new Map(
    (knownList(facts, lxdFacts, 'members') ?? []).map((member) => {
      const answers = member.status !== 'offline' && (reachable.get(member.name) ?? member.status !== 'evacuated');
      return [member.name, { ...member, answers }];
    }),
  );
});

/** Members that answer and are not evacuated, so that instances can move to them. */
export const onlineMembers = oncePerView((facts): readonly KnownMember[] =>
  [...membersByName(facts).values()].filter(({ answers, status }) => answers && status === 'online'),
);

/** Host name or address of the member's API; empty if its URL is invalid. */
export const apiHostOf = ({ url }: MemberFacts): string =>
  URL.canParse(url) ? new URL(url).hostname.replace(/^\[(.*)\]$/, '$1') : '';

/** Last measurements of each host, by member. */
export const hostsByMember = (facts: FactsView): ReadonlyMap<string, HostFacts> =>
  new Map(facts.of(lxdFacts).flatMap(({ facts: { host }, target }) => (host ? [[target, host] as const] : [])));

/** Whether each member is powered on, according to the BMCs that answer. */
export const powerByMember = oncePerView(
  (facts): ReadonlyMap<string, boolean> =>
    new Map(
      facts.of(bmcFacts).flatMap(({ facts: { member, powerOn, reachable }, up }) => {
        const isKnown = up && reachable !== false && member !== undefined && powerOn !== undefined;
        return isKnown ? [[member, powerOn] as const] : [];
      }),
    ),
);

/** Whether a known member is offline or does not answer rackwatch. False while no LXD target answers. */
export const isMemberDown = (facts: FactsView, member: string): boolean =>
  membersByName(facts).get(member)?.answers === false && facts.of(lxdFacts).some(({ up }) => up);
