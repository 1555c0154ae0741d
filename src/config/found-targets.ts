import type { TargetSpec } from '../engine/source.ts';

/** Discovered targets of a source. A target that is found again with the same properties is kept. */
export class FoundTargets<Found extends object, Client> {
  readonly #open: (found: Found) => TargetSpec<Client>;
  #specs = new Map<string, TargetSpec<Client>>();

  /** @param open creates a target; it must not hold resources, because targets are dropped without being closed */
  constructor(open: (found: Found) => TargetSpec<Client>) {
    this.#open = open;
  }

  get specs(): readonly TargetSpec<Client>[] {
    return [...this.#specs.values()];
  }

  /** Replaces the targets with the result of the latest discovery. */
  replace(found: readonly Found[]): void {
    const entries = found.map((properties) => {
      const key = JSON.stringify(properties);
      return [key, this.#specs.get(key) ?? this.#open(properties)] as const;
    });
    this.#specs = new Map(entries);
  }
}
