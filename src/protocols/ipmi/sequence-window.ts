const MAX_AHEAD = 15;
const MAX_BEHIND = 16;

/**
 * Accepts each session sequence number once, up to 15 ahead of the latest and 16 behind it (IPMI 2.0 §6.12.13). Others
 * are old, replayed or forged.
 */
export class SequenceWindow {
  #newest = 0;
  /** Bit n is set if `newest - n` was received. */
  #seen = 1;

  /** Returns whether the number is new, and marks it as received. */
  accept(sequence: number): boolean {
    if (sequence === 0) return false;
    const step = sequence - this.#newest;
    if (step > 0) {
      if (step > MAX_AHEAD && this.#newest !== 0) return false;
      this.#seen = step > 31 ? 1 : (this.#seen << step) | 1;
      this.#newest = sequence;
      return true;
    }
    if (-step > MAX_BEHIND) return false;
    const bit = 1 << -step;
    if ((this.#seen & bit) !== 0) return false;
    this.#seen |= bit;
    return true;
  }
}
