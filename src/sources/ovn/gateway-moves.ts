import type { PortBinding } from './southbound.ts';

/**
 * Counts how often each gateway moved to another chassis. Observes every database update, so it also counts moves
 * between two scrapes. A gateway that is unbound and then bound to the same chassis again has not moved.
 */
export class GatewayMoves {
  readonly #lastChassis = new Map<string, string>();
  readonly #counts = new Map<string, number>();
  readonly #findChassisName: (uuid: string) => string | undefined;

  /** @param findChassisName maps a UUID to the name. Unlike the name, the UUID changes when a chassis re-registers. */
  constructor(findChassisName: (uuid: string) => string | undefined) {
    this.#findChassisName = findChassisName;
  }

  observe({ type, logical_port, chassis }: PortBinding): void {
    const name = type === 'chassisredirect' && chassis !== undefined ? this.#findChassisName(chassis) : undefined;
    if (name === undefined) return;
    const previousName = this.#lastChassis.get(logical_port);
    this.#lastChassis.set(logical_port, name);
    if (previousName !== undefined && previousName !== name)
      this.#counts.set(logical_port, this.count(logical_port) + 1);
  }

  /** Number of moves since rackwatch started. */
  count(logicalPort: string): number {
    return this.#counts.get(logicalPort) ?? 0;
  }
}
