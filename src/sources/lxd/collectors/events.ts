import { delay } from '../../../engine/clock.ts';
import { counter, gauge } from '../../../engine/metric.ts';
import { scriptletOf } from '../../../protocols/lxd/authorization.ts';
import { currentRights, throwRefusal } from '../../../protocols/lxd/rights.ts';
import type { ClusterCollector } from './collector.ts';

const connected = gauge('lxd_events_connected', {
  help: '1 if rackwatch receives the events of the server, 0 if not.',
});
const lifecycleEvents = counter('rackwatch_lifecycle_events_total', {
  help: 'Lifecycle events of the server by action.',
  labels: ['action'],
});

/** All other actions count as `other`. Full list: https://documentation.ubuntu.com/lxd/latest/reference/events/ */
const labelledActions: readonly string[] = [
  'cluster-member-added',
  'cluster-member-evacuated',
  'cluster-member-healed',
  'cluster-member-removed',
  'cluster-member-restored',
  'config-updated',
  'instance-created',
  'instance-deleted',
  'instance-migrated',
  'instance-paused',
  'instance-ready',
  'instance-renamed',
  'instance-restarted',
  'instance-restored',
  'instance-resumed',
  'instance-shutdown',
  'instance-started',
  'instance-stopped',
  'instance-updated',
  'network-updated',
  'project-updated',
  'storage-pool-updated',
];

/** Maximum time that the first scrape waits for the connection. */
const MAX_CONNECT_WAIT_MS = 3000;

export const events: ClusterCollector = {
  name: 'events',
  help: 'Events of the server, received over a persistent connection.',
  scope: 'cluster',
  metrics: [connected, lifecycleEvents],
  async collect({ client, emit, signal }) {
    const { events: feed, journal } = client;
    const connectAttempt = feed.start();
    // Without this request, the collector would succeed for an unreachable cluster and report it as up.
    const { info } = await client.topology(signal);
    await Promise.race([connectAttempt, delay(MAX_CONNECT_WAIT_MS, signal)]);
    if (feed.isRefused && feed.failure) await throwRefusal(feed.failure, 'events', client, signal);
    const rights = scriptletOf(info) === '' ? undefined : await currentRights(client, signal);
    emit(connected, {}, feed.isConnected ? 1 : 0);
    let otherCount = 0;
    for (const [action, count] of journal.countsByAction) if (!labelledActions.includes(action)) otherCount += count;
    for (const action of labelledActions) emit(lifecycleEvents, { action }, journal.countsByAction.get(action) ?? 0);
    emit(lifecycleEvents, { action: 'other' }, otherCount);
    return {
      ...(rights?.scope === 'read-only' && { eventsWithheld: !rights.viewsEvents }),
      recentEvents: journal.recentEvents,
      changes: journal.changes,
      failedOperations: journal.failures,
      ...(journal.lastChangeAt !== undefined && { lastChangeAtMs: journal.lastChangeAt }),
      stops: [...journal.stops.open.values()],
    };
  },
};
