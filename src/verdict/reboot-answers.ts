import { type Clock, systemClock } from '../engine/clock.ts';
import { yieldIfNeeded } from '../engine/event-loop.ts';
import { membersByName } from '../model/members/index-of-members.ts';
import { type Preflight, preparePreflight } from '../preflight/preflight.ts';
import { allFindingsOf } from './incidents/verdict.ts';
import type { Evaluation } from './records.ts';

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
    ...allFindingsOf(verdict).map(({ acceptedUntilMs, key, state }) => `${key} ${state} ${acceptedUntilMs}`),
  ].join('\n');

/** Whether each member can be rebooted, for the metrics and the pages. */
export class RebootAnswers {
  #run: Run | undefined;
  #finished: Run | undefined;
  readonly #clock: Pick<Clock, 'monotonic'>;

  constructor(clock: Pick<Clock, 'monotonic'> = systemClock) {
    this.#clock = clock;
  }

  /** Answers for the same findings that are at most a minute old. */
  recent(evaluation: Evaluation): Promise<AnswersByMember> {
    const nowMs = this.#clock.monotonic();
    const situation = situationOf(evaluation);
    if (this.#run?.situation === situation && nowMs - this.#run.atMs < MAX_AGE_MS) return this.#run.answers;
    const run = { answers: this.#askAll(evaluation), atMs: nowMs, situation };
    this.#run = run;
    // The callers handle a failure.
    run.answers
      .then(() => {
        this.#finished = run;
      })
      .catch(() => undefined);
    return run.answers;
  }

  /** Like `recent`, but while they are renewed, those from the minute before are returned. */
  matching(evaluation: Evaluation): Promise<AnswersByMember> {
    const situation = situationOf(evaluation);
    const answers = this.recent(evaluation);
    const earlier = this.#finished;
    const isUsable = earlier?.situation === situation && this.#clock.monotonic() - earlier.atMs < 2 * MAX_AGE_MS;
    return isUsable ? earlier.answers : answers;
  }

  async #askAll({ input, verdict }: Evaluation): Promise<AnswersByMember> {
    const ask = preparePreflight(input, { findings: allFindingsOf(verdict) });
    const answers = new Map<string, Preflight>();
    for (const member of membersByName(input.facts).keys()) {
      answers.set(member, ask(member));
      await yieldIfNeeded();
    }
    return answers;
  }
}
