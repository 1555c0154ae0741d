import type { Instance } from '../../../protocols/lxd/api.ts';
import { MAX_INTERFACES } from '../../../protocols/lxd/instance-limits.ts';
import { listNics } from '../../../protocols/lxd/nics.ts';
import { isCountedDisk, listNicNames, usualNicName } from './counted-devices.ts';
import { isIgnoredFilesystem } from './native-facts.ts';

/** Devices of an instance's configuration, other devices that count for its totals and findings, and the rest. */
export const [CONFIGURED, COUNTED, INNER] = [0, 1, 2] as const;
export type Rank = typeof CONFIGURED | typeof COUNTED | typeof INNER;

/** A kind of device in `/1.0/metrics` of which the tenant of an instance can create any number. */
export interface DeviceKind {
  readonly name: 'interfaces' | 'disks' | 'file systems' | 'CPUs';
  /** How the names of its families begin, after `lxd_` or `incus_`. */
  readonly families: string;
  /** Maximum number of different label sets of one instance. */
  readonly limit: number;
  /** @param instance with its state; undefined if it is not listed */
  createRanking(instance: Instance | undefined): (labels: string) => Rank;
}

/**
 * Reads a label from the text between the braces of a sample. The last match counts, because the unescaped name of a
 * device can imitate the labels that follow it.
 */
export function readLabel(labels: string, name: string): string | undefined {
  const start = labels.lastIndexOf(`,${name}="`) + 1;
  if (start === 0 && !labels.startsWith(`${name}="`)) return undefined;
  const valueStart = start + name.length + 2;
  return labels.slice(valueStart, labels.indexOf('"', valueStart));
}

/** A virtual machine chooses its own names, which only its state shows. */
function listConfiguredInterfaces(instance: Instance): ReadonlySet<string | undefined> {
  const hwaddrs = new Set(listNics(instance).flatMap(({ hwaddr }) => hwaddr?.toLowerCase() ?? []));
  const inGuest = Object.entries(instance.state?.network ?? {}).filter(([, { hwaddr = '' }]) => hwaddrs.has(hwaddr));
  return new Set([...listNicNames(instance), ...inGuest.map(([name]) => name)]);
}

const interfaces: DeviceKind = {
  name: 'interfaces',
  families: 'network_',
  limit: MAX_INTERFACES,
  createRanking(instance) {
    const configured = instance && listConfiguredInterfaces(instance);
    return (labels) => {
      const name = readLabel(labels, 'device') ?? '';
      if (configured?.has(name)) return CONFIGURED;
      return usualNicName.test(name) ? COUNTED : INNER;
    };
  },
};

/** Nothing links a block device to the configuration, but the disks that exist at boot get the first names. */
const firstDisks = /^((s|h|v|xv)d[a-z]|nvme\d\d?n1)$/;

const disks: DeviceKind = {
  name: 'disks',
  families: 'disk_',
  limit: 256,
  createRanking: () => (labels) => {
    const name = readLabel(labels, 'device') ?? '';
    if (firstDisks.test(name)) return CONFIGURED;
    return isCountedDisk(name) ? COUNTED : INNER;
  },
};

const filesystems: DeviceKind = {
  name: 'file systems',
  families: 'filesystem_',
  // A Kubernetes node has several mounts for each pod.
  limit: 1024,
  createRanking(instance) {
    const paths = new Set([
      '/',
      'C:',
      ...Object.values(instance?.expanded_devices ?? {}).flatMap(({ path }) => path ?? []),
    ]);
    return (labels) => {
      if (isIgnoredFilesystem(readLabel(labels, 'fstype'), readLabel(labels, 'device'))) return INNER;
      return paths.has(readLabel(labels, 'mountpoint') ?? '') ? CONFIGURED : COUNTED;
    };
  },
};

const CPU_MODES = 8;

/** All or none are kept, because queries add them up. */
const cpus: DeviceKind = {
  name: 'CPUs',
  families: 'cpu_seconds_',
  limit: 1024 * CPU_MODES,
  createRanking: () => () => COUNTED,
};

export const deviceKinds: readonly DeviceKind[] = [interfaces, disks, filesystems, cpus];
