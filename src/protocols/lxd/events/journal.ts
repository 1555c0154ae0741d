import { lookUp } from '../../../engine/look-up.ts';
import type { Maintenance } from '../maintenance.ts';
import { isOrdinaryWork, type LifecycleEvent, type LxdEvent } from './event.ts';
import type { Failure } from './failure.ts';
import { InstanceStops, removeActions, resetActions } from './instance-stops.ts';
import { type InstanceKey, keyOf } from './request.ts';

/** Maintenance history of a member, in milliseconds since the epoch. A time is missing if it was not observed. */
export interface MemberJournal {
  /** Start of the evacuation with which the current maintenance began. */
  readonly startedAt?: number;
  /** Time at which rackwatch first saw the current maintenance. Used if it missed the start. */
  readonly seenAt?: number;
  /** End times of the last evacuation, restore and healing (automatic evacuation of an offline member). */
  readonly evacuatedAt?: number;
  readonly restoredAt?: number;
  readonly healedAt?: number;
}

/** Result of listing members and operations. */
export interface Observation {
  /** Time just before the requests were sent, in milliseconds since the epoch. */
  readonly requestedAt: number;
  readonly members: readonly { readonly name: string; readonly evacuated: boolean }[];
  readonly maintenance: readonly Maintenance[];
}

/** An event of an instance or member. */
export interface RecentEvent {
  readonly at: number;
  /** LXD's name of the action, such as `instance-started`. */
  readonly action: string;
  /** `PROJECT/NAME` of an instance, or the name of a member. */
  readonly subject: string;
}

/** What a user has changed. The context of the event is dropped, because it can hold values. */
export type Change = Pick<LifecycleEvent, 'action' | 'at' | 'entity' | 'location'>;

const MAX_RECENT_EVENTS = 50;
const MAX_CHANGES = 100;
const MAX_FAILURES = 500;
const recordedActions = /^cluster-member-|^instance-(?:created|deleted|migrated|restarted|shutdown|started|stopped)$/;
/** Omits routine that breaks nothing, such as starts, snapshots, backups, images and commands. */
const changeActions = [
  /^instance-(deleted|migrated|paused|renamed|restarted|restored|shutdown|stopped|updated)$/,
  /^network(-acl|-forward|-load-balancer|-peer)?-(created|deleted|renamed|updated)$/,
  /^(cluster-member|config|profile|project|storage-pool)-(deleted|removed|renamed|updated)$/,
];

const timeFieldByAction: Readonly<Record<string, keyof MemberJournal>> = {
  'cluster-member-evacuated': 'evacuatedAt',
  'cluster-member-restored': 'restoredAt',
  'cluster-member-healed': 'healedAt',
};

/** The changes of deleted instances go first, because a CI system can delete many between two reads. */
function limitChanges(changes: readonly Change[]): readonly Change[] {
  if (changes.length <= MAX_CHANGES) return changes;
  const idOf = ({ entity }: Change) => `${entity?.kind} ${entity?.project}/${entity?.name}`;
  const deleted = new Set(changes.filter(({ action }) => action === 'instance-deleted').map(idOf));
  const index = changes.findIndex((change) => deleted.has(idOf(change)));
  return changes.toSpliced(Math.max(0, index), 1);
}

/**
 * Recent history of members and instances, from the event stream and the lists of members and operations. It is lost
 * when rackwatch restarts, and only supplements the data that LXD returns.
 */
export class Journal {
  /** Ids of operations that evacuate or restore a member and may still run. */
  readonly maintenanceOperationIds = new Set<string>();
  /** Number of events by action. */
  readonly countsByAction = new Map<string, number>();
  /** The projects for whose instances the server has sent this identity an event. */
  readonly projectsWithEvents = new Set<string>();
  readonly members = new Map<string, MemberJournal>();
  /** Latest events of members and instances, newest first. */
  recentEvents: readonly RecentEvent[] = [];
  /** The latest changes, oldest first. */
  changes: readonly Change[] = [];
  readonly stops = new InstanceStops();
  /** Time of the last change of an instance, network, project or pool by a user, an evacuation or a restore. */
  lastChangeAt: number | undefined;
  /** The latest failed operations, oldest first. */
  failures: readonly Failure[] = [];
  /** For each instance, whether it has not run since its creation. */
  readonly #isNew = new Map<string, boolean>();

