import { badAbove0, steps, texts } from './colors.ts';
import type { PanelDefinition } from './definition.ts';
import { FAULTS_TITLE } from './findings.ts';
import { stat, timeline } from './panels.ts';
import { orZero } from './query.ts';
import { isAnswering, job } from './shared.ts';
import { parts, verdictOf, verdictTexts } from './verdict.ts';

// Panels that several dashboards use.

export const cephHealth = (title: string): PanelDefinition =>
  stat({
    title,
    next: 'storage',
    description: 'Health status that Ceph reports. Unknown while the data from Ceph are outdated.',
    queries: {
      health: `max(2 * rackwatch_ceph_health_state{${job}, state="error"} or rackwatch_ceph_health_state{${job}, state="warn"})`,
    },
    unit: 'short',
    mappings: texts(
      { value: 0, text: '✓ ok', color: 'good' },
      { value: 1, text: '△ warning', color: 'warning' },
      { value: 2, text: '✗ error', color: 'bad' },
    ),
  });

export const transitPeers = stat({
  title: 'Transit peers up',
  next: 'routing',
  description: 'Number of peers with the role transit and an established session, by address family.',
  queries: { '{{name}}': `max by (name) (rackwatch_redundancy_current{${job}, component="bgp_transit"})` },
  unit: 'short',
  showNames: true,
  thresholds: steps([0, 'bad'], [1, 'warning'], [2, 'good']),
});

const notRunning = orZero(
  `sum(max by (cluster, project, name) (rackwatch_instance_down{${job}} or {__name__=~"(lxd|incus)_instance_state", ${job}, state="error"}))`,
  isAnswering('lxd|incus'),
);

export const instancesDown = stat({
  title: 'Instances down',
  next: 'instances',
  description:
    'Instances that have lost a service, as on the pages. Without an outage, those that should run but do not.',
  queries: { instances: `sum(max by (cluster) (rackwatch_verdict_instances_down{${job}})) > 0 or ${notRunning}` },
  unit: 'short',
  thresholds: badAbove0,
});

export const clusterState = stat({
  title: 'State',
  description: 'Worst state of any part of the cluster.',
  details: FAULTS_TITLE,
  queries: { cluster: verdictOf(`${job}, part="cluster"`, 'part') },
  mappings: verdictTexts,
});

export const stateByPart = timeline({
  title: 'State by part',
  description: 'State of each part over time. Grey areas and gaps mean that the state is unknown.',
  queries: Object.fromEntries(parts.map(({ part, title }) => [title, verdictOf(`${job}, part="${part}"`, 'part')])),
  mappings: verdictTexts,
});
