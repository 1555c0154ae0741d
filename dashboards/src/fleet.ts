import { badAbove0, steps, warningAbove0 } from './kit/colors.ts';
import { defineDashboard, ofKnownClusters } from './kit/dashboard.ts';
import { bars, stat, timeline } from './kit/panels.ts';
import { job } from './kit/shared.ts';
import { type Column, table } from './kit/table.ts';
import { verdictOf, verdictTexts } from './kit/verdict.ts';

const parts = ['members', 'hardware', 'storage', 'network', 'routing', 'instances', 'services', 'watching'] as const;

const clusterColumn: Column = {
  field: 'cluster',
  title: 'Cluster',
  link: {
    title: 'This cluster',
    url: '/d/rackwatch-cluster?var-cluster=${__value.raw}&${datasource:queryparam}&${job:queryparam}&${__url_time_range}',
  },
};

const knownClusters = `max by (cluster) (${ofKnownClusters(`rackwatch_verdict{${job}, part="cluster"}`, `up{${job}}`)})`;
/** Clusters without a current state are unknown. */
const clusterVerdicts = `${verdictOf(`${job}, part="cluster"`, 'cluster')} or on(cluster) 0 * ${knownClusters} + 2`;

const countAlerts = (severity: string): string =>
  `count by (cluster) (ALERTS{cluster=~"$cluster", alertstate="firing", severity="${severity}"})`;

export const fleet = defineDashboard({
  uid: 'rackwatch-fleet',
  title: 'Fleet',
  next: 'cluster',
  description: 'State of each cluster and its parts, firing alerts and unreachable targets.',
  allClusters: true,
  variables: [{ name: 'job', label: 'Job', values: 'label_values(rackwatch_verdict, job)', multi: true }],
  rows: [
    {
      title: 'Clusters',
      panels: [
        stat({
          title: 'Clusters',
          description:
            'Clusters that Prometheus scrapes. A removed cluster is counted for an hour after its last sample.',
          queries: { clusters: `count(${knownClusters})` },
          width: 8,
        }),
        stat({
          title: 'Broken',
          description: 'Clusters with a broken part.',
          queries: {
            clusters: `sum(max by (cluster) (rackwatch_verdict{${job}, part="cluster", state="broken"}))`,
          },
          width: 8,
          thresholds: badAbove0,
        }),
        stat({
          title: 'Unknown',
          description: 'Clusters that send no data, or that have a part in an unknown state and no broken part.',
          queries: {
            clusters: `sum(max by (cluster) (rackwatch_verdict{${job}, part="cluster", state="unknown"}) or on(cluster) 0 * ${knownClusters} + 1)`,
          },
          width: 8,
          thresholds: warningAbove0,
        }),
        table({
          title: 'States',
          description: 'State of each cluster and its parts. Names link to the dashboard of the cluster.',
          queries: [clusterVerdicts, ...parts.map((part) => verdictOf(`${job}, part="${part}"`, 'cluster'))],
          columns: [
            clusterColumn,
            { field: 'Value #A', title: 'All', mappings: verdictTexts },
            ...parts.map((part, index) => ({
              field: `Value #${String.fromCharCode(66 + index)}`,
              title: part,
              mappings: verdictTexts,
            })),
          ],
          sortBy: { title: 'All', descending: true },
          width: 24,
          height: 10,
        }),
        timeline({
          title: 'State over time',
          description: 'State of each cluster. Gaps are times without data.',
          queries: { '{{cluster}}': verdictOf(`${job}, part="cluster"`, 'cluster') },
          mappings: verdictTexts,
          width: 24,
        }),
      ],
    },
    {
      title: 'Details',
      panels: [
        table({
          title: 'Alerts',
          description: 'Firing alerts in each cluster by severity.',
          queries: [countAlerts('critical'), countAlerts('warning'), countAlerts('info')],
          columns: [
            clusterColumn,
            { field: 'Value #A', title: 'Critical', thresholds: steps([1, 'bad']) },
            { field: 'Value #B', title: 'Warning', thresholds: steps([1, 'warning']) },
            { field: 'Value #C', title: 'Info' },
          ],
          sortBy: { title: 'Critical', descending: true },
          width: 8,
        }),
        bars({
          title: 'Members in maintenance',
          description: 'Servers that are evacuated for maintenance.',
          queries: {
            '{{cluster}}': `sum by (cluster) (max by (cluster, member) (rackwatch_member_maintenance{${job}}))`,
          },
          width: 8,
        }),
        bars({
          title: 'Unreachable targets',
          description: 'Targets that do not answer.',
          queries: {
            '{{cluster}}': `sum by (cluster) (min by (cluster, source, target) (rackwatch_target_up{${job}}) == bool 0)`,
          },
          thresholds: warningAbove0,
          width: 8,
        }),
      ],
    },
  ],
});
