import type { Logger } from 'pino';
import type { MonotonicMs } from '../../engine/clock.ts';
import { FileFailures } from '../store/stored-file.ts';
import { readOrMoveAside } from '../store/versioned-file.ts';
import type { ThingMemory } from './memory.ts';
import { readState, type State, writeState } from './state-file.ts';

/** Maximum delay before changes are written. There is no delay if the number of missing things changes. */
const MAX_SAVE_DELAY_MS = 30_000;

export interface StateContent {
  readonly memory: ThingMemory;
  readonly sources: State['sources'];
}

/** Reads the state file, and writes it when something has changed. */
export class StateStore {
  readonly failures: FileFailures;
  readonly #log: Logger;
  readonly #isWriter: boolean;
  #file: string | undefined;
  /** The file last loaded or written. Differs from `#file` after a reload that changes `state_file`. */
  #savedFile: string | undefined;
  #hasSaved = false;
  #savedChangeCount = 0;
  #savedMissingCount = 0;
  #savedAtMs = Number.NEGATIVE_INFINITY;

  /** @param isWriter false for commands that only read the state */
  constructor(log: Logger, isWriter: boolean) {
    this.#log = log;
    this.failures = new FileFailures(log);
    this.#isWriter = isWriter;
  }

  /** Undefined before the first write. */
  get lastSaveSucceeded(): boolean | undefined {
    return this.#hasSaved ? this.failures.messages.length === 0 : undefined;
  }

  /** Returns an empty state if the file is unreadable. The writer keeps such a file under a new name. */
  load(file: string): State {
    this.#file = file;
    this.#savedFile = file;
    return this.#read(file);
  }

  #read(file: string): State {
    return readOrMoveAside(file, () => readState(file), this.#log, this.#isWriter) ?? emptyState;
  }

  markSaved(memory: ThingMemory): void {
    this.#savedChangeCount = memory.changeCount;
    this.#savedMissingCount = memory.missing().length;
  }

  saveIfDue(file: string, content: StateContent, monotonicMs: MonotonicMs): void {
    // After a reload, an unreadable file at the new path is moved aside too.
    if (file !== this.#file) this.#read(file);
    this.#file = file;
    if (!this.#isWriter) return;
    const isChanged = file !== this.#savedFile || content.memory.changeCount !== this.#savedChangeCount;
    if (!isChanged) return;
    const isUrgent = content.memory.missing().length !== this.#savedMissingCount;
    if (!isUrgent && monotonicMs - this.#savedAtMs < MAX_SAVE_DELAY_MS) return;
    this.#savedAtMs = monotonicMs;
    this.#save(file, content);
  }

  close(content: StateContent): void {
    if (this.#isWriter && this.#file !== undefined) this.#save(this.#file, content);
  }

  #save(file: string, { memory, sources }: StateContent): void {
    this.#hasSaved = true;
    this.failures.attempt('write state_file', () => {
      if (file !== this.#savedFile || memory.changeCount !== this.#savedChangeCount)
        writeState(file, { sources, things: [...memory.all()] });
      this.#savedFile = file;
      this.markSaved(memory);
    });
  }
}

const emptyState: State = { sources: {}, things: [] };
