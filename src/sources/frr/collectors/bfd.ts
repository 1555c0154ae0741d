import { merge } from '../../../engine/merge.ts';
import { counter, emitKnown, emitValues, gauge } from '../../../engine/metric.ts';
import { listOf, textIn } from '../../../protocols/json.ts';
import { showBfdCounters, showBfdPeers } from '../../../protocols/vty/commands.ts';
import { parseBfdCounters, parseBfdSessions } from '../router/bfd.ts';
import type { FrrCollector } from '../router/client.ts';
import type { Router } from '../router/router.ts';
import { frrExporterGauge } from './labels.ts';

const labelNames = ['router', 'local', 'peer', 'vrf', 'interface', 'multihop', 'bfd_name'] as const;

const sessionGauge = (name: string, help: string) => gauge(name, { help, labels: labelNames });

const sessionCount = frrExporterGauge('frr_bfd_peer_count', ['router'], 'Number of BFD sessions in any state.');
/** Keyed by the property of `BfdSession` that has the value. */
const sessionMetrics = {
  up: sessionGauge('frr_bfd_peer_state', '1 if the BFD session is up, 0 if not.'),
  shutdown: sessionGauge(
    'frr_bfd_peer_admin_down',
    '1 if the BFD session is shut down in the configuration of this router, 0 if not.',
  ),
  uptimeSeconds: sessionGauge('frr_bfd_peer_uptime', 'Seconds since the BFD session came up.'),
} as const;
/** Keyed by the property of `BfdCounters` that has the value. */
const sessionCounters = {
  wentUp: counter('frr_bfd_peer_session_up_total', { labels: labelNames, help: 'Times the BFD session came up.' }),
  wentDown: counter('frr_bfd_peer_session_down_total', {
    labels: labelNames,
    help: 'Times the BFD session went down.',
  }),
} as const;
const packets = counter('frr_bfd_peer_control_packets_total', {
  labels: [...labelNames, 'direction'],
  help: 'BFD control packets received or sent in the session.',
});

/** Which sessions of a router were up in its previous cycle. */
const previousUpStates = new WeakMap<Router, string>();

export const bfd: FrrCollector = {
  name: 'bfd',
  provesReachable: false,
  help: 'BFD sessions and their counters, which are read once a minute. This collector requires the vty command `enable`.',
  metrics: [sessionCount, ...Object.values(sessionMetrics), ...Object.values(sessionCounters), packets],
  entryKeys: { bfdSessions: ['vrf', 'peer', 'interface', 'name'] },
  async collect({ client, signal, emit, reportItemError }) {
    const { router } = client;
    const peers = await router.readJsonIfRunning(showBfdPeers, signal);
    if (peers === undefined) return { bfdSessions: [] };
    // Read the counters again if a state changed. Otherwise, a session that just came up would count as never up.
    const upStates = listOf(peers)
      .map((session) => textIn(session, 'status') === 'up')
      .join();
    if (upStates !== previousUpStates.get(router)) router.invalidate('bfdd', 'counters');
    previousUpStates.set(router, upStates);
    const readCounters = async () => parseBfdCounters(await router.readJson(showBfdCounters, signal));
    const counters = await router
      .readCached('bfdd', 'counters', signal, readCounters)
      .catch((error: unknown) => void reportItemError('counters of the sessions', error, []));
    const { sessions, unread } = parseBfdSessions(peers, counters);
    for (const { item, error } of unread) reportItemError(item, error);
    emit(sessionCount, { router: client.name }, sessions.length + unread.length);
    for (const session of sessions) {
      const { local, multihop, name: bfd_name, peer, vrf } = session;
      const addresses = { local, peer, vrf, interface: session.interface };
      const labels = { router: client.name, ...addresses, multihop: String(multihop), bfd_name };
      emitValues(emit, sessionMetrics, labels, session);
      if (!session.counters) continue;
      emitValues(emit, sessionCounters, labels, session.counters);
      emitKnown(emit, packets, merge(labels, { direction: 'received' }), session.counters.packetsReceived);
      emitKnown(emit, packets, merge(labels, { direction: 'sent' }), session.counters.packetsSent);
    }
    return { bfdSessions: sessions };
  },
};
