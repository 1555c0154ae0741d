import { yieldIfNeeded } from '../../../engine/event-loop.ts';
import { merge } from '../../../engine/merge.ts';
import { counter, type Emit, emitKnown, emitState, emitValues, gauge } from '../../../engine/metric.ts';
import type { FrrFacts } from '../facts.ts';
import { sessionStates } from '../router/bgp-summary.ts';
import { type BgpView, familyName } from '../router/bgp-view.ts';
import type { FrrCollector } from '../router/client.ts';
import {
  createPeerLabels,
  familyGauge,
  familyLabels,
  frrExporterGauge,
  instanceLabels,
  sessionGauge,
  sessionLabels,
} from './labels.ts';
import { listPeerFamilies, type PeerFamily, toPeerFacts } from './peer-families.ts';

const instanceGauge = (name: string, help: string) => gauge(name, { help, labels: instanceLabels });

/** Keyed by the property of `BgpInstance` that has the value. */
const instanceMetrics = {
  ribCount: frrExporterGauge('frr_bgp_rib_count_total', instanceLabels, 'Entries in the BGP table.'),
  ribMemory: instanceGauge('frr_bgp_rib_memory_bytes', 'Memory of the BGP table.'),
  peerCount: frrExporterGauge('frr_bgp_peers_count_total', instanceLabels, 'Number of BGP peers.'),
  peerMemory: instanceGauge('frr_bgp_peers_memory_bytes', 'Memory used for peers.'),
  peerGroupCount: frrExporterGauge('frr_bgp_peer_groups_count_total', instanceLabels, 'Number of BGP peer groups.'),
  peerGroupMemory: instanceGauge('frr_bgp_peer_groups_memory_bytes', 'Memory of the peer groups.'),
} as const;
const startTime = gauge('frr_bgp_start_time_seconds', {
  labels: ['router'],
  help: 'Start time of bgpd according to the clock of the router, in seconds since the epoch.',
});

const familyState = familyGauge(
  'frr_bgp_peer_state',
  'State of the address family: 1 if established and negotiated, 2 if administratively shut down, otherwise 0.',
);
const policyMissing = familyGauge(
  'frr_bgp_peer_policy_missing',
  '1 if no routes are exchanged because the eBGP session has no routing policy (RFC 8212).',
);
const negotiated = familyGauge(
  'frr_bgp_peer_negotiated',
  '1 if the address family was negotiated for the current session.',
);
/** Keyed by the property of `BgpPeer` that has the value. */
const messageCounters = {
  messagesReceived: counter('frr_bgp_peer_message_received_total', {
    labels: familyLabels,
    help: 'BGP messages received.',
  }),
  messagesSent: counter('frr_bgp_peer_message_sent_total', { labels: familyLabels, help: 'BGP messages sent.' }),
} as const;
/** Keyed by the property of `BgpPeer` that has the value. Only for established sessions. */
const establishedMetrics = {
  uptimeSeconds: familyGauge('frr_bgp_peer_uptime_seconds', 'Time since the session was established.'),
  prefixesReceived: frrExporterGauge(
    'frr_bgp_peer_prefixes_received_count_total',
    familyLabels,
    'Prefixes received from the peer and accepted.',
  ),
  prefixesSent: frrExporterGauge(
    'frr_bgp_peer_prefixes_advertised_count_total',
    familyLabels,
    'Prefixes advertised to the peer.',
  ),
} as const;

const sessionState = gauge('frr_bgp_peer_session_state', {
  labels: [...sessionLabels, 'state'],
  help: 'State of the session (RFC 4271): 1 for the current state, 0 for the others.',
});
/** Keyed by the property of `BgpPeer` that has the value. */
const sessionMetrics = {
  adminDown: sessionGauge(
    'frr_bgp_peer_admin_down',
    '1 if the session is shut down in the configuration of this router, 0 if not.',
  ),
  limitHit: sessionGauge(
    'frr_bgp_peer_prefix_limit_hit',
    '1 if the router closed the session because of its prefix limit, 0 if not.',
  ),
  established: counter('frr_bgp_peer_established_total', {
    labels: sessionLabels,
    help: 'Times the session was established since bgpd started.',
  }),
  dropped: counter('frr_bgp_peer_dropped_total', {
    labels: sessionLabels,
    help: 'Times an established session was lost since bgpd started.',
  }),
} as const;
const establishedAt = sessionGauge(
  'frr_bgp_peer_established_timestamp_seconds',
  'Time at which the current session was established, in seconds since the epoch.',
);
const queueDepth = gauge('frr_bgp_peer_queue_depth', {
  labels: [...sessionLabels, 'direction'],
  help: 'Messages that wait in a queue of the session.',
});

