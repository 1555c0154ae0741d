import { defineFault, type FaultDefinition, mutedInMaintenance } from '../framework/definition.ts';
import { afterAChange, onlyFor } from '../framework/delay-rules.ts';
import { cluster, template } from '../framework/template.ts';
import { belowMinimum, faultsOfUnits, findMissingUnits, isUncounted, withoutSpareUnit } from './missing-units.ts';

const afterAMove = onlyFor(
  ([component]) => component === 'ovn_gateway' || component === 'anycast_origin',
  afterAChange,
);

/** Quorums, gateways, VRRP and providers have their own alerts, which describe the effect on users. */
const withoutOwnAlert = ['ceph_mgr', 'ceph_mds', 'ceph_osd_host', 'ovn_northd', 'lxd_voter', 'anycast_origin'];

const redundancyBelowMinimum = defineFault({
  name: 'RedundancyBelowMinimum',
  action: 'Repair the failed units',
  delays: [afterAMove],
  metrics: ['rackwatch_redundancy_faults_tolerated'],
  check: {
    // Each finding has the part of its component.
    part: 'members',
    find: findMissingUnits,
  },
  alert: {
    file: 'insights',
    component: 'redundancy',
    severity: 'critical',
    for: ['3m', 'failovers take at most a minute'],
    thingLabels: ['part', 'member', 'name'],
    isAboutReach: true,
    firesFor: belowMinimum((labels) => (withoutOwnAlert.includes(labels['part'] ?? '') ? labels : undefined)),
    summary: 'There are fewer {{ $labels.part }}{{ with $labels.name }} {{ . }}{{ end }} than needed',
    description: template`
      The component {{ $labels.part }}{{ with $labels.name }} {{ . }}{{ end }} has fewer working units than
      needed. Something does not work for users, or cannot be changed. The dashboard about redundancy shows the missing
      ones.
    `,
    dashboard: ['rackwatch-cluster', 'Redundancy'],
  },
});

const redundancyExhausted = defineFault({
  name: 'RedundancyExhausted',
  action: 'Repair the failed units before any maintenance',
  delays: [afterAMove],
  metrics: ['rackwatch_redundancy_faults_tolerated'],
  check: {
    // Each finding has the part of its component.
    part: 'members',
    find: findMissingUnits,
  },
  alert: {
    file: 'insights',
    component: 'redundancy',
    severity: 'warning',
    for: ['10m', 'longer than a restart'],
    labels: mutedInMaintenance,
    thingLabels: ['part', 'member', 'name'],
    reports: faultsOfUnits,
    isAboutReach: true,
    firesFor: withoutSpareUnit,
    lacksInput: isUncounted,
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
