import { homeInstances } from './home-server.ts';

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
  if (members === 1) {
    const [other] = Object.keys(options).filter((name) => name !== 'members');
    if (other) throw new Error(`--${other} only applies to a cluster: omit it, or use --members 3 or more`);
    currentSize = { members, instances: Object.keys(homeInstances).length, osds: 0, peers: 0 };
    return;
  }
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
    const range = `a whole number from ${minimum[name]} to ${maximum[name]}`;
    throw new Error(`--${name}: use ${range}${name === 'members' ? ' for a cluster, or 1 for a single server' : ''}`);
  }
  currentSize = size;
}

export const rackSize = (): RackSize => currentSize;
