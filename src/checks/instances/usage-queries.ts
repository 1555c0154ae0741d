import { IDLE_CPU_MODES, PROCESS_MEMORY_FIELDS } from '../../sources/lxd/facts.ts';

// The values of `insights/usage.ts` in PromQL, for the dashboards. Without an agent, the series of a virtual
// machine describe QEMU, and it has 0 processes.

const MACHINE = 'type="virtual-machine"';

const select = (metric: string, ...matchers: readonly string[]): string =>
  `${metric}{${matchers.filter(Boolean).join(', ')}}`;
const ofBoth = (family: string, ...matchers: readonly string[]): string =>
  select('', `__name__=~"(lxd|incus)_${family}"`, ...matchers);

/** Functions of ranges remove the name, so after a migration one selector for both would return duplicate series. */
const forEachServer = (query: (server: string) => string): string => `(${['lxd', 'incus'].map(query).join(' or ')})`;

/** A series for each virtual machine whose agent does not answer. @param at a modifier such as ` @ end()` */
export const withoutAgent = (matchers = '', at = ''): string => `${ofBoth('procs_total', matchers, MACHINE)}${at} == 0`;

/** Used memory in bytes, without caches. Without a memory cgroup, more is available than exists. */
export function usedMemory(matchers = '', at = ''): string {
  const bytes = (field: string, type = '') => `${ofBoth(`memory_${field}_bytes`, matchers, type)}${at}`;
  const ofProcesses = PROCESS_MEMORY_FIELDS.map((field) => bytes(field, 'type="container"')).join(' + ');
  return `${ofProcesses} > 0 or ${bytes('MemTotal')} - ${bytes('MemAvailable')} >= 0 unless ${withoutAgent(matchers, at)}`;
}

/** Busy cores by CPU and mode. The agent must have answered in the whole window, because the counters of QEMU differ. */
export const busyCores = (window: string, matchers = ''): string =>
  forEachServer((server) => {
    const rate = `rate(${select(`${server}_cpu_seconds_total`, matchers, `mode!~"${IDLE_CPU_MODES}"`)}[${window}])`;
    return `${rate} unless ignoring (cpu, mode) min_over_time(${select(`${server}_procs_total`, matchers, MACHINE)}[${window}]) == 0`;
  });

/** Kills for lack of memory. The counter is 0 while an agent is silent, which must not count as a reset. */
export const recentKills = (window: string, matchers = ''): string =>
  forEachServer((server) => {
    const kills = (type: string) => select(`${server}_memory_OOM_kills_total`, matchers, type);
    const ofAgents = `${kills(MACHINE)} unless ${select(`${server}_procs_total`, matchers, MACHINE)} == 0`;
    return `increase(${kills('type!="virtual-machine"')}[${window}]) or increase((${ofAgents})[${window}:30s])`;
  });
