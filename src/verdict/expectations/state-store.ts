import type { Logger } from 'pino';
import type { MonotonicMs } from '../../engine/clock.ts';
import { describeError } from '../../engine/errors.ts';
import { readOrMoveAside } from '../versioned-file.ts';
import type { ThingMemory } from './memory.ts';
import type { MissingPeriod, MissingTimer } from './missing-timer.ts';
import {
  periodFile,
  readMissingPeriods,
  readState,
  type State,
  writeMissingPeriods,
  writeState,
} from './state-file.ts';

/** Maximum delay before changes are written. There is no delay if the number of missing things changes. */
const MAX_SAVE_DELAY_MS = 30_000;

/** Interval at which the durations of absences are written. A crash loses at most this much of each duration. */
const DURATION_SAVE_INTERVAL_MS = 10 * 60_000;

export interface StateContent {
  readonly memory: ThingMemory;
  readonly sources: State['sources'];
  readonly missingTimer: MissingTimer;
}

/** Reads the state file, and writes it when something has changed. */
export class StateStore {
  /** Undefined before the first write. */
  lastSaveSucceeded: boolean | undefined;
  /** The error of the last write. */
  errors: readonly string[] = [];
  readonly #log: Logger;
  readonly #isWriter: boolean;
  #file: string | undefined;
  /** The file last loaded or written. Differs from `#file` after a reload that changes `state_file`. */
  #savedFile: string | undefined;
  #savedChangeCount = 0;
  #savedMissingCount = 0;
  #savedAtMs = Number.NEGATIVE_INFINITY;
  #pendingSave: Promise<void> | undefined;

  /** @param isWriter false for commands that only read the state */
  constructor(log: Logger, isWriter: boolean) {
    this.#log = log;
    this.#isWriter = isWriter;
  }

  /** Returns an empty state if the file is unreadable. The writer keeps such a file under a new name. */
  load(file: string | undefined): { readonly state: State; readonly periods: readonly MissingPeriod[] } {
    this.#file = file;
    this.#savedFile = file;
    return file === undefined ? emptyContent : this.#read(file);
  }

  #read(file: string) {
    const state = readOrMoveAside(file, () => readState(file), this.#log, this.#isWriter);
    const periods = readOrMoveAside(periodFile(file), () => readMissingPeriods(file), this.#log, this.#isWriter);
    return { state: state ?? emptyContent.state, periods: periods ?? [] };
  }

  markSaved(memory: ThingMemory): void {
    this.#savedChangeCount = memory.changeCount;
    this.#savedMissingCount = memory.missing().length;
  }

  saveIfDue(file: string | undefined, content: StateContent, monotonicMs: MonotonicMs): void {
    // After a reload, an unreadable file at the new path is moved aside too.
    if (file !== undefined && file !== this.#file) this.#read(file);
    this.#file = file;
    if (!this.#isWriter || file === undefined || this.#pendingSave) return;
    const isChanged = file !== this.#savedFile || content.memory.changeCount !== this.#savedChangeCount;
    const isUrgent = isChanged && content.memory.missing().length !== this.#savedMissingCount;
    if (!isChanged && content.missingTimer.list().length === 0) return;
    if (!isUrgent && monotonicMs - this.#savedAtMs < (isChanged ? MAX_SAVE_DELAY_MS : DURATION_SAVE_INTERVAL_MS))
      return;
    this.#savedAtMs = monotonicMs;
    this.#pendingSave = this.#save(file, content).finally(() => {
      this.#pendingSave = undefined;
    });
  }

  async close(content: StateContent): Promise<void> {
    await this.#pendingSave;
    if (this.#isWriter && this.#file !== undefined) await this.#save(this.#file, content);
  }

  async #save(file: string, { memory, missingTimer, sources }: StateContent): Promise<void> {
    const { changeCount } = memory;
    const missingCount = memory.missing().length;
    try {
      await writeMissingPeriods(file, missingTimer.list());
      if (file !== this.#savedFile || changeCount !== this.#savedChangeCount)
        await writeState(file, { sources, things: [...memory.all()] });
      this.#savedFile = file;
      this.#savedChangeCount = changeCount;
      this.#savedMissingCount = missingCount;
      this.lastSaveSucceeded = true;
      this.errors = [];
    } catch (error) {
      // Repeated failures are not logged, because a metric exposes `lastSaveSucceeded`.
      if (this.lastSaveSucceeded !== false) this.#log.warn({ reason: describeError(error) }, 'cannot write state_file');
      this.lastSaveSucceeded = false;
      this.errors = [`cannot write state_file: ${describeError(error)}`];
    }
  }
}

const emptyContent = { state: { sources: {}, things: [] }, periods: [] } as const;
