import { badAbove0, steps, warningAbove0 } from './kit/colors.ts';
import { defineDashboard, ofKnownClusters } from './kit/dashboard.ts';
import { needsRules } from './kit/definition.ts';
import { line, row, top } from './kit/layout.ts';
import { linkTo } from './kit/links.ts';
import { bars, graph, stat, timeline } from './kit/panels.ts';
import { firingAlerts, refIdOf, withClusterName } from './kit/query.ts';
import { ALERTS_NOTE, hasRules } from './kit/recordings.ts';
import { job } from './kit/shared.ts';
import { type Column, table } from './kit/table.ts';
import { parts, verdictOf, verdictTexts } from './kit/verdict.ts';
import { hostMemory, totalMemory } from './overview/servers.ts';
import { usedSteps } from './storage/selectors.ts';

const clusterColumn: Column = {
  field: 'cluster',
  title: 'Cluster',
  width: 140,
  link: linkTo('overview', { cluster: '${__value.raw}' }),
};

const verdicts = (part: string): string => withClusterName(verdictOf(`${job}, part="${part}"`, 'cluster'));

const knownClusters = `max by (cluster) (${ofKnownClusters(`rackwatch_verdict{${job}, part="cluster"}`, `up{${job}}`)})`;
/** Clusters without a current state are unknown. */
const clusterVerdicts = `${verdicts('cluster')} or on(cluster) 0 * ${withClusterName(knownClusters)} + 2`;

const countAlerts = (severity: string): string =>
  withClusterName(
    `count by (cluster) (${firingAlerts(`severity="${severity}"`)}) or 0 * max by (cluster) (${hasRules})`,
  );

const sumOfMembers = (series: string): string => `sum by (cluster) (max by (cluster, member) (${series}))`;
const measuredMemory = `${totalMemory(job)} and ${hostMemory(job)}`;

const memory = graph({
  title: 'RAM',
  description: 'Used memory of the members that answer, as a share of their total.',
  queries: {
    '{{cluster}}': withClusterName(`${sumOfMembers(hostMemory(job))} / ${sumOfMembers(measuredMemory)}`),
  },
  unit: 'percentunit',
  max: 1,
});

const cephCapacity = graph({
  title: 'Ceph capacity',
  description: 'Used share of the raw capacity of each cluster.',
  queries: { '{{cluster}}': withClusterName(`max by (cluster) (rackwatch_ceph_cluster_used_ratio{${job}})`) },
  unit: 'percentunit',
  max: 1,
  thresholds: usedSteps,
  needs: 'the source ceph',
});

const clusters = stat({
  title: 'Clusters',
  description: 'Clusters that Prometheus scrapes. A removed cluster is counted for an hour after its last sample.',
  queries: { clusters: `count(${knownClusters})` },
});

const broken = stat({
  title: 'Broken',
  description: 'Clusters with a broken part.',
  queries: {
    clusters: `sum(max by (cluster) (rackwatch_verdict{${job}, part="cluster", state="broken"}))`,
  },
  thresholds: badAbove0,
});

const unknown = stat({
  title: 'Unknown',
  description: 'Clusters that send no data, or that have a part in an unknown state and no broken part.',
  queries: {
    clusters: `sum(max by (cluster) (rackwatch_verdict{${job}, part="cluster", state="unknown"}) or on(cluster) 0 * ${knownClusters} + 1)`,
  },
  thresholds: warningAbove0,
});

const states = table({
  title: 'States',
  description: 'State of each cluster and its parts. Names link to the overview of the cluster.',
  queries: [clusterVerdicts, ...parts.map(({ part }) => verdicts(part))],
  columns: [
    clusterColumn,
    { field: 'Value #A', title: 'All', mappings: verdictTexts },
    ...parts.map(({ title }, index) => ({
      field: `Value #${refIdOf(index + 1)}`,
      title,
      mappings: verdictTexts,
    })),
  ],
  sortBy: { title: 'All', descending: true },
});

const stateOverTime = timeline({
  title: 'State over time',
  description: 'State of each cluster. Gaps are times without data.',
  queries: { '{{cluster}}': verdicts('cluster') },
  mappings: verdictTexts,
});

const alerts = table({
  title: 'Alerts',
  description: `Firing alerts in each cluster by severity. ${ALERTS_NOTE}`,
  needs: needsRules,
  queries: [countAlerts('critical'), countAlerts('warning'), countAlerts('info')],
  columns: [
    clusterColumn,
    { field: 'Value #A', title: 'Critical', thresholds: steps([1, 'bad']) },
    { field: 'Value #B', title: 'Warning', thresholds: steps([1, 'warning']) },
    { field: 'Value #C', title: 'Info' },
  ],
  sortBy: { title: 'Critical', descending: true },
});

const membersInMaintenance = bars({
  title: 'Members in maintenance',
  description: 'Servers that are evacuated for maintenance.',
  queries: {
    '{{cluster}}': withClusterName(
      `sum by (cluster) (max by (cluster, member) (rackwatch_member_maintenance{${job}}))`,
    ),
  },
});

const unreachableTargets = bars({
  title: 'Unreachable targets',
  description: 'Targets that do not answer.',
  queries: {
    '{{cluster}}': withClusterName(
      `sum by (cluster) (min by (cluster, source, target) (rackwatch_target_up{${job}}) == bool 0)`,
    ),
  },
  thresholds: warningAbove0,
});

export const fleet = defineDashboard({
  name: 'fleet',
  description: 'State of each cluster and its parts, firing alerts and unreachable targets.',
  allClusters: true,
  variables: [],
  rows: [
    top(line(3, clusters, broken, unknown), line(7, states), line(7, stateOverTime, memory, cephCapacity)),
    row('Alerts and maintenance', line(7, alerts, membersInMaintenance, unreachableTargets)),
  ],
});
