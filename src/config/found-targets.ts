import type { TargetSpec } from '../engine/source.ts';

/** Discovered targets of a source. A target is reused if it is found again with the same properties. */
export class FoundTargets<Found extends object, Client> {
  readonly #createTarget: (found: Found) => TargetSpec<Client>;
  #specs = new Map<string, TargetSpec<Client>>();

  /** @param createTarget must not allocate resources, because targets are dropped without being closed */
  constructor(createTarget: (found: Found) => TargetSpec<Client>) {
    this.#createTarget = createTarget;
  }

  get specs(): readonly TargetSpec<Client>[] {
    return [...this.#specs.values()];
  }

  /** Replaces the targets with the result of the latest discovery. */
  replace(found: readonly Found[]): void {
    const entries = found.map((properties) => {
      const key = JSON.stringify(properties);
      return [key, this.#specs.get(key) ?? this.#createTarget(properties)] as const;
    });
    this.#specs = new Map(entries);
  }
}
