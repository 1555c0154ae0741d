import { plural } from '../../checks/finding.ts';
import { thingId } from '../../checks/things.ts';
import { viewCluster } from '../../model/cluster-view.ts';
import { type KnownMember, membersByName } from '../../model/index-of-members.ts';
import { knownList } from '../../model/known-list.ts';
import { reportedPhase } from '../../model/maintenance.ts';
import { lxdFacts } from '../../sources/lxd/facts.ts';
import { isOff, type Reboot, remainingMembers } from './reboot.ts';
import { already, hasReason, holds, note, type Outcome, unknown } from './result.ts';

/** Tests that no other maintenance is going on, and that no member has failed without LXD knowing it yet. */
export function judgeMembers(reboot: Reboot): readonly Outcome[] {
  const members = [...membersByName(reboot.facts).values()];
  const outcomes = members.flatMap((member) => judgeMember(reboot, member));
  if (hasReason(outcomes) || members.length < 2) return outcomes;
  const others = `${remainingMembers(reboot).size} of ${plural(members.length - 1, 'other member')}`;
  return [holds('quorum', `rackwatch reaches ${others}, and none is in maintenance`)];
}

function judgeMember({ facts, member: rebooted }: Reboot, member: KnownMember): readonly Outcome[] {
  const { answers, name } = member;
  const phase = reportedPhase(member, viewCluster(facts));
  const common = { check: 'MemberInMaintenance', thing: thingId('server', name), text: `${name} is ${phase}` };
  if (phase === 'evacuating' || phase === 'restoring')
    return [already({ ...common, remedy: 'wait until the operation has ended' })];
  if (name === rebooted) return [];
  if (phase === 'evacuated') return [already({ ...common, remedy: 'restore it, or remove it from the cluster' })];
  if (answers || isOff(facts, name)) return [];
  const remedy = 'wait until it answers, or until the cluster reports it as offline';
  return [unknown({ ...common, check: 'MemberSilent', text: `${name} does not answer`, remedy })];
}

/** The operations that a reboot would abort. */
export function listOperations({ facts, member, nowMs }: Reboot): readonly Outcome[] {
  const operations = knownList(facts, lxdFacts, 'operations');
  if (!operations) return [note('the running operations are unknown')];
  return (
    operations
      // The operations of a standalone server have no member.
      .filter((operation) => operation.member === member || operation.member === '')
      .map(({ description, startedAt }) => {
        const minutes = Math.max(0, Math.round((nowMs / 1000 - startedAt) / 60));
        return note(`the operation "${description}" has been running on ${member} for ${plural(minutes, 'minute')}`);
      })
  );
}
