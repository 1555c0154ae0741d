import { type Clock, type MonotonicMs, toWall } from '../../engine/clock.ts';
import { SourceError } from '../../engine/errors.ts';
import type { ProbeRequest } from '../../protocols/probe/attempt.ts';
import type { Attempt } from '../../protocols/probe/result.ts';
import type { ProbeResult } from './facts.ts';
import { LOSS_ROUNDS } from './facts.ts';
import type { ProbePlan } from './requests.ts';

export type Send = (request: ProbeRequest) => Promise<Attempt>;

/** One probe with its recent past. */
export class Probe {
  readonly plan: ProbePlan;
  last: ProbeResult | undefined;
  readonly requests = { sent: 0, failed: 0 };
  #round = 0;
  #isLosing = false;
  #losses: readonly { readonly round: number; readonly atMs: MonotonicMs }[] = [];
  #passedAtMs: MonotonicMs | undefined;
  #hasAnswered = false;
  #mayLackLosses = true;

  constructor(plan: ProbePlan) {
    this.plan = plan;
  }

  /** Takes over what was known before its first round. */
  resume(hasAnswered: boolean, passedAtMs: MonotonicMs | undefined): void {
    this.#hasAnswered = hasAnswered;
    this.#passedAtMs = passedAtMs;
  }

  /**
   * Sends a request, and repeats it once if it fails.
   * @throws if a secret cannot be read, or if rackwatch itself may have caused the timeout
   */
  async run(send: Send, clock: Clock, wasShortOfCpu?: () => boolean): Promise<ProbeResult> {
    const { attempts, onlyLargeFail } = await this.#ask(send);
    const attempt = attempts.at(-1) as Attempt;
    const shouldAnswer = this.#hasAnswered || !this.plan.target.owner;
    if (attempt.failure?.isTimeout && shouldAnswer && wasShortOfCpu?.())
      throw new SourceError('timeout', 'timed out while rackwatch was short of CPU time');
    this.#remember(attempts, clock.monotonic());
    this.#hasAnswered ||= !attempt.failure || onlyLargeFail;
    this.last = {
      ...this.plan.target,
      ...attempt,
      // One failed round does not end the warning about a certificate.
      certificate: attempt.certificate ?? (attempt.failure && !this.last?.failure ? this.last?.certificate : undefined),
      onlyLargeFail,
      hasAnswered: this.#hasAnswered,
      passedAtMs: this.#passedAtMs === undefined ? undefined : toWall(clock, this.#passedAtMs),
      lossesAtMs: this.#losses.map(({ atMs }) => toWall(clock, atMs)),
      mayLackLosses: this.#mayLackLosses,
    };
    return this.last;
  }

  async #ask(send: Send): Promise<{ attempts: readonly Attempt[]; onlyLargeFail: boolean }> {
    const [request, { smallRequest }] = [this.plan.request(), this.plan];
    const first = await send(request);
    if (!first.failure) return { attempts: [first], onlyLargeFail: false };
    const second = await send(request);
    const small = smallRequest && second.failure?.step === 'processing' ? await send(smallRequest) : undefined;
    if (!small || small.failure) return { attempts: [first, second], onlyLargeFail: false };
    if (second.failure?.isTimeout) return { attempts: [first, second], onlyLargeFail: true };
    // A server that closes the connection after a large request has received it.
    return { attempts: [small], onlyLargeFail: false };
  }

  #remember(attempts: readonly Attempt[], atMs: MonotonicMs): void {
    const round = ++this.#round;
    for (const { failure } of attempts) {
      this.requests.sent++;
      if (failure) this.requests.failed++;
      else this.#passedAtMs = atMs;
      if (!failure && this.#isLosing) this.#losses = [...this.#losses, { round, atMs }];
      this.#isLosing = failure !== undefined && !failure.isLocal;
    }
    const isClean = round - (this.#losses.at(-1)?.round ?? 0) >= LOSS_ROUNDS.clean;
    this.#mayLackLosses &&= !isClean && round < LOSS_ROUNDS.kept;
    this.#losses = this.#losses.filter((loss) => !isClean && round - loss.round < LOSS_ROUNDS.kept);
  }
}
