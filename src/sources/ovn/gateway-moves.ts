import type { PortBinding } from './southbound.ts';

/**
 * Counts how often each gateway moved to another chassis. Uses every update, so that moves between two scrapes are
 * included. A gateway that is unbound and then bound to the same chassis again has not moved.
 */
export class GatewayMoves {
  readonly #lastChassis = new Map<string, string>();
  readonly #counts = new Map<string, number>();
  readonly #findName: (uuid: string) => string | undefined;

  /** @param findName maps the UUID of a chassis to its name. The UUID changes when the chassis registers again. */
  constructor(findName: (uuid: string) => string | undefined) {
    this.#findName = findName;
  }

  /** Processes a row after an update. */
  observe({ type, logical_port, chassis }: PortBinding): void {
    const name = type === 'chassisredirect' && chassis !== undefined ? this.#findName(chassis) : undefined;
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
