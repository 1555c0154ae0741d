import { readFamily } from '../../engine/text/read-family.ts';
import type { FilesystemFacts, NodeFacts } from './facts.ts';
import { readHwmon } from './hwmon.ts';

/** Omits the facts whose collector is disabled or has failed. */
export function decodeHost(page: Buffer): Partial<NodeFacts> {
  const carriers = readBy(page, 'node_network_carrier', 'device');
  const facts: { readonly [K in keyof NodeFacts]: NodeFacts[K] | undefined } = {
    hostCpu: readCpu(page),
    hostMemory: readMemory(page),
    hostLoad: readValue(page, 'node_load1'),
    hostBootTime: readValue(page, 'node_boot_time_seconds'),
    hostClock: readClock(page),
    hostConnections: readConnections(page),
    hostFilesystems: ifCollected(page, 'filesystem', readFilesystems(page)),
    zpools: ifCollected(page, 'zfs', readZpools(page)),
    arrays: ifCollected(page, 'mdadm', readArrays(page)),
    hostSensors: readHwmon(page),
    carriers: carriers.size > 0 ? new Map([...carriers].map(([device, value]) => [device, value === 1])) : undefined,
    packagesNeedReboot: readValue(page, 'node_reboot_required') === 1,
    ...readMissedErrors(page),
  };
  return Object.fromEntries(Object.entries(facts).filter(([, value]) => value !== undefined));
}

/** The mount points that node_exporter lists without values, because it may not read them or they hang. */
export const listUnreadMounts = (page: Buffer): readonly string[] =>
  readFamily(page, 'node_filesystem_device_error')
    .filter(({ value }) => value === 1)
    .map(({ labels }) => labels.get('mountpoint') ?? '');

const readValue = (page: Buffer, family: string): number | undefined => readFamily(page, family)[0]?.value;

const readBy = (page: Buffer, family: string, label: string): ReadonlyMap<string, number> =>
  new Map(readFamily(page, family).map(({ labels, value }) => [labels.get(label) ?? '', value]));

/** Only a collector that has succeeded shows that a list is empty. */
const ifCollected = <T>(page: Buffer, collector: string, list: readonly T[]): readonly T[] | undefined =>
  list.length > 0 || readBy(page, 'node_scrape_collector_success', 'collector').get(collector) === 1 ? list : undefined;

/** As on the dashboards. */
const idleModes: ReadonlySet<string | undefined> = new Set(['idle', 'iowait']);

function readCpu(page: Buffer): NodeFacts['hostCpu'] | undefined {
  const cpus = new Set<string | undefined>();
  let busySeconds = 0;
  let totalSeconds = 0;
  for (const { labels, value } of readFamily(page, 'node_cpu_seconds_total')) {
    cpus.add(labels.get('cpu'));
    totalSeconds += value;
    if (!idleModes.has(labels.get('mode'))) busySeconds += value;
  }
  return cpus.size > 0 ? { cpus: cpus.size, busySeconds, totalSeconds } : undefined;
}

function readMemory(page: Buffer): NodeFacts['hostMemory'] | undefined {
  const totalBytes = readValue(page, 'node_memory_MemTotal_bytes');
  const availableBytes = readValue(page, 'node_memory_MemAvailable_bytes');
  if (!totalBytes || availableBytes === undefined) return undefined;
  return {
    totalBytes,
    usedBytes: totalBytes - availableBytes,
    zfsCacheBytes: readValue(page, 'node_zfs_arc_size'),
    zfsMinCacheBytes: readValue(page, 'node_zfs_arc_c_min'),
  };
}

function readClock(page: Buffer): NodeFacts['hostClock'] | undefined {
  const status = readValue(page, 'node_timex_sync_status');
  const maxErrorSeconds = readValue(page, 'node_timex_maxerror_seconds');
  if (status === undefined || maxErrorSeconds === undefined) return undefined;
  return { isSynchronised: status === 1, maxErrorSeconds };
}

