import { DAY_MS } from '../../engine/units.ts';
import { usedDiskBytesOf, volumeOf } from '../load.ts';
import type { Placement } from '../placements.ts';
import { type DemoInstance, instances } from '../rack.ts';
import type { RackState } from '../state.ts';
import { fractionOf } from '../wave.ts';
import { hostInterfaceOf, instanceState } from './instance-state.ts';
import { allProjects } from './projects.ts';
import { ApiError, type ApiRequest, formatTime, isForAllProjects, projectOf, urlOf } from './request.ts';
import { mainPool, poolOf } from './storage.ts';
import { snapshotSchedule, snapshotTimes } from './volumes.ts';

const BASE_IMAGE_FINGERPRINT = '4b8d7e1f0c2a96535e1d8f7a6b3c9024d5e6f7081928374655647382910abcde';

/** `GET /1.0/instances` for one project or all projects. Supports all values of `recursion`. */
export function listInstances(request: ApiRequest): unknown[] {
  const project = projectOf(request);
  const includesAllProjects = isForAllProjects(request);
  if (!includesAllProjects && !allProjects.includes(project)) throw new ApiError(404, 'Project not found');
  const selected = instances.filter((instance) => includesAllProjects || instance.project === project);
  const recursion = Number(request.query.get('recursion'));
  if (recursion === 0) return selected.map((instance) => urlOf('instances', instance.name, instance.project));
  return selected.map((instance) => describeInstance(instance, request.state, recursion === 2));
}

/** `GET /1.0/instances/NAME`, with the state if `recursion` is 1. */
export const showInstance = (request: ApiRequest): unknown =>
  describeInstance(findInstance(request), request.state, request.query.get('recursion') === '1');

function findInstance(request: ApiRequest): DemoInstance {
  const found = instances.find(({ key }) => key === `${projectOf(request)}/${request.path[0]}`);
  if (!found) throw new ApiError(404, 'Instance not found');
  return found;
}

function describeInstance(instance: DemoInstance, state: RackState, withState: boolean): object {
  if (!state.isReachable(state.placementOf(instance).location)) {
    const unknownState = withState ? { backups: null, state: null, snapshots: null } : {};
    return { ...describeUnreachable(instance, state), ...unknownState };
  }
  return {
    ...describeReachable(instance, state),
    ...(withState
      ? {
          backups: backupsOf(instance, state),
          state: instanceState(instance, state),
          snapshots: snapshotsOf(instance, state),
        }
      : {}),
  };
}

const ZERO_TIME = '0001-01-01T00:00:00Z';

/** For instances on an unreachable member, LXD reports little more than the name. */
const describeUnreachable = (instance: DemoInstance, state: RackState) => ({
  architecture: '',
  config: null,
  devices: null,
  ephemeral: false,
  profiles: null,
  stateful: false,
  description: '',
  created_at: ZERO_TIME,
  name: instance.name,
  status: 'Error',
  status_code: 112,
  last_used_at: ZERO_TIME,
  location: state.placementOf(instance).location,
  type: instance.kind,
  project: instance.project,
});

function describeReachable(instance: DemoInstance, state: RackState) {
  const placement = state.placementOf(instance);
  const config = configOf(instance, placement);
  const devices = devicesOf(instance);
  return {
    architecture: 'x86_64',
    config,
    devices,
    ephemeral: false,
    profiles: ['default'],
    stateful: false,
    description: '',
    created_at: formatTime(createdAt(instance)),
    expanded_config: config,
    expanded_devices: { ...devices, root: { path: '/', pool: poolOf(instance.project), type: 'disk' } },
    name: instance.name,
    ...(placement.running ? { status: 'Running', status_code: 103 } : { status: 'Stopped', status_code: 102 }),
    last_used_at: formatTime(state.lastStartOf(instance)),
    location: placement.location,
    type: instance.kind,
    project: instance.project,
  };
}

const createdAt = (instance: DemoInstance): number =>
  Date.UTC(2024, 0, 15) + Math.floor(fractionOf(`${instance.uuid}/created`) * 600 * 86_400) * 1000;

