import { counter, type Emit, emitKnown, emitState, emitValues, gauge } from '../../../engine/metric.ts';
import { type ClusterStatus, isInContact } from '../../../protocols/ovsdb/cluster-status.ts';
import type { NorthdStatus, OvnCollector } from '../client.ts';
import type { RaftServerFacts } from '../facts.ts';

const serverLabels = ['db', 'server'] as const;
const peerLabels = ['db', 'server', 'peer'] as const;
const roles = ['leader', 'follower', 'candidate'];
/** Maps each membership state to the prefix of the field `Status` in `cluster/status`. */
const membershipPrefixes = {
  member: 'cluster member',
  joining: 'joining',
  leaving: 'leaving',
  left: 'left',
  failed: 'failed',
  disconnected: 'disconnected',
} as const;
const northdStates = ['active', 'standby', 'paused'];
const databaseNames = ['northbound', 'southbound'] as const;

const serverGauge = (name: string, help: string) => gauge(name, { help, labels: serverLabels });

/** The keys are properties of `ClusterStatus`. */
const serverMetrics = {
  term: serverGauge('ovn_raft_term', 'RAFT term of the server.'),
  electionTimerSeconds: serverGauge(
    'ovn_raft_election_timer_seconds',
    'Time without messages from the leader after which the server starts an election.',
  ),
  logEntries: serverGauge('ovn_raft_log_entries', 'Log entries that the server keeps since its last snapshot.'),
  uncommitted: serverGauge('ovn_raft_uncommitted_entries', 'Log entries that the majority has not confirmed yet.'),
  unapplied: serverGauge('ovn_raft_unapplied_entries', 'Log entries not yet applied to the database.'),
  disconnections: counter('ovn_raft_disconnections_total', {
    help: 'Connections to other servers that were lost since the server was started.',
    labels: serverLabels,
  }),
} as const;
const role = gauge('ovn_raft_role', {
  help: 'Role of the server in its cluster: 1 for the current role, 0 for the others.',
  labels: [...serverLabels, 'role'],
});
const membership = gauge('ovn_raft_status', {
  help: 'Membership state of the server in its cluster: 1 for the current state, 0 for the others.',
  labels: [...serverLabels, 'status'],
});
const peerMessageAge = gauge('ovn_raft_peer_last_message_age_seconds', {
  help: 'Time since the server received the last message from the peer.',
  labels: peerLabels,
});
const peerLag = gauge('ovn_raft_peer_lag_entries', {
  help: 'Log entries of the leader that the peer has not confirmed yet.',
  labels: peerLabels,
});
const northdStatus = gauge('ovn_northd_status', {
  help: 'State of the ovn-northd of this host: 1 for the current state, 0 for the others.',
  labels: ['status'],
});
const northdConnected = gauge('ovn_northd_connected', {
  help: '1 if the ovn-northd of this host is connected to the database, 0 if not.',
  labels: ['db'],
});
const northdStart = gauge('ovn_northd_start_timestamp_seconds', {
  help: 'Start time of the ovn-northd of this host, in seconds since the epoch.',
});

export const raft: OvnCollector = {
  name: 'raft',
  help: 'RAFT state of the database servers on this host, and state of its ovn-northd, from their control sockets.',
  metrics: [
    ...Object.values(serverMetrics),
    ...[role, membership, peerMessageAge, peerLag, northdStatus, northdConnected, northdStart],
  ],
  // A local northd does not prove that the databases are reachable.
  provesReachable: false,
  isNeeded: ({ unixctl }) => Object.values(unixctl).some((path) => path !== undefined),
  entryKeys: { raftServers: ['db'] },
  async collect({ client, emit, reportItemError, signal }) {
    const [northd, ...statuses] = await Promise.all([
      client.readNorthdStatus(signal).catch((error: unknown) => reportItemError('ovn-northd', error, [])),
      ...databaseNames.map((db) =>
        client.readClusterStatus(db, signal).catch((error: unknown) => reportItemError(db, error, ['raftServers'])),
      ),
    ]);
    const raftServers = databaseNames.flatMap((db, index) => {
      const status = statuses[index];
      if (!status) return [];
      // Prefers the configured address of the server, so that the label matches that of the `ovn_db_*` metrics.
      const connection = client[db]?.connections.find(({ state }) => state?.sid === status.serverId);
      const labels = { db, server: connection?.server ?? status.address };
      emitCluster(emit, labels, status);
      return [{ ...labels, status: membershipOf(status), term: status.term, ...listMembers(status) }];
    });
    if (northd) emitNorthd(emit, northd);
    return {
      ...(raftServers.length > 0 ? { raftServers } : {}),
      ...(northd
        ? {
            northd: {
              status: northd.status,
              connected: northd.connected !== undefined && Object.values(northd.connected).every(Boolean),
            },
          }
        : {}),
    };
  },
};

const membershipOf = ({ status }: ClusterStatus): string =>
  Object.entries(membershipPrefixes).find(([, text]) => status.startsWith(text))?.[0] ?? status;

/** A server that is joining, has left or has failed does not know the current members. */
function listMembers(status: ClusterStatus): Pick<RaftServerFacts, 'members'> {
  if (!['member', 'disconnected'].includes(membershipOf(status)) || !status.peers.some(({ self }) => self)) return {};
  return {
    members: status.peers.map((peer) => ({
      id: peer.id,
      address: peer.address,
      isInContact: isInContact(status, peer),
    })),
  };
}

function emitNorthd(emit: Emit, { connected, startedAt, status }: NorthdStatus): void {
  if (!connected) return;
  emitState(emit, northdStatus, {}, 'status', northdStates, status);
  for (const db of databaseNames) emit(northdConnected, { db }, connected[db] ? 1 : 0);
  emitKnown(emit, northdStart, {}, startedAt);
}

function emitCluster(emit: Emit, labels: { db: string; server: string }, status: ClusterStatus): void {
  emitValues(emit, serverMetrics, labels, status);
  emitState(emit, role, labels, 'role', roles, status.role);
  emitState(emit, membership, labels, 'status', Object.keys(membershipPrefixes), membershipOf(status));
  const leaderIndex = status.role === 'leader' ? status.peers.find(({ self }) => self)?.matchIndex : undefined;
  // Of several servers with the same address, the one that is in contact comes last and is exposed.
  const peers = status.peers
    .filter(({ self }) => !self)
    .toSorted((a, b) => Number(isInContact(status, a)) - Number(isInContact(status, b)));
  for (const [peer, { lastMessageAgeSeconds, matchIndex }] of new Map(peers.map((one) => [one.address, one]))) {
    emitKnown(emit, peerMessageAge, { ...labels, peer }, lastMessageAgeSeconds);
    if (leaderIndex !== undefined && matchIndex !== undefined)
      emit(peerLag, { ...labels, peer }, Math.max(0, leaderIndex - matchIndex));
  }
}