function readConnections(page: Buffer): NodeFacts['hostConnections'] | undefined {
  const entries = readValue(page, 'node_nf_conntrack_entries');
  const limit = readValue(page, 'node_nf_conntrack_entries_limit');
  if (entries === undefined || !limit) return undefined;
  return { usedRatio: entries / limit, failedInserts: readValue(page, 'node_nf_conntrack_stat_insert_failed') };
}

const ignoredTypes = /^(tmpfs|ramfs|rootfs|squashfs|erofs|fuse\.snapfuse)$/;
/** Volumes of LXD, Incus and Docker, and snapshots of ZFS. */
const ignoredMounts = /^\/run\/|\/(storage-pools|(lxd|incus)\/devices|var\/lib\/docker|\.zfs)\//;

function readFilesystems(page: Buffer): readonly FilesystemFacts[] {
  const available = readBy(page, 'node_filesystem_avail_bytes', 'mountpoint');
  const free = readBy(page, 'node_filesystem_free_bytes', 'mountpoint');
  const inodes = readBy(page, 'node_filesystem_files', 'mountpoint');
  const freeInodes = readBy(page, 'node_filesystem_files_free', 'mountpoint');
  // A mount point can be listed several times, if a mount hides another.
  const readOnly = new Map<string | undefined, boolean>();
  for (const { labels, value } of readFamily(page, 'node_filesystem_readonly'))
    readOnly.set(labels.get('mountpoint'), value === 1 && readOnly.get(labels.get('mountpoint')) !== false);
  const filesystems = new Map<string, FilesystemFacts>();
  for (const { labels, value: sizeBytes } of readFamily(page, 'node_filesystem_size_bytes')) {
    const { device = '', fstype = '', mountpoint = '' } = Object.fromEntries(labels);
    const availableBytes = available.get(mountpoint);
    const freeBytes = free.get(mountpoint);
    if (availableBytes === undefined || sizeBytes === 0) continue;
    if (!mountpoint.startsWith('/') || ignoredTypes.test(fstype) || ignoredMounts.test(mountpoint)) continue;
    filesystems.set(mountpoint, {
      mountpoint,
      device,
      fstype,
      sizeBytes,
      availableBytes,
      reservedBytes: freeBytes === undefined ? undefined : Math.max(0, freeBytes - availableBytes),
      inodes: freeInodes.has(mountpoint) ? (inodes.get(mountpoint) ?? 0) : 0,
      freeInodes: freeInodes.get(mountpoint) ?? 0,
      isReadOnly: readOnly.get(mountpoint) === true,
    });
  }
  return [...filesystems.values()];
}

function readZpools(page: Buffer): NodeFacts['zpools'] {
  const states = new Map<string, string>();
  for (const { labels, value } of readFamily(page, 'node_zfs_zpool_state')) {
    const { state = '', zpool = '' } = Object.fromEntries(labels);
    // node_exporter 1.5 has no series for this state, and reports 0 for all others.
    states.set(zpool, value === 1 ? state : (states.get(zpool) ?? 'suspended'));
  }
  return [...states].map(([name, state]) => ({ name, state }));
}

function readArrays(page: Buffer): NodeFacts['arrays'] {
  const required = readBy(page, 'node_md_disks_required', 'device');
  return readFamily(page, 'node_md_disks')
    .filter(({ labels }) => labels.get('state') === 'active')
    .map(({ labels, value: active }) => {
      const device = labels.get('device') ?? '';
      return { device, active, required: required.get(device) ?? active };
    });
}

/**
 * Linux 6.12, and older releases with that patch, keep the option `rw` after an error. Linux 6.15 adds `emergency_ro`,
 * which node_exporter reads from 1.12 (prometheus/node_exporter#3717).
 */
function readMissedErrors(page: Buffer) {
  const isOlder = (family: string, label: string, minimum: string) =>
    [...readBy(page, family, label).keys()].some(
      (release) => release !== '' && release.localeCompare(minimum, 'en', { numeric: true }) < 0,
    );
  const isOldExporter = isOlder('node_exporter_build_info', 'version', '1.12');
  return {
    missesExt4Errors: isOldExporter || isOlder('node_uname_info', 'release', '6.15'),
    missesBtrfsErrors: isOldExporter && !isOlder('node_exporter_build_info', 'version', '1.9'),
  };
}
