import { type Family, gauge, type Sample } from './host-families.ts';
import { sensorFamilies } from './host-sensors.ts';
import { smartFamilies } from './host-smart.ts';
import { hostCountersOf, hostCpu, hostLoadOf, hostMemoryBytes } from './load.ts';
import { formatLabels, formatValue } from './lxd/exposition.ts';
import { isStandalone, members } from './rack.ts';
import type { RackState } from './state.ts';
import { fractionOf } from './wave.ts';

const GIB = 2 ** 30;
/** Shares of the busy time, in the order of node_exporter. */
const busyModes = { irq: 0, nice: 0.01, softirq: 0.03, steal: 0, system: 0.27, user: 0.69 };
const IOWAIT_RATIO = 0.004;
const systemPartition = { device: '/dev/md0', fstype: 'ext4', mountpoint: '/' };
const SYSTEM_DISK_BYTES = 50 * GIB;
const zpoolStates = ['degraded', 'faulted', 'offline', 'online', 'removed', 'unavail'];

/** The simulated Incus cluster runs on IncusOS, where Incus appends the page of node_exporter to its own metrics. */
export const relaysHostMetrics = ({ server }: RackState): boolean => server === 'incus' && !isStandalone;

/** Lines of node_exporter's page. Only some families are simulated. */
export function hostMetricLines(member: string, state: RackState): string[] {
  const families = [
    kernelFamilies,
    memoryFamilies,
    filesystemFamilies,
    mirrorFamilies,
    sensorFamilies,
    smartFamilies,
  ].flatMap((list) => list(member, state));
  families.sort(([a], [b]) => (a < b ? -1 : 1));
  return families.flatMap(([name, type, help, samples]) => [
    `# HELP ${name} ${help}`,
    `# TYPE ${name} ${type}`,
    ...samples.map(([labels, value]) => `${name}${formatLabels(labels)} ${formatValue(value)}`),
  ]);
}

function kernelFamilies(member: string, state: RackState): readonly Family[] {
  const { busySeconds, disks, uptimeSeconds } = hostCountersOf(member, state);
  const perDisk = (counter: 'readBytes' | 'writtenBytes') =>
    disks.map((disk): Sample => [{ device: disk.device }, disk[counter]]);
  return [
    ['go_goroutines', 'gauge', 'Number of goroutines that currently exist.', [[{}, 7]]],
    ['node_cpu_seconds_total', 'counter', 'Seconds the CPUs spent in each mode.', cpuTimes(uptimeSeconds, busySeconds)],
    ['node_disk_read_bytes_total', 'counter', 'The total number of bytes read successfully.', perDisk('readBytes')],
    [
      'node_disk_written_bytes_total',
      'counter',
      'The total number of bytes written successfully.',
      perDisk('writtenBytes'),
    ],
    gauge('node_boot_time_seconds', 'Node boot time, in unixtime.', Math.floor(state.bootedAt(member) / 1000)),
    gauge('node_load1', '1m load average.', Math.round(hostLoadOf(member, state).load * 100) / 100),
    ['node_timex_maxerror_seconds', 'gauge', 'Maximum error in seconds.', [[{}, 0.0215]]],
    ['node_timex_sync_status', 'gauge', 'Is clock synchronized to a reliable server (1 = yes, 0 = no).', [[{}, 1]]],
  ];
}

function memoryFamilies(member: string, state: RackState): readonly Family[] {
  const field = (name: string, bytes: number) =>
    gauge(`node_memory_${name}`, `Memory information field ${name}.`, bytes);
  return [
    field('MemAvailable_bytes', hostMemoryBytes - hostLoadOf(member, state).memoryUsedBytes),
    field('MemTotal_bytes', hostMemoryBytes),
    ['node_zfs_arc_c_min', 'untyped', 'kstat.zfs.misc.arcstats.c_min', [[{}, 2 * GIB]]],
    ['node_zfs_arc_size', 'untyped', 'kstat.zfs.misc.arcstats.size', [[{}, 2 * GIB]]],
  ];
}

function filesystemFamilies(member: string, { faults }: RackState): readonly Family[] {
  // The first disk is full enough for a forecast.
  const usualRatio = member === members[0]?.name ? 0.62 : 0.25 + 0.2 * fractionOf(`${member}/system`);
  const availableBytes = Math.round(SYSTEM_DISK_BYTES * (1 - (faults.systemDiskRatios.get(member) ?? usualRatio)));
  const field = (name: string, help: string, value: number) =>
    gauge(`node_filesystem_${name}`, help, value, systemPartition);
  return [
    field('avail_bytes', 'Filesystem space available to non-root users in bytes.', availableBytes),
    field('files', 'Filesystem total file nodes.', 3_276_800),
    field('files_free', 'Filesystem total free file nodes.', 3_061_412),
    field('readonly', 'Filesystem read-only status.', Number(faults.readOnlySystemDisks.has(member))),
    field('size_bytes', 'Filesystem size in bytes.', SYSTEM_DISK_BYTES),
  ];
}

/** The system is on a RAID 1, and the local pool on a ZFS mirror. */
function mirrorFamilies(member: string, { faults }: RackState): readonly Family[] {
  const failed = Number(faults.degradedArrays.has(member));
  const disks = Object.entries({ active: 2 - failed, failed, spare: 0 }).map(
    ([state, count]): Sample => [{ device: 'md0', state }, count],
  );
  const poolState = faults.degradedZpools.has(member) ? 'degraded' : 'online';
  const pool = zpoolStates.map((state): Sample => [{ state, zpool: 'local' }, Number(state === poolState)]);
  return [
    ['node_md_disks', 'gauge', 'Number of active/failed/spare disks of device.', disks],
    gauge('node_md_disks_required', 'Total number of disks of device.', 2, { device: 'md0' }),
    ['node_zfs_zpool_state', 'gauge', 'kstat.zfs.misc.state', pool],
  ];
}

/** The modes of each CPU add up to the uptime. The kernel counts in hundredths of a second. */
function cpuTimes(uptimeSeconds: number, busySeconds: number): Sample[] {
  const busy = busySeconds / hostCpu.threads;
  const iowait = uptimeSeconds * IOWAIT_RATIO;
  const modes = [
    ['idle', uptimeSeconds - busy - iowait] as const,
    ['iowait', iowait] as const,
    ...Object.entries(busyModes).map(([mode, share]) => [mode, busy * share] as const),
  ];
  return Array.from({ length: hostCpu.threads }, (_, cpu) =>
    modes.map(([mode, seconds]): Sample => [{ cpu: String(cpu), mode }, Math.floor(seconds * 100) / 100]),
  ).flat();
}
