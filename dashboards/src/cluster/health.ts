import { badAbove0, warningAbove0 } from '../kit/colors.ts';
import { needsRules } from '../kit/definition.ts';
import { stat } from '../kit/panels.ts';
import { firingAlerts, orZero } from '../kit/query.ts';
import { ALERTS_NOTE, hasRules } from '../kit/recordings.ts';
import { job } from '../kit/shared.ts';

export const unreachableTargets = stat({
  title: 'Unreachable targets',
  next: 'self',
  description: 'Targets that do not answer. The state of the parts that they monitor is unknown.',
  queries: { targets: `sum(min by (source, target) (rackwatch_target_up{${job}}) == bool 0)` },
  thresholds: warningAbove0,
});

export const criticalAlerts = stat({
  title: 'Critical alerts',
  details: 'Alerts',
  description: `Firing alerts with severity critical. ${ALERTS_NOTE}`,
  needs: needsRules,
  queries: {
    critical: orZero(`count(${firingAlerts('severity="critical"')})`, hasRules),
  },
  thresholds: badAbove0,
});

export const warnings = stat({
  title: 'Warnings',
  details: 'Alerts',
  description: `Firing alerts with severity warning. ${ALERTS_NOTE}`,
  needs: needsRules,
  queries: { warning: orZero(`count(${firingAlerts('severity="warning"')})`, hasRules) },
  thresholds: warningAbove0,
});

export const redundancyLost = stat({
  title: 'Redundancy lost',
  details: 'Redundancy',
  description:
    'Components that tolerate no further failure because a part of them has failed. Components that were built without redundancy are not counted.',
  queries: {
    components: orZero(
      `count(min by (component, member, name) (rackwatch_redundancy_faults_tolerated{${job}} <= 0 and rackwatch_redundancy_current{${job}} < rackwatch_redundancy_expected{${job}}))`,
      `rackwatch_redundancy_faults_tolerated{${job}}`,
    ),
  },
  thresholds: warningAbove0,
});
