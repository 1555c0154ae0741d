import type { LxdCluster } from '../../../protocols/lxd/cluster.ts';
import { keyOf } from '../../../protocols/lxd/events/request.ts';
import { currentRights, getsAllEvents } from '../../../protocols/lxd/rights.ts';
import type { InstanceFacts } from '../facts.ts';

/*
 * Some stops have no event, such as that of a container that fails to start after its own reboot. Nobody has requested
 * such a stop if rackwatch would have seen the request.
 */

/** The list can show a stop before its event arrives. A read that comes this much later decides. */
const EVENT_DELAY_MS = 5000;

interface Sighting {
  readonly runningAtMs: number;
  /** The first read that has shown the stop. */
  readonly stoppedAtMs?: number;
}

interface ListRead {
  readonly instances: readonly InstanceFacts[];
  /** That of the event stream, before the list was requested. */
  readonly connectionId: number | undefined;
  readonly nowMs: number;
  readonly signal: AbortSignal;
}

/** The instances that have run during the current connection of the event stream. */
const watched = new WeakMap<LxdCluster, { readonly connectionId: number; readonly byKey: Map<string, Sighting> }>();

/** Adds these stops to the journal, as if the server had reported a crash. */
export async function recordSilentStops(client: LxdCluster, read: ListRead): Promise<void> {
  const { connectionId, instances, nowMs, signal } = read;
  if (connectionId === undefined || connectionId !== client.events.connectionId) return;
  const last = watched.get(client);
  const earlier = last?.connectionId === connectionId ? last.byKey : undefined;
  const byKey = new Map<string, Sighting>();
  watched.set(client, { connectionId, byKey });
  for (const instance of instances) {
    const key = keyOf(instance);
    if (instance.state === 'running' || instance.state === 'ready') byKey.set(key, { runningAtMs: nowMs });
    const sighting = earlier?.get(key);
    if (!sighting || !lacksExplanation(instance, sighting, client)) continue;
    const { stoppedAtMs = nowMs } = sighting;
    if (Math.abs(nowMs - stoppedAtMs) < EVENT_DELAY_MS) byKey.set(key, { ...sighting, stoppedAtMs });
    else if (await getsEvents(instance, client, signal)) recordCrash(instance, stoppedAtMs, client);
  }
}

function recordCrash(instance: InstanceFacts, stoppedAtMs: number, { journal }: LxdCluster): void {
  const key = keyOf(instance);
  // A failed start can set the time of the last use, and a later time would end the record.
  const atMs = Math.max(stoppedAtMs, Math.ceil(1000 * (instance.lastUsedAt ?? 0)));
  journal.stops.open.set(key, { instance: key, atMs, reason: 'itself' });
}

/** A server that shuts down leaves `lastPowerRunning` true, and starts the instance again at its boot. */
function lacksExplanation(instance: InstanceFacts, { runningAtMs }: Sighting, { journal }: LxdCluster): boolean {
  if (instance.state !== 'stopped' || instance.lastPowerRunning || instance.isStopRequested) return false;
  const key = keyOf(instance);
  const hasEvent = (journal.stops.open.get(key)?.atMs ?? -1) >= 1000 * (instance.lastUsedAt ?? 0);
  return !hasEvent && !journal.stops.hasRequestSince(key, runningAtMs);
}

/** A server can also accept the stream, and omit all events or those of some projects. */
const getsEvents = async ({ project }: InstanceFacts, client: LxdCluster, signal: AbortSignal): Promise<boolean> =>
  client.journal.projectsWithEvents.has(project) || getsAllEvents(await currentRights(client, signal));
