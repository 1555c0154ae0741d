const MAX_BEHIND = 16;

/**
 * Accepts each session sequence number once, if it is at most 16 below the highest one so far. IPMI 2.0 §6.12.13
 * also limits it to 15 above, but then no response would be accepted after 16 lost ones. Only authentic packets get here.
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
