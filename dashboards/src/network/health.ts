import { portsDown } from '../instances/selectors.ts';
import { badAbove0, steps, warningAbove0 } from '../kit/colors.ts';
import type { Row } from '../kit/dashboard.ts';
import { stat } from '../kit/panels.ts';
import { orZero } from '../kit/query.ts';
import { isAnswering, job, ofMembers, toleranceSteps } from '../kit/shared.ts';
import { ofNetwork } from './selectors.ts';

export const health: Row = {
  title: 'Health',
  panels: [
    stat({
      title: 'Links down',
      description: 'Network links that have no carrier, on the selected members. A bond counts as one link.',
      queries: {
        links: orZero(
          `sum(max by (member, device) ({__name__=~"(lxd|incus)_link_up", ${ofMembers}}) == bool 0)`,
          isAnswering('lxd|incus'),
        ),
      },
      width: 4,
      thresholds: badAbove0,
    }),
    stat({
      title: 'Bond ports down',
      description: 'Bond ports that have no carrier. Their bond has less bandwidth and redundancy.',
      queries: {
        legs: orZero(
          `sum(max by (member, device) ({__name__=~"(lxd|incus)_link_bond_legs", ${ofMembers}}) - min by (member, device) ({__name__=~"(lxd|incus)_link_bond_legs_up", ${ofMembers}}))`,
          isAnswering('lxd|incus'),
        ),
      },
      width: 4,
      thresholds: warningAbove0,
    }),
    stat({
      title: 'Tolerated database failures',
      description:
        'Number of additional OVN database servers that can fail without an outage. At 0, the next failure causes an outage.',
      queries: {
        '{{component}}': `min by (component) (rackwatch_redundancy_faults_tolerated{${job}, component=~"ovn_nb|ovn_sb"})`,
      },
      width: 4,
      showNames: true,
      thresholds: toleranceSteps,
    }),
    stat({
      title: 'Networks without gateway',
      description: 'Networks whose gateway has no chassis. Their instances have no external connection.',
      queries: { networks: orZero(`sum(max by (network) (ovn_gateway_unbound{${ofNetwork}}))`, isAnswering('ovn')) },
      width: 4,
      thresholds: badAbove0,
    }),
    stat({
      title: 'Ports down',
      description: 'Ports of running instances that OVN has not brought up. These instances are unreachable.',
      queries: { ports: orZero(`count(${portsDown(ofNetwork)})`, isAnswering('ovn')) },
      width: 4,
      thresholds: warningAbove0,
    }),
    stat({
      title: 'Slowest chassis',
      description: 'Number of configuration changes that the slowest ovn-controller has not applied.',
      queries: { changes: `max(ovn_chassis_nb_cfg_lag{${ofMembers}})` },
      width: 4,
      thresholds: steps([0, 'good'], [5, 'warning'], [50, 'bad']),
    }),
  ],
};
