export interface RackSize {
  readonly members: number;
  readonly instances: number;
  readonly osds: number;
  /** BGP peers of each router. */
  readonly peers: number;
}

const referenceSize: RackSize = { members: 3, instances: 63, osds: 12, peers: 9 };

/** Limited by the addresses and names that the demo can generate. */
const maximum: RackSize = { members: 200, instances: 10_000, osds: 4000, peers: 4000 };

let currentSize = referenceSize;

/** Must be called before `rack.ts` is imported. The defaults grow with the number of members. */
export function chooseRackSize(options: Partial<RackSize>): void {
  const { members = referenceSize.members } = options;
  const minimum: RackSize = {
    members: referenceSize.members,
    instances: referenceSize.instances,
    // One hdd and one ssd per server.
    osds: 2 * members,
    // Four sessions with providers, two with the other routers, and one with each host.
    peers: 6 + members,
  };
  const size = { members, instances: 21 * members, osds: 4 * members, peers: minimum.peers, ...options };
  for (const name of Object.keys(referenceSize) as (keyof RackSize)[]) {
    if (Number.isInteger(size[name]) && size[name] >= minimum[name] && size[name] <= maximum[name]) continue;
    throw new Error(`--${name}: use a whole number from ${minimum[name]} to ${maximum[name]}`);
  }
  currentSize = size;
}

export const rackSize = (): RackSize => currentSize;
