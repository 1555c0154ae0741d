import { plural } from '../checks/framework/finding.ts';
import { forwardedMembers } from '../checks/watching/silent-servers.ts';
import type { FactsView } from '../engine/insight.ts';
import { viewCluster } from '../model/cluster-view.ts';
import { knownList } from '../model/known-list.ts';
import { type KnownMember, membersByName } from '../model/members/index-of-members.ts';
import { reportedPhase } from '../model/members/maintenance.ts';
import { oncePerView } from '../model/once-per-view.ts';
import { thingId } from '../model/things.ts';
import { lxdFacts } from '../sources/lxd/facts.ts';
import { countRemaining, isOff, type Reboot } from './reboot.ts';
import { already, holds, note, type Outcome, unknown } from './result.ts';

/** Tests that no other maintenance is going on, and that no member has failed without LXD knowing it yet. */
export function judgeMembers(reboot: Reboot): readonly Outcome[] {
  const outcomes = listUnsettled(reboot.facts)
    .filter(({ isChanging, name }) => isChanging || name !== reboot.member)
    .map(({ outcome }) => outcome);
  const { size } = membersByName(reboot.facts);
  if (outcomes.length > 0 || size < 2) return outcomes;
  const others = `${countRemaining(reboot)} of ${plural(size - 1, 'other member')}`;
  return [holds('quorum', `rackwatch reaches ${others}, and none is in maintenance`), ...warnOfOnlyEndpoint(reboot)];
}

function warnOfOnlyEndpoint(reboot: Reboot): readonly Outcome[] {
  const { clusterValues, facts, member } = reboot;
  const endpoints = ['lxd', 'incus'].flatMap(
    (source) => clusterValues?.addresses.get(`sources.${source}.endpoints`) ?? [],
  );
  if (endpoints.length !== 1) return [];
  const forwarded = forwardedMembers(reboot);
  const areOthersForwarded = [...membersByName(facts).keys()].every(
    (name) => name === member || forwarded.includes(name),
  );
  if (!areOthersForwarded) return [];
  return [
    note(
      `rackwatch reads all members through ${endpoints[0]?.name}; if that is ${member}, it can't read any of them until ${member} is back`,
    ),
  ];
}

/** A member that prevents the reboot of the others. */
interface Unsettled {
  readonly name: string;
  readonly outcome: Outcome;
  /** Set during an evacuation or a restore, which also prevents its own reboot. */
  readonly isChanging?: true;
}

const listUnsettled = oncePerView((facts) =>
  [...membersByName(facts).values()].flatMap((member) => judgeMember(facts, member) ?? []),
);

function judgeMember(facts: FactsView, member: KnownMember): Unsettled | undefined {
  const { answers, name } = member;
  const phase = reportedPhase(member, viewCluster(facts));
  const common = { check: 'MemberInMaintenance', thing: thingId('server', name), text: `${name} is ${phase}` } as const;
  if (phase === 'evacuating' || phase === 'restoring')
    return { name, isChanging: true, outcome: already({ ...common, remedy: 'wait until the operation has ended' }) };
  if (phase === 'evacuated')
    return { name, outcome: already({ ...common, remedy: 'restore it, or remove it from the cluster' }) };
  if (answers || isOff(facts, name)) return undefined;
  const remedy = 'wait until it answers, or until the cluster reports it as offline';
  return { name, outcome: unknown({ ...common, check: 'MemberSilent', text: `${name} does not answer`, remedy }) };
}

const knownOperations = oncePerView((facts) => knownList(facts, lxdFacts, 'operations'));

/** The operations that a reboot would abort. */
export function listOperations({ facts, member, nowMs }: Reboot): readonly Outcome[] {
  const operations = knownOperations(facts);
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
