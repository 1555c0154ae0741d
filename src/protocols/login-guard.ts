import type { Clock } from '../engine/clock.ts';
import { SourceError } from '../engine/errors.ts';

/** Rejected logins in a row before the pause. Accounts are often locked after five. */
const MAX_REFUSALS = 3;
const PAUSE_MS = 600_000;

/**
 * Prevents a wrong password from locking an account: after three rejected logins, only one attempt is allowed every ten
 * minutes. Reloading the configuration resets the guard.
 */
export class LoginGuard {
  readonly #clock: Clock;
  #refusals = 0;
  #pausedUntil = Number.NEGATIVE_INFINITY;
  #reason = '';

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** Call before each login. @throws SourceError `auth` during the pause */
  enter(): void {
    const remainingMs = this.#pausedUntil - this.#clock.monotonic();
    if (remainingMs <= 0) return;
    const pause = `after ${MAX_REFUSALS} rejected logins the next attempt is in ${Math.ceil(remainingMs / 1000)} s, or after a reload`;
    throw new SourceError('auth', `${this.#reason}; ${pause}`);
  }

  accepted(): void {
    this.#refusals = 0;
  }

  refused({ message }: Error): void {
    this.#reason = message;
    if (++this.#refusals >= MAX_REFUSALS) this.#pausedUntil = this.#clock.monotonic() + PAUSE_MS;
  }
}
