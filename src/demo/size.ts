export interface RackSize {
  readonly members: number;
  readonly instances: number;
  readonly osds: number;
  /** BGP peers of each router. */
  readonly peers: number;
}

const reference: RackSize = { members: 3, instances: 63, osds: 12, peers: 9 };

/** The addressing and naming schemes do not allow more. */
const maximum: RackSize = { members: 200, instances: 10_000, osds: 4000, peers: 4000 };

let currentSize = reference;

/** Must be called before `rack.ts` creates the inventory. Defaults are proportional to the number of members. */
export function chooseRackSize(options: Partial<RackSize>): void {
  const { members = reference.members } = options;
  const minimum: RackSize = {
    members: reference.members,
    instances: reference.instances,
    // One hdd and one ssd per server.
    osds: 2 * members,
    // Four sessions with providers, two with the other routers, and one with each host.
    peers: 6 + members,
  };
  const size = { members, instances: 21 * members, osds: 4 * members, peers: minimum.peers, ...options };
  for (const name of Object.keys(reference) as (keyof RackSize)[]) {
    if (Number.isInteger(size[name]) && size[name] >= minimum[name] && size[name] <= maximum[name]) continue;
    throw new Error(`--${name}: use a whole number from ${minimum[name]} to ${maximum[name]}`);
  }
  currentSize = size;
}

export const rackSize = (): RackSize => currentSize;
