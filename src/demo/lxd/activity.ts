import type { Span } from '../outages.ts';
import { type DemoInstance, instances, members } from '../rack.ts';
import type { DemoWarning, RackState } from '../state.ts';
import { uuidOf } from '../uuid.ts';
import { type ApiRequest, formatTime, isForAllProjects, projectOf } from './request.ts';

/** `GET /1.0/warnings?recursion=1` */
export function listWarnings({ addresses, state }: Pick<ApiRequest, 'addresses' | 'state'>) {
  const cgroupWarnings = members.map(({ name: member }) =>
    describeWarning({
      type: "Couldn't find the CGroup network priority controller",
      severity: 'low',
      message: 'network priority will be ignored',
      member,
      at: state.bootedAt(member),
    }),
  );
  const offlineWarnings = members.flatMap(({ name }) =>
    state.outagesOf(name).flatMap((outage) => describeOutage(name, outage, addresses.get(name) ?? '', state)),
  );
  const heartbeatWarnings = [...state.faults.failedHeartbeats.values()].map((at) => ({
    type: 'Offline cluster member',
    severity: 'low' as const,
    message: 'Heartbeat request failed with status: 500 Internal Server Error',
    member: leaderOf(state),
    at,
  }));
  const otherWarnings = [...state.warnings, ...heartbeatWarnings].map((warning) => describeWarning(warning));
  return [...cgroupWarnings, ...listStartWarnings(state), ...otherWarnings, ...offlineWarnings];
}

/** Warnings about networks and pools that a member could not start. */
function listStartWarnings(state: RackState) {
  const warn = (type: string, message: string, member: string, project = '') =>
    describeWarning({ type, severity: 'high', message, member, project, at: state.bootedAt(member) });
  const networks = [...state.faults.failedNetworks].map((key) => key.split('/'));
  return [
    ...networks.map(([member = '', project]) => warn('Network unavailable', 'Failed starting', member, project)),
    ...[...state.faults.failedPools].map((member) => warn('Storage pool unavailable', 'Failed to mount', member)),
  ];
}

const describeWarning = (
  { at, member, message, project = '', severity, type }: DemoWarning & { readonly at: number },
  lastSeenAt = at,
  count = 1,
  status: 'new' | 'resolved' = 'new',
) => ({
  uuid: uuidOf(type, member, at),
  location: member,
  project,
  type,
  count,
  first_seen_at: formatTime(at),
  last_seen_at: formatTime(lastSeenAt),
  last_message: message,
  severity,
  entity_url: '',
  status,
});

const HEARTBEAT_INTERVAL_MS = 10_000;

/** The warning that the leader raises for each missed heartbeat. It is resolved when the member returns. */
function describeOutage(member: string, { from, to }: Span, address: string, state: RackState) {
  const missedHeartbeats = Math.floor(((to ?? state.clock.now()) - from) / HEARTBEAT_INTERVAL_MS);
  const reporter = members.find(({ name }) => name !== member && state.isReachable(name))?.name;
  if (missedHeartbeats === 0 || !reporter) return [];
  const host = address.replace('https://', '');
  const warning = {
    type: 'Offline cluster member',
    severity: 'low',
    message: `Failed to send heartbeat request: Put "${address}/internal/database": dial tcp ${host}: connect: no route to host`,
    member: reporter,
    at: from + HEARTBEAT_INTERVAL_MS,
  } as const;
  const lastSeenAt = from + missedHeartbeats * HEARTBEAT_INTERVAL_MS;
  return [describeWarning(warning, lastSeenAt, missedHeartbeats, to === undefined ? 'new' : 'resolved')];
}

const BACKUP_INTERVAL_MS = 600_000;
const BACKUP_DURATION_MS = 90_000;

/** `GET /1.0/operations?recursion=1`: operations grouped by status. Empty groups are omitted. */
export function listOperations(request: Pick<ApiRequest, 'query' | 'state'>) {
  const { state } = request;
  const running = [...maintenanceOperations(state), ...backupOperations(state), ...stuckOperations(state)]
    .filter(({ project }) => isForAllProjects(request) || project === projectOf(request))
    .map(({ operation }) => operation);
  return running.length === 0 ? {} : { running };
}

export const maintenanceOperations = (state: RackState) =>
  state.maintenance.map(({ from, kind, member }) => ({
    project: 'default',
    member,
    operation: describeOperation(
      maintenanceDescriptions[kind],
      // A healing operation runs on the leader, because the member is dead.
      kind === 'heal' ? leaderOf(state) : member,
      from,
      kind === 'heal' ? {} : { cluster_members: [`/1.0/cluster/members/${member}`] },
      state,
    ),
  }));

const maintenanceDescriptions = {
  evacuate: 'Evacuating cluster member',
  heal: 'Healing cluster',
  restore: 'Restoring cluster member',
} as const;

const leaderOf = (state: RackState): string => members.find(({ name }) => state.isReachable(name))?.name ?? '';

/** A backup starts every ten minutes. The instances are backed up in turn. */
function backupOperations(state: RackState) {
  const now = state.clock.now();
  const backupNumber = Math.floor(now / BACKUP_INTERVAL_MS);
  const startedAt = backupNumber * BACKUP_INTERVAL_MS;
  const instance = instances[backupNumber % instances.length];
  if (!instance || now - startedAt >= BACKUP_DURATION_MS || !state.isRunning(instance)) return [];
  return [instanceOperation('Backing up instance', instance, startedAt, state)];
}

const stuckOperations = (state: RackState) =>
  instances.flatMap((instance) => {
    const startedAt = state.faults.stuckDeletions.get(instance.key);
    return startedAt === undefined ? [] : [instanceOperation('Deleting instance', instance, startedAt, state)];
  });

function instanceOperation(description: string, instance: DemoInstance, startedAt: number, state: RackState) {
  const { location } = state.placementOf(instance);
  const resources = { instances: [`/1.0/instances/${instance.name}`] };
  return {
    project: instance.project,
    operation: describeOperation(description, location, startedAt, resources, state),
  };
}

const describeOperation = (
  description: string,
  location: string,
  startedAt: number,
  resources: object,
  { clock }: RackState,
) => ({
  id: uuidOf(description, location, startedAt),
  class: 'task',
  description,
  created_at: formatTime(startedAt),
  updated_at: formatTime(clock.now()),
  status: 'Running',
  status_code: 103,
  resources,
  metadata: null,
  may_cancel: false,
  err: '',
  location,
});
