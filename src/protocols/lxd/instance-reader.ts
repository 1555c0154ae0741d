import { codeOf } from '../../engine/errors.ts';
import { merge } from '../../engine/merge.ts';
import { withTimeout } from '../with-timeout.ts';
import { type CacheAges, maxAge } from './ages.ts';
import type { Instance } from './api.ts';
import { canChangeInstance, type LxdEvent } from './events/event.ts';
import { type InstanceKey, keyOf } from './events/request.ts';
import { limitInstance } from './instance-limits.ts';
import { type InstanceListOptions, listInstances } from './instance-list.ts';
import { Ipv4Rechecks } from './ipv4-rechecks.ts';
import type { LxdMember } from './member.ts';
import { readEach } from './read-each.ts';
import type { LxdApi } from './server.ts';

export interface InstanceReadOptions extends InstanceListOptions {
  /** Timeout of each request for states, so that a hanging instance does not delay the list. */
  readonly timeoutMs: number;
  /** Called at each read for instances whose state cannot be read. Such instances are returned without a state. */
  readonly onStateFailure: (instance: Instance, error: unknown) => void;
}

interface Cluster extends LxdApi {
  readonly ages: Pick<CacheAges, 'getsEvents' | 'list'>;
  readonly members: readonly Pick<LxdMember, 'activity' | 'hosts'>[];
}

type Details = Pick<Instance, 'backups' | 'snapshots' | 'state'>;

interface CachedDetails {
  /** Changes when the instance starts, stops or moves. */
  readonly revision: string;
  readonly readAt: number;
  readonly maxAgeMs: number;
  /** Empty after an error. */
  readonly details: Details;
  readonly failure?: unknown;
}

/** Initial cache time for the state of a running instance that has no address or agent yet. Doubles at each read. */
const MIN_INCOMPLETE_AGE_MS = 10_000;
/** One request for all states is cheaper if the outdated instances exceed both this count and this fraction. */
const MIN_BULK_COUNT = 10;
const MIN_BULK_RATIO = 0.25;
/** Maximum number of states that one `read` requests individually; the next `read` requests the others. */
const MAX_SINGLE_READS = 50;
/** A silent member must not delay the list by more than this. */
const MAX_METRICS_WAIT_MS = 1000;

/**
 * Reads instances: all states every five minutes, and the list once a minute unless events and metrics confirm it. An
 * event about an instance refreshes the list and that instance's state earlier. A state is also refreshed when its
 * instance has started, stopped or moved, or lacks IPv4.
 */
export class InstanceReader {
  /** Last list, without states. */
  listed: readonly Instance[] = [];
  /** False in the first cycle. */
  hasListed = false;
  #listedByKey: ReadonlyMap<string, Instance> = new Map();
  readonly #details = new Map<string, CachedDetails>();
  /** Instances with an event since their state was read, or whose recheck is due. */
  readonly #changedKeys = new Set<string>();
  readonly #agents = new Map<string, boolean>();
  readonly #rechecks = new Ipv4Rechecks();
  // Timestamps from `performance.now()`.
  #listedAt = Number.NEGATIVE_INFINITY;
  #allRequestedAt = Number.NEGATIVE_INFINITY;
  /** Whether the last attempt to read all states succeeded. */
  #canReadAll = true;
  /** A list is outdated at once if it is invalidated while it is read. */
  #invalidationCount = 0;

