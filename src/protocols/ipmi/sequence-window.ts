const MAX_AHEAD = 15;
const MAX_BEHIND = 16;

/**
 * Accepts each session sequence number once, if it is at most 15 above or 16 below the highest one so far
 * (IPMI 2.0 §6.12.13). Other packets are old, replayed or forged.
 */
export class SequenceWindow {
  #highestSequence = 0;
  /** Bit n is set if `highestSequence - n` was received. */
  #receivedMask = 1;

  /** Returns whether the number is new, and marks it as received. */
  accept(sequence: number): boolean {
    if (sequence === 0) return false;
    const distance = sequence - this.#highestSequence;
    if (distance > 0) {
      if (distance > MAX_AHEAD && this.#highestSequence !== 0) return false;
      this.#receivedMask = distance > 31 ? 1 : (this.#receivedMask << distance) | 1;
      this.#highestSequence = sequence;
      return true;
    }
    if (-distance > MAX_BEHIND) return false;
    const bit = 1 << -distance;
    if ((this.#receivedMask & bit) !== 0) return false;
    this.#receivedMask |= bit;
    return true;
  }
}
