import { defineFault, type FaultDefinition, mutedWithMember } from '../framework/definition.ts';
import { ifItRepeats } from '../framework/delay-rules.ts';
import { delay, template } from '../framework/template.ts';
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
    file: 'rackwatch',
    component: 'ovn',
    severity: 'critical',
    for: ['3m', 'an election of the databases takes seconds'],
    thingLabels: [],
    otherLabels: ['source'],
    isAboutReach: true,
    summary: 'No OVN database responds',
    description: template`
      No server of the OVN databases has responded for ${delay}. Existing traffic continues, but no change of a network
      has an effect. Run ovn-nbctl show on a member.
    `,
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
    file: 'rackwatch',
    component: 'ovn',
    severity: 'warning',
    for: ['5m', 'longer than a restart'],
    labels: mutedWithMember,
    thingLabels: ['member'],
    isAboutReach: true,
    summary: 'Open vSwitch on {{ $labels.member }} does not respond',
    description: template`
      The database of Open vSwitch on {{ $labels.member }} has not responded to rackwatch for ${delay}. The state of its
      tunnels and ports is unknown. Run ovs-vsctl show there.
    `,
    dashboard: ['rackwatch-self', 'Targets'],
  },
});

export const silentOvnFaults: readonly FaultDefinition[] = [ovnSilent, ovnVswitchSilent];
