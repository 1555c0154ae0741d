import { hostMetricLines, relaysHostMetrics } from '../host-metrics.ts';
import { type InstanceLoad, loadOf } from '../load.ts';
import { type DemoInstance, instances, isStandalone } from '../rack.ts';
import { fractionOf } from '../wave.ts';
import { listOperations, listWarnings } from './activity.ts';
import { formatLabels, formatValue } from './exposition.ts';
import { families } from './families.ts';
import { lacksAgent } from './instance-state.ts';
import type { ApiRequest } from './request.ts';

/** Adds a sample. The labels are already formatted, because many metric families share them. */
type AddSample = (family: string, labels: string, value: number) => void;

/** A malicious NIC name. LXD does not escape it, so it injects a sample that would mute the alerts of a member. */
const FORGED_DEVICE = 'eth1"} 0\nrackwatch_member_maintenance{member="abydos';

/**
 * `GET /1.0/metrics`: metrics of one member's daemon and running instances. As in LXD, labels are sorted and not
 * escaped, there is no label for the member, an unknown project has no metrics, and the last line is `# EOF`.
 */
export function renderMetrics(request: Omit<ApiRequest, 'path'>): string {
  const { member, query, state } = request;
  const project = query.get('project');
  const samples = new Map<string, string[]>(families.map(([name]) => [name, []]));
  const addSample: AddSample = (family, labels, value) => {
    samples.get(family)?.push(`${family}${labels} ${formatValue(value)}`);
  };
  const localInstances = instances.filter(
    (instance) => state.placementOf(instance).location === member && (!project || instance.project === project),
  );
  for (const instance of localInstances.filter((one) => state.isRunning(one)))
    addInstance(lacksAgent(instance, state) ? asSeenByQemu(addSample) : addSample, instance, loadOf(instance, state));
  for (const instance of localInstances.filter(({ key }) => state.faults.labelInjections.has(key)))
    addSample('lxd_network_receive_errs_total', formatLabels({ device: FORGED_DEVICE, ...labelsOf(instance) }), 1);
  addInstanceCounts(addSample, localInstances);
  if (!project) addDaemon(addSample, request);
  const lines = families.flatMap(([name, type, help]) => {
    const familySamples = samples.get(name) as string[];
    return familySamples.length === 0 ? [] : [`# HELP ${name} ${help}`, `# TYPE ${name} ${type}`, ...familySamples];
  });
  const hostLines = relaysHostMetrics(state) ? hostMetricLines(member, state) : [];
  const text = [...lines, ...hostLines, '# EOF', ''].join('\n');
  return state.server === 'incus' ? text.replaceAll(/^(# (?:HELP|TYPE) )?lxd_/gm, '$1incus_') : text;
}

const labelsOf = ({ kind, name, project }: DemoInstance) => ({ name, project, type: kind });

/** Without an agent, the server reports the process of QEMU, all of whose memory the guest has touched. */
const asSeenByQemu =
  (addSample: AddSample): AddSample =>
  (family, labels, value) => {
    if (family.includes('_filesystem_') || labels.includes('device="lo"')) return;
    const isKnown = /_(disk|network|MemTotal)_/.test(family) || /mode="(system|user)"/.test(labels);
    addSample(family, labels.replace('device="sda"', 'device="lxd_root"'), isKnown ? value : 0);
  };

function addDiskIo(addSample: AddSample, labels: string, load: InstanceLoad): void {
  addSample('lxd_disk_read_bytes_total', labels, load.readBytes);
  addSample('lxd_disk_reads_completed_total', labels, Math.floor(load.readBytes / 16_384));
  addSample('lxd_disk_written_bytes_total', labels, load.writtenBytes);
  addSample('lxd_disk_writes_completed_total', labels, Math.floor(load.writtenBytes / 12_288));
}

function addInstance(addSample: AddSample, instance: DemoInstance, load: InstanceLoad): void {
  const { cpus, kind, name, project } = instance;
  const labels = formatLabels(labelsOf(instance));
  addSample('lxd_cpu_effective_total', labels, cpus);
  addCpu(addSample, instance, load.cpuSeconds);
  const isOnZfs = isStandalone && kind === 'container';
  const device = kind === 'container' ? `rbd${Math.floor(fractionOf(instance.uuid) * 40)}` : 'sda';
  // The kernel does not count the I/O of a container on ZFS.
  if (!isOnZfs) addDiskIo(addSample, formatLabels({ device, ...labelsOf(instance) }), load);
  // LXD omits the `type` label from the file systems of containers.
  const owner = kind === 'container' ? { name, project } : labelsOf(instance);
  const filesystem = isOnZfs
    ? { device: `local/containers/${name}`, fstype: 'zfs' }
    : { device: `/dev/${device}`, fstype: 'ext4' };
  const fsLabels = formatLabels({ ...filesystem, mountpoint: '/', ...owner });
  const freeBytes = load.diskSizeBytes - load.diskUsedBytes;
  addSample('lxd_filesystem_avail_bytes', fsLabels, freeBytes);
  addSample('lxd_filesystem_free_bytes', fsLabels, freeBytes);
  addSample('lxd_filesystem_size_bytes', fsLabels, load.diskSizeBytes);
  addMemory(addSample, labels, instance, load);
  addNetwork(addSample, instance, load);
  addSample('lxd_procs_total', labels, load.processes);
}

/** On cgroup v2 a container reports the sum of all CPUs as `cpu="0"`; a virtual machine reports each CPU. */
function addCpu(addSample: AddSample, instance: DemoInstance, cpuSeconds: number): void {
  const isContainer = instance.kind === 'container';
  const cpus = isContainer ? 1 : instance.cpus;
  const modeRatios = isContainer
    ? { system: 0.28, user: 0.72 }
    : { iowait: 0.04, irq: 0, nice: 0.01, softirq: 0.02, steal: 0.005, system: 0.265, user: 0.66, idle: 4 };
  for (let cpu = 0; cpu < cpus; cpu++)
    for (const [mode, ratio] of Object.entries(modeRatios)) {
      const seconds = Math.round(((cpuSeconds * ratio) / cpus) * 1e6) / 1e6;
      addSample('lxd_cpu_seconds_total', formatLabels({ cpu: String(cpu), mode, ...labelsOf(instance) }), seconds);
    }
}

function addMemory(
  addSample: AddSample,
  labels: string,
  { kind, memoryBytes }: DemoInstance,
  load: InstanceLoad,
): void {
  const { cachedBytes, memoryBytes: usedBytes, oomKills } = load;
  const anonBytes = usedBytes - cachedBytes;
  const values: Readonly<Record<string, number>> = {
    Active_anon: anonBytes * 0.6,
    Active: anonBytes * 0.6 + cachedBytes * 0.5,
    Active_file: cachedBytes * 0.5,
    Cached: cachedBytes,
    Dirty: cachedBytes * 0.004,
    ...(kind === 'virtual-machine' ? { HugepagesFree: 0, HugepagesTotal: 0, RSS: 0 } : {}),
    Inactive_anon: anonBytes * 0.4,
    Inactive: anonBytes * 0.4 + cachedBytes * 0.5,
    Inactive_file: cachedBytes * 0.5,
    Mapped: cachedBytes * 0.3,
    MemAvailable: memoryBytes - usedBytes + cachedBytes,
    MemFree: memoryBytes - usedBytes,
    MemTotal: memoryBytes,
    Shmem: anonBytes * 0.02,
    Swap: 0,
    Unevictable: 0,
    Writeback: 0,
  };
  for (const [name, bytes] of Object.entries(values)) addSample(`lxd_memory_${name}_bytes`, labels, Math.floor(bytes));
  addSample('lxd_memory_OOM_kills_total', labels, oomKills);
}

function addNetwork(addSample: AddSample, instance: DemoInstance, load: InstanceLoad): void {
  const counters: Readonly<Record<string, number>> = {
    receive_bytes: load.receivedBytes,
    receive_drop: 0,
    receive_errs: 0,
    receive_packets: load.receivedPackets,
    transmit_bytes: load.sentBytes,
    transmit_drop: 0,
    transmit_errs: 0,
    transmit_packets: load.sentPackets,
  };
  for (const device of ['lo', 'eth0']) {
    const labels = formatLabels({ device, ...labelsOf(instance) });
    for (const [name, value] of Object.entries(counters))
      addSample(`lxd_network_${name}_total`, labels, device === 'lo' ? 0 : value);
  }
}

function addInstanceCounts(addSample: AddSample, localInstances: readonly DemoInstance[]): void {
  for (const project of new Set(localInstances.map((instance) => instance.project)))
    for (const type of ['container', 'virtual-machine']) {
      const matching = localInstances.filter((instance) => instance.project === project && instance.kind === type);
      addSample('lxd_instances', formatLabels({ project, type }), matching.length);
    }
}

function addDaemon(addSample: AddSample, request: Omit<ApiRequest, 'path'>): void {
  const { member, state } = request;
  const uptime = (state.clock.now() - state.bootedAt(member)) / 1000;
  addApiRequests(addSample, uptime);
  addSample('lxd_go_goroutines', '', 180 + Math.floor(40 * fractionOf(String(Math.floor(uptime / 15)))));
  addSample('lxd_go_heap_inuse_bytes', '', 48 * 2 ** 20 + Math.floor(uptime % 300) * 65_536);
  addSample('lxd_go_sys_bytes', '', 142_213_384);
  const operations = listOperations({ state, query: new URLSearchParams({ 'all-projects': 'true' }) }).running ?? [];
  addSample('lxd_operations_total', '', operations.filter(({ location }) => location === member).length);
  addSample('lxd_uptime_seconds', '', uptime);
  const warnings = listWarnings(request).filter(({ location, status }) => location === member && status === 'new');
  addSample('lxd_warnings_total', '', warnings.length);
}

/** API requests per second by type of entity. */
const requestRates: Readonly<Record<string, number>> = { instance: 0.21, network: 0.9, project: 0.4, server: 0.55 };

function addApiRequests(addSample: AddSample, uptime: number): void {
  for (const [entity_type, perSecond] of Object.entries(requestRates)) {
    const results = { succeeded: uptime * perSecond, error_client: uptime * perSecond * 1e-4, error_server: 0 };
    for (const [result, count] of Object.entries(results))
      addSample('lxd_api_requests_completed_total', formatLabels({ entity_type, result }), Math.floor(count));
    addSample('lxd_api_requests_ongoing', formatLabels({ entity_type }), entity_type === 'server' ? 1 : 0);
  }
}
