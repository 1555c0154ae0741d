import type { MemberFacts } from '../../sources/lxd/facts.ts';
import { type ClusterView, runningElsewhere } from '../cluster-view.ts';

/** Time at which cluster healing evacuated a member, in seconds since the epoch; undefined if unknown. */
type HealingTime = number | 'never' | undefined;

/** Maximum time that healing takes to start all instances of a member on other members. */
const MAX_HEALING_SECONDS = 300;

/**
 * Whether cluster healing has moved the instances of the member, and the member has not been restored since. LXD then
 * shows it as evacuated, as after a manual evacuation. Undefined if the two cannot be distinguished.
 */
export function isHealed(member: MemberFacts, view: ClusterView): boolean | undefined {
  const time = healingTime(member, view);
  return time === undefined ? undefined : time !== 'never';
}

/**
 * Whether a healed member may still run the instances that healing started elsewhere. After a reboot it does not,
 * because LXD starts no instances on evacuated members.
 */
export function mayRunTwice(member: MemberFacts, view: ClusterView): boolean | undefined {
  const time = healingTime(member, view);
  if (time === undefined) return undefined;
  if (time === 'never') return false;
  const hasRebooted = (view.bootTimes.get(member.name) ?? 0) > time;
  return !(view.reachable.get(member.name) && hasRebooted);
}

function healingTime({ name, status }: MemberFacts, view: ClusterView): HealingTime {
  if (status !== 'evacuated') return 'never';
  const { evacuatedAt = 0, healedAt = 0, restoredAt = 0, startedAt = 0 } = view.histories.get(name) ?? {};
  const evacuationTime = Math.max(evacuatedAt, startedAt);
  if (healedAt > Math.max(evacuationTime, restoredAt)) return healedAt;
  // An observed start or end of an evacuation shows that an operator evacuated the member.
  return evacuationTime > restoredAt ? 'never' : inferHealingTime(name, view);
}

/**
 * Distinguishes an evacuation from healing if rackwatch observed neither. After an evacuation, the instances started
 * elsewhere while the member still answered. After healing, they started when the member had been unreachable for
 * longer than the healing threshold.
 */
function inferHealingTime(member: string, view: ClusterView): HealingTime {
  const { healingAfterSeconds, pastOutages, pastOutagesSince, reachable, currentOutages } = view;
  const isReachable = reachable.get(member);
  if (healingAfterSeconds === 0) return 'never';
  if (healingAfterSeconds === undefined || isReachable === undefined || view.instances === undefined) return undefined;
  const startTimes = runningElsewhere(member, view).flatMap(({ lastUsedAt }) => lastUsedAt ?? []);
  if (startTimes.length === 0) return 'never';
  const outageStart = currentOutages?.get(member);
  if (currentOutages === undefined || (outageStart === undefined && !isReachable)) return undefined;
  const outages = [
    ...(outageStart === undefined ? [] : [{ member, since: outageStart, until: Number.POSITIVE_INFINITY }]),
    ...pastOutages.filter((outage) => outage.member === member),
  ];
  const healingStarts = startTimes.filter((start) =>
    outages.some(({ since, until }) => start >= since + healingAfterSeconds && start <= until + MAX_HEALING_SECONDS),
  );
  if (healingStarts.length > 0) return Math.max(...healingStarts);
  return isReachable && Math.min(...startTimes) < pastOutagesSince ? undefined : 'never';
}
