import { yieldIfNeeded } from '../engine/event-loop.ts';
import { membersByName } from '../model/index-of-members.ts';
import { type Preflight, preparePreflight } from './preflight/preflight.ts';
import type { Evaluation } from './records.ts';
import { findingsOf } from './verdict.ts';

export type AnswersByMember = ReadonlyMap<string, Preflight>;

/** The answers for all members of a large cluster are too expensive for each scrape. */
const MAX_AGE_MS = 60_000;

interface Run {
  readonly answers: Promise<AnswersByMember>;
  readonly atMs: number;
  readonly situation: string;
}

const situationOf = ({ input, verdict }: Evaluation): string =>
  [
    ...membersByName(input.facts).keys(),
    ...findingsOf(verdict).map(({ acceptedUntilMs, key, state }) => `${key} ${state} ${acceptedUntilMs}`),
  ].join('\n');

/** Whether each member can be rebooted, for the metrics and the pages. */
export class RebootAnswers {
  #run: Run | undefined;

  /** Answers that are at most a minute old. */
  recent(evaluation: Evaluation): Promise<AnswersByMember> {
    const { nowMs } = evaluation.input;
    if (!this.#run || nowMs - this.#run.atMs >= MAX_AGE_MS)
      this.#run = { answers: this.#askAll(evaluation), atMs: nowMs, situation: situationOf(evaluation) };
    return this.#run.answers;
  }

  /** Recent answers that were also given for the same findings. */
  matching(evaluation: Evaluation): Promise<AnswersByMember> {
    if (this.#run?.situation !== situationOf(evaluation)) this.#run = undefined;
    return this.recent(evaluation);
  }

  async #askAll({ input, verdict }: Evaluation): Promise<AnswersByMember> {
    const ask = preparePreflight(input, { verdict });
    const answers = new Map<string, Preflight>();
    for (const member of membersByName(input.facts).keys()) {
      answers.set(member, ask(member));
      await yieldIfNeeded();
    }
    return answers;
  }
}
