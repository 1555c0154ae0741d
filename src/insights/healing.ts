import { defineInsight } from '../engine/insight.ts';
import { gauge } from '../engine/metric.ts';
import type { MemberFacts } from '../sources/lxd/facts.ts';
import { type ClusterView, runningElsewhere, viewCluster } from './cluster-view.ts';
import { powerByMember } from './index-of-members.ts';

const healedAway = gauge('rackwatch_member_healed', {
  help: '1 if the cluster has healed the member away and started its instances on other members.',
  labels: ['member'],
});
const healedWhilePowered = gauge('rackwatch_member_healed_while_powered', {
  help: '1 if the member was healed away although its BMC reports that it is powered on.',
  labels: ['member'],
});

export const healed = defineInsight({
  name: 'healed',
  help: 'Members that the cluster has healed away, and whether they are still powered on.',
  metrics: [healedAway, healedWhilePowered],
  derive({ facts, emit }) {
    const view = viewCluster(facts);
    for (const member of view.members ?? []) {
      const isPowered = powerByMember(facts).get(member.name);
      const wasHealed = isHealed(member, view);
      if (wasHealed !== undefined) emit(healedAway, { member: member.name }, wasHealed ? 1 : 0);
      const runsTwice = mayRunTwice(member, view);
      if (isPowered === undefined || runsTwice === undefined) continue;
      emit(healedWhilePowered, { member: member.name }, runsTwice && isPowered ? 1 : 0);
    }
  },
});

/** Time at which a member was healed away, in seconds since the epoch; undefined if unknown. */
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
 * Whether a healed member may still run the same instances. After a reboot it does not, because LXD starts no instances
 * on evacuated members.
 */
export function mayRunTwice(member: MemberFacts, view: ClusterView): boolean | undefined {
  const time = healingTime(member, view);
  if (time === undefined) return undefined;
  if (time === 'never') return false;
  const hasRebooted = (view.boots.get(member.name) ?? 0) > time;
  return !(view.reachable.get(member.name) && hasRebooted);
}

function healingTime({ name, status }: MemberFacts, view: ClusterView): HealingTime {
  if (status !== 'evacuated') return 'never';
  const { evacuatedAt = 0, healedAt = 0, restoredAt = 0, startedAt = 0 } = view.histories.get(name) ?? {};
  const evacuationTime = Math.max(evacuatedAt, startedAt);
  if (healedAt > Math.max(evacuationTime, restoredAt)) return healedAt;
  // An observed start or end of an evacuation shows that an operator evacuated the member.
  return evacuationTime > restoredAt ? 'never' : deriveHealingTime(name, view);
}

/**
 * Distinguishes an evacuation from healing if rackwatch observed neither. After an evacuation, the instances started
 * elsewhere while the member still answered. After healing, they started when the member had been unreachable for
 * longer than the healing threshold.
 */
function deriveHealingTime(member: string, view: ClusterView): HealingTime {
  const { healingAfterSeconds, pastOutages, pastOutagesSince, reachable, currentOutages } = view;
  const answers = reachable.get(member);
  if (healingAfterSeconds === 0) return 'never';
  if (healingAfterSeconds === undefined || answers === undefined || view.instances === undefined) return undefined;
  const starts = runningElsewhere(member, view).flatMap(({ lastUsedAt }) => lastUsedAt ?? []);
  if (starts.length === 0) return 'never';
  const silentSince = currentOutages?.get(member);
  if (currentOutages === undefined || (silentSince === undefined && !answers)) return undefined;
  const outages = [
    ...(silentSince === undefined ? [] : [{ member, since: silentSince, until: Number.POSITIVE_INFINITY }]),
    ...pastOutages.filter((outage) => outage.member === member),
  ];
  const healingStarts = starts.filter((start) =>
    outages.some(({ since, until }) => start >= since + healingAfterSeconds && start <= until + MAX_HEALING_SECONDS),
  );
  if (healingStarts.length > 0) return Math.max(...healingStarts);
  return answers && Math.min(...starts) < pastOutagesSince ? undefined : 'never';
}
