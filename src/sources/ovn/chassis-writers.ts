/**
 * Finds Chassis rows that several hosts overwrite. ovn-controller corrects the row of its system-id if the host name
 * or tunnel address differ, so two hosts with the same system-id overwrite each other continuously.
 */
export class ChassisWriters {
  /** The most recent hosts that wrote the row of each chassis, oldest first. */
  readonly #hosts = new Map<string, readonly string[]>();

  /** @param host the host name and tunnel addresses that the row has after an update */
  observe(chassis: string, host: string): void {
    const hosts = this.#hosts.get(chassis) ?? [];
    if (hosts.at(-1) !== host) this.#hosts.set(chassis, [...hosts, host].slice(-MAX_HISTORY_LENGTH));
  }

  /**
   * Returns the hosts that have written the row alternately since the last call. Empty if the row never returned to an
   * earlier host, as after a rename or a change of address.
   */
  take(chassis: string): readonly string[] {
    const hosts = this.#hosts.get(chassis) ?? [];
    this.#hosts.set(chassis, hosts.slice(-1));
    const distinct = [...new Set(hosts)];
    return distinct.length < hosts.length ? distinct.toSorted() : [];
  }
}

const MAX_HISTORY_LENGTH = 8;
