import type { Operation } from '../api.ts';
import type { LifecycleEvent } from './event.ts';
import {
  type InstanceKey,
  type InstanceRequest,
  keyOf,
  MAX_SHUTDOWN_MS,
  requestOf,
  STOP_OPERATION,
  stopActions,
} from './request.ts';

/** `maintenance`: an evacuation or a restore has stopped the instance. `pause`: a user has paused it. */
export const stopReasons = ['itself', 'maintenance', 'pause'] as const;

/** Why an instance does not run, if the list of instances suggests something else. */
export interface InstanceStop {
  /** `PROJECT/NAME` */
  readonly instance: string;
  /** By the clock of the server. */
  readonly atMs: number;
  readonly reason: (typeof stopReasons)[number];
}

/** The states of an operation and the events of its instances arrive in any order. */
const MAX_DISORDER_MS = 60_000;

const MAX_REQUESTED = 2000;

export const removeActions: readonly string[] = ['instance-deleted', 'instance-renamed'];
/** Actions after which an earlier stop of the instance no longer matters. */
export const resetActions: readonly string[] = [
  'instance-started',
  'instance-restarted',
  'instance-resumed',
  ...removeActions,
];

interface Work {
  /** An evacuation or a restore runs on any member. */
  readonly hasMaintenance: boolean;
  /** Of the member of the instance. Incus stops instances in parallel, so the progress may not name each of them. */
  readonly isEvacuating: boolean;
}

/** Tells the stops and restarts that a client has requested from the others. All keys are `PROJECT/NAME`. */
export class InstanceStops {
  /** Omits requested stops, and instances that have been started, renamed or deleted since. */
  readonly open = new Map<string, InstanceStop>();
  /** When a user has last stopped or removed each instance, by the clock of the server. A restart does not count. */
  readonly requestedAt = new Map<string, number>();
  /** Unlike `requestedAt`, this includes the stops that are part of a restart, a move or a snapshot restore. */
  readonly #explainedAt = new Map<string, number>();
  /** Number of restarts without a request. */
  readonly restarts = new Map<string, number>();
  /** By the id of the operation. */
  readonly #requests = new Map<string, InstanceRequest>();
  /** Times at which an evacuation or a restore began to stop an instance. */
  readonly #evacuatingAt = new Map<string, number>();

  addRequest(request: InstanceRequest, at: number): void {
    for (const [id, { untilAt }] of this.#requests) if (untilAt < at - MAX_DISORDER_MS) this.#requests.delete(id);
    const known = this.#requests.get(request.id);
    // The URLs in the list of LXD 5.0 lack the project, which the first event has named.
    const { instances } = known?.instances.size ? known : request;
    if (known?.endedAt === undefined) this.#requests.set(request.id, { ...request, instances });
  }

  /** For operations that began before the first event, or take long. */
  addRunning(operations: readonly Operation[], at: number): void {
    for (const request of operations.map((operation) => requestOf(operation, at)))
      if (request) this.addRequest(request, at);
  }

  /** The keys of the instances of a running operation. */
  instancesOf({ id }: Operation): Iterable<string> {
    return this.#requests.get(String(id))?.instances ?? [];
  }

  addEvacuation(instance: InstanceKey, at: number): void {
    this.#evacuatingAt.set(keyOf(instance), at);
  }

  addRestart(instance: InstanceKey): void {
    this.restarts.set(keyOf(instance), (this.restarts.get(keyOf(instance)) ?? 0) + 1);
  }

  /** The server also freezes an instance for a copy, in the name of that client. So only an operation proves a pause. */
  isRequested({ action, at, instance, requested }: LifecycleEvent): boolean {
    if (requested && action !== 'instance-paused') return true;
    const requests = instance ? this.#requestsFor(keyOf(instance)) : [];
    return requests.some(({ actions, untilAt }) => actions.includes(action) && at <= untilAt);
  }

  /** Whether a client has asked for a stop since the last start. The list can show the stop before its event arrives. */
  isStopRequested(key: string, startedAt: number, now: number): boolean {
    const isStopping = ({ actions, endedAt, untilAt }: InstanceRequest) =>
      actions.includes('instance-stopped') &&
      endedAt === undefined &&
      now <= untilAt &&
      untilAt - MAX_SHUTDOWN_MS >= startedAt;
    return (this.#explainedAt.get(key) ?? -1) >= startedAt || this.#requestsFor(key).some(isStopping);
  }

  /** Whether an operation that can stop the instance has run at or after this time. */
  hasRequestSince(key: string, at: number): boolean {
    return this.#requestsFor(key).some(
      ({ actions, endedAt, untilAt }) =>
        actions.includes('instance-stopped') && (endedAt ?? untilAt) >= at - MAX_DISORDER_MS,
    );
  }

  add(event: LifecycleEvent, instance: InstanceKey, work: Work): void {
    const { action, at } = event;
    const key = keyOf(instance);
    if (action === 'instance-restarted' && !this.isRequested(event)) this.addRestart(instance);
    const reason = this.#reasonOf(event, key, work);
    if (!reason && this.#isEndByUser(event, key, work)) setLatest(this.requestedAt, key, at);
    if (!reason && stopActions.includes(action)) setLatest(this.#explainedAt, key, at);
    if (reason) this.open.set(key, { instance: key, atMs: at, reason });
    else if (stopActions.includes(action) || resetActions.includes(action)) this.#reset(key, event);
  }

  #isEndByUser({ action, at }: LifecycleEvent, key: string, { hasMaintenance }: Work): boolean {
    const isDuring = (operation: string) =>
      this.#requestsFor(key).some(({ description, untilAt }) => description === operation && at <= untilAt);
    // LXD 5.0 moves an instance by copying and deleting it.
    if (action === 'instance-deleted') return !hasMaintenance && !isDuring('Migrating instance');
    return stopActions.includes(action) && isDuring(STOP_OPERATION);
  }

  #reasonOf(event: LifecycleEvent, key: string, work: Work): InstanceStop['reason'] | undefined {
    const { action, at, requested } = event;
    if (action === 'instance-paused' && this.isRequested(event)) return 'pause';
    if (!stopActions.includes(action)) return undefined;
    // A restore stops the instances on other members with ordinary operations, and LXD 6.9 in the name of the user.
    const isNamed = at - (this.#evacuatingAt.get(key) ?? Number.NEGATIVE_INFINITY) < MAX_SHUTDOWN_MS;
    if (isNamed && (work.hasMaintenance || !requested)) return 'maintenance';
    if (this.isRequested(event)) return undefined;
    return work.isEvacuating ? 'maintenance' : 'itself';
  }

  #requestsFor(key: string): readonly InstanceRequest[] {
    return [...this.#requests.values()].filter(({ instances }) => instances.has(key));
  }

  #reset(key: string, { action, at }: LifecycleEvent): void {
    if (at >= (this.open.get(key)?.atMs ?? at)) this.open.delete(key);
    this.#evacuatingAt.delete(key);
    if (removeActions.includes(action)) this.restarts.delete(key);
    if (resetActions.includes(action))
      for (const { endedAt, instances } of this.#requestsFor(key))
        if (endedAt !== undefined && endedAt <= at) instances.delete(key);
  }
}

/** An entry outlasts a deleted instance, because a new one can take its name and its ports. */
function setLatest(times: Map<string, number>, key: string, at: number): void {
  times.delete(key);
  times.set(key, at);
  const [oldest = ''] = times.keys();
  if (times.size > MAX_REQUESTED) times.delete(oldest);
}
