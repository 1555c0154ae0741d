/** LXD's units: https://documentation.ubuntu.com/lxd/latest/reference/instance_units/ */
const decimalUnits = ['B', 'kB', 'MB', 'GB', 'TB', 'PB', 'EB'];
const binaryUnits = ['B', 'KiB', 'MiB', 'GiB', 'TiB', 'PiB', 'EiB'];
const byteUnits = new Map([
  ['', 1],
  ...decimalUnits.map((unit, index) => [unit, 1000 ** index] as const),
  ...binaryUnits.map((unit, index) => [unit, 1024 ** index] as const),
]);

/**
 * Converts limits such as `limits.memory` to bytes. Percentages refer to `total`. Returns undefined if no limit is
 * set, or if the limit is a percentage and `total` is unknown.
 */
export function parseBytes(text: string | undefined, total?: number): number | undefined {
  const match = /^(\d+)\s*([A-Za-z%]*)$/.exec(text?.trim() ?? '');
  if (!match) return undefined;
  const [, digits = '', unit = ''] = match;
  if (unit === '%') return total === undefined ? undefined : (total * Number(digits)) / 100;
  const factor = byteUnits.get(unit);
  return factor === undefined ? undefined : Number(digits) * factor;
}

/**
 * Converts `limits.cpu` to a number of CPUs. The text is a number, a set of pinned CPUs such as `0-3,8`, or the
 * topology of a virtual machine in Incus 7, such as `sockets=2,cores=4`.
 * https://documentation.ubuntu.com/lxd/latest/reference/instance_options/#instance-options-limits-cpu
 */
export function parseCpus(text: string | undefined): number | undefined {
  const cpus = text?.trim() ?? '';
  if (/^\d+$/.test(cpus)) return Number(cpus);
  const topology = cpus.split(',').map((item) => /^\s*(?:sockets|cores|threads)\s*=\s*(\d+)\s*$/.exec(item)?.[1]);
  if (!topology.includes(undefined)) return topology.reduce((product, count) => product * Number(count), 1);
  const pinned = new Set<number>();
  for (const item of cpus.split(',')) {
    const match = /^\s*(\d+)(?:-(\d+))?\s*$/.exec(item);
    if (!match) return undefined;
    const first = Number(match[1]);
    const last = Number(match[2] ?? match[1]);
    // Such a large set is a mistake in the configuration.
    if (last < first || last - first > 65_536) return undefined;
    for (let cpu = first; cpu <= last; cpu++) pinned.add(cpu);
  }
  return pinned.size;
}

/**
 * Converts a hard `limits.cpu.allowance` such as `25ms/100ms` to cores. A percentage is only a weight, and limits nothing.
 * https://documentation.ubuntu.com/lxd/latest/reference/instance_options/#allowance-and-priority-container-only
 */
export function parseAllowance(text: string | undefined): number | undefined {
  const [, quotaMs, periodMs] = /^(\d+)(?:ms)?\/(\d+)(?:ms)?$/.exec(text?.trim() ?? '') ?? [];
  const cores = Number(quotaMs) / Number(periodMs);
  return cores > 0 && Number.isFinite(cores) ? cores : undefined;
}

/** Parses a boolean value of LXD's configuration; undefined if it is not set. */
export const parseBoolean = (text: string | undefined): boolean | undefined =>
  text ? ['true', '1', 'yes', 'on'].includes(text.toLowerCase()) : undefined;

/** Returns seconds since the epoch, or undefined for Go's zero time and the epoch, which both mean "never". */
export function parseTimestamp(text: string | undefined): number | undefined {
  const seconds = Date.parse(text ?? '') / 1000;
  return seconds > 0 ? seconds : undefined;
}
