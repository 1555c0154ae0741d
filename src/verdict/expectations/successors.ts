import { WEEK_MS } from '../../engine/units.ts';
import type { KnownThing } from '../../model/inventories/things.ts';
import type { ThingMemory } from './memory.ts';

/** A replacement is often added first. One that is older than this was an extension of the cluster. */
const MAX_OVERLAP_MS = WEEK_MS;

const canSucceed = (next: KnownThing, { missingSinceMs = 0, sinceMs }: KnownThing): boolean =>
  next.missingSinceMs === undefined && next.sinceMs > Math.max(sinceMs, missingSinceMs - MAX_OVERLAP_MS);

/** Forgets each missing thing of a group that a newer one has replaced. */
export function forgetSucceeded(memory: ThingMemory, group: Pick<KnownThing, 'source' | 'target' | 'kind'>): void {
  const missing = [...memory.thingsOf(group)].filter(({ missingSinceMs }) => missingSinceMs !== undefined);
  for (const old of missing) {
    const things = [...memory.thingsOf(group)];
    const successor = things.find((next) => canSucceed(next, old));
    if (!successor) continue;
    memory.forget([old]);
    // As old as the oldest, it can't also replace a second one, even after a restart.
    memory.put({ ...successor, sinceMs: Math.min(...things.map(({ sinceMs }) => sinceMs)) });
  }
}