function configOf(instance: DemoInstance, { hasCrashed, origin, running }: Placement): Record<string, string> {
  const { cpus, kind, memoryBytes, pinned, stopped, uuid } = instance;
  const gib = memoryBytes / 2 ** 30;
  // An evacuation stops instances that cannot move. LXD records them as running, so that a restore starts them.
  const wasRunning = running || (pinned && !stopped && !hasCrashed);
  return {
    // The project `games` does not set boot.autostart. Its instances start with their host if they ran before.
    ...(instance.project === 'games' ? {} : { 'boot.autostart': String(!stopped) }),
    ...(pinned ? { 'cluster.evacuate': 'stop' } : {}),
    'image.architecture': 'amd64',
    'image.description': 'Ubuntu noble amd64 (20260901_07:42)',
    'image.os': 'Ubuntu',
    'image.release': 'noble',
    'image.type': kind === 'container' ? 'squashfs' : 'disk-kvm.img',
    // Databases are limited to specific CPUs; other instances only have a CPU count.
    'limits.cpu': instance.project === 'db' && cpus > 1 ? `0-${cpus - 1}` : String(cpus),
    'limits.memory': gib % 2 === 0 ? `${gib}GiB` : `${gib * 1024}MiB`,
    'volatile.base_image': BASE_IMAGE_FINGERPRINT,
    'volatile.cloud-init.instance-id': uuid,
    'volatile.eth0.host_name': hostInterfaceOf(instance),
    'volatile.eth0.hwaddr': instance.mac,
    ...(hasSchedule(instance) ? { 'snapshots.schedule': snapshotSchedule } : {}),
    ...(origin ? { 'volatile.evacuate.origin': origin } : {}),
    'volatile.last_state.power': wasRunning ? 'RUNNING' : 'STOPPED',
    'volatile.uuid': uuid,
    'volatile.uuid.generation': uuid,
  };
}

const proxyDevice = (port: number) => ({
  connect: `tcp:127.0.0.1:${port}`,
  listen: `tcp:0.0.0.0:${port}`,
  type: 'proxy',
});

const devicesOf = (instance: DemoInstance) => ({
  eth0: {
    name: 'eth0',
    network: instance.network,
    type: 'nic',
    'ipv4.address': instance.ipv4,
    ...(instance.externalRoute ? { 'ipv4.routes.external': instance.externalRoute } : {}),
  },
  ...(volumeOf(instance)
    ? { data: { path: '/srv', pool: mainPool, source: `${instance.name}-data`, type: 'disk' } }
    : {}),
  ...(instance.proxyPort ? { service: proxyDevice(instance.proxyPort) } : {}),
});

/** Instances without a schedule, with the ages of their manual snapshots in days. */
const manualSnapshots = new Map<string, readonly number[]>([
  ['infra/vault', []],
  ['lab/sandbox', []],
  ['home/photos', [41]],
]);

const hasSchedule = ({ key, stopped }: DemoInstance): boolean => !stopped && !manualSnapshots.has(key);

/** Most instances have a snapshot every night at 03:00. Databases keep the last two, and others one. */
function snapshotTimesOf(instance: DemoInstance, state: RackState): readonly number[] {
  const nightly = snapshotTimes(instance.key, state);
  if (hasSchedule(instance)) return instance.project === 'db' ? nightly : [nightly[1]];
  return (manualSnapshots.get(instance.key) ?? []).map((days) => nightly[1] - days * DAY_MS);
}

/** Databases and the mail server have a backup of last Sunday. */
function backupsOf({ key, project }: DemoInstance, state: RackState) {
  if (project !== 'db' && key !== 'infra/mail') return null;
  const now = state.clock.now();
  const time = (Math.floor(now / DAY_MS) - new Date(now).getUTCDay()) * DAY_MS;
  const options = { container_only: true, instance_only: true, optimized_storage: false };
  return [{ name: 'weekly', created_at: formatTime(time), expires_at: formatTime(time + 7 * DAY_MS), ...options }];
}

function snapshotsOf(instance: DemoInstance, state: RackState) {
  const times = snapshotTimesOf(instance, state);
  if (times.length === 0) return null;
  const { architecture, config, devices, ephemeral, expanded_config, expanded_devices, profiles, stateful } =
    describeReachable(instance, state);
  return times.map((time) => ({
    expires_at: hasSchedule(instance) ? formatTime(time + times.length * DAY_MS) : ZERO_TIME,
    architecture,
    config,
    created_at: formatTime(time),
    devices,
    ephemeral,
    expanded_config,
    expanded_devices,
    last_used_at: ZERO_TIME,
    name: `snap-${new Date(time).toISOString().slice(0, 10)}`,
    profiles,
    stateful,
    size: Math.round(usedDiskBytesOf(instance, state) * 0.02),
  }));
}

/** `GET /1.0/instances/NAME/files?path=PATH`. Only supports /etc/frr, which rackwatch lists to discover routers. */
export function listFiles(request: ApiRequest): readonly string[] {
  const isRouter = /^frr\d$/.test(findInstance(request).name);
  if (request.query.get('path') !== '/etc/frr' || !isRouter) throw new ApiError(404, 'Not Found');
  return ['daemons', 'frr.conf', 'vtysh.conf'];
}
