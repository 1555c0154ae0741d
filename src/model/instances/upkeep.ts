import type { FactsView } from '../../engine/insight.ts';
import { type LxdFacts, lxdFacts } from '../../sources/lxd/facts.ts';
import { isRunning } from '../cluster-view.ts';
import { currentList } from '../known-list.ts';
import { nodesByMember } from '../members/hosts.ts';
import { oncePerView } from '../once-per-view.ts';
import { instanceName, instancesByName } from './index-of-instances.ts';

/** The snapshots of an instance, and its backups on the server. Undefined means that there is none. */
export interface InstanceCopies {
  /** `PROJECT/NAME` */
  readonly id: string;
  readonly isRunning: boolean;
  readonly schedule: string | undefined;
  readonly lastSnapshotMs: number | undefined;
  readonly lastBackupMs: number | undefined;
  /** Whether the `SnapshotOverdue` condition is met. Only the finding shows whether the user has accepted it. */
  readonly isOverdue: boolean;
}

/** The instances and volumes that have missed two scheduled snapshots. */
export const overdueSnapshots = (facts: FactsView, nowMs: number): LxdFacts['snapshotDeadlines'] =>
  currentList(facts, lxdFacts, 'snapshotDeadlines').filter(({ deadline }) => nowMs > deadline * 1000);

/** Omits instances whose snapshots are unknown. */
export function listCopies(facts: FactsView, nowMs: number): readonly InstanceCopies[] {
  const ofInstances = overdueSnapshots(facts, nowMs).filter(({ pool }) => pool === undefined);
  const overdue = new Set(ofInstances.map(instanceName));
  return currentList(facts, lxdFacts, 'copies').map((copies) => {
    const id = instanceName(copies);
    const instance = instancesByName(facts).get(id);
    return {
      id,
      isRunning: instance !== undefined && isRunning(instance),
      schedule: copies.schedule,
      lastSnapshotMs: toMs(copies.snapshotAt),
      lastBackupMs: toMs(copies.backupAt),
      isOverdue: overdue.has(id),
    };
  });
}

const toMs = (seconds: number | undefined) => (seconds === undefined ? undefined : Math.round(seconds * 1000));

/** The servers that report that they need a reboot. Others may need one too. */
export const listRebootNeeds = oncePerView((facts): readonly { readonly member: string; readonly reason: string }[] =>
  facts.of(lxdFacts).flatMap(({ facts: { osNeedsReboot }, target: member, up }) => {
    if (!up) return [];
    if (osNeedsReboot) return { member, reason: 'IncusOS has installed an update' };
    const { packagesNeedReboot } = nodesByMember(facts).get(member)?.facts ?? {};
    return packagesNeedReboot ? { member, reason: 'updated packages require it' } : [];
  }),
);
