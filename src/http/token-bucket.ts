/** Rate limiter: one token per interval, up to `burst` tokens. */
export class TokenBucket {
  #tokens: number | undefined;
  #refilledAtMs = performance.now();

  take({ burst, intervalMs }: { readonly intervalMs: number; readonly burst: number }): boolean {
    const now = performance.now();
    this.#tokens = Math.min(burst, (this.#tokens ?? burst) + (now - this.#refilledAtMs) / intervalMs);
    this.#refilledAtMs = now;
    if (this.#tokens < 1) return false;
    this.#tokens--;
    return true;
  }
}
