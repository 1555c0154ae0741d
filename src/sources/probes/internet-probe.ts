import type { Clock, MonotonicMs } from '../../engine/clock.ts';
import { codeOf, describeError } from '../../engine/errors.ts';
import { systemMessage } from '../../engine/plain-text.ts';
import type { GuestOptions, LxdExec } from '../../protocols/lxd/exec.ts';
import { type GuestProgram, guestPrograms, LIMIT_SECONDS } from '../../protocols/probe/guest-programs.ts';
import type { InternetResult, Obstacle, UrlResult } from './facts.ts';

/** The user `nobody`, and messages in English. The instance's own variables, such as `http_proxy`, still apply. */
const asNobody: GuestOptions = { user: 65534, group: 65534, environment: { LC_ALL: 'C' } };

/** A round has two requests for each URL. If it takes longer, the instance was frozen, and a timeout proves nothing. */
const MAX_ROUND_MS = 1000 * (2 * LIMIT_SECONDS + 15);

/** SIGKILL and SIGTERM, as from a restart of the instance. */
const killedCodes = [137, 143];

type Attempt = Pick<UrlResult, 'failure'> | { readonly obstacle: Obstacle };

/** Requests some URLs from inside one instance. */
export class InternetProbe {
  /** `PROJECT/NAME` */
  readonly instance: string;
  readonly urls: readonly string[];
  /** The URLs that have ever answered. */
  readonly passed = new Set<string>();
  passedAtMs: MonotonicMs | undefined;
  readonly #exec: Pick<LxdExec, 'run' | 'readStatus'>;
  #last: InternetResult | undefined;
  #startedAtMs = Number.NEGATIVE_INFINITY;
  #round: Promise<void> | undefined;
  #programIndex = 0;

  constructor(instance: string, urls: readonly string[], exec: Pick<LxdExec, 'run' | 'readStatus'>) {
    this.instance = instance;
    this.urls = urls;
    this.#exec = exec;
  }

  /** Resolves when no request runs. Never rejects. */
  get idle(): Promise<void> {
    return this.#round ?? Promise.resolve();
  }

  /** Starts a round, unless the last one still runs or began less than `intervalMs` ago. */
  start(clock: Clock, intervalMs: number): void {
    if (this.#round || clock.monotonic() - this.#startedAtMs < intervalMs) return;
    this.#startedAtMs = clock.monotonic();
    this.#round = this.#play(clock).finally(() => {
      this.#round = undefined;
    });
  }

  resultAt(nowMs: MonotonicMs): InternetResult {
    const isOverdue = this.#round && nowMs - this.#startedAtMs > MAX_ROUND_MS;
    if (this.#last && !isOverdue) return this.#last;
    return this.#hindered({ kind: 'unread', reason: 'its last request has not ended' });
  }

  async #play(clock: Clock): Promise<void> {
    const attempts = await Promise.all(this.urls.map((url) => this.#request(url)));
    const results = attempts.flatMap((attempt, index) => {
      const url = this.urls[index] as string;
      if ('obstacle' in attempt) return [];
      if (!attempt.failure) this.passed.add(url);
      return { url, failure: attempt.failure, hasPassed: this.passed.has(url) };
    });
    if (results.some(({ failure }) => !failure)) {
      this.passedAtMs = clock.monotonic();
      this.#last = { instance: this.instance, results, failedRounds: 0 };
      return;
    }
    const isLate = clock.monotonic() - this.#startedAtMs > MAX_ROUND_MS;
    const obstacle =
      (await this.#findStop()) ??
      attempts.find((attempt) => 'obstacle' in attempt)?.obstacle ??
      (isLate ? ({ kind: 'unread', reason: 'its last request took too long' } as const) : undefined);
    const failedRounds = (this.#last?.failedRounds ?? 0) + 1;
    this.#last = obstacle
      ? this.#hindered(this.#doubtFirstRefusal(obstacle))
      : { instance: this.instance, results, failedRounds };
  }

  /** A daemon that is starting refuses all clients for a moment, which must not end an outage. */
  #doubtFirstRefusal(obstacle: Obstacle): Obstacle {
    const isNew = this.#last !== undefined && this.#last.obstacle?.reason !== obstacle.reason;
    return obstacle.kind === 'rights' && isNew ? { ...obstacle, kind: 'unread' } : obstacle;
  }

  #hindered(obstacle: Obstacle): InternetResult {
    return { instance: this.instance, results: [], failedRounds: 0, obstacle };
  }

  /** A stop ends the program with the same exit code as a timeout. */
  async #findStop(): Promise<Obstacle | undefined> {
    try {
      const status = await this.#exec.readStatus();
      if (status === 'Running' || status === 'Ready') return undefined;
      if (status === 'Error') return { kind: 'unread', reason: 'its state is unknown' };
      return { kind: 'stopped', reason: status === 'Frozen' ? 'it is frozen' : 'it is not running' };
    } catch (error) {
      return codeOf(error) === 'not_found' ? { kind: 'deleted', reason: 'it does not exist' } : describeRefusal(error);
    }
  }

  /** Begins with the program that has worked last. */
  async #request(url: string): Promise<Attempt> {
    for (const [index, program] of [...guestPrograms.entries()].slice(this.#programIndex)) {
      const attempt = await this.#tryProgram(program, url);
      if (!attempt) continue;
      if (!('obstacle' in attempt)) this.#programIndex = index;
      return attempt;
    }
    this.#programIndex = 0;
    return { obstacle: { kind: 'program', reason: 'it has neither curl, nor wget and timeout' } };
  }

  /** @returns undefined if the instance lacks this program */
  async #tryProgram(program: GuestProgram, url: string): Promise<Attempt | undefined> {
    const command = program.command(url);
    try {
      // Recording the output costs the server four times as much, so only the second attempt does that.
      const first = await this.#exec.run(command, { ...asNobody, 'record-output': false });
      if (first.code === 0 || program.interpret(first.code, '') === 'answer') return {};
      const { code, stderr } = await this.#exec.run(command, asNobody);
      const outcome = code === 0 ? 'answer' : program.interpret(code, stderr);
      if (outcome === 'unsuitable') return undefined;
      if (outcome === 'unclear' && killedCodes.includes(code))
        return { obstacle: { kind: 'unread', reason: 'its last request was interrupted' } };
      if (outcome === 'unclear')
        return { obstacle: { kind: 'program', reason: `its ${program.name} ends with the status ${Number(code)}` } };
      return outcome === 'answer' ? {} : { failure: outcome };
    } catch (error) {
      return codeOf(error) === 'not_found' ? undefined : { obstacle: describeRefusal(error) };
    }
  }
}

const describeRefusal = (error: unknown): Obstacle =>
  ['auth', 'forbidden'].includes(codeOf(error))
    ? { kind: 'rights', reason: 'rackwatch may not run programs in it' }
    : { kind: 'unread', reason: systemMessage(describeError(error)) };
