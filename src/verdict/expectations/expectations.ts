import type { Logger } from 'pino';
import type { ExpectationsConfig } from '../../config/expectations.ts';
import type { Clock, ShiftTime } from '../../engine/clock.ts';
import type { HasSeen } from '../../engine/insight.ts';
import { type Emit, gauge } from '../../engine/metric.ts';
import { waiverOf } from '../../model/inventories/address-things.ts';
import { isConnectivity } from '../../model/inventories/connectivity-things.ts';
import { isDeleted } from '../../model/inventories/deleted-things.ts';
import { isDeselected } from '../../model/inventories/deselected-things.ts';
import { listMissingDrives } from '../../model/inventories/drive-things.ts';
import { listers as allListers } from '../../model/inventories/index.ts';
import type { KnownThing, Lister, Remembered } from '../../model/inventories/things.ts';
import type { FileFailures } from '../store/stored-file.ts';
import { Learner, type Observation } from './learner.ts';
import { matches, type ThingMemory } from './memory.ts';
import { isEntryOfReader } from './reader-memory.ts';
import type { State } from './state-file.ts';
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
const missingDriveGauge = gauge('rackwatch_expected_missing_drive_info', {
  help: 'Serial number, bay and daemons of Ceph that a missing drive had.',
  labels: ['target', 'name', 'member', 'serial', 'bay', 'daemons'],
});
const savedGauge = gauge('rackwatch_expectations_saved', {
  help: '1 if the last write of `state_file` succeeded.',
});

export const expectationMetrics = [expectedGauge, missingGauge, missingSinceGauge, missingDriveGauge, savedGauge];

/** Missing things that are not reported are only kept to hide their children. The oldest ones beyond this are dropped. */
const MAX_UNREPORTED = 1000;

/** What the checks need to know about expected things. */
export interface KnownThings {
  readonly missing: readonly KnownThing[];
  readonly hasSeen: HasSeen;
  readonly undiscovered: readonly KnownThing[];
}

export interface ExpectationsOptions {
  readonly config: ExpectationsConfig;
  readonly log: Logger;
  /** False for commands that only read the state file. */
  readonly writesStateFile: boolean;
  readonly listers?: readonly Lister[];
  /** Spaces out the writes. By default, the times of the observations are used. */
  readonly clock?: Pick<Clock, 'monotonic'> | undefined;
}

/**
 * Detects missing things. A thing is expected if it was seen before or is listed in the configuration. The state file
 * keeps the things across restarts. A missing thing is reported until it returns, is accepted (in the
 * configuration or with `rackwatch accept`), is replaced, or is deleted by its owner.
 */
export class Expectations {
  readonly #learner: Learner;
  readonly #listers: readonly Lister[];
  readonly #clock: Pick<Clock, 'monotonic'> | undefined;
  readonly #store: StateStore;
  #config: ExpectationsConfig;

  constructor({ clock, config, writesStateFile, listers = allListers, log }: ExpectationsOptions) {
    this.#clock = clock;
    this.#config = config;
    this.#listers = listers;
    this.#learner = new Learner(listers);
    this.#store = new StateStore(config.state_file, log, writesStateFile);
    this.#load();
  }

  /** Applies a changed configuration and keeps the learned things. */
  configure(config: ExpectationsConfig): void {
    this.#config = config;
  }

  /** Keeps the age of each absence after a step of the wall clock. */
  followClock(shiftTime: ShiftTime): void {
    const { memory } = this.#learner;
    for (const { missingSinceMs = 0, ...thing } of memory.allMissing())
      memory.put({ ...thing, missingSinceMs: shiftTime(missingSinceMs) });
  }

  /** Missing things that are neither accepted nor contained in another missing thing. */
  missing(): readonly KnownThing[] {
    return this.#missingIn(this.#learner.memory);
  }

