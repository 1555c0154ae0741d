import { stripBrackets } from '../../engine/brackets.ts';
import type { FactsOf, FactsView, TargetFacts, TargetReachability } from '../../engine/insight.ts';
import { bmcFacts } from '../../sources/bmc/facts.ts';
import { type CephFacts, cephFacts } from '../../sources/ceph/facts.ts';
import type { InstanceFacts } from '../../sources/lxd/facts.ts';
import { type HostFacts, lxdFacts, type MemberFacts } from '../../sources/lxd/facts.ts';
import { nodeFacts } from '../../sources/node/facts.ts';
import { ovnFacts } from '../../sources/ovn/facts.ts';
import { isRunning } from '../cluster-view.ts';
import { knownList } from '../known-list.ts';
import { oncePerView } from '../once-per-view.ts';

/** A member in LXD's list, and whether it answers. */
export interface KnownMember extends MemberFacts {
  /**
   * Whether rackwatch reaches the member. LXD's status is only used before the first attempt, because LXD needs 20 s to
   * detect a failed member, never reports evacuated members as offline, and can report busy members as offline.
   */
  readonly answers: boolean;
}

/** Members by name. Empty while LXD's list is unknown. */
export const membersByName = oncePerView((facts): ReadonlyMap<string, KnownMember> => {
  return new Map(
    (knownList(facts, lxdFacts, 'members') ?? []).map((member) => {
      const answers = daemonsByMember(facts).get(member.name)?.up ?? !['offline', 'evacuated'].includes(member.status);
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
  URL.canParse(url) ? stripBrackets(new URL(url).hostname) : '';

/** Last measurements of each host, by member. */
export const hostsByMember = (facts: FactsView): ReadonlyMap<string, HostFacts> =>
  new Map(facts.of(lxdFacts).flatMap(({ facts: { host }, target }) => (host ? [[target, host] as const] : [])));

function hasReturnedWithin(facts: FactsView, member: string, seconds: number): boolean {
  const daemon = daemonsByMember(facts).get(member);
  return daemon?.up === true && daemon.lastSilence !== undefined && daemon.lastSilence.toSeconds < seconds;
}

/** Whether each member is powered on, according to the BMCs that answer. A server may have returned since their read. */
export const powerByMember = oncePerView(
  (facts): ReadonlyMap<string, boolean> =>
    new Map(
      facts.of(bmcFacts).flatMap(({ ageSeconds, facts: { member, powerOn, reachable }, up }) => {
        const isKnown = up && reachable !== false && member !== undefined && powerOn !== undefined;
        return isKnown ? [[member, powerOn || hasReturnedWithin(facts, member, ageSeconds)] as const] : [];
      }),
    ),
);

/** By the source that reads the cluster. */
export const isIncusCluster = (facts: FactsView): boolean => facts.reachability({ source: 'incus' }).length > 0;

/** How the daemon of each member has responded, by member. */
export const daemonsByMember = oncePerView(
  (facts): ReadonlyMap<string, TargetReachability> =>
    new Map(facts.reachability(lxdFacts).map((daemon) => [daemon.target, daemon])),
);

/** Whether a read of this age is from after the member's daemon has stopped answering. An older one proves no life. */
export const isReadDuringSilence = (facts: FactsView, member: string, ageSeconds: number): boolean =>
  !(ageSeconds > (daemonsByMember(facts).get(member)?.unansweredSeconds ?? Number.POSITIVE_INFINITY));

/** Each read only connects to one of the monitors, so `reachable` can be old, and the quorum has to agree. */
function listWorkingMonitors({ mons, staleReasons = [] }: Partial<CephFacts>): readonly string[] {
  if (!mons || staleReasons.includes('no_manager')) return [];
  return mons.mons.filter(({ inQuorum, reachable }) => reachable && inQuorum !== false).map(({ member }) => member);
}

/**
 * Members whose server runs, whether or not LXD answers there: its port refuses connections, its node_exporter or its
 * Ceph monitor answers, an OVN tunnel to it works, or one of its instances passes a probe.
 */
const runningServers = oncePerView((facts): ReadonlySet<string> => {
  const seenBy = <F extends object>(source: FactsOf<F>, list: (target: TargetFacts<F>) => readonly string[]) =>
    facts
      .of(source)
      .filter(({ up }) => up)
      .flatMap((target) => list(target).filter((member) => isReadDuringSilence(facts, member, target.ageSeconds)));
  const refusing = facts.reachability(lxdFacts).filter(({ refuses }) => refuses);
  const serving = knownList(facts, lxdFacts, 'instances')?.filter(({ isServing }) => isServing) ?? [];
  return new Set([
    ...refusing.map(({ target }) => target),
    ...seenBy(nodeFacts, ({ target }) => [target]),
    ...seenBy(cephFacts, ({ facts: ceph }) => listWorkingMonitors(ceph)),
    ...seenBy(ovnFacts, ({ facts: { tunnels = [] } }) => tunnels.filter(({ up }) => up).map(({ peer }) => peer)),
    ...serving.map(({ member }) => member),
  ]);
});

/** Whether the member's daemon has yet to answer, and the cluster has not listed it as offline so far. */
export const isInDoubt = (facts: FactsView, member: string): boolean =>
  daemonsByMember(facts).get(member)?.unansweredSeconds !== undefined &&
  membersByName(facts).get(member)?.status !== 'offline';

export const showsSignsOfLife = (facts: FactsView, member: string): boolean =>
  powerByMember(facts).get(member) !== false && runningServers(facts).has(member);

/**
 * Whether the whole server of a known member seems to be down, and not only its LXD. False while no LXD target answers.
 */
export const isMemberDown = (facts: FactsView, member: string): boolean =>
  membersByName(facts).get(member)?.answers === false &&
  facts.of(lxdFacts).some(({ up }) => up) &&
  !showsSignsOfLife(facts, member);

/** LXD reports no state for the instances of an offline member. They keep running as long as their server does. */
export function seemsToRun(facts: FactsView, { configUnknown, lastKnownState, member, state }: InstanceFacts): boolean {
  const isUnreported = configUnknown || (state === 'error' && membersByName(facts).get(member)?.status === 'offline');
  return isRunning({ state: isUnreported ? (lastKnownState ?? 'running') : state }) && !isMemberDown(facts, member);
}
