import { codeOf } from '../../../engine/errors.ts';
import { yieldIfNeeded } from '../../../engine/event-loop.ts';
import { merge } from '../../../engine/merge.ts';
import { counter, type Emit, emitKnown, emitValues, gauge, info } from '../../../engine/metric.ts';
import type { FrrConfig } from '../config.ts';
import type { BgpNeighbor } from '../router/bgp-neighbor.ts';
import { eachPeer, type PeerEntry } from '../router/bgp-view.ts';
import type { FrrCollector } from '../router/client.ts';
import type { PeerDetails } from '../router/neighbor-reader.ts';
import {
  createPeerLabels,
  familyGauge,
  familyLabels,
  frrExporterGauge,
  sessionGauge,
  sessionLabels,
} from './labels.ts';
import { roleOf } from './peer-families.ts';

const peerInfo = info('frr_bgp_peer_info', {
  labels: [
    ...sessionLabels,
    ...['description', 'hostname', 'peer_group', 'role', 'remote_router_id', 'address', 'local_address', 'kind'],
  ] as const,
  help: 'Description, group and role of a peer.',
});
const messages = counter('frr_bgp_peer_messages_total', {
  labels: [...sessionLabels, 'direction', 'kind'],
  help: 'BGP messages by kind (RFC 4271, RFC 2918) and direction.',
});
const accepted = frrExporterGauge(
  'frr_bgp_peer_prefixes_accepted_count_total',
  familyLabels,
  'Prefixes of the peer that passed the inbound policy.',
);
/** Keyed by the property of an entry in `BgpNeighbor.families` that has the value. */
const limitMetrics = {
  limit: familyGauge('frr_bgp_peer_prefix_limit', 'Maximum number of prefixes that the peer can send.'),
  limitWarningRatio: familyGauge(
    'frr_bgp_peer_prefix_limit_warning_ratio',
    'Fraction of the prefix limit at which the router logs a warning.',
  ),
} as const;
const rejected = counter('frr_bgp_peer_prefixes_rejected_total', {
  labels: [...sessionLabels, 'reason'],
  help: 'Rejected prefixes by reason.',
});
const lastNotification = info('frr_bgp_peer_last_notification_info', {
  labels: [...sessionLabels, 'direction', 'code', 'subcode'],
  help: 'Notification that ended the last session (RFC 4271, RFC 4486), and its sender.',
});
/** Keyed by the property of `BgpNeighbor` that has the value. Only for established sessions. */
const sessionMetrics = {
  holdTimeSeconds: sessionGauge('frr_bgp_peer_hold_time_seconds', 'Negotiated hold time.'),
  roundTripSeconds: sessionGauge(
    'frr_bgp_peer_round_trip_seconds',
    'Round trip time of the TCP connection, estimated by bgpd.',
  ),
} as const;

const detailsAge = gauge('frr_bgp_peer_details_age_seconds', {
  labels: ['router'],
  help: 'Age of the oldest peer details that rackwatch exposes for the router.',
});
const peersWithoutDetails = gauge('frr_bgp_peers_without_details', {
  labels: ['router'],
  help: 'Peers with unknown details: not requested yet, or unreadable.',
});

/** Number of peers after which the collector yields to the event loop. */
const PEERS_PER_BATCH = 100;

export const neighbors: FrrCollector = {
  name: 'neighbors',
  help: 'Details of BGP peers: negotiated families, messages by type, limits, last notification. Each cycle reads some of the peers.',
  metrics: [
    ...[peerInfo, messages, accepted, ...Object.values(limitMetrics), rejected],
    ...[lastNotification, ...Object.values(sessionMetrics), detailsAge, peersWithoutDetails],
  ],
  async collect({ client, config, emit, reportItemError, signal }) {
    if (!(await client.router.isEnabled('bgpd', signal))) return undefined;
    const view = await client.bgp.readView(signal);
    const allDetails = await client.bgp.readNeighbors(signal);
    let count = 0;
    for (const entry of eachPeer(view)) {
      if (count++ % PEERS_PER_BATCH === 0) await yieldIfNeeded();
      const { instance, isFirstFamily, peer } = entry;
      const labels = createPeerLabels(client.name, entry);
      const details = allDetails.find(instance.vrf, peer);
      if (details) emitDetails(emit, labels, entry, details);
      // Also emitted if the details are unreadable, because name and AS are usually enough to determine the role.
      if (isFirstFamily && (details || allDetails.isUnreadable(instance.vrf, peer)))
        emit(peerInfo, merge(labels, describePeer(entry, details?.neighbor, config.roles)), 1);
    }
    emitKnown(emit, detailsAge, { router: client.name }, allDetails.oldestAgeSeconds);
    emit(peersWithoutDetails, { router: client.name }, allDetails.missing);
    // Does not report `unsupported`, which is permanent: for example, a peer name that is unsafe in a command.
    for (const [name, error] of allDetails.failures)
      if (codeOf(error) !== 'unsupported') reportItemError(`peer ${name}`, error);
    return undefined;
  },
};

const describePeer = ({ instance, peer }: PeerEntry, neighbor: BgpNeighbor | undefined, roles: FrrConfig['roles']) => ({
  description: peer.description ?? neighbor?.description ?? '',
  hostname: peer.hostname ?? '',
  peer_group: neighbor?.peerGroup ?? '',
  role: roleOf(peer, neighbor?.peerGroup, instance.localAs, roles),
  remote_router_id: neighbor?.remoteRouterId ?? '',
  address: neighbor?.address ?? '',
  local_address: neighbor?.localAddress ?? '',
  kind: peer.unnumbered ? 'unnumbered' : peer.dynamic ? 'dynamic' : 'numbered',
});

function emitDetails(
  emit: Emit,
  labels: ReturnType<typeof createPeerLabels>,
  { family, isFirstFamily, peer }: PeerEntry,
  { isCurrent, neighbor }: PeerDetails,
): void {
  const isEstablished = isCurrent && peer.state === 'Established';
  const familyDetails = neighbor.families.get(family.key);
  if (isEstablished && familyDetails?.negotiated) emitKnown(emit, accepted, labels, familyDetails.accepted);
  if (familyDetails) emitValues(emit, limitMetrics, labels, familyDetails);
  if (!isFirstFamily) return;
  if (isEstablished) emitValues(emit, sessionMetrics, labels, neighbor);
  for (const [kind, count] of neighbor.messages) {
    emitKnown(emit, messages, merge(labels, { direction: 'received', kind }), count.received);
    emitKnown(emit, messages, merge(labels, { direction: 'sent', kind }), count.sent);
  }
  for (const [reason, count] of neighbor.rejected) emit(rejected, merge(labels, { reason }), count);
  if (!neighbor.lastNotification) return;
  const { direction, code, subcode } = neighbor.lastNotification;
  emit(lastNotification, merge(labels, { direction, code: String(code), subcode: String(subcode) }), 1);
}
