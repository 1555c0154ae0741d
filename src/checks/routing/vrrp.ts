import type { FactsView } from '../../engine/insight.ts';
import { countMasters } from '../../model/routing/vrrp.ts';
import { thingOf } from '../../model/things.ts';
import { frrFacts } from '../../sources/frr/facts.ts';
import { withVrrp } from '../framework/applies.ts';
import { ifTwoSidesRepeat, type Side } from '../framework/conflicts.ts';
import { defineFault, type FaultDefinition } from '../framework/definition.ts';
import type { Finding } from '../framework/finding.ts';
import { flappingCheck } from '../framework/flapping.ts';
import { amountLimit } from '../framework/limit.ts';

const listMasters = ({ thing }: Finding, facts: FactsView): readonly Side[] =>
  countMasters(facts)
    .filter(({ address, vrid }) => thingOf('vrrp', String(vrid), address).id === thing)
    .flatMap(({ masters }) => masters.map((router): Side => [frrFacts, router]));

const vrrpMasterCount = defineFault({
  name: 'VrrpMasterCount',
  action: 'Check VRRP and the uplink VLAN of the routers',
  metrics: ['frr_vrrp_state'],
  delays: [ifTwoSidesRepeat(listMasters)],
  check: {
    part: 'routing',
    needs: { source: frrFacts, collectors: ['vrrp'], subject: 'the state of the virtual addresses' },
    find: ({ facts }) =>
      countMasters(facts)
        .filter(({ masters }) => masters.length !== 1)
        .map(({ address, afi, masters: { length: count }, vrid }) => ({
          state: 'broken',
          thing: thingOf('vrrp', String(vrid), address),
          name: `${vrid} (${address})`,
          labels: { vrid: String(vrid), address, afi },
          value: count,
          text: `virtual router ${vrid} (${address}) has ${count === 0 ? 'no master' : `${count} masters`}`,
          plural: `virtual routers have ${count === 0 ? 'no master' : 'several masters'}`,
          title: address,
          cuts: 'routers',
        })),
  },
  alert: {
    group: 'frr',
    component: 'frr',
    severity: 'critical',
    for: ['1m', 'an election takes three to four advertisement intervals, which are seconds'],
    thingLabels: ['vrid', 'address'],
    otherLabels: ['afi'],
    dashboard: ['rackwatch-routing', 'VRRP masters'],
  },
});

const maxTransitions = amountLimit(6, 'Maximum number of state changes of a virtual router within half an hour.');

const vrrpFlapping = defineFault({
  name: 'VrrpFlapping',
  action: 'Check VRRP and the uplink VLAN of the routers',
  stableText: 'virtual router NAME changes its state repeatedly',
  applies: withVrrp,
  limit: maxTransitions,
  metrics: ['frr_vrrp_state_transitions_total'],
  check: flappingCheck({
    part: 'routing',
    metric: 'frr_vrrp_state_transitions_total',
    labels: ['router', 'vrid', 'proto', 'interface'],
    counts: 'increase',
    windowMinutes: 30,
    isTooOften: (count, limits) => count > limits.of(maxTransitions),
    describe: ({ router, vrid }) => ({
      thing: thingOf('vrrp', vrid, router),
      name: `${vrid} of ${router}`,
      text: `virtual router ${vrid} of ${router} has changed its state`,
      plural: 'virtual routers change their state repeatedly',
    }),
  }),
  alert: {
    group: 'frr',
    component: 'frr',
    severity: 'warning',
    for: ['1m', 'the count already delays the alert'],
    thingLabels: ['router', 'vrid'],
    otherLabels: ['proto', 'interface', 'subinterface'],
    dashboard: ['rackwatch-routing', 'Flaps and restarts'],
  },
});

export const vrrpFaults: readonly FaultDefinition[] = [vrrpMasterCount, vrrpFlapping];
