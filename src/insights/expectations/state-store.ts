import type { Logger } from 'pino';
import { describeError } from '../../engine/errors.ts';
import type { Absence, AbsenceTimer } from './absence-timer.ts';
import type { ThingMemory } from './memory.ts';
import { readAbsences, readState, renameUnreadable, type State, writeAbsences, writeState } from './state-file.ts';

/** Maximum delay before changes are written. A change of the number of missing things is written immediately. */
const MAX_SAVE_DELAY_MS = 30_000;

/** Interval at which the durations of absences are written. A crash loses at most this much of each duration. */
const DURATION_SAVE_INTERVAL_MS = 10 * 60_000;

export interface StateContent {
  readonly memory: ThingMemory;
  readonly sources: State['sources'];
  readonly absenceTimer: AbsenceTimer;
}

/** Reads the state file, and writes it when something has changed. */
export class StateStore {
  /** Undefined before the first write. */
  lastSaveSucceeded: boolean | undefined;
  readonly #log: Logger;
  readonly #isWriter: boolean;
  #file: string | undefined;
  /** Differs from the configured file after a reload with another `state_file`. */
  #savedFile: string | undefined;
  #savedChanges = 0;
  #savedMissing = 0;
  #savedAtMs = Number.NEGATIVE_INFINITY;
  #saving: Promise<void> | undefined;

  /** @param isWriter false for commands that only read the state */
  constructor(log: Logger, isWriter: boolean) {
    this.#log = log;
    this.#isWriter = isWriter;
  }

  /** An unreadable file is renamed and kept. */
  load(file: string | undefined): { readonly state: State; readonly absences: readonly Absence[] } {
    this.#file = file;
    this.#savedFile = file;
    if (file === undefined) return empty;
    try {
      return { state: readState(file), absences: readAbsences(file) };
    } catch (error) {
      const kept = this.#isWriter ? this.#renameUnreadable(file) : undefined;
      this.#log.warn({ reason: describeError(error), kept }, 'state_file cannot be read: relearning expectations');
      return empty;
    }
  }

  markSaved(memory: ThingMemory): void {
    this.#savedChanges = memory.changes;
    this.#savedMissing = memory.missing().length;
  }

  /** @param monotonicMs time of a clock that never steps */
  saveIfDue(file: string | undefined, content: StateContent, monotonicMs: number): void {
    this.#file = file;
    if (!this.#isWriter || file === undefined || this.#saving) return;
    const isChanged = file !== this.#savedFile || content.memory.changes !== this.#savedChanges;
    const isUrgent = isChanged && content.memory.missing().length !== this.#savedMissing;
    if (!isChanged && content.absenceTimer.list().length === 0) return;
    if (!isUrgent && monotonicMs - this.#savedAtMs < (isChanged ? MAX_SAVE_DELAY_MS : DURATION_SAVE_INTERVAL_MS))
      return;
    this.#savedAtMs = monotonicMs;
    this.#saving = this.#save(file, content).finally(() => {
      this.#saving = undefined;
    });
  }

  async close(content: StateContent): Promise<void> {
    await this.#saving;
    if (this.#isWriter && this.#file !== undefined) await this.#save(this.#file, content);
  }

  async #save(file: string, { memory, absenceTimer, sources }: StateContent): Promise<void> {
    const { changes } = memory;
    const missing = memory.missing().length;
    try {
      await writeAbsences(file, absenceTimer.list());
      if (file !== this.#savedFile || changes !== this.#savedChanges)
        await writeState(file, { sources, things: [...memory.all()] });
      this.#savedFile = file;
      this.#savedChanges = changes;
      this.#savedMissing = missing;
      this.lastSaveSucceeded = true;
    } catch (error) {
      // Logged once. A metric exposes `lastSaveSucceeded`.
      if (this.lastSaveSucceeded !== false) this.#log.warn({ reason: describeError(error) }, 'cannot write state_file');
      this.lastSaveSucceeded = false;
    }
  }

  /** Returns the new name, or undefined if the file cannot be renamed. Such a file cannot be overwritten either. */
  #renameUnreadable(file: string): string | undefined {
    try {
      return renameUnreadable(file);
    } catch {
      return undefined;
    }
  }
}

const empty = { state: { sources: {}, things: [] }, absences: [] } as const;
