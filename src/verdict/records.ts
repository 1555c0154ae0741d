import type { Logger } from 'pino';
import type { CheckInput } from '../checks/check.ts';
import { describeError } from '../engine/errors.ts';
import type { TargetView } from '../engine/target.ts';
import { Usage } from '../usage/usage.ts';
import { VerdictHistory } from './history.ts';
import type { Verdict } from './verdict.ts';

/** The input and the result of one run of the checks. */
export interface Evaluation {
  readonly input: CheckInput;
  readonly verdict: Verdict;
}

export interface Result extends Evaluation {
  readonly views: readonly TargetView[];
}

/** The last result, and what is kept of the earlier ones. The pages read nothing else. */
export class Records {
  readonly history = new VerdictHistory();
  readonly usage = new Usage();
  /** Undefined before the first read. */
  latest: Result | undefined;
  readonly #log: Logger;

  constructor(log: Logger) {
    this.#log = log;
  }

  /** @param stateFile the history is stored beside it */
  add(result: Result, _stateFile: string | undefined): void {
    const { input, verdict, views } = result;
    this.latest = result;
    this.history.add(verdict, input.nowMs);
    try {
      this.usage.record(views, input.nowMs);
    } catch (error) {
      // A graph is not worth a failed scrape.
      this.#log.error({ reason: describeError(error) }, 'cannot record the usage');
    }
  }

  close(): void {}
}
