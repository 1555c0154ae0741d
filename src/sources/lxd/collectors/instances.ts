import { codeOf, SourceError } from '../../../engine/errors.ts';
import { yieldIfNeeded } from '../../../engine/event-loop.ts';
import { merge } from '../../../engine/merge.ts';
import { type Emit, emitKnown, emitState, gauge, info } from '../../../engine/metric.ts';
import type { CollectInput } from '../../../engine/source.ts';
import type { Instance, Project, ServerInfo } from '../../../protocols/lxd/api.ts';
import type { LxdCluster } from '../../../protocols/lxd/cluster.ts';
import type { InstanceStops } from '../../../protocols/lxd/events/instance-stops.ts';
import { MAX_ADDRESSES, MAX_DEVICES, MAX_INTERFACES } from '../../../protocols/lxd/instance-limits.ts';
import { parseBoolean, parseBytes, parseTimestamp } from '../../../protocols/lxd/limits.ts';
import { newestCreatedAt, snapshotDeadline } from '../../../protocols/lxd/snapshot-schedule.ts';
import { type InstanceFacts, knownFacts } from '../facts.ts';
import type { DiskFacts, SnapshotDeadlineFacts } from '../limit-facts.ts';
import type { AttachmentFacts, CopyFacts } from '../upkeep-facts.ts';
import { type ClusterCollector, itemTimeoutMs } from './collector.ts';
import { readInstanceFacts, withLastKnownDevices } from './instance-facts.ts';
import { recordSilentStops } from './silent-stops.ts';
import { withStored } from './stored-instances.ts';
import { listReadOnlyDisks, readAttachments, readCopies } from './upkeep-facts.ts';

const labels = ['project', 'name'] as const;
const states = ['running', 'stopped', 'frozen', 'error'] as const;

const metrics = {
  instanceInfo: info('lxd_instance_info', {
    help: 'Instances of all projects, running or not, with the member that hosts them.',
    labels: [...labels, 'member', 'kind', 'architecture', 'os', 'release'],
  }),
  instanceState: gauge('lxd_instance_state', {
    help: 'State of the instance: 1 for the current state, 0 for the others.',
    labels: [...labels, 'state'],
  }),
  processes: gauge('lxd_instance_processes', { help: 'Processes in the instance.', labels }),
  diskUsage: gauge('lxd_instance_disk_usage_bytes', {
    help: 'Used space of a disk device of the instance.',
    labels: [...labels, 'device'],
  }),
  diskSize: gauge('lxd_instance_disk_size_bytes', {
    help: 'Size or quota of a disk device of the instance.',
    labels: [...labels, 'device'],
  }),
  snapshots: gauge('lxd_instance_snapshots', { help: 'Snapshots of the instance.', labels }),
  newestSnapshot: gauge('lxd_instance_newest_snapshot_timestamp_seconds', {
    help: 'Time of the newest snapshot of the instance, in seconds since the epoch.',
    labels,
  }),
  newestBackup: gauge('lxd_instance_newest_backup_timestamp_seconds', {
    help: 'Time of the newest backup of the instance on the server, in seconds since the epoch.',
    labels,
  }),
  snapshotDeadline: gauge('lxd_instance_snapshot_deadline_timestamp_seconds', {
    help: 'Time after which the scheduled snapshot of the instance is overdue, in seconds since the epoch.',
    labels,
  }),
  agentUp: gauge('lxd_instance_agent_up', {
    help: '1 if the agent in the running virtual machine responds, 0 if not.',
    labels,
  }),
  created: gauge('lxd_instance_created_timestamp_seconds', {
    help: 'Creation time of the instance, in seconds since the epoch.',
    labels,
  }),
  lastUsed: gauge('lxd_instance_last_used_timestamp_seconds', {
    help: 'Time of the last start of the instance, in seconds since the epoch.',
    labels,
  }),
};

/** The instances of each cluster in its last cycle. */
const previousFacts = new WeakMap<LxdCluster, ReadonlyMap<string, InstanceFacts>>();

