import type { PanelDefinition } from '../kit/definition.ts';
import { graph } from '../kit/panels.ts';
import { ofCluster } from '../kit/query.ts';
import { quickRate } from '../kit/rate-window.ts';
import { job } from '../kit/shared.ts';
import { memoryUsed } from '../kit/usage.ts';

/* `members` is a matcher for the label `member`. */

const selectorOf = (members: string | undefined): string => (members ? `${job}, ${members}` : job);

/** The CPU usage of hosts whose node_exporter only Prometheus reads. */
export const cpuOfNodeJob = (members?: string): string =>
  `avg by (member) (sum without (mode) (rate(node_cpu_seconds_total{${ofCluster}, ${members ?? 'member!=""'}, mode!~"idle|iowait"}[5m]))) unless on(member) rackwatch_member_cpu_seconds_total{${job}, scope="host"}`;

export function cpu(title: string, members?: string): PanelDefinition {
  const cores = quickRate(`rackwatch_member_cpu_seconds_total{${selectorOf(members)}}`);
  return graph({
    title,
    description:
      'CPU usage of each host, from node_exporter or IncusOS. Without them, the sum of its instances, which lacks daemons, and virtual machines without an agent.',
    queries: {
      '{{member}} ({{scope}})': `max by (member, scope) ((${cores}) / ignoring(scope) group_left() rackwatch_member_cpus{${job}})`,
      '{{member}} (host)': cpuOfNodeJob(members),
    },
    unit: 'percentunit',
  });
}

/** The used memory of each host, or its upper bound. A host has at most one of them. */
export const hostMemory = (matchers: string): string =>
  `{__name__=~"rackwatch_member_memory_(used|used_upper_bound)_bytes", ${matchers}}`;

export const totalMemory = (matchers: string): string => `rackwatch_member_memory_total_bytes{${matchers}}`;

export const MEMORY_NOTE =
  'The cache of ZFS counts unless rackwatch reads node_exporter. “(instances)” marks a host that does not report its usage: the line is the sum of its instances, except virtual machines without an agent.';

export function memory(title: string, members?: string): PanelDefinition {
  const total = totalMemory(selectorOf(members));
  const ofInstances = `sum without (project, name) (${memoryUsed(job)})`;
  return graph({
    title,
    description: `Used memory of each host without caches, as a share of its total. ${MEMORY_NOTE}`,
    queries: {
      '{{member}}': `max by (member) (${hostMemory(job)} / ${total})`,
      '{{member}} (instances)': `max by (member) (${ofInstances} / ${total}) unless on(member) ${hostMemory(job)}`,
    },
    unit: 'percentunit',
    max: 1,
  });
}

export const needsLoad = 'LXD or Incus to report the load';

export const load = graph({
  title: 'Load',
  description: 'Load average of each host over five minutes. Processes wait if it exceeds the number of CPUs.',
  queries: {
    '{{member}}': `max by (member) ({__name__=~"(lxd|incus)_cluster_member_load_average", ${job}, window="5m"})`,
  },
  needs: needsLoad,
});
