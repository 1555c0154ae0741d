import { defineFault, type FaultDefinition, mutedInMaintenance } from '../framework/definition.ts';
import { afterAChange, onlyFor } from '../framework/delay-rules.ts';
import { belowMinimum, findMissingUnits, isUncounted, withoutSpareUnit } from './missing-units.ts';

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
    group: 'insights',
    component: 'redundancy',
    severity: 'critical',
    for: ['3m', 'failovers take at most a minute'],
    thingLabels: ['part', 'member', 'name'],
    isAboutReach: true,
    firesFor: belowMinimum((labels) => (withoutOwnAlert.includes(labels['part'] ?? '') ? labels : undefined)),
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
    group: 'insights',
    component: 'redundancy',
    severity: 'warning',
    for: ['10m', 'longer than a restart'],
    labels: mutedInMaintenance,
    thingLabels: ['part', 'member', 'name'],
    isAboutReach: true,
    firesFor: withoutSpareUnit,
    lacksInput: isUncounted,
    dashboard: ['rackwatch-cluster', 'Redundancy'],
  },
});

export const redundancyFaults: readonly FaultDefinition[] = [redundancyBelowMinimum, redundancyExhausted];
