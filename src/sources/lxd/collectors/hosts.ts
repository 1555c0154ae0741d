import type { Clock } from '../../../engine/clock.ts';
import { codeOf } from '../../../engine/errors.ts';
import { emitKnown, gauge } from '../../../engine/metric.ts';
import { maxAge } from '../../../protocols/lxd/ages.ts';
import type { MemberState, Resources } from '../../../protocols/lxd/api.ts';
import { isConnectionError, type LxdMember } from '../../../protocols/lxd/member.ts';
import { withTimeout } from '../../../protocols/with-timeout.ts';
import { type HostFacts, knownFacts } from '../facts.ts';
import { itemTimeoutMs, type MemberCollector } from './collector.ts';
import { readDrives } from './drives.ts';

const loadAverage = gauge('lxd_cluster_member_load_average', {
  help: 'Load average of the host over 1, 5 and 15 minutes.',
  labels: ['member', 'window'],
});
const uptime = gauge('lxd_cluster_member_uptime_seconds', {
  help: 'Time since the start of the host.',
  labels: ['member'],
});

const windows = ['1m', '5m', '15m'] as const;

export const hosts: MemberCollector = {
  name: 'hosts',
  help: 'CPU count, memory, load and drives of the host of each member.',
  scope: 'member',
  metrics: [loadAverage, uptime],
  async collect(input) {
    const { client, clock, config, emit, reportItemError, signal } = input;
    await client.checkReachable(signal);
    const deadline = withTimeout(signal, itemTimeoutMs(config));
    const stateRead = readState(client, clock, deadline);
    // The used memory comes from `/1.0/resources`, because the member state counts the page cache as used (sysinfo(2)
    // does not report the cache).
    const [stateResult, resourcesResult] = await Promise.allSettled([
      stateRead,
      readResources(client, stateRead, deadline),
    ]);
    const state = stateResult.status === 'fulfilled' ? stateResult.value : undefined;
    const resources = resourcesResult.status === 'fulfilled' ? resourcesResult.value : undefined;
    if (!state && resourcesResult.status === 'rejected') throw resourcesResult.reason;
    if (stateResult.status === 'rejected') {
      if (isConnectionError(stateResult.reason)) throw stateResult.reason;
      reportItemError('state of the member', stateResult.reason, []);
    }
    if (resourcesResult.status === 'rejected') reportItemError('resources of the member', resourcesResult.reason);
    const member = client.name;
    const usage = client.cluster.frozenRelease === undefined ? resources : undefined;
    const loads = state?.load_averages ?? loadsOf(usage);
    for (const [index, window] of windows.entries()) emitKnown(emit, loadAverage, { member, window }, loads[index]);
    emitKnown(emit, uptime, { member }, state?.uptime);
    const host = readHost(member, state, resources);
    const memoryUsedBytes = usage?.memory.used;
    client.memoryTotalBytes = host.memoryTotalBytes ?? client.memoryTotalBytes;
    return {
      ...(isComplete(host)
        ? { host: { ...host, ...knownFacts({ memoryUsedBytes }), ...loadPerCpu(loads[0], host.cpus) } }
        : {}),
      ...readDrives(input, resources),
      ...knownFacts({ boardUuid: boardUuidOf(resources) }),
      ...(state?.uptime === undefined ? {} : { boot: { member, at: clock.now() / 1000 - state.uptime } }),
    };
  },
};

const readHost = (member: string, state: SystemState | undefined, resources: Resources | undefined) => ({
  member,
  cpus: state?.logical_cpus ?? resources?.cpu.total,
  // The total in `/1.0/resources` includes memory that the kernel reserves at boot.
  memoryTotalBytes: state?.total_ram ?? resources?.memory.total,
});

const boardUuidOf = (resources: Resources | undefined) =>
  String(resources?.system?.uuid ?? '').toLowerCase() || undefined;

const isComplete = (host: ReturnType<typeof readHost>): host is HostFacts =>
  Object.values(host).every((value) => value !== undefined);

const loadPerCpu = (load: number | undefined, cpus: number): Pick<HostFacts, 'loadPerCpu'> =>
  load === undefined || cpus === 0 ? {} : { loadPerCpu: Math.round((10 * load) / cpus) / 10 };

type SystemState = MemberState['sysinfo'];

/** Reads them once a minute if they are the only source of the load, as on a standalone Incus. */
async function readResources(client: LxdMember, stateRead: Promise<SystemState | undefined>, signal: AbortSignal) {
  const resources = await client.resources(signal);
  if (!resources?.load || client.cluster.frozenRelease !== undefined) return resources;
  const state = await stateRead.catch(() => undefined);
  return state?.load_averages ? resources : client.resources(signal, maxAge.list);
}

/** Returns undefined if the server is standalone or, like LXD 5.0, lacks the API extension cluster_member_state. */
async function readState(client: LxdMember, clock: Clock, signal: AbortSignal): Promise<SystemState | undefined> {
  const path = `/1.0/cluster/members/${encodeURIComponent(client.name)}/state`;
  const request = async () => ({ at: clock.monotonic(), state: await client.get<MemberState>(path, signal) });
  const isUnsupported = (error: unknown) =>
    ['unsupported', 'not_found'].includes(codeOf(error)) ||
    // Standalone servers return this error. The collector then only uses `/1.0/resources`.
    (codeOf(error) === 'unavailable' && !client.cluster.isClustered);
  try {
    const errorTtlMs = (error: unknown) => (isUnsupported(error) ? maxAge.list : 0);
    const { at: readAt, state } = await client.memo.read(path, maxAge.list, request, errorTtlMs);
    const { uptime, ...rest } = state.sysinfo;
    return uptime === undefined ? rest : { ...rest, uptime: uptime + Math.floor((clock.monotonic() - readAt) / 1000) };
  } catch (error) {
    if (isUnsupported(error)) return undefined;
    throw error;
  }
}

/** LXD calls the third value "10 minutes", but it is the 15-minute average of /proc/loadavg. */
const loadsOf = ({ load }: Partial<Resources> = {}): readonly number[] =>
  load ? [load.Average1Min, load.Average5Min, load.Average10Min] : [];
