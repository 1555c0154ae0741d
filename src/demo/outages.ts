/** A period of time. Both ends are in milliseconds since the epoch, and `to` is absent until the period ends. */
export interface Span {
  readonly from: number;
  readonly to?: number;
}

/** Records the outages of named objects, such as members or links, oldest first. */
export class Outages {
  readonly #spans = new Map<string, readonly Span[]>();

  spansOf(name: string): readonly Span[] {
    return this.#spans.get(name) ?? [];
  }

  get names(): readonly string[] {
    return [...this.#spans.keys()];
  }

  isActive(name: string): boolean {
    const last = this.spansOf(name).at(-1);
    return last !== undefined && last.to === undefined;
  }

  begin(name: string, from: number): void {
    if (!this.isActive(name)) this.#spans.set(name, [...this.spansOf(name), { from }]);
  }

  end(name: string, to: number): void {
    this.#spans.set(
      name,
      this.spansOf(name).map((span) => (span.to === undefined ? { ...span, to } : span)),
    );
  }
}