export const instances: ClusterCollector = {
  name: 'instances',
  help: 'Instances of all projects: state, location, limits, processes, disk usage, snapshots.',
  scope: 'instances',
  metrics: Object.values(metrics),
  entryKeys: {
    instances: labels,
    snapshotDeadlines: labels,
    copies: labels,
    disks: [...labels, 'mountOrDevice'],
    attachments: ['instance', 'device'],
    readOnlyDisks: ['instance', 'device'],
  },
  async collect({ client, clock, config, emit, memory, reportItemError, signal }) {
    const { info: server } = await client.topology(signal);
    const serverName = server.environment?.server_name ?? '';
    const facts: InstanceFacts[] = [];
    const memoryUsedBytes: (number | undefined)[] = [];
    const snapshotDeadlines: SnapshotDeadlineFacts[] = [];
    const copies: (CopyFacts | undefined)[] = [];
    const attachments: AttachmentFacts[] = [];
    const response: unknown = await client.projects(signal).catch(() => undefined);
    const projects = Array.isArray(response) ? (response as readonly Project[]) : undefined;
    const standbyProjects = new Set(
      projects?.filter(({ replica_mode: mode }) => mode === 'standby').map(({ name }) => name),
    );
    let isRestricted = await isRestrictedClient(client, server, projects, signal);
    const { connectionId } = client.events;
    const listedInstances = await client.instances.read(client, {
      signal,
      timeoutMs: itemTimeoutMs(config),
      onFailure: (project, error) => reportItemError(`project ${project}`, error),
      onStateFailure: (instance, error) =>
        reportItemError(`state of instance ${keyOf(instance)}`, error, ['snapshotDeadlines', 'copies', 'disks']),
      onRestriction: () => {
        isRestricted = true;
      },
    });
    const { instances: schedules } = client.schedules;
    const configs = new Map(listedInstances.map((instance) => [keyOf(instance), instance.expanded_config ?? {}]));
    schedules.update(configs, clock.now() / 1000, memory);
    for (const instance of listedInstances) {
      reportLeftOut(instance, reportItemError);
      try {
        const listed = readInstanceFacts(instance, serverName, (name) => client.memoryTotalBytes(name), client.server);
        const previous = previousFacts.get(client)?.get(keyOf(instance));
        updateJournal(client, listed, previous);
        const instanceFacts: InstanceFacts = {
          ...withLastKnownDevices(listed, previous),
          ...readStopRequests(client.journal.stops, listed, clock.now()),
          ...(standbyProjects.has(instance.project) ? { startProtected: true } : {}),
        };
        emitInstance(emit, instance, instanceFacts);
        const { member, name, project } = instanceFacts;
        const hasSnapshots = (instance.snapshots ?? []).length > 0;
        const deadline = emitSnapshots(emit, instance, schedules.validSince(keyOf(instance), hasSnapshots));
        if (deadline !== undefined) snapshotDeadlines.push({ project, name, member, deadline });
        copies.push(readCopies(instance));
        attachments.push(...readAttachments(instance, projects));
        facts.push(instanceFacts);
        memoryUsedBytes.push(instance.state?.memory?.usage || undefined);
      } catch (error) {
        reportItemError(`instance ${keyOf(instance)}`, error);
      }
      await yieldIfNeeded();
    }
    await recordSilentStops(client, { instances: facts, connectionId, nowMs: clock.now(), signal });
    previousFacts.set(client, new Map(facts.map((instance) => [keyOf(instance), instance])));
    return {
      instances: withStored(facts, memory),
      restarts: new Map(client.journal.stops.restarts),
      memoryUsedBytes,
      snapshotDeadlines,
      copies: copies.filter((known) => known !== undefined),
      attachments,
      disks: listedInstances.flatMap(readDisks),
      readOnlyDisks: listedInstances.flatMap(listReadOnlyDisks),
      ...(isRestricted && { isRestricted }),
    };
  },
};

function reportLeftOut(instance: Instance, report: CollectInput<LxdCluster>['reportItemError']): void {
  const tooLarge = (excess: string) => new SourceError('too_large', `the instance has more than ${excess}`);
  if (instance.hasMoreDevices)
    report(`devices of instance ${keyOf(instance)}`, tooLarge(`${MAX_DEVICES} devices`), [
      'disks',
      'attachments',
      'readOnlyDisks',
    ]);
  if (instance.state?.hasMoreInterfaces)
    report(
      `addresses of instance ${keyOf(instance)}`,
      tooLarge(`${MAX_INTERFACES} interfaces or ${MAX_ADDRESSES} addresses`),
      [],
    );
}

/**
 * Detects a restricted client, for which the list of projects may be incomplete. True if the project `default`, which
 * always exists, is not listed, or if the client can read neither the configuration (Incus) nor the warnings (LXD).
 */
async function isRestrictedClient(
  client: LxdCluster,
  { config }: ServerInfo,
  projects: readonly Project[] | undefined,
  signal: AbortSignal,
): Promise<boolean> {
  if (!projects) return false;
  if (!projects.some(({ name }) => name === 'default')) return true;
  const isForbidden = (error: unknown) => codeOf(error) === 'forbidden';
  return !config && client.warnings(signal).then(() => false, isForbidden);
}

function updateJournal(client: LxdCluster, listed: InstanceFacts, previous: InstanceFacts | undefined): void {
  // A start that fails can show as running for one read.
  const hasRun = listed.state === 'running' && previous?.state === 'running';
  if (hasRun || listed.neverStarted) client.journal.setNew(listed, !hasRun);
  const hasRestarted = hasRun && listed.member === previous.member && listed.lastUsedAt !== previous.lastUsedAt;
  // The server can also accept the stream, and omit all events or those of some projects.
  if (hasRestarted && !(client.events.isConnected && client.journal.projectsWithEvents.has(listed.project)))
    client.journal.stops.addRestart(listed);
}

