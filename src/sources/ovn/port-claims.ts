import type { MonotonicMs } from '../../engine/clock.ts';
import { lxdExternalId, memberOf, parseInstancePort } from './lxd-names.ts';
import type { Northbound } from './northbound.ts';
import type { Southbound } from './southbound.ts';
import type { StoredWork } from './stall-timer.ts';
import { StallTimer } from './stall-timer.ts';

/** A port that Incus has created or enabled for a starting instance. The ovn-controller of the member must claim it. */
export interface PortRequest {
  /** Changes whenever the instance starts or moves. */
  readonly id: string;
  readonly member: string;
  readonly isClaimed: boolean;
}

/** Omits the ports of LXD, which also exist while their instance is stopped. */
export function listPortRequests(
  northbound: Northbound,
  southbound: Southbound,
  members: ReadonlyMap<string, string>,
): readonly PortRequest[] {
  const enabledPorts = new Map<string, string>();
  // A port without `up` is still waiting for ovn-northd.
  for (const [uuid, { enabled, name, up }] of northbound.table('Logical_Switch_Port').rows)
    if (enabled !== false && up !== undefined && name.startsWith('incus-') && parseInstancePort(name))
      enabledPorts.set(name, uuid);
  const chassis = southbound.table('Chassis').rows;
  const [onlyChassis] = chassis.size === 1 ? chassis.values() : [];
  return [...southbound.table('Port_Binding').rows.values()].flatMap((binding) => {
    const uuid = enabledPorts.get(binding.logical_port);
    const location = lxdExternalId(binding.external_ids, 'location');
    // A standalone server has the location `none`.
    const member = location === 'none' ? onlyChassis && memberOf(members, onlyChassis) : location;
    if (uuid === undefined || member === undefined) return [];
    return [{ id: `${uuid} ${member}`, member, isClaimed: binding.up === true && binding.chassis !== undefined }];
  });
}

/**
 * Measures how long each ovn-controller has left new ports unclaimed. Ports that were there at the first read or were
 * claimed before do not count, because a port also loses its chassis if its interface is removed.
 */
export class PortClaims {
  #known: ReadonlySet<string> | undefined;
  #unclaimed: readonly PortRequest[] = [];
  #lastRequests: readonly PortRequest[] | undefined;
  readonly #timers = new Map<string, StallTimer>();
  readonly #stored: StoredWork;

  /** @param stored the ports that were unclaimed before a restart. They count. */
  constructor(stored: StoredWork = new Map()) {
    this.#stored = stored;
  }

  toStored(nowMs: MonotonicMs): readonly (readonly [string, string])[] {
    return [...this.#timers.values()].flatMap((timer) => timer.toStored(nowMs));
  }

  /** Returns the result of the `StallTimer` of each member that has had a port. */
  update(requests: readonly PortRequest[], nowMs: MonotonicMs) {
    const progressed = requests === this.#lastRequests ? new Set() : this.#compare(requests);
    this.#lastRequests = requests;
    return [...this.#timers].map(([member, timer]) => {
      const waiting = this.#unclaimed.filter((request) => request.member === member).map(({ id }) => id);
      return { member, ...timer.update(waiting, progressed.has(member), nowMs) };
    });
  }

  /** Returns the members that have claimed a port since the last read. */
  #compare(requests: readonly PortRequest[]): ReadonlySet<string> {
    const known = this.#known;
    const wasUnclaimed = new Set(this.#unclaimed.map(({ id }) => id));
    const open = requests.filter(({ id }) => (known ? !known.has(id) || wasUnclaimed.has(id) : this.#stored.has(id)));
    this.#known = new Set(requests.map(({ id }) => id));
    this.#unclaimed = open.filter(({ isClaimed }) => !isClaimed);
    for (const { member } of requests)
      if (!this.#timers.has(member)) this.#timers.set(member, new StallTimer(this.#stored));
    return new Set(open.filter(({ isClaimed }) => isClaimed).map(({ member }) => member));
  }
}
