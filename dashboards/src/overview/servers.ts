import type { PanelDefinition } from '../kit/definition.ts';
import { graph } from '../kit/panels.ts';
import { highestSeries, lastInRange, ofCluster, overRange, preferring } from '../kit/query.ts';
import { computed, recordedOrComputed } from '../kit/recordings.ts';
import { job, ofMembers } from '../kit/shared.ts';

/** Selects members in series of rackwatch (`scraped`), and in recordings (`matchers`, without the cluster and job). */
export interface Members {
  readonly scraped: string;
  readonly matchers: string;
}

export const allMembers: Members = { scraped: job, matchers: '' };
export const selectedMembers: Members = { scraped: ofMembers, matchers: 'member=~"$member"' };

/** One series for each host whose CPU time Prometheus has. @param matchers select members */
export const hostsWithCpu = (matchers: string): string =>
  `node_cpu_seconds_total{${ofCluster}, ${matchers || 'member!=""'}, cpu="0", mode="idle"}`;

const listOf = ({ scraped }: Members): string => `group by (member) (rackwatch_member_reachable{${scraped}})`;

/**
 * Returns a series for each member and no others, so that a server has the same colour in every panel: Grafana assigns
 * colours by position. A member without a value has NaN, which is not drawn. If none has a value, the result is empty.
 * @param hasAny a cheaper query that has a result whenever `expr` has one
 */
export const perMember = (expr: string, members = allMembers, hasAny = expr): string =>
  `(${expr} and on(member) ${listOf(members)} or ${listOf(members)} * NaN and on() ${hasAny})`;

/** Marks values that only include the instances of a server. Legends show the label `scope`. */
export const asInstancesOnly = (expr: string): string => `label_replace(${expr}, "scope", "(instances)", "", "")`;

const memberMetric = (family: string, matchers: string): string =>
  `max by (member) ({__name__=~"(lxd|incus)_cluster_member_${family}", ${matchers}})`;

/**
 * The value of each host or, for a host that has none in the time range, the marked sum of its instances.
 * @param hosts has a series for each host with a value
 */
function hostOrInstances(host: string, instances: string, members: Members, hosts = host): string {
  const byMember = (selector: string): string => `max by (member) (${selector})`;
  const hasAny = `(${hosts} or ${memberMetric('cpus', members.scraped)})`;
  const used = perMember(preferring(byMember(host), hosts, byMember(instances), 'member'), members, hasAny);
  const scopes = `${asInstancesOnly(`${listOf(members)} unless on(member) ${lastInRange(hosts)}`)} or on(member) ${listOf(members)}`;
  return `${used} * on(member) group_left(scope) (${scopes})`;
}

export const cpu = (title: string, members: Members): PanelDefinition =>
  graph({
    title,
    description:
      'CPU usage of each host, from node_exporter or IncusOS. “(instances)” marks a host without them: its line is the sum of its instances, and lacks daemons, and virtual machines without an agent.',
    queries: {
      '{{member}} {{scope}}': hostOrInstances(
        computed('member:node_cpu_used:ratio5m', members.matchers),
        recordedOrComputed('member:instances_cpu_used:ratio5m', members.matchers),
        members,
        hostsWithCpu(members.matchers),
      ),
    },
    unit: 'percentunit',
  });

/** The total to which `member:memory_used:bytes` refers. That of a standalone server includes what the kernel reserves. */
export const totalMemory = (labels: string, matchers: string): string =>
  `(max by (${labels}) (rackwatch_member_memory_total_bytes{${matchers}}) or max by (${labels}) ({__name__=~"(lxd|incus)_cluster_member_memory_total_bytes", ${matchers}}))`;

export function memory(title: string, members: Members): PanelDefinition {
  const used = hostOrInstances(
    computed('member:memory_used:bytes', members.matchers),
    recordedOrComputed('member:instances_memory_used:bytes', members.matchers),
    members,
  );
  const total = perMember(totalMemory('member', members.scraped), members);
  return graph({
    title,
    description:
      'Used memory of each host without caches, as a share of its total. The cache of ZFS counts unless node_exporter reports it. “(instances)” marks a host that does not report it: its line is the sum of its instances, except virtual machines without an agent.',
    queries: { '{{member}} {{scope}}': `${used} / on(member) group_left() ${total}` },
    unit: 'percentunit',
    max: 1,
  });
}

export const load = graph({
  title: 'Load',
  description: 'Load average of each host over five minutes. Processes wait if it exceeds the number of CPUs.',
  queries: { '{{member}}': perMember(memberMetric('load_average', `${job}, window="5m"`)) },
  needs: 'LXD or Incus to report the load',
});

/** @param matchers select instances by project and member, without the cluster and job */
export function busiestInstances(matchers = ''): PanelDefinition {
  const cores = recordedOrComputed('member_project_name:cpu_seconds:rate5m', matchers);
  return graph({
    title: 'Top instances by CPU',
    description: 'CPU usage in cores of the five instances that used the most CPU time in the time range.',
    next: 'instances',
    queries: {
      '{{project}}/{{name}}': highestSeries(
        5,
        `sum by (project, name) (${cores})`,
        'project, name',
        overRange('sum', cores),
      ),
    },
    lines: true,
  });
}
