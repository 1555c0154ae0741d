import { defineInsight } from '../engine/insight.ts';
import { gauge } from '../engine/metric.ts';
import { listUnreported } from '../model/watching/unreported.ts';

const unreportedMetric = gauge('rackwatch_untold', {
  help: '1 for each subject that the target does not report because of its settings.',
  labels: ['source', 'target', 'subject'],
});

export const unreported = defineInsight({
  name: 'untold',
  help: 'Metrics that the monitored systems do not provide because of their configuration.',
  metrics: [unreportedMetric],
  derive({ emit, facts }) {
    for (const { source, subject, target } of listUnreported(facts))
      emit(unreportedMetric, { source, target, subject }, 1);
  },
});
