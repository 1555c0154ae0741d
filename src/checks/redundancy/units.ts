import { defineFault, type FaultDefinition, mutedInMaintenance } from '../definition.ts';
import { heldAs } from '../recordings.ts';
import { afterAChange, onlyFor } from '../settling.ts';
import { cluster, promql, template } from '../template.ts';
import { faultsOfUnits, findMissingUnits, perServerComponents } from './missing-units.ts';

const redundancyFaultsTolerated = heldAs(
  'redundancy_faults_tolerated',
  'max without (component) (label_replace(rackwatch_redundancy_faults_tolerated, "part", "$1", "component", "(.*)"))',
);

const afterAMove = onlyFor(
  ([component]) => component === 'ovn_gateway' || component === 'anycast_origin',
  afterAChange,
);

const redundancyBelowMinimum = defineFault({
  name: 'RedundancyBelowMinimum',
  action: 'Repair the failed units',
  settles: [afterAMove],
  check: {
    // Each finding has the part of its component.
    part: 'members',
    find: findMissingUnits,
  },
  alert: {
    file: 'insights',
    component: 'redundancy',
    severity: 'critical',
    comment: [
      'Quorums, gateways, VRRP and providers have their own alerts, which describe the effect on users. The label',
      '`component` of the metric is renamed to `part`, because alerts have their own label `component`.',
    ],
    expr: promql`${redundancyFaultsTolerated}{part=~"ceph_mgr|ceph_mds|ceph_osd_host|ovn_northd|lxd_voter|anycast_origin"} < 0`,
    for: ['3m', 'failovers take at most a minute'],
    thingLabels: ['part', 'member', 'name'],
    summary: 'There are fewer {{ $labels.part }}{{ with $labels.name }} {{ . }}{{ end }} than needed',
    description: template`
      The component {{ $labels.part }}{{ with $labels.name }} {{ . }}{{ end }} has fewer working units than
      needed. Something does not work for users, or cannot be changed. The dashboard about redundancy shows the missing
      ones.
    `,
    dashboard: ['rackwatch-cluster', 'Redundancy'],
  },
});

const redundancyDesigned = heldAs(
  'redundancy_designed',
  'max without (component) (label_replace(rackwatch_redundancy_expected - rackwatch_redundancy_minimum, "part", "$1", "component", "(.*)"))',
);

const redundancyExhausted = defineFault({
  name: 'RedundancyExhausted',
  action: 'Repair the failed units before any maintenance',
  settles: [afterAMove],
  check: {
    // Each finding has the part of its component.
    part: 'members',
    find: findMissingUnits,
  },
  alert: {
    file: 'insights',
    component: 'redundancy',
    severity: 'warning',
    comment: [
      'Power supplies, fans, bonds and links have their own alerts, which name the faulty unit. The label',
      '`component` of the metric is renamed to `part`, because alerts have their own label `component`. The name of',
      'a gateway is that of its network in OVN. The texts look up the name in LXD or Incus.',
    ],
    expr: promql`${redundancyFaultsTolerated}{part!~"${perServerComponents}"} == 0 and ${redundancyDesigned} > 0`,
    for: ['10m', 'longer than a restart'],
    labels: mutedInMaintenance,
    thingLabels: ['part', 'member', 'name'],
    reports: faultsOfUnits,
    summary: template`The next failure of {{ $labels.part }}{{ with $labels.name }} {{ range printf "topk(1, ovn_network_info{${cluster}=%q, network=%q, project!=''})" $labels.${cluster} . | query }}{{ .Labels.project }}/{{ .Labels.lxd_network }}{{ else }}{{ . }}{{ end }}{{ end }} is an outage`,
    description: template`
      The component {{ $labels.part }}{{ with $labels.name }}
      {{ range printf "topk(1, ovn_network_info{${cluster}=%q, network=%q, project!=''})" $labels.${cluster} . | query }}{{ .Labels.project }}/{{ .Labels.lxd_network }}{{ else }}{{ . }}{{ end }}{{ end }}
      has only the minimum number of working units left. Users notice nothing yet. The dashboard about redundancy shows
      the missing ones. Repair them before any maintenance.
    `,
    dashboard: ['rackwatch-cluster', 'Redundancy'],
  },
});

export const redundancyFaults: readonly FaultDefinition[] = [redundancyBelowMinimum, redundancyExhausted];
