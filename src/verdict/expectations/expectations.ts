import type { Logger } from 'pino';
import type { ExpectationsConfig } from '../../config/expectations.ts';
import type { Clock } from '../../engine/clock.ts';
import { describeError } from '../../engine/errors.ts';
import type { FactsView, HasSeen } from '../../engine/insight.ts';
import { type Emit, gauge } from '../../engine/metric.ts';
import { isDeleted } from '../../model/inventories/deleted-things.ts';
import { listers as allListers } from '../../model/inventories/index.ts';
import type { KnownThing, Lister, TargetInventories } from '../../model/inventories/things.ts';
import { AbsenceTimer } from './absence-timer.ts';
import { matches, ThingMemory } from './memory.ts';
import { takeAcceptances } from './state-file.ts';
import { type StateContent, StateStore } from './state-store.ts';

const expectedGauge = gauge('rackwatch_expected_things', {
  help: 'Number of things expected on the target because they were seen before or are listed in the configuration.',
  labels: ['source', 'target', 'kind'],
});
const missingGauge = gauge('rackwatch_expected_missing', {
  help: '1 if an expected thing is missing.',
  labels: ['source', 'target', 'kind', 'name', 'member'],
});
const missingSinceGauge = gauge('rackwatch_expected_missing_timestamp_seconds', {
  help: 'Time at which the thing went missing, in seconds since the epoch.',
  labels: ['source', 'target', 'kind', 'name', 'member'],
});
const savedGauge = gauge('rackwatch_expectations_saved', {
  help: '1 if the last write of `state_file` succeeded.',
});

export const expectationMetrics = [expectedGauge, missingGauge, missingSinceGauge, savedGauge];

/** A target that is monitored, whether or not it has answered. */
interface ObservedTarget {
  readonly source: string;
  readonly target: string;
  readonly up: boolean;
}

interface Observation {
  readonly facts: FactsView;
  /** All current targets. */
  readonly targets: readonly ObservedTarget[];
  /** Configured sources, with a digest of their settings. */
  readonly sources: Readonly<Record<string, string>>;
  readonly nowMs: number;
}

export interface ExpectationsOptions {
  readonly config: ExpectationsConfig;
  readonly log: Logger;
  /** False for commands that only read the state file. */
  readonly writesStateFile: boolean;
  readonly listers?: readonly Lister[];
  /** Measures how long things are missing. By default, the times of the observations are used. */
  readonly clock?: Pick<Clock, 'monotonic'> | undefined;
}

/**
 * Detects missing things. A thing is expected if it was seen before or is listed in the configuration. The state file,
 * if there is one, keeps the things across restarts. A missing thing is reported until it returns, is accepted (in the
 * configuration or with `rackwatch accept`), is deleted by its owner, or is forgotten after `forget_after`.
 */
export class Expectations {
  readonly #memory = new ThingMemory();
  readonly #log: Logger;
  readonly #writesStateFile: boolean;
  readonly #listers: readonly Lister[];
  readonly #clock: Pick<Clock, 'monotonic'> | undefined;
  readonly #store: StateStore;
  #absenceTimer = new AbsenceTimer();
  #config: ExpectationsConfig;
  /** Digests of the sources' settings at the last observation. */
  #sourceDigests: Readonly<Record<string, string>> = {};
  /** The last inventories of each target. Unchanged ones are not compared again. */
  readonly #inventories = new Map<string, TargetInventories>();

  constructor({ clock, config, writesStateFile, listers = allListers, log }: ExpectationsOptions) {
    this.#clock = clock;
    this.#config = config;
    this.#log = log;
    this.#writesStateFile = writesStateFile;
    this.#listers = listers;
    this.#store = new StateStore(log, writesStateFile);
    this.#load();
  }

  /** Applies a changed configuration and keeps the learned things. */
  configure(config: ExpectationsConfig): void {
    this.#config = config;
  }

  /** Missing things that are neither accepted nor contained in another missing thing. */
  missing(): readonly KnownThing[] {
    return this.#memory.missing().filter((thing) => !this.#isAccepted(thing));
  }

  /** Whether a thing is known: seen by this process, loaded from the state file, or configured. */
  get hasSeen(): HasSeen {
    return this.#memory.has;
  }