/** Number of peers after which the collector yields to the event loop. */
const PEERS_PER_BATCH = 100;

export const bgp: FrrCollector = {
  name: 'bgp',
  help: 'BGP instances, sessions and prefixes of all address families and VRFs.',
  metrics: [
    ...[...Object.values(instanceMetrics), startTime, familyState, policyMissing, negotiated],
    ...[...Object.values(messageCounters), ...Object.values(establishedMetrics)],
    ...[sessionState, ...Object.values(sessionMetrics), establishedAt, queueDepth],
  ],
  entryKeys: { bgpInstances: ['vrf'], peers: ['vrf', 'name'] },
  async collect({ client, clock, config, signal, emit, reportItemError, reportUnread }) {
    if (!(await client.router.isEnabled('bgpd', signal))) return { bgpInstances: [], peers: [] };
    const view = await client.bgp.readView(signal);
    const neighbors = config.collectors.neighbors === false ? undefined : await client.bgp.readNeighbors(signal);
    for (const { item, error } of view.unread) reportItemError(item, error);
    if (view.startTimeError) reportItemError('start of bgpd', view.startTimeError, []);
    emitKnown(emit, startTime, { router: client.name }, view.startedAt);
    for (const { family, instances } of view.families) {
      const { afi, safi } = family;
      for (const instance of instances) {
        const labels = { router: client.name, vrf: instance.vrf, afi, safi, local_as: String(instance.localAs) };
        emitValues(emit, instanceMetrics, labels, instance);
      }
    }
    const peerFamilies = listPeerFamilies(view, neighbors, config.roles, client.exchangedFamilies);
    for (const [index, entry] of peerFamilies.entries()) {
      if (index % PEERS_PER_BATCH === 0) await yieldIfNeeded();
      emitPeer(emit, client.name, entry, clock.now());
      if (entry.peer.dynamic && entry.role !== 'transit') client.dynamicPeers.add(entry.id);
    }
    // Roles depend on the details of the peers. If these are disabled or unreadable, the summary determines the role.
    const isPending = ({ instance, neighbor, peer }: PeerFamily) =>
      neighbors && !neighbor && !neighbors.isUnreadable(instance.vrf, peer);
    if (peerFamilies.some(isPending)) reportUnread('roles of the peers', ['peers']);
    await yieldIfNeeded();
    return {
      bgpInstances: listInstances(view),
      peers: toPeerFacts(peerFamilies),
      exchangedFamilies: client.exchangedFamilies,
      dynamicPeers: client.dynamicPeers,
    };
  },
};

function listInstances({ families }: BgpView): FrrFacts['bgpInstances'] {
  const byVrf = new Map<string, string[]>();
  for (const { family, instances } of families)
    for (const { vrf } of instances) byVrf.getOrInsert(vrf, []).push(familyName(family));
  return Array.from(byVrf, ([vrf, names]) => ({ vrf, families: names }));
}

function emitPeer(emit: Emit, router: string, entry: PeerFamily, nowMs: number): void {
  const { isExpected, isFirstFamily, isNegotiated, isUp, peer } = entry;
  const labels = createPeerLabels(router, entry);
  if (isExpected) emit(familyState, labels, peer.adminDown ? 2 : Number(isUp));
  emitKnown(emit, negotiated, labels, isNegotiated);
  emitValues(emit, messageCounters, labels, peer);
  if (peer.state === 'Established') {
    emitValues(emit, establishedMetrics, labels, peer);
    emit(policyMissing, labels, entry.lacksRoutesAndPolicy ? 1 : 0);
  }
  // A session appears once for each address family. Its own metrics are only emitted for the first one.
  if (!isFirstFamily) return;
  emitState(emit, sessionState, labels, 'state', sessionStates, peer.state);
  emitValues(emit, sessionMetrics, labels, peer);
  emitKnown(emit, queueDepth, merge(labels, { direction: 'received' }), peer.queueIn);
  emitKnown(emit, queueDepth, merge(labels, { direction: 'sent' }), peer.queueOut);
  if (peer.uptimeSeconds !== undefined) emit(establishedAt, labels, Math.round(nowMs / 1000 - peer.uptimeSeconds));
}
