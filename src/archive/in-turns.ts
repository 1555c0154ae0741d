import { delay } from '../engine/clock.ts';

/** Tens of milliseconds of work: about two weeks of the reference cluster. */
const VALUES_PER_TURN = 3e5;

/** Finishes a small read at once. A large one continues between other work, because it would delay scrapes. */
export class ReadInTurns<Result> {
  /** Resolves after the last turn, even if the read has failed. */
  readonly finished: Promise<void>;
  isFinished = false;
  #result: Result | undefined;
  #error: unknown;

  /** @param steps yields the number of values that it has read */
  constructor(steps: Generator<number, Result>, valuesPerTurn = VALUES_PER_TURN) {
    this.finished = this.#read(steps, valuesPerTurn);
  }

  /** Undefined until it is complete. @throws an error of the read, which must fail a page and not the process */
  get result(): Result | undefined {
    if (this.#error) throw this.#error;
    return this.#result;
  }

  async #read(steps: Generator<number, Result>, valuesPerTurn: number): Promise<void> {
    try {
      let count = 0;
      let next = steps.next();
      for (; !next.done; next = steps.next()) {
        count += next.value;
        if (count < valuesPerTurn) continue;
        count = 0;
        await delay(0);
      }
      this.#result = next.value;
    } catch (error) {
      this.#error = error;
    }
    this.isFinished = true;
  }
}
