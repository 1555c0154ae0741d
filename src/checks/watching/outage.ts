import { defineFault } from '../framework/definition.ts';

/** src/verdict/outages decides what counts as an outage, and whether it is critical or a warning. */
export const outage = defineFault({
  name: 'Outage',
  isRequiredBecause: 'it replaces the messages of other alerts',
  alert: {
    group: 'rackwatch',
    component: 'rackwatch',
    severity: 'critical',
    isAboutReach: true,
    dashboard: ['rackwatch-cluster', 'Faults'],
  },
});
