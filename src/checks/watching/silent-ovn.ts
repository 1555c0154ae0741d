import { defineFault, type FaultDefinition, mutedWithMember } from '../framework/definition.ts';
import { ifItRepeats } from '../framework/delay-rules.ts';
import { findUnreachableTargets } from './unreachable.ts';

const ovnSilent = defineFault({
  name: 'OvnSilent',
  action: 'Check the database servers of OVN',
  delays: [ifItRepeats],
  check: {
    part: 'network',
    find: findUnreachableTargets,
  },
  alert: {
    group: 'rackwatch',
    component: 'ovn',
    severity: 'critical',
    for: ['3m', 'an election of the databases takes seconds'],
    thingLabels: [],
    otherLabels: ['source'],
    isAboutReach: true,
    dashboard: ['rackwatch-self', 'Targets'],
  },
});

const ovnVswitchSilent = defineFault({
  name: 'OvnVswitchSilent',
  action: 'Check the database of Open vSwitch',
  delays: [ifItRepeats],
  check: {
    part: 'network',
    find: (context) =>
      findUnreachableTargets(context).map((fault) => ({
        ...fault,
        formerId: { check: 'OvnSilent', thing: fault.thing.id },
      })),
  },
  alert: {
    group: 'rackwatch',
    component: 'ovn',
    severity: 'warning',
    for: ['5m', 'longer than a restart'],
    labels: mutedWithMember,
    thingLabels: ['member'],
    isAboutReach: true,
    dashboard: ['rackwatch-self', 'Targets'],
  },
});

export const silentOvnFaults: readonly FaultDefinition[] = [ovnSilent, ovnVswitchSilent];
