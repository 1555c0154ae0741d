import { hostCountersOf, hostCpu } from '../load.ts';
import type { RackState } from '../state.ts';
import { formatLabels, formatValue } from './exposition.ts';

type Sample = readonly [labels: Readonly<Record<string, string>>, value: number];
type Family = readonly [name: string, type: 'counter' | 'gauge', help: string, samples: readonly Sample[]];

const GIB = 2 ** 30;
/** Shares of the busy time, in the order of node_exporter. */
const busyModes = { irq: 0, nice: 0.01, softirq: 0.03, steal: 0, system: 0.27, user: 0.69 };
const IOWAIT_RATIO = 0.004;
const systemPartition = { device: '/dev/mapper/root', fstype: 'ext4', mountpoint: '/' };

/** Lines of node_exporter's page, which Incus appends to its own metrics on IncusOS. Only some families are simulated. */
export function hostMetricLines(member: string, state: RackState): string[] {
  return familiesOf(member, state).flatMap(([name, type, help, samples]) => [
    `# HELP ${name} ${help}`,
    `# TYPE ${name} ${type}`,
    ...samples.map(([labels, value]) => `${name}${formatLabels(labels)} ${formatValue(value)}`),
  ]);
}

function familiesOf(member: string, state: RackState): readonly Family[] {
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
    [
      'node_filesystem_avail_bytes',
      'gauge',
      'Filesystem space available to non-root users in bytes.',
      [[systemPartition, 19 * GIB]],
    ],
    ['node_filesystem_size_bytes', 'gauge', 'Filesystem size in bytes.', [[systemPartition, 25 * GIB]]],
    ['node_timex_maxerror_seconds', 'gauge', 'Maximum error in seconds.', [[{}, 0.0215]]],
    ['node_timex_sync_status', 'gauge', 'Is clock synchronized to a reliable server (1 = yes, 0 = no).', [[{}, 1]]],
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
