import { existsSync } from 'node:fs';
import { describeOtherServer, SourceError } from '../../../engine/errors.ts';
import { emitState, gauge, info } from '../../../engine/metric.ts';
import type { ClusterMember, ServerName } from '../../../protocols/lxd/api.ts';
import { findSuccessorSocket } from '../../../protocols/lxd/sockets.ts';
import { knownFacts, type MemberFacts, type MemberStatus } from '../facts.ts';
import type { ClusterCollector } from './collector.ts';
import { listSilentEndpoints } from './silent-endpoints.ts';

const statuses: readonly MemberStatus[] = ['online', 'offline', 'evacuated', 'blocked'];
/** Additional member states if the server has the extension cluster_evacuating_restoring. */
const maintenanceStatuses: readonly MemberStatus[] = ['evacuating', 'restoring'];

const memberInfo = info('lxd_cluster_member_info', {
  help: 'Members of the cluster.',
  labels: ['member', 'architecture', 'failure_domain'],
});
const memberStatus = gauge('lxd_cluster_member_status', {
  help: 'Status of the member: 1 for the current status, 0 for the others.',
  labels: ['member', 'status'],
});
const memberRole = gauge('lxd_cluster_member_role', { help: 'Roles of the member.', labels: ['member', 'role'] });

export const members: ClusterCollector = {
  name: 'members',
  help: 'Members of the cluster with their state and roles.',
  scope: 'cluster',
  metrics: [memberInfo, memberStatus, memberRole],
  entryKeys: { members: ['name'] },
  async collect({ client, clock, config: settings, emit, reportItemError, signal }) {
    const topology = await client.topology(signal).catch((error: unknown) => {
      throw explainMovedSocket(settings.endpoints, client.server) ?? error;
    });
    if (topology.memberError) reportItemError('a member', topology.memberError);
    const facts = topology.members.map((member): MemberFacts => {
      const { architecture, groups, server_name: name, status, url } = member;
      return {
        name,
        url,
        status: status.toLowerCase() as MemberStatus,
        roles: readRoles(member),
        ...knownFacts({
          architecture: architecture || undefined,
          groups: groups ?? undefined,
          scheduling: readScheduling(member, client.server),
          version: compareVersion(member),
        }),
      };
    });
    for (const { architecture = '', failure_domain = '', server_name: member } of topology.members)
      emit(memberInfo, { member, architecture, failure_domain }, 1);
    const statesShowMaintenance = topology.info.api_extensions.includes('cluster_evacuating_restoring');
    const knownStatuses = statesShowMaintenance ? [...statuses, ...maintenanceStatuses] : statuses;
    for (const { name: member, roles, status } of facts) {
      // Unknown states are exposed as well.
      const states = knownStatuses.includes(status) ? knownStatuses : [...knownStatuses, status];
      emitState(emit, memberStatus, { member }, 'status', states, status);
      for (const role of roles) emit(memberRole, { member, role }, 1);
    }
    const { config, environment } = topology.info;
    return {
      clustered: topology.clustered,
      serverVersion: environment?.server_version ?? '',
      ...knownFacts({
        server: environment?.server,
        silentEndpoints: topology.clustered
          ? listSilentEndpoints(client, settings, facts, clock.monotonic())
          : undefined,
        frozenRelease: client.frozenRelease,
        certificateFingerprint: environment?.certificate_fingerprint,
        apiAddresses: topology.clustered
          ? undefined
          : environment?.addresses?.map((text) => text.replace(/^\[|\]?:\d+$/g, '')),
      }),
      members: facts,
      statesShowMaintenance,
      ...(config?.['instances.placement.scriptlet'] ? { placementScriptlet: true } : {}),
      ...(config ? { healingAfterSeconds: Number(config['cluster.healing_threshold'] ?? 0) } : {}),
    };
  },
};

/**
 * Converts roles to their names in older releases. LXD 6.7 and later report `database-voter` instead of `database`, and
 * omit this role for the leader, although the leader is also a voter.
 */
function readRoles({ roles }: ClusterMember): readonly string[] {
  const legacyRoles = (roles ?? []).map((role) => (role === 'database-voter' ? 'database' : role));
  return legacyRoles.includes('database-leader') ? [...new Set([...legacyRoles, 'database'])] : legacyRoles;
}

/** Incus and LXD 5.0 only block members with an older version. Later LXD blocks both sides, with different messages. */
const compareVersion = ({ message = '', status }: ClusterMember): MemberFacts['version'] =>
  status !== 'Blocked' ? undefined : /is newer than/.test(message) ? 'newer' : 'older';

/** LXD never evacuates to a member with `scheduler.instance: group`, even if the instance has a matching group. */
function readScheduling({ config }: ClusterMember, server: ServerName): MemberFacts['scheduling'] {
  const schedulerSetting = config?.['scheduler.instance'];
  if (schedulerSetting === 'group') return server === 'lxd' ? 'manual' : 'group';
  return schedulerSetting === 'manual' ? 'manual' : undefined;
}

/** After a migration, the old socket is gone, so the new server cannot say what it is. */
function explainMovedSocket(endpoints: readonly string[], server: ServerName): SourceError | undefined {
  const socket = findSuccessorSocket(endpoints, existsSync);
  if (!socket || socket.server === server) return undefined;
  return new SourceError('unsupported', `${describeOtherServer(socket.server, server)}: its socket is ${socket.path}`);
}
