import type { Clock } from '../engine/clock.ts';
import { SourceError } from '../engine/errors.ts';

/** Logins are paused after this many consecutive rejections. Accounts are often locked after five. */
const MAX_REJECTIONS = 3;
const PAUSE_MS = 600_000;

/**
 * Prevents a wrong password from locking an account: after three rejected logins, only one attempt is allowed every ten
 * minutes. Each reload of the configuration allows one more attempt.
 */
export class LoginGuard {
  readonly #clock: Clock;
  #rejections = 0;
  #pausedUntil = Number.NEGATIVE_INFINITY;
  #lastErrorMessage = '';

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** Call before each login. @throws SourceError `auth` during the pause */
  throwIfPaused(): void {
    const remainingMs = this.#pausedUntil - this.#clock.monotonic();
    if (remainingMs <= 0) return;
    const seconds = Math.ceil(remainingMs / 1000);
    const hint = `after ${MAX_REJECTIONS} rejected logins the next attempt is in ${seconds} s, or after a reload`;
    throw new SourceError('auth', `${this.#lastErrorMessage}; ${hint}`);
  }

  /** Keeps the count, so that a password that is still wrong is only tried once. */
  endPause(): void {
    this.#pausedUntil = Number.NEGATIVE_INFINITY;
  }

  recordSuccess(): void {
    this.#rejections = 0;
  }

  recordRejection({ message }: Error): void {
    this.#lastErrorMessage = message;
    if (++this.#rejections >= MAX_REJECTIONS) this.#pausedUntil = this.#clock.monotonic() + PAUSE_MS;
  }
}