  /** Compares the current things with the expected ones, and learns new ones. */
  observe(observation: Observation): void {
    const { facts, nowMs } = observation;
    for (const entry of this.#config.expected) this.#expect(entry, nowMs);
    this.#learnTargets(observation);
    for (const list of this.#listers) for (const inventories of list(facts)) this.#learnInventories(inventories, nowMs);
    const monotonicMs = this.#clock?.monotonic() ?? nowMs;
    this.#absenceTimer.update(this.#memory.all(), monotonicMs);
    this.#forgetObsolete(facts);
    this.#store.saveIfDue(this.#config.state_file, this.#stateContent(), monotonicMs);
  }

  emit(emit: Emit): void {
    for (const group of this.#memory.groups()) {
      const things = group.filter((thing) => !this.#isAccepted(thing));
      for (const { kind, source, target } of things.slice(0, 1))
        emit(expectedGauge, { source, target, kind }, things.length);
    }
    for (const { kind, member = '', missingSinceMs = 0, name, source, target } of this.missing()) {
      emit(missingGauge, { source, target, kind, name, member }, 1);
      emit(missingSinceGauge, { source, target, kind, name, member }, Math.round(missingSinceMs / 1000));
    }
    if (this.#store.lastSaveSucceeded !== undefined) emit(savedGauge, {}, this.#store.lastSaveSucceeded ? 1 : 0);
  }

  /** Writes all pending changes to the state file. */
  close(): Promise<void> {
    return this.#store.close(this.#stateContent());
  }

  #stateContent(): StateContent {
    return { memory: this.#memory, sources: this.#sourceDigests, absenceTimer: this.#absenceTimer };
  }

  #load(): void {
    const { absences, state } = this.#store.load(this.#config.state_file);
    for (const thing of state.things) this.#memory.put(thing);
    this.#sourceDigests = state.sources;
    this.#absenceTimer = new AbsenceTimer(absences);
    this.#store.markSaved(this.#memory);
  }

  #expect(entry: Omit<KnownThing, 'sinceMs'>, nowMs: number): void {
    const thing = { ...entry, sinceMs: nowMs };
    // A configured thing counts as missing until it is first seen.
    if (!this.#memory.has(thing)) this.#memory.put({ ...thing, missingSinceMs: nowMs });
  }

  /** Learns the sources and targets. Targets removed by a configuration change do not count as missing. */
  #learnTargets({ nowMs, sources, targets }: Observation): void {
    const sourceThings = Object.keys(sources).map((name) => ({ name }));
    this.#memory.learn({ source: 'rackwatch', target: '', kind: 'source' }, sourceThings, nowMs);
    for (const [source, digest] of Object.entries(sources)) {
      const sourceTargets = targets.filter((target) => target.source === source);
      const previousDigest = this.#sourceDigests[source];
      if (previousDigest !== undefined && previousDigest !== digest)
        this.#memory.forget((thing) => thing.source === source && isOfRemovedTarget(thing, sourceTargets));
      // The list of targets is incomplete until one has answered, because the others may be discovered through it.
      if (!sourceTargets.some(({ up }) => up)) continue;
      const things = sourceTargets.map(({ target }) => ({ name: target }));
      this.#memory.learn({ source, target: '', kind: 'target' }, things, nowMs);
    }
    this.#sourceDigests = sources;
  }

  #learnInventories(targetInventories: TargetInventories, nowMs: number): void {
    const { inventories, source, target } = targetInventories;
    const key = JSON.stringify([source, target]);
    if (this.#inventories.get(key) === targetInventories) return;
    this.#inventories.set(key, targetInventories);
    for (const { configured = [], kind, restoredNames, things, unread } of inventories) {
      const group = { source, target, kind };
      if (restoredNames) for (const name of this.#memory.namesOf(group)) restoredNames.add(name);
      for (const thing of configured) this.#expect({ ...thing, ...group }, nowMs);
      this.#memory.learn(group, things, nowMs, unread);
    }
  }

  /** Whether the configuration of the target lists the thing. */
  #isConfigured({ kind, name, source, target }: KnownThing): boolean {
    const { inventories = [] } = this.#inventories.get(JSON.stringify([source, target])) ?? {};
    return inventories.some(
      (inventory) => inventory.kind === kind && inventory.configured?.some((thing) => thing.name === name),
    );
  }

  /**
   * Whether the configuration accepts the absence of the thing. The thing stays in memory, so that the things it
   * contains are not reported either.
   */
  #isAccepted(thing: KnownThing): boolean {
    return this.#config.accepted.some((pattern) => matches(pattern, thing));
  }

  /** Forgets missing things that have expired, were accepted, or were deleted by their owner. */
  #forgetObsolete(facts: FactsView): void {
    const { expected: configured, forget_after, state_file } = this.#config;
    const acceptances = this.#writesStateFile && state_file !== undefined ? this.#takeAcceptances(state_file) : [];
    const isConfigured = (thing: KnownThing) =>
      configured.some((entry) => matches(entry, thing)) || this.#isConfigured(thing);
    this.#memory.forget((thing) => {
      if (thing.missingSinceMs === undefined || isConfigured(thing)) return false;
      if (isDeleted(thing, facts)) return true;
      return (
        this.#absenceTimer.observedMsOf(thing) >= forget_after || acceptances.some((pattern) => matches(pattern, thing))
      );
    });
  }

  #takeAcceptances(file: string): ReturnType<typeof takeAcceptances> {
    try {
      return takeAcceptances(file);
    } catch (error) {
      this.#log.warn({ reason: describeError(error) }, 'cannot read the entries of `rackwatch accept`');
      return [];
    }
  }
}

/** Whether the thing is a target that no longer exists, or belongs to one. */
function isOfRemovedTarget({ kind, name, target }: KnownThing, targets: readonly ObservedTarget[]): boolean {
  const targetName = target === '' && kind === 'target' ? name : target;
  return targetName !== '' && !targets.some((current) => current.target === targetName);
}
