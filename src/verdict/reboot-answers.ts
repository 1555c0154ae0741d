import { yieldIfNeeded } from '../engine/event-loop.ts';
import { membersByName } from '../model/index-of-members.ts';
import type { Preflight } from './preflight/preflight.ts';
import type { Evaluation } from './records.ts';
import { findingsOf } from './verdict.ts';

export type AnswersByMember = ReadonlyMap<string, Preflight>;

/** Each answer runs all checks, so it is expensive. */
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
  readonly #ask: (evaluation: Evaluation, member: string) => Preflight;
  #run: Run | undefined;

  constructor(ask: (evaluation: Evaluation, member: string) => Preflight) {
    this.#ask = ask;
  }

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

  async #askAll(evaluation: Evaluation): Promise<AnswersByMember> {
    const answers = new Map<string, Preflight>();
    for (const member of membersByName(evaluation.input.facts).keys()) {
      answers.set(member, this.#ask(evaluation, member));
      await yieldIfNeeded();
    }
    return answers;
  }
}
