import type { CheckInput } from '../checks/framework/check.ts';
import type { DatedFinding } from '../checks/framework/finding.ts';
import type { FactsView } from '../engine/insight.ts';
import {
  blockedDatabaseDisk,
  currentNodeFacts,
  filesystemThing,
  hasNodeExporter,
  isStranger,
  isSystemDisk,
  nodesByMember,
} from '../model/members/hosts.ts';
import { membersByName } from '../model/members/index-of-members.ts';
import { nameServers } from '../model/watching/not-verified/servers.ts';
import type { Judge } from './reboot.ts';
import { already, note, type Outcome, unknown } from './result.ts';

const remedyOf = (check: string): string =>
  check === 'HostDiskReadOnly' ? 'repair it, with access to the console' : 'make room on it';

/**
 * A daemon does not start without its database, and does not vote even while it is listed as online. A read-only disk
 * may fail its check at the boot.
 */
export function prepareDisks(cluster: CheckInput, allFindings: readonly DatedFinding[]): Judge {
  const { facts } = cluster;
  const findings = allFindings.filter(({ subject }) => subject.kind === 'disk');
  // A finding outlasts the values of a node_exporter that has stopped answering.
  const blocking = findings.filter(({ blocksDatabase, member = '' }) => blocksDatabase && !isStranger(facts, member));
  const unreported = [...membersByName(facts).keys()].filter((name) => !blocking.some(({ member }) => member === name));
  const shared = [
    ...blocking.map(judgeFinding),
    ...unreported.flatMap((member) => judgeDatabaseSpace(facts, member) ?? []),
    ...listUnreadDisks(facts),
  ];
  const readOnly = findings.filter(
    (finding) =>
      finding.check === 'HostDiskReadOnly' && finding.acceptedUntilMs === undefined && !blocking.includes(finding),
  );
  return (reboot) => [...shared, ...readOnly.filter(({ member }) => member === reboot.member).map(judgeFinding)];
}

const judgeFinding = ({ check, state, text, thing }: DatedFinding): Outcome =>
  (state === 'unknown' ? unknown : already)({ check, thing, text, remedy: remedyOf(check) });

/** A small disk can be full below the threshold of `HostDiskNearlyFull`, and then has no finding. */
function judgeDatabaseSpace(facts: FactsView, member: string): Outcome | undefined {
  const disk = blockedDatabaseDisk(facts, member);
  if (!disk || disk.isReadOnly) return undefined;
  const check = 'HostDiskNearlyFull';
  return already({
    check,
    thing: filesystemThing(member, disk.mountpoint).id,
    text: `${member}'s system disk (${disk.mountpoint}) has no room for the database`,
    remedy: remedyOf(check),
  });
}

function listUnreadDisks(facts: FactsView): readonly Outcome[] {
  const membersByReason = Map.groupBy(membersByName(facts).keys(), (member) => explainUnread(facts, member));
  membersByReason.delete(undefined);
  return [...membersByReason].map(([reason, members]) =>
    note(`the system disks of ${nameServers(members)} are not verified: ${reason}`),
  );
}

/** Undefined if the system disks of the member were read. */
function explainUnread(facts: FactsView, member: string): string | undefined {
  if (!hasNodeExporter(facts, member)) return 'rackwatch reads no node_exporter there';
  if (!nodesByMember(facts).get(member)?.up) return 'node_exporter does not answer';
  const isRead = currentNodeFacts(facts, member).hostFilesystems?.some(isSystemDisk);
  return isRead ? undefined : 'node_exporter does not report all file systems';
}