export function readStopRequests(stops: InstanceStops, instance: InstanceFacts, nowMs: number) {
  const { lastUsedAt = 0, state } = instance;
  const key = keyOf(instance);
  const isStopRequested = state === 'stopped' && stops.isStopRequested(key, 1000 * lastUsedAt, nowMs);
  return knownFacts({ requestedStopAtMs: stops.requestedAt.get(key), isStopRequested: isStopRequested || undefined });
}

function emitInstance(emit: Emit, instance: Instance, facts: InstanceFacts): void {
  const { member, name, project } = facts;
  const instanceLabels = { project, name };
  const { architecture, expanded_config: config, type: kind } = instance;
  const image = { os: config?.['image.os'] ?? '', release: config?.['image.release'] ?? '' };
  emit(metrics.instanceInfo, merge(instanceLabels, { member, kind, architecture, ...image }), 1);
  const state = facts.state === 'ready' ? 'running' : facts.state;
  emitState(emit, metrics.instanceState, instanceLabels, 'state', states, state);
  emitKnown(emit, metrics.created, instanceLabels, parseTimestamp(instance.created_at));
  emitKnown(emit, metrics.lastUsed, instanceLabels, parseTimestamp(instance.last_used_at));
  // LXD reports 0 processes for a stopped instance, and -1 if the count is unknown, as for a VM without its agent.
  const processCount = instance.state?.processes ?? 0;
  if (processCount > 0) emit(metrics.processes, instanceLabels, processCount);
  if (kind === 'virtual-machine' && ['running', 'ready'].includes(facts.state) && processCount !== 0)
    emit(metrics.agentUp, instanceLabels, processCount > 0 ? 1 : 0);
  for (const { device, sizeBytes, usedBytes } of readDevices(instance)) {
    emitKnown(emit, metrics.diskUsage, merge(instanceLabels, { device }), usedBytes);
    emitKnown(emit, metrics.diskSize, merge(instanceLabels, { device }), sizeBytes);
  }
}

const keyOf = ({ name, project }: Pick<Instance, 'name' | 'project'>): string => `${project}/${name}`;

/** Returns the time after which the next scheduled snapshot is overdue. */
function emitSnapshots(emit: Emit, instance: Instance, scheduledSince: number): number | undefined {
  // `snapshots` is missing if the state of the instance could not be read.
  if (instance.snapshots === undefined) return undefined;
  const instanceLabels = { project: instance.project, name: instance.name };
  const newestAt = newestCreatedAt(instance.snapshots ?? []);
  emitKnown(emit, metrics.newestSnapshot, instanceLabels, newestAt);
  emitKnown(emit, metrics.newestBackup, instanceLabels, newestCreatedAt(instance.backups ?? []));
  // `snapshots` is null if there are none, or if the member is unreachable. In the second case, the status is Error.
  if (instance.status !== 'Error') emit(metrics.snapshots, instanceLabels, instance.snapshots?.length ?? 0);
  const config = instance.expanded_config ?? {};
  const isScheduled = instance.status !== 'Stopped' || parseBoolean(config['snapshots.schedule.stopped']);
  const [startedAt, createdAt] = [instance.last_used_at, instance.created_at].map(parseTimestamp);
  const deadline = isScheduled ? snapshotDeadline(config, [newestAt, startedAt, createdAt, scheduledSince]) : undefined;
  emitKnown(emit, metrics.snapshotDeadline, instanceLabels, deadline);
  return deadline;
}

/** The usage is 0 or -1 if the storage driver cannot measure it. LXD 5.0.2 has no `total`. */
const readDevices = ({ expanded_devices: devices, state }: Instance) =>
  Object.entries(state?.disk ?? {}).map(([device, { total, usage }]) => {
    const settings = devices?.[device];
    const size = total ?? parseBytes(settings?.['size']) ?? 0;
    return {
      device,
      isRoot: settings?.['path'] === '/',
      usedBytes: usage > 0 ? usage : undefined,
      sizeBytes: size > 0 ? size : undefined,
    };
  });

function readDisks(instance: Instance): readonly DiskFacts[] {
  const { name, project, type } = instance;
  const isUpperBound = type === 'virtual-machine' || undefined;
  return readDevices(instance).flatMap(({ device, isRoot, sizeBytes, usedBytes }) =>
    usedBytes === undefined
      ? []
      : { project, name, mountOrDevice: device, isRoot, usedBytes, ...knownFacts({ sizeBytes, isUpperBound }) },
  );
}