  /** Returns what would be known after the observation, without learning or writing anything. */
  preview(observation: Observation): KnownThings {
    const learner = new Learner(this.#listers, this.#learner);
    learner.learn(observation, this.#config.expected);
    this.#forget(learner, (thing) => isRemoved(thing, observation, learner.memory));
    return this.#knownIn(learner.memory, observation);
  }

  #knownIn(memory: ThingMemory, { sources, targets }: Observation): KnownThings {
    const current = new Set(targets.map(({ source, target }) => `${source} ${target}`));
    const undiscovered = Object.keys(sources)
      .flatMap((source) => [...memory.thingsOf({ source, target: '', kind: 'target' })])
      .filter(({ missingSinceMs, name, source }) => missingSinceMs === undefined && !current.has(`${source} ${name}`));
    return { missing: this.#missingIn(memory), hasSeen: memory.has, undiscovered };
  }

  #missingIn(memory: ThingMemory): readonly KnownThing[] {
    return memory.missing().filter((thing) => !this.#isAccepted(thing));
  }

  /** Whether a thing is known: seen by this process, loaded from the state file, or configured. */
  get hasSeen(): HasSeen {
    return this.#learner.memory.has;
  }

  get remembered(): Remembered {
    return this.#learner.memory.remembered;
  }

  get things(): ThingMemory {
    return this.#learner.memory;
  }

  /** Set while the state file can't be read. */
  get isUnread(): boolean {
    return this.#store.isUnread;
  }

  get failures(): FileFailures {
    return this.#store.failures;
  }

  /** Compares the current things with the expected ones, and learns new ones. */
  observe(observation: Observation): KnownThings {
    const { nowMs } = observation;
    this.#learner.learn(observation, this.#config.expected);
    const monotonicMs = this.#clock?.monotonic() ?? nowMs;
    this.#forgetObsolete(observation);
    this.#store.saveIfDue(this.#config.state_file, this.#stateContent(), monotonicMs);
    return this.#knownIn(this.#learner.memory, observation);
  }

  emit(emit: Emit): void {
    for (const group of this.#learner.memory.groups()) {
      const things = group.filter((thing) => !this.#isAccepted(thing) && !isEntryOfReader(thing));
      for (const { kind, source, target } of things.slice(0, 1))
        emit(expectedGauge, { source, target, kind }, things.length);
    }
    for (const { kind, member = '', missingSinceMs = 0, name, source, target } of this.missing().filter(
      (thing) => !isConnectivity(thing),
    )) {
      emit(missingGauge, { source, target, kind, name, member }, 1);
      emit(missingSinceGauge, { source, target, kind, name, member }, Math.round(missingSinceMs / 1000));
    }
    for (const { bay = '', daemons, known, member, serial = '' } of listMissingDrives(this.missing()))
      for (const { name, target } of known)
        emit(missingDriveGauge, { target, name, member, serial, bay, daemons: daemons.join() }, 1);
    if (this.#store.lastSaveSucceeded !== undefined) emit(savedGauge, {}, this.#store.lastSaveSucceeded ? 1 : 0);
  }

  /** Writes all pending changes to the state file. */
  close(): void {
    this.#store.close(this.#stateContent());
  }

  #stateContent(): StateContent {
    return { memory: this.#learner.memory, sources: this.#learner.sourceDigests };
  }

  #load(): void {
    this.#add(this.#store.load((late) => this.#add(late)));
    this.#store.markSaved(this.#learner.memory);
  }

  /** If the file was unreadable at first, it is as after a restart, except that nothing new is forgotten. */
  #add({ sources, things }: State): void {
    const { memory } = this.#learner;
    const missing = memory.allMissing();
    // Without the stored entries, a reader may have taken a crash for an intended stop.
    const subjectOf = ({ name, source, target }: KnownThing) => JSON.stringify([source, target, name]);
    const guesses = [...memory.all()].filter(isEntryOfReader);
    const stored = new Set(guesses.length > 0 ? things.filter(isEntryOfReader).map(subjectOf) : []);
    for (const guess of guesses) if (stored.has(subjectOf(guess))) memory.remove(guess);
    for (const thing of [...things, ...missing]) memory.put(thing);
    this.#learner.sourceDigests = sources;
  }

  /**
   * Whether the configuration accepts the absence of the thing. The thing stays in memory, so that the things it
   * contains are not reported either.
   */
  #isAccepted(thing: KnownThing): boolean {
    return this.#config.accepted.some((pattern) => matches(pattern, thing));
  }

  /** Forgets missing things that were accepted, or were deleted by their owner. */
  #forgetObsolete(observation: Observation): void {
    const { state_file } = this.#config;
    const acceptances = this.#store.takeAcceptances(state_file);
    const isAccepted = (thing: KnownThing) => acceptances.some((pattern) => matches(pattern, thing));
    const { memory } = this.#learner;
    if (acceptances.length > 0)
      for (const waiver of memory.allMissing().filter(isAccepted).map(waiverOf)) if (waiver) memory.put(waiver);
    this.#forget(this.#learner, (thing) => isRemoved(thing, observation, memory) || isAccepted(thing));
    const unreported = new Set([
      ...memory.missing().filter((thing) => this.#isAccepted(thing)),
      ...memory.removedZones(),
    ]);
    const newestFirst = [...unreported].sort((a, b) => (b.missingSinceMs ?? 0) - (a.missingSinceMs ?? 0));
    const surplus = new Set(newestFirst.slice(MAX_UNREPORTED));
    if (surplus.size > 0) this.#forget(this.#learner, (thing) => surplus.has(thing));
  }

  /** Only forgets things that are missing and not configured. */
  #forget(learner: Learner, isObsolete: (thing: KnownThing) => boolean): void {
    const isConfigured = (thing: KnownThing) =>
      this.#config.expected.some((entry) => matches(entry, thing)) || learner.isConfigured(thing);
    learner.memory.forget(learner.memory.allMissing().filter((thing) => !isConfigured(thing) && isObsolete(thing)));
  }
}

const isRemoved = (thing: KnownThing, { clusterValues, facts }: Observation, memory: ThingMemory): boolean =>
  isDeselected(thing, clusterValues) || isDeleted(thing, facts, memory.has);