  add(event: LxdEvent): void {
    if (event.kind === 'lifecycle') {
      this.#addLifecycle(event);
      return;
    }
    for (const failure of event.failures ?? []) this.#addFailure(failure);
    if (event.kind === 'change' || event.kind === 'maintenance') this.lastChangeAt = event.at;
    if (event.kind === 'change' && event.request) this.stops.addRequest(event.request, event.at);
    if (event.kind !== 'maintenance') return;
    const { at, id, maintenance, stopping, succeeded } = event;
    const { kind, member } = maintenance;
    this.#addMaintenance(maintenance);
    if (stopping) this.stops.addEvacuation(stopping, at);
    if (id !== undefined) this.maintenanceOperationIds.add(id);
    // Only `observe` clears the start time, because the member and operation lists may be older than this event.
    if (succeeded) this.#update(member, kind === 'restoring' ? { restoredAt: at } : { evacuatedAt: at });
  }

  /** Corrects the journal after missed events, and for maintenance that began before the first event. */
  observe({ maintenance, members, requestedAt }: Observation): void {
    for (const running of maintenance) this.#addMaintenance(running);
    const inMaintenance = new Set(maintenance.map(({ member }) => member));
    for (const { evacuated, name } of members) {
      const { restoredAt = 0, seenAt, startedAt = seenAt } = this.members.get(name) ?? {};
      // Events after `requestedAt` take precedence over the observation.
      const hasEnded = startedAt !== undefined && startedAt < requestedAt && !evacuated && !inMaintenance.has(name);
      const evacuatedAgain = startedAt !== undefined && startedAt < restoredAt && restoredAt < requestedAt && evacuated;
      if (hasEnded || evacuatedAgain) this.#removeMaintenance(name);
      if (evacuated && (startedAt === undefined || evacuatedAgain)) this.#update(name, { seenAt: requestedAt });
    }
    const names = new Set(members.map(({ name }) => name));
    for (const name of this.members.keys()) if (!names.has(name)) this.members.delete(name);
  }

  /** For listed instances, whose events rackwatch may have missed. A list can be older than the event of a start. */
  setNew(instance: InstanceKey, isNew: boolean): void {
    const key = keyOf(instance);
    if (isNew && !this.#isNew.has(key)) this.#isNew.set(key, true);
    if (!isNew && this.#isNew.get(key)) this.#isNew.delete(key);
  }

  /** LXD can send the end of an operation twice. */
  #addFailure(failure: Failure): void {
    // A probe in an instance without curl fails like a mistyped command each minute, and would push out all others.
    if (failure.description === 'Executing command') return;
    if (this.failures.some(({ at, id }) => id === failure.id && Math.abs(at - failure.at) < 1000)) return;
    const isNew = failure.entity !== undefined && this.#isNew.get(keyOf(failure.entity)) === true;
    this.failures = [...this.failures.slice(1 - MAX_FAILURES), { ...failure, isNew }];
  }

  #addLifecycle(event: LifecycleEvent): void {
    const { action, at, instance, location = '', member } = event;
    if (isOrdinaryWork(event)) this.lastChangeAt = at;
    const subject = member ?? (instance && keyOf(instance));
    if (subject !== undefined && recordedActions.test(action))
      this.recentEvents = [{ at, action, subject }, ...this.recentEvents].slice(0, MAX_RECENT_EVENTS);
    this.#addChange(event);
    this.countsByAction.set(action, (this.countsByAction.get(action) ?? 0) + 1);
    const field = lookUp(timeFieldByAction, action);
    if (field && member !== undefined) this.#update(member, { [field]: at });
    if (!instance) return;
    this.projectsWithEvents.add(instance.project);
    const { evacuatedAt = 0, startedAt = 0 } = this.members.get(location) ?? {};
    this.stops.add(event, instance, {
      hasMaintenance: this.maintenanceOperationIds.size > 0,
      isEvacuating: startedAt > evacuatedAt,
    });
    if (removeActions.includes(action)) this.#isNew.delete(keyOf(instance));
    else if (action === 'instance-created' || resetActions.includes(action))
      this.#isNew.set(keyOf(instance), action === 'instance-created');
  }

  #addChange(event: LifecycleEvent): void {
    const { action, at, entity, location = '' } = event;
    const isOfMaintenance =
      this.maintenanceOperationIds.size > 0 && /^instance-(migrated|shutdown|stopped)$/.test(action);
    if (changeActions.some((actions) => actions.test(action)) && !isOfMaintenance && this.stops.isRequested(event))
      this.changes = limitChanges([...this.changes, { action, at, entity, location }]);
  }

  #addMaintenance({ kind, member, startedAt }: Maintenance): void {
    const { seenAt = startedAt } = this.members.get(member) ?? {};
    this.#update(member, kind === 'evacuating' ? { startedAt } : { seenAt: Math.min(seenAt, startedAt) });
  }

  #removeMaintenance(member: string): void {
    const { seenAt: _seenAt, startedAt: _startedAt, ...past } = this.members.get(member) ?? {};
    this.members.set(member, past);
  }

  #update(member: string, changes: MemberJournal): void {
    this.members.set(member, { ...this.members.get(member), ...changes });
  }
}
