import type { Clock, MonotonicMs } from '../../engine/clock.ts';
import { codeOf } from '../../engine/errors.ts';
import type { LxdExec } from '../../protocols/lxd/exec.ts';
import { LIMIT_SECONDS } from '../../protocols/probe/guest-programs.ts';
import type { InternetResult, Obstacle, UrlResult } from './facts.ts';
import { describeRefusal, GuestClient } from './guest-client.ts';

/** For each URL, a round runs up to three programs, one after the other. */
export const ROUND_SECONDS = 3 * LIMIT_SECONDS;

/** If a round takes longer, the instance was frozen, and a timeout proves nothing. */
const MAX_ROUND_MS = 1000 * (ROUND_SECONDS + 15);

/** How often IPv4 is tried for a URL that has never answered over it, as in an instance that only has IPv6. */
const ROUNDS_PER_IPV4_TRIAL = 10;

type Attempt = Pick<UrlResult, 'failure' | 'isSmall'> | { readonly obstacle: Obstacle };

/** Requests some URLs from inside one instance. */
export class InternetProbe {
  /** `PROJECT/NAME` */
  readonly instance: string;
  readonly urls: readonly string[];
  /** The URLs that have ever answered. */
  readonly passed = new Set<string>();
  /** The URLs that have ever answered over IPv4. From then on, an answer over IPv6 is not enough. */
  readonly passedOverIpv4 = new Set<string>();
  passedAtMs: MonotonicMs | undefined;
  readonly #exec: Pick<LxdExec, 'readStatus'>;
  readonly #client: GuestClient;
  #last: InternetResult | undefined;
  #startedAtMs = Number.NEGATIVE_INFINITY;
  #round: Promise<void> | undefined;
  #roundCount = 0;

  constructor(instance: string, urls: readonly string[], exec: Pick<LxdExec, 'run' | 'readStatus'>) {
    this.instance = instance;
    this.urls = urls;
    this.#exec = exec;
    this.#client = new GuestClient(exec);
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
    const isIpv4TrialDue = this.#roundCount++ % ROUNDS_PER_IPV4_TRIAL === 0;
    const attempts = await Promise.all(this.urls.map((url) => this.#request(url, isIpv4TrialDue)));
    const results = attempts.flatMap((attempt, index) => {
      const url = this.urls[index] as string;
      if ('obstacle' in attempt) return [];
      if (!attempt.failure) this.passed.add(url);
      return { url, ...attempt, hasPassed: this.passed.has(url) };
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

  async #request(url: string, isIpv4TrialDue: boolean): Promise<Attempt> {
    const needsIpv4 = this.passedOverIpv4.has(url);
    const { anyFamily, ipv4 } = await this.#client.request(url, needsIpv4 || isIpv4TrialDue);
    if (typeof anyFamily === 'object') return { obstacle: anyFamily };
    if (anyFamily !== 'answer' && anyFamily !== 'refusal') return { failure: anyFamily };
    const hasIpv4 = ipv4 === 'answer' || ipv4 === 'refusal';
    if (hasIpv4) this.passedOverIpv4.add(url);
    if (!needsIpv4 || !ipv4 || hasIpv4) return { isSmall: anyFamily === 'refusal' || /^http:/i.test(url) };
    return typeof ipv4 === 'object' ? { obstacle: ipv4 } : { failure: 'ipv4' };
  }
}
