import { queryOf } from '../../dashboards/built.ts';
import { toTestFile } from './cases.ts';

/** Virtual machines with an agent, without one, and with one that was silent for a minute. Each has its own member. */
export function machines(): string {
  const series: Record<string, string> = {};
  for (const [name, processes, kills, cpuTime, memory] of [
    ['agent', '5x10', '3x10', '0+15x10', '128x10'],
    ['none', '0x10', '0x10', '_x11', '_x11'],
    ['back', '5x7 0 5 5', '3x7 0 3 3', '0x7 stale 0 0', '128x7 stale 128 128'],
  ] as const) {
    const labels = `job="rackwatch",member="${name}",project="p",name="${name}",type="virtual-machine"`;
    const ownLabels = `job="rackwatch",member="${name}",project="p",name="${name}"`;
    series[`rackwatch_instance_cpu_seconds_total{${ownLabels}}`] = cpuTime;
    series[`rackwatch_instance_memory_used_bytes{${ownLabels}}`] = memory;
    series[`incus_procs_total{${labels}}`] = processes;
    series[`incus_memory_OOM_kills_total{${labels}}`] = kills;
    series[`incus_memory_Cached_bytes{${labels}}`] = '64x10';
    series[`rackwatch_instance_cpu_limit_cores{${ownLabels}}`] = '2x10';
    series[`rackwatch_member_reachable{job="rackwatch",member="${name}"}`] = '1x10';
  }
  const ofMachine = (title: string, name: string) => queryOf('instance', title, { project: 'p', name });
  return toTestFile({
    series,
    results: [
      [
        queryOf('instances', 'CPU against the limit'),
        { '{project="p",name="agent"}': 0.125, '{project="p",name="back"}': 0 },
      ],
      [
        queryOf('overview', 'Top instances by CPU'),
        { '{project="p",name="agent"}': 0.25, '{project="p",name="back"}': 0 },
      ],
      [queryOf('instances', 'Memory by project'), { '{project="p"}': 256 }],
      [ofMachine('OOM kills and crashes', 'back'), { '{}': 0 }],
      [queryOf('instance', 'Memory usage', { project: 'p', name: 'none' }, 'B'), {}],
      ...['CPU', 'CPU cores', 'Memory', 'Memory usage', 'Processes'].map(
        (title) => [ofMachine(title, 'none'), {}] as const,
      ),
    ],
  });
}

/** Without a limit, LXD reports the CPUs and the memory of the whole host. */
export function configuredLimits(): string {
  const series: Record<string, string> = {};
  for (const name of ['capped', 'free']) {
    const labels = `member="a",project="p",name="${name}"`;
    series[`rackwatch_instance_cpu_seconds_total{${labels}}`] = '600+15x10';
    series[`rackwatch_instance_memory_used_bytes{${labels}}`] = '128x10';
    series[`lxd_cpu_effective_total{${labels}}`] = '64x10';
    series[`lxd_memory_MemTotal_bytes{${labels}}`] = '65536x10';
    if (name === 'free') continue;
    series[`rackwatch_instance_cpu_limit_cores{${labels}}`] = '0.25x10';
    series[`rackwatch_instance_memory_limit_bytes{${labels}}`] = '512x10';
  }
  const limitOf = (title: string, name: string, refId: string) =>
    queryOf('instance', title, { project: 'p', name }, refId);
  return toTestFile({
    series,
    results: [
      [limitOf('CPU', 'capped', 'B'), { '{}': 0.25 }],
      [limitOf('CPU', 'free', 'B'), {}],
      [limitOf('Memory usage', 'capped', 'C'), { '{}': 512 }],
      [limitOf('Memory usage', 'free', 'C'), {}],
      [queryOf('instances', 'CPU against the limit'), { '{project="p",name="capped"}': 1 }],
      [queryOf('instances', 'Memory against the limit'), { '{project="p",name="capped"}': 0.25 }],
    ],
  });
}
