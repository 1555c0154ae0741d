import type { Logger } from 'pino';
import { disk } from '../../archive/disk.ts';
import type { MonotonicMs } from '../../engine/clock.ts';
import { FileFailures } from '../store/stored-file.ts';
import { type FileUser, readOrSetAside, VersionedFile } from '../store/versioned-file.ts';
import { type Pattern, ThingMemory } from './memory.ts';
import { emptyState, type State, stateFormat, takeAcceptances, writeState } from './state-file.ts';

/** Maximum delay before changes are written. There is no delay if the number of missing things changes. */
const MAX_SAVE_DELAY_MS = 30_000;

export interface StateContent {
  readonly memory: ThingMemory;
  readonly sources: State['sources'];
}

/** Reads the state file, and writes it when something has changed. */
export class StateStore {
  readonly failures: FileFailures;
  readonly #user: FileUser;
  #file: VersionedFile<State>;
  /** The file last loaded or written. Differs from `#file` after a reload that changes `state_file`. */
  #savedFile: string;
  #hasSaved = false;
  #savedChangeCount = 0;
  #savedMissingCount = 0;
  #savedAtMs = Number.NEGATIVE_INFINITY;
  #accepted: Pattern[] = [];
  /** What the writing process had stored at the last look. */
  #followed: { readonly fingerprint: string; readonly things: State['things'] } | undefined;

  /** @param isWriter false for a process that only reads the state */
  constructor(file: string, log: Logger, isWriter: boolean) {
    this.failures = new FileFailures(log);
    this.#user = { log, isWriter, failures: this.failures };
    this.#file = new VersionedFile(file, stateFormat, this.#user);
    this.#savedFile = file;
  }

  get isUnread(): boolean {
    return this.#file.isUnread;
  }

  /** Undefined before the first write. */
  get lastSaveSucceeded(): boolean | undefined {
    return this.#hasSaved ? this.failures.messages.length === 0 : undefined;
  }

  /** See `VersionedFile.read`. */
  load(onLateRead: (state: State) => void): State {
    return this.#file.read(onLateRead) ?? emptyState;
  }

  markSaved(memory: ThingMemory): void {
    this.#savedChangeCount = memory.changeCount;
    this.#savedMissingCount = memory.missing().length;
  }

  /** The missing things that were accepted since the last call. */
  takeAcceptances(file: string): readonly Pattern[] {
    this.failures.attempt('read the accepted things', () => {
      // An acceptance must wait for the things that it names.
      if (this.isUnread) return;
      const add = (patterns: readonly Pattern[]) => (this.#accepted = this.#accepted.concat(patterns));
      if (this.#user.isWriter) takeAcceptances(file, add);
      else add(this.#listForgottenByWriter(file));
    });
    return this.#accepted.splice(0);
  }

  /** Only the writer gets the entries of `accept`, so a second process has to see their effect. */
  #listForgottenByWriter(file: string): readonly Pattern[] {
    const fingerprint = disk.call('fingerprint', file);
    if (fingerprint === this.#followed?.fingerprint) return [];
    const earlier = this.#followed?.things ?? [];
    // The writer reports a file that is invalid or gone, and replaces it.
    const things = readOrSetAside(file, stateFormat.schema, this.#user)?.things ?? earlier;
    this.#followed = { fingerprint, things: things.filter(({ missingSinceMs }) => missingSinceMs !== undefined) };
    const stored = new ThingMemory();
    for (const thing of things) stored.put(thing);
    return earlier.filter((thing) => !stored.has(thing));
  }

  saveIfDue(file: string, content: StateContent, monotonicMs: MonotonicMs): void {
    if (file !== this.#file.path) {
      // After a reload, the file at the new path may be unreadable or invalid too.
      this.#file = new VersionedFile(file, stateFormat, this.#user);
      this.#file.read();
    }
    const isChanged = file !== this.#savedFile || content.memory.changeCount !== this.#savedChangeCount;
    if (!this.#user.isWriter || !isChanged) return;
    const isUrgent = content.memory.missing().length !== this.#savedMissingCount;
    if (!isUrgent && monotonicMs - this.#savedAtMs < MAX_SAVE_DELAY_MS) return;
    this.#savedAtMs = monotonicMs;
    this.#save(content);
  }

  close(content: StateContent): void {
    if (this.#user.isWriter) this.#save(content);
  }

  #save({ memory, sources }: StateContent): void {
    this.#hasSaved = true;
    this.#file.write((file) => {
      if (file !== this.#savedFile || memory.changeCount !== this.#savedChangeCount)
        writeState(file, { sources, things: [...memory.all()] });
      this.#savedFile = file;
      this.markSaved(memory);
    });
  }
}
