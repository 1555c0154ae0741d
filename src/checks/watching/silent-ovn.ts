import { defineFault, type FaultDefinition, mutedWithMember, mutesByLabels } from '../definition.ts';
import { held } from '../recordings.ts';
import { ifItRepeats } from '../settling.ts';
import { delay, promql, template } from '../template.ts';
import { findUnreachableTargets } from './unreachable.ts';

const ovnSilent = defineFault({
  name: 'OvnSilent',
  mutes: mutesByLabels,
  action: 'Check the database servers of OVN',
  settles: [ifItRepeats],
  check: {
    part: 'network',
    find: findUnreachableTargets,
  },
  alert: {
    file: 'rackwatch',
    component: 'ovn',
    severity: 'critical',
    comment: ['Aggregated over target, because the databases form a single one.'],
    expr: promql`max without (target) (${held('rackwatch_target_up')}{source="ovn", target="ovn"}) == 0`,
    for: ['3m', 'an election of the databases takes seconds'],
    keepFiringFor: ['12m', 'mutes warnings until servers and daemons have reconnected'],
    thingLabels: [],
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
  settles: [ifItRepeats],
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
    comment: ['Aggregated over source and target, because the label `member` has the name of the target.'],
    expr: promql`max without (source, target) (label_replace(${held('rackwatch_target_up')}{source="ovn", target!="ovn"}, "member", "$1", "target", "(.*)")) == 0`,
    for: ['5m', 'longer than a restart'],
    labels: mutedWithMember,
    thingLabels: ['member'],
    summary: 'Open vSwitch on {{ $labels.member }} does not respond',
    description: template`
      The database of Open vSwitch on {{ $labels.member }} has not responded to rackwatch for ${delay}. The state of its
      tunnels and ports is unknown. Run ovs-vsctl show there.
    `,
    dashboard: ['rackwatch-self', 'Targets'],
  },
});

export const silentOvnFaults: readonly FaultDefinition[] = [ovnSilent, ovnVswitchSilent];
