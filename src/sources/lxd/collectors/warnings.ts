import { gauge } from '../../../engine/metric.ts';
import { systemMessage } from '../../../engine/plain-text.ts';
import type { ClusterMember, Warning } from '../../../protocols/lxd/api.ts';
import { decodeEntity, type Entity } from '../../../protocols/lxd/entity.ts';
import { parseTimestamp } from '../../../protocols/lxd/limits.ts';
import { throwRefusal } from '../../../protocols/lxd/rights.ts';
import { OFFLINE_WARNING, type OutageFacts, type PastOutageFacts } from '../facts.ts';
import { type ClusterCollector, groupBy } from './collector.ts';

const warningCount = gauge('lxd_warnings', {
  help: 'Warnings of the server that are not acknowledged or resolved, by type.',
  labels: ['member', 'project', 'warning', 'severity_level'],
});

/** LXD deletes a warning one day after it was resolved. */
const RETENTION_SECONDS = 86_400;

export const warnings: ClusterCollector = {
  name: 'warnings',
  help: 'Warnings of the server by type.',
  scope: 'cluster',
  metrics: [warningCount],
  async collect({ client, clock, emit, signal }) {
    const serverWarnings = await client
      .warnings(signal)
      .catch((error) => throwRefusal(error, 'warnings', client, signal));
    const openWarnings = serverWarnings.filter(({ status }) => status === 'new');
    const { info, members } = await client.topology(signal);
    const groups = groupBy(openWarnings, ({ location, project, severity, type }) => ({
      // A standalone server has the location `none`.
      member: location === 'none' ? (info.environment?.server_name ?? '') : location,
      project,
      warning: type,
      severity_level: severity,
    }));
    for (const { items, labels } of groups) emit(warningCount, labels, items.length);
    return {
      warnings: groups.map(({ items, labels }) => ({
        member: labels.member,
        type: labels.warning,
        count: items.length,
        messages: items.map((warning) => ({
          atMs: Date.parse(warning.last_seen_at ?? '') || 0,
          count: Number(warning.count) || 1,
          text: systemMessage(warning.last_message ?? ''),
          entity: entityOf(warning, members),
        })),
      })),
      currentOutages: serverWarnings.flatMap((warning) =>
        warning.status === 'resolved' ? [] : readOutage(warning, members),
      ),
      pastOutages: serverWarnings.flatMap((warning) => readPastOutage(warning, members)),
      pastOutagesSince: clock.now() / 1000 - RETENTION_SECONDS,
    };
  },
};

/** If a member answers heartbeats with an error, the warning has neither its name nor its address. */
function entityOf(warning: Warning, members: readonly ClusterMember[]): Entity | undefined {
  if (warning.type !== OFFLINE_WARNING) return decodeEntity(warning.entity_url, warning.project || undefined);
  const offline = members.filter(({ status }) => status === 'Offline');
  const name = readOutage(warning, members)[0]?.member ?? (offline.length === 1 ? offline[0]?.server_name : undefined);
  return name === undefined ? undefined : { kind: 'cluster/members', project: 'default', name };
}

/** Warnings of LXD 5.0 only identify the unreachable member by its address in the message. */
function readOutage(warning: Warning, members: readonly ClusterMember[]): OutageFacts[] {
  if (warning.type !== OFFLINE_WARNING) return [];
  const member = members.find(
    ({ server_name: name, url }) =>
      warning.entity_url?.endsWith(`/members/${encodeURIComponent(name)}`) || warning.last_message?.includes(`${url}/`),
  );
  const since = parseTimestamp(warning.first_seen_at);
  return member && since !== undefined ? [{ member: member.server_name, since }] : [];
}

function readPastOutage(warning: Warning, members: readonly ClusterMember[]): PastOutageFacts[] {
  const until = warning.status === 'resolved' ? parseTimestamp(warning.last_seen_at) : undefined;
  return until === undefined ? [] : readOutage(warning, members).map((outage) => ({ ...outage, until }));
}
