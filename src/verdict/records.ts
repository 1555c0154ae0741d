import type { Logger } from 'pino';
import type { CheckInput } from '../checks/check.ts';
import { describeError } from '../engine/errors.ts';
import type { TargetView } from '../engine/target.ts';
import type { SystemEvent } from '../model/events/event.ts';
import { Usage } from '../usage/usage.ts';
import { VerdictHistory } from './history.ts';
import { HistoryFile } from './history-file.ts';
import type { Verdict } from './verdict.ts';

/** The input and the result of one run of the checks. */
export interface Evaluation {
  readonly input: CheckInput;
  readonly verdict: Verdict;
}

export interface Result extends Evaluation {
  readonly views: readonly TargetView[];
  /** The newest first. */
  readonly events?: readonly SystemEvent[];
}

/** The last result, and what is kept of the earlier ones. The pages read nothing else. */
export class Records {
  readonly history = new VerdictHistory();
  readonly usage = new Usage();
  /** Undefined before the first read. */
  latest: Result | undefined;
  readonly #log: Logger;
  readonly #file: HistoryFile;
  #stateFile: string | undefined;

  constructor(log: Logger) {
    this.#log = log;
    this.#file = new HistoryFile(log);
  }

  get failures(): HistoryFile['failures'] {
    return this.#file.failures;
  }

  /** @param stateFile the history is stored beside it */
  add(result: Result, stateFile: string | undefined): void {
    const { input, verdict, views } = result;
    const past = stateFile === this.#stateFile || stateFile === undefined ? undefined : this.#file.read(stateFile);
    if (past && !this.latest) this.history.restore(past);
    this.latest = result;
    this.#stateFile = stateFile;
    this.history.add(verdict, input.nowMs);
    if (stateFile !== undefined) this.#file.update(stateFile, this.history.toPast(input.nowMs));
    try {
      this.usage.record(views, input.nowMs);
    } catch (error) {
      // A graph is not worth a failed scrape.
      this.#log.error({ reason: describeError(error) }, 'cannot record the usage');
    }
  }

  close(): void {
    if (this.latest && this.#stateFile !== undefined)
      this.#file.write(this.#stateFile, this.history.toPast(this.latest.input.nowMs));
  }
}
