import { sumOf } from '../engine/lists.ts';
import { DAY_MS } from '../engine/units.ts';
import { type DemoInstance, instances, isStandalone, members, osds } from './rack.ts';
import type { RackState } from './state.ts';
import { fractionOf, rateAt, totalOver, type Wave } from './wave.ts';

const GIB = 2 ** 30;
const MIB = 2 ** 20;

export const hostCpu = isStandalone
  ? { model: 'D-1541', megahertz: 2100, sockets: 1, coresPerSocket: 8, threadsPerCore: 2, threads: 16 }
  : { model: 'E5-2650 v4', megahertz: 2200, sockets: 2, coresPerSocket: 12, threadsPerCore: 2, threads: 48 };
export const hostMemoryBytes = (isStandalone ? 32 : 256) * GIB;
/** Scales the usage of the host's own daemons. */
const daemonShare = isStandalone ? 0.3 : 1;

/** Resource usage of an instance. Counters start at 0 when the instance starts. */
export interface InstanceLoad {
  readonly cpuSeconds: number;
  readonly memoryBytes: number;
  readonly cachedBytes: number;
  readonly oomKills: number;
  readonly processes: number;
  readonly receivedBytes: number;
  readonly sentBytes: number;
  readonly receivedPackets: number;
  readonly sentPackets: number;
  readonly readBytes: number;
  readonly writtenBytes: number;
  readonly diskUsedBytes: number;
  readonly diskSizeBytes: number;
}

interface LoadProfile {
  readonly cpu: Wave;
  readonly receive: Wave;
  readonly send: Wave;
  readonly read: Wave;
  readonly write: Wave;
  /** Fraction of the memory limit that the instance uses. */
  readonly memoryShare: number;
  readonly processes: number;
  readonly diskSizeBytes: number;
  readonly diskUsedBytes: number;
  readonly diskGrowthPerDay: number;
}

const lightServices = /^(alertmanager|bastion|dns|frr|irc|ldap|ntp|rackwatch|turn|wireguard)/;

/** Below 1 if the servers have so many instances that these must be idle to fit. */
const intensity = Math.min(1, (30 * members.length) / instances.length);

const profiles = new Map(instances.map((instance) => [instance, createProfile(instance)] as const));

function createProfile(instance: DemoInstance): LoadProfile {
  /** Returns a pseudo-random number that is always the same for the same instance and property. */
  const valueBetween = (property: string, low: number, high: number) =>
    low + (high - low) * fractionOf(`${instance.key}/${property}`);
  // Squaring the random number makes most instances idle and a few busy.
  const createWave = (property: string, low: number, high: number) => ({
    mean: intensity * (low + (high - low) * valueBetween(property, 0, 1) ** 2),
    phase: valueBetween(`${property} phase`, 0, 1),
  });
  const diskSizeBytes = Math.round(valueBetween('disk', 1, 5)) * 10 * GIB;
  // One disk is full enough for a forecast, but not for an alert.
  const diskUsedRatio = instance.key === 'infra/mail' ? 0.78 : intensity * valueBetween('disk used', 0.15, 0.6);
  return {
    cpu: createWave('cpu', 0.02 * instance.cpus, (lightServices.test(instance.name) ? 0.04 : 0.45) * instance.cpus),
    receive: createWave('receive', 2e3, 2e6),
    send: createWave('send', 2e3, 2e6),
    read: createWave('read', 1e3, 1e6),
    write: createWave('write', 5e3, 8e5),
    memoryShare: intensity * valueBetween('memory', 0.2, 0.75),
    processes: Math.round(valueBetween('processes', 12, 140)),
    diskSizeBytes,
    diskUsedBytes: diskSizeBytes * diskUsedRatio,
    diskGrowthPerDay: valueBetween('disk growth', 1, 60) * MIB,
  };
}

/** The load of a running instance. */
export function loadOf(instance: DemoInstance, state: RackState): InstanceLoad {
  const profile = profiles.get(instance) as LoadProfile;
  const now = state.clock.now();
  const { since } = state.placementOf(instance);
  const countSinceStart = (wave: Wave) => Math.floor(totalOver(wave, since, now));
  const relativeLoad = rateAt(profile.cpu, now) / profile.cpu.mean;
  const receivedBytes = countSinceStart(profile.receive);
  const sentBytes = countSinceStart(profile.send);
  return {
    cpuSeconds: totalOver(profile.cpu, since, now),
    memoryBytes: roundToPages(instance.memoryBytes * profile.memoryShare * (0.9 + 0.1 * relativeLoad)),
    cachedBytes: roundToPages(instance.memoryBytes * 0.15 * intensity),
    oomKills: state.faults.oomKills.get(instance.key) ?? 0,
    processes: Math.round(profile.processes * (0.85 + 0.15 * relativeLoad)),
    receivedBytes,
    sentBytes,
    receivedPackets: Math.floor(receivedBytes / 870),
    sentPackets: Math.floor(sentBytes / 640),
    readBytes: countSinceStart(profile.read),
    writtenBytes: countSinceStart(profile.write),
    diskUsedBytes: usedDiskBytesOf(instance, state),
    diskSizeBytes: profile.diskSizeBytes,
  };
}

