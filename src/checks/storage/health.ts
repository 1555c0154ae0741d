import { cephFacts } from '../../sources/ceph/facts.ts';
import { defineFault, type FaultDefinition } from '../framework/definition.ts';
import { duringAnOutage, ifFresh } from './freshness.ts';
import { findHealthFaults } from './health-checks.ts';

const cephHealthError = defineFault({
  name: 'CephHealthError',
  action: 'Look up NAME with ceph health detail',
  metrics: ['rackwatch_ceph_health_check_active', 'rackwatch_ceph_health_state'],
  check: {
    part: 'storage',
    needs: { source: cephFacts, collectors: ['health'], subject: 'the health of Ceph' },
    lacksInput: duringAnOutage,
    find: ifFresh(findHealthFaults('CephHealthError')),
  },
  alert: {
    group: 'ceph',
    component: 'ceph',
    severity: 'critical',
    for: ['5m', 'health checks appear and disappear while daemons start'],
    thingLabels: ['check'],
    dashboard: ['rackwatch-storage', 'Health checks'],
  },
});

const cephHealthWarning = defineFault({
  name: 'CephHealthWarning',
  action: 'Look up NAME with ceph health detail',
  metrics: ['rackwatch_ceph_health_check_active', 'rackwatch_ceph_health_state'],
  check: {
    part: 'storage',
    lacksInput: duringAnOutage,
    find: ifFresh(findHealthFaults('CephHealthWarning')),
  },
  alert: {
    group: 'ceph',
    component: 'ceph',
    severity: 'warning',
    for: ['15m', 'many checks end by themselves, such as a late scrub, and a daemon restarts in less time'],
    thingLabels: ['check'],
    otherLabels: ['maintenance'],
    dashboard: ['rackwatch-storage', 'Health checks'],
  },
});

const cephWritesRefused = defineFault({
  name: 'CephWritesRefused',
  action: 'Find out with ceph health detail what is full or read-only',
  explains: 'CephHealthError',
  metrics: ['rackwatch_ceph_health_check_active'],
  check: {
    part: 'storage',
    lacksInput: duringAnOutage,
    find: ifFresh(findHealthFaults('CephWritesRefused')),
  },
  alert: {
    group: 'ceph',
    component: 'ceph',
    severity: 'critical',
    for: ['1m', 'none of these faults ends by itself'],
    thingLabels: ['check'],
    dashboard: ['rackwatch-storage', 'Health checks'],
  },
});

export const healthFaults: readonly FaultDefinition[] = [cephHealthError, cephHealthWarning, cephWritesRefused];