  /** A listed instance with its last known state. @param key `PROJECT/NAME` */
  find(key: string): Instance | undefined {
    const instance = this.#listedByKey.get(key);
    return instance && merge(instance, { state: this.#details.get(key)?.details.state ?? null });
  }

  /** Makes the next `read` request the list again. */
  invalidateList(): void {
    this.#invalidationCount++;
    this.#listedAt = Number.NEGATIVE_INFINITY;
  }

  /** Makes the next `read` request the list and the state of this instance again. */
  invalidate(instance: InstanceKey): void {
    this.invalidateList();
    // If the collector `instances` is disabled, the list stays empty and nothing would clear the set.
    if (this.listed.length > 0) this.#changedKeys.add(keyOf(instance));
  }

  /** No event reports that an agent has started or stopped. @param agents from the metrics, by `PROJECT/NAME` */
  compareAgents(agents: ReadonlyMap<string, boolean>): void {
    for (const [key, hasAgent] of agents) {
      if (hasAgent !== (this.#agents.get(key) ?? hasAgent)) this.#changedKeys.add(key);
      this.#agents.set(key, hasAgent);
    }
  }

  handleEvent(event: LxdEvent): void {
    if (event.kind === 'lifecycle' && canChangeInstance(event)) {
      if (event.instance) this.invalidate(event.instance);
      if (event.action === 'profile-updated') this.invalidateList();
    }
    // A failed restart stops the instance without a lifecycle event.
    for (const { entity } of (event.kind === 'change' && event.failures) || []) if (entity) this.invalidate(entity);
  }

  async read(api: Cluster, options: InstanceReadOptions): Promise<readonly Instance[]> {
    const now = performance.now();
    const isFullReadDue = now - this.#allRequestedAt >= maxAge.state;
    if (!isFullReadDue || !(await this.#readAll(api, options, now))) await this.#readChanged(api, options, now);
    return this.listed.map((instance) => {
      const cached = this.#details.get(keyOf(instance));
      if (cached?.revision !== revisionOf(instance)) return instance;
      if (cached.failure !== undefined) options.onStateFailure(instance, cached.failure);
      return merge(instance, merge(cached.details, { stateAgeMs: now - cached.readAt || undefined }));
    });
  }

  /** Returns false if the list with all states cannot be read, for example because one state hangs. */
  async #readAll(api: LxdApi, options: InstanceReadOptions, now: number): Promise<boolean> {
    // `onFailure` is omitted, so that an unreadable project fails the whole list.
    const { onFailure: _, signal, timeoutMs, ...rest } = options;
    const changedKeys = [...this.#changedKeys];
    this.#changedKeys.clear();
    this.#allRequestedAt = now;
    try {
      const instances = await this.#list(api, { ...rest, signal: withTimeout(signal, timeoutMs) }, now);
      const unreadable = findUnreadable(instances);
      for (const instance of instances)
        if (unreadable.has(instance)) this.#changedKeys.add(keyOf(instance));
        else this.#store(instance, detailsOf(instance), now);
      if (unreadable.size > 0) await this.#list(api, { ...rest, signal, brief: true }, performance.now());
      this.#canReadAll = true;
    } catch {
      for (const key of changedKeys) this.#changedKeys.add(key);
      this.#canReadAll = false;
    }
    return this.#canReadAll;
  }

  async #isListCurrent({ ages, members }: Cluster, waitMs: number): Promise<boolean> {
    const ageMs = () => performance.now() - this.#listedAt;
    const listOwn = (member: (typeof members)[number]) => this.listed.filter((instance) => member.hosts(instance));
    if (ageMs() < maxAge.list) {
      // Without events, a probe would page for a backup before the next list shows the stop.
      const metricsWaitMs = ages.getsEvents ? 0 : Math.min(waitMs, MAX_METRICS_WAIT_MS);
      const losses = members.map((one) => one.activity.hasLost(() => listOwn(one), this.#listedAt, metricsWaitMs));
      return !(await Promise.all(losses)).some(Boolean);
    }
    if (ageMs() >= ages.list) return false;
    const confirmations = members.map((one) => one.activity.confirms(listOwn(one), this.#listedAt, waitMs));
    // An event can arrive during the wait.
    return (await Promise.all(confirmations)).every(Boolean) && ageMs() < ages.list;
  }

  async #readChanged(api: Cluster, options: InstanceReadOptions, now: number): Promise<void> {
    const readAllFailed = this.#allRequestedAt === now;
    if (readAllFailed || !(await this.#isListCurrent(api, options.timeoutMs / 2)))
      await this.#list(api, { ...options, brief: true }, performance.now()).catch((error: unknown) => {
        // The brief list fails too, so the states were not the cause: the next read requests them all again.
        if (readAllFailed) this.#allRequestedAt = Number.NEGATIVE_INFINITY;
        throw error;
      });
    // The failed request for all states may have used up the time of this cycle, so individual reads are skipped.
    if (readAllFailed) return;
    for (const key of this.#rechecks.takeDue(now)) this.#changedKeys.add(key);
    const outdated = this.listed.filter((instance) => this.#isOutdated(instance, now));
    this.#changedKeys.clear();
    const isBulkCheaper = outdated.length > Math.max(MIN_BULK_COUNT, MIN_BULK_RATIO * this.listed.length);
    if (isBulkCheaper && this.#canReadAll && (await this.#readAll(api, options, now))) return;
    await this.#readStates(api, options, this.#oldestFirst(outdated).slice(0, MAX_SINGLE_READS), now);
  }

  async #readStates(
    api: LxdApi,
    options: InstanceReadOptions,
    instances: readonly Instance[],
    now: number,
  ): Promise<void> {
    await readEach({
      items: instances,
      signal: options.signal,
      timeoutMs: options.timeoutMs,
      hasAnswered: true,
      read: async (instance, deadline) => {
        const path = `/1.0/instances/${encodeURIComponent(instance.name)}`;
        const response = await api.get<Instance>(path, deadline, { recursion: 1, project: instance.project });
        this.#store(instance, detailsOf(limitInstance(response)), now);
      },
      onFailure: (instance, failure) => {
        // The instance was deleted.
        if (codeOf(failure) === 'not_found') return;
        const revision = revisionOf(instance);
        this.#details.set(keyOf(instance), { revision, readAt: now, maxAgeMs: maxAge.list, details: {}, failure });
        this.#rechecks.update(keyOf(instance), revision, instance, now);
      },
    });
  }

  /** The list is not cached if projects are missing, because each read must report the missing projects. */
  async #list(
    api: LxdApi,
    { onFailure, onRestriction, ...options }: InstanceListOptions,
    now: number,
  ): Promise<readonly Instance[]> {
    let isComplete = true;
    const callbacks = {
      onRestriction: () => {
        isComplete = false;
        onRestriction?.();
      },
      onFailure: (project: string, error: unknown) => {
        isComplete = false;
        if (!onFailure) throw error;
        onFailure(project, error);
      },
    };
    const invalidationCount = this.#invalidationCount;
    const listed = await listInstances(api, { ...options, ...callbacks });
    this.listed = listed.map(({ backups: _backups, snapshots: _snapshots, state: _state, ...brief }) => brief);
    this.hasListed = true;
    this.#listedAt = isComplete && invalidationCount === this.#invalidationCount ? now : Number.NEGATIVE_INFINITY;
    this.#listedByKey = new Map(this.listed.map((instance) => [keyOf(instance), instance]));
    const present = new Set(this.#listedByKey.keys());
    for (const collection of [this.#details, this.#changedKeys, this.#agents])
      for (const key of collection.keys()) if (!present.has(key)) collection.delete(key);
    this.#rechecks.retain(present);
    return listed;
  }

  #oldestFirst(instances: readonly Instance[]): Instance[] {
    const readAt = (instance: Instance) => this.#details.get(keyOf(instance))?.readAt ?? 0;
    return [...instances].sort((a, b) => readAt(a) - readAt(b));
  }

  #isOutdated(instance: Instance, now: number): boolean {
    // The state of an instance on an offline member cannot be read.
    if (isPlaceholder(instance)) return false;
    const cached = this.#details.get(keyOf(instance));
    return (
      cached?.revision !== revisionOf(instance) ||
      now - cached.readAt >= cached.maxAgeMs ||
      this.#changedKeys.has(keyOf(instance))
    );
  }

  #store(instance: Instance, details: Details, now: number): void {
    const revision = revisionOf(instance);
    const previous = this.#details.get(keyOf(instance));
    // A busy agent can miss one request, so its loss is checked again soon.
    const isUnchanged =
      previous?.revision === revision &&
      previous.failure === undefined &&
      hasProcesses(previous.details) === hasProcesses(details);
    const incompleteAgeMs = isUnchanged ? Math.min(2 * previous.maxAgeMs, maxAge.state) : MIN_INCOMPLETE_AGE_MS;
    const withState = { ...instance, ...details };
    const maxAgeMs = isIncomplete(withState) ? incompleteAgeMs : maxAge.state;
    this.#details.set(keyOf(instance), { revision, readAt: now, maxAgeMs, details });
    this.#rechecks.update(keyOf(instance), revision, withState, now);
  }
}

const isPlaceholder = ({ expanded_config, status }: Instance): boolean => status === 'Error' && !expanded_config;

/**
 * The list with states also has a placeholder if only the state of an instance is unreadable, as while a container stops.
 * The brief list has its real status. Members that may not have answered are left out, because asking again can hang.
 */
function findUnreadable(instances: readonly Instance[]): ReadonlySet<Instance> {
  const answered = new Set(instances.filter((one) => !isPlaceholder(one)).map(({ location }) => location));
  // A standalone server reports the location "none".
  return new Set(
    instances.filter((one) => isPlaceholder(one) && (one.location === 'none' || answered.has(one.location))),
  );
}

const revisionOf = ({ last_used_at, location, status }: Instance): string => `${status} ${location} ${last_used_at}`;
const detailsOf = ({ backups = null, snapshots = null, state = null }: Instance): Details => ({
  backups,
  snapshots,
  state,
});

const hasProcesses = ({ state }: { readonly state?: Instance['state'] }): boolean => (state?.processes ?? 0) > 0;

/** Whether a running instance has no global address yet, or no process count because its VM agent is not up. */
function isIncomplete({ state, status }: Instance): boolean {
  if (status !== 'Running') return false;
  const addresses = Object.values(state?.network ?? {}).flatMap((nic) => nic.addresses ?? []);
  return !(hasProcesses({ state }) && addresses.some(({ scope }) => scope === 'global'));
}
