import { portsDown } from '../instances/selectors.ts';
import { badAbove0, outageText, steps, warningAbove0 } from '../kit/colors.ts';
import { stat } from '../kit/panels.ts';
import { orZero } from '../kit/query.ts';
import { isAnswering, job, ofMembers, toleranceSteps } from '../kit/shared.ts';
import { ofNetwork } from './selectors.ts';

export const linksDown = stat({
  title: 'Links down',
  details: 'Links by member',
  description: 'Network links that have no carrier, on the selected members. A bond counts as one link.',
  queries: {
    links: orZero(
      `sum(max by (member, device) ({__name__=~"(lxd|incus|rackwatch)_link_up", ${ofMembers}}) == bool 0)`,
      isAnswering('lxd|incus'),
    ),
  },
  thresholds: badAbove0,
});

export const bondPortsDown = stat({
  title: 'Bond ports down',
  details: 'Links by member',
  description: 'Bond ports that have no carrier. Their bond has less bandwidth and redundancy.',
  queries: {
    legs: orZero(
      `sum(max by (member, device) ({__name__=~"(lxd|incus)_link_bond_legs", ${ofMembers}}) - min by (member, device) ({__name__=~"(lxd|incus|rackwatch)_link_bond_legs_up", ${ofMembers}}))`,
      isAnswering('lxd|incus'),
    ),
  },
  thresholds: warningAbove0,
});

export const spareDatabaseServers = stat({
  title: 'Spare database servers',
  description:
    'Number of additional OVN database servers that can fail without an outage. At 0, the next failure causes an outage.',
  queries: {
    '{{component}}': `min by (component) (rackwatch_redundancy_faults_tolerated{${job}, component=~"ovn_nb|ovn_sb"})`,
  },
  showNames: true,
  thresholds: toleranceSteps,
  mappings: outageText,
});

export const gatewaysDown = stat({
  title: 'Gateways down',
  details: 'Networks',
  description: 'Networks whose gateway has no chassis. Their instances have no external connection.',
  queries: { networks: orZero(`sum(max by (network) (ovn_gateway_unbound{${ofNetwork}}))`, isAnswering('ovn')) },
  thresholds: badAbove0,
});

export const downPorts = stat({
  title: 'OVN ports down',
  details: 'Networks',
  description: 'Ports of running instances that OVN has not brought up. These instances are unreachable.',
  queries: { ports: orZero(`count(${portsDown(ofNetwork)})`, isAnswering('ovn')) },
  thresholds: warningAbove0,
});

export const slowestChassis = stat({
  title: 'Lag of the slowest chassis',
  description: 'Number of configuration changes that the slowest ovn-controller has not applied.',
  queries: { changes: `max(ovn_chassis_nb_cfg_lag{${ofMembers}})` },
  thresholds: steps([0, 'good'], [5, 'warning'], [50, 'bad']),
});