/** Used disk space in bytes. It grows over time up to 90 % of the disk, unless the fault `fullDisks` overrides it. */
export function usedDiskBytesOf(instance: DemoInstance, state: RackState): number {
  const { diskGrowthPerDay, diskSizeBytes, diskUsedBytes } = profiles.get(instance) as LoadProfile;
  const usedRatio = state.faults.fullDisks.get(instance.key);
  if (usedRatio !== undefined) return roundToPages(usedRatio * diskSizeBytes);
  const uptimeDays = Math.max(0, state.clock.now() - state.bootedAt(instance.home)) / DAY_MS;
  return roundToPages(Math.min(diskUsedBytes + diskGrowthPerDay * uptimeDays, 0.9 * diskSizeBytes));
}

export const VOLUME_GIB = 500;
const usedGibByInstance = new Map(
  Object.entries({ nas: 312, media: 268, photos: 141, backup: 96, mariadb: 37, nextcloud: 214, jellyfin: 356 }),
);

/** The custom volume that some instances have in addition to their root disk, in bytes. */
export function volumeOf({ name }: DemoInstance): { readonly usage: number; readonly total: number } | undefined {
  const usedGib = usedGibByInstance.get(name);
  return usedGib === undefined ? undefined : { usage: usedGib * GIB, total: VOLUME_GIB * GIB };
}

export interface HostLoad {
  readonly memoryUsedBytes: number;
  readonly load: number;
  readonly processes: number;
}

/** Total resource usage of a member, including its instances, OSDs and daemons. */
export function hostLoadOf(member: string, state: RackState): HostLoad {
  const now = state.clock.now();
  const osdCount = osds.filter((osd) => osd.member === member).length;
  const total = {
    memoryUsedBytes: 9 * GIB * daemonShare + osdCount * 4.3 * GIB,
    load: 1.2 * daemonShare + 0.3 * osdCount,
    processes: 610,
  };
  for (const instance of instances) {
    if (!state.isRunning(instance) || state.placementOf(instance).location !== member) continue;
    const { memoryBytes, processes } = loadOf(instance, state);
    total.memoryUsedBytes += memoryBytes;
    total.processes += processes;
    total.load += rateAt((profiles.get(instance) as LoadProfile).cpu, now);
  }
  const usedRatio = state.faults.hostMemoryRatios.get(member);
  const memoryUsedBytes = usedRatio === undefined ? total.memoryUsedBytes : usedRatio * hostMemoryBytes;
  return { ...total, memoryUsedBytes: roundToPages(memoryUsedBytes) };
}

/** Counters of a host's kernel. They start at 0 when the host boots. */
export interface HostCounters {
  readonly uptimeSeconds: number;
  /** Sum of all CPUs. */
  readonly busySeconds: number;
  readonly disks: readonly { readonly device: string; readonly readBytes: number; readonly writtenBytes: number }[];
}

const cpuOf = (instance: DemoInstance): Wave => (profiles.get(instance) as LoadProfile).cpu;

/** Below 1 if a rack has too many instances: a host must have idle time at twice the mean load without one member. */
const cpuShare = Math.min(
  1,
  (0.5 * hostCpu.threads * Math.max(1, members.length - 1)) / sumOf(instances, (instance) => cpuOf(instance).mean),
);

export function hostCountersOf(member: string, state: RackState): HostCounters {
  const [bootedAt, now] = [state.bootedAt(member), state.clock.now()];
  const sinceBoot = (name: string, mean: number) =>
    totalOver({ mean, phase: fractionOf(`${member}/${name}`) }, bootedAt, now);
  const instanceSeconds = sumOf(instances, (instance) =>
    sumOf(state.runsOn(member, instance), ({ from, to }) => totalOver(cpuOf(instance), Math.max(from, bootedAt), to)),
  );
  const localOsds = osds.filter((osd) => osd.member === member).slice(0, 25);
  const disks = ['system', ...localOsds.map(({ id }) => `osd.${id}`)].map((name, index) => ({
    device: `sd${String.fromCharCode(97 + index)}`,
    readBytes: roundToPages(sinceBoot(`${name} read`, index === 0 ? 2e4 : 1.8e6)),
    writtenBytes: roundToPages(sinceBoot(`${name} written`, index === 0 ? 4e5 : 4.5e6)),
  }));
  // OSDs, OVN and the other daemons of the host.
  const daemonSeconds = sinceBoot('daemons', isStandalone ? 0.3 : 2.4);
  return { uptimeSeconds: (now - bootedAt) / 1000, busySeconds: cpuShare * instanceSeconds + daemonSeconds, disks };
}

const roundToPages = (bytes: number): number => Math.floor(bytes / 4096) * 4096;
