import { badAbove0, warningAbove0 } from '../kit/colors.ts';
import { cephHealth, instancesDown, transitPeers } from '../kit/common-panels.ts';
import type { Row } from '../kit/dashboard.ts';
import { findings } from '../kit/findings.ts';
import { stat, timeline } from '../kit/panels.ts';
import { firingAlerts, orZero } from '../kit/query.ts';
import { job } from '../kit/shared.ts';
import { verdictOf, verdictTexts } from '../kit/verdict.ts';

export const health: Row = {
  title: 'Health',
  panels: [
    stat({
      title: 'State',
      description: 'Worst state of any part of the cluster. The status page of rackwatch lists the faults.',
      queries: { cluster: verdictOf(`${job}, part="cluster"`, 'part') },
      width: 3,
      mappings: verdictTexts,
    }),
    stat({
      title: 'Unreachable targets',
      next: 'self',
      description: 'Targets that do not answer. The state of the parts that they monitor is unknown.',
      queries: { targets: `sum(min by (source, target) (rackwatch_target_up{${job}}) == bool 0)` },
      width: 3,
      thresholds: warningAbove0,
    }),
    stat({
      title: 'Critical alerts',
      description: 'Firing alerts with severity critical.',
      queries: {
        critical: `count(${firingAlerts('severity="critical"')}) or vector(0)`,
      },
      width: 2,
      thresholds: badAbove0,
    }),
    stat({
      title: 'Warnings',
      description: 'Firing alerts with severity warning.',
      queries: { warning: `count(${firingAlerts('severity="warning"')}) or vector(0)` },
      width: 3,
      thresholds: warningAbove0,
    }),
    stat({
      title: 'No redundancy',
      next: 'maintenance',
      description: 'Components that work, but tolerate no further failure. The table below lists them.',
      queries: {
        components: orZero(
          `count(min by (component, member, name) (rackwatch_redundancy_faults_tolerated{${job}}) == 0)`,
          `rackwatch_redundancy_faults_tolerated{${job}}`,
        ),
      },
      width: 3,
      thresholds: warningAbove0,
    }),
    cephHealth('Ceph', 3),
    transitPeers(3),
    instancesDown(),
    findings({
      title: 'Faults',
      description: 'Root causes and their start times. Faults that result from them are not listed.',
      causesOnly: true,
      ofMember: true,
    }),
    timeline({
      title: 'State by part',
      next: 'maintenance',
      description: 'State of each part over time. Grey areas and gaps mean that the state is unknown.',
      queries: { '{{part}}': verdictOf(`${job}, part!="cluster"`, 'part') },
      mappings: verdictTexts,
      width: 24,
      height: 7,
    }),
  ],
};
