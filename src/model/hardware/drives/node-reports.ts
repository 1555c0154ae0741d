import type { FactsView } from '../../../engine/insight.ts';
import { type DriveReport, lxdFacts } from '../../../sources/lxd/facts.ts';
import { nodeFacts, type SmartDrive } from '../../../sources/node/facts.ts';

interface Report extends DriveReport, Partial<Pick<SmartDrive, 'presence'>> {
  readonly source: string;
  readonly isVerified: boolean;
}

const hostDrivesOf = (facts: FactsView, member: string) =>
  facts.of(lxdFacts).find(({ target }) => target === member)?.facts.drives;

/** The drives that the SMART collectors of node_exporter report, or have reported. */
export function listNodeReports(facts: FactsView): readonly (Report & { readonly member: string })[] {
  const reports = [];
  for (const { facts: node, target: member, up } of facts.of(nodeFacts)) {
    const isHostSilent =
      !hostDrivesOf(facts, member) && facts.reachability(lxdFacts).some((host) => host.target === member && !host.up);
    for (const drive of node.smartDrives ?? []) {
      // LXD or Incus provides the id of such a drive. Under a different id, the drive's fault would alert a second
      // time.
      if (isHostSilent && drive.device && (!drive.serial || drive.wwn)) continue;
      const isVerified = up && !drive.unread && drive.smart !== undefined;
      reports.push({ source: nodeFacts.source, member, isVerified, ...drive });
    }
  }
  return reports;
}

/** Whether only node_exporter's old data has the drive, and newer data shows that it has been removed. */
export function isRemoved(group: readonly Report[], member: string, facts: FactsView): boolean {
  const [{ device, presence = 'confirmed' } = {}] = group;
  if (group.length > 1 || presence === 'confirmed') return false;
  if (presence === 'replaced') return true;
  const isFrozen = facts.of(lxdFacts).some((target) => target.facts.frozenRelease);
  return device !== undefined && !isFrozen && (hostDrivesOf(facts, member)?.length ?? 0) > 0;
}

/** Drops node_exporter's last unverified sample once any source has a newer, verified one. */
export function withoutOutdatedSample<R extends Report>(group: readonly R[]): readonly R[] {
  const newestMs = Math.max(...group.map(({ isVerified, smart }) => (isVerified && smart?.atMs) || 0));
  const isOutdated = ({ isVerified, smart, source }: R) =>
    source === nodeFacts.source && !isVerified && (smart?.atMs ?? 0) < newestMs;
  return group.map((report) => (isOutdated(report) ? { ...report, smart: undefined, unread: undefined } : report));
}
