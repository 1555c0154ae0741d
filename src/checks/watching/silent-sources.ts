import type { Thing } from '../../model/things.ts';
import { allOf } from '../framework/check.ts';
import {
  defineFault,
  type FaultDefinition,
  findingsOfCheck,
  findingsOfChecks,
  mutedInMaintenance,
  mutedWithMember,
  type SelectFindings,
} from '../framework/definition.ts';
import { ifItRepeats } from '../framework/delay-rules.ts';
import { type DatedFinding, labelSetsOf } from '../framework/finding.ts';
import { findMemberFaults } from '../members/worst-fault.ts';
import { clusterCertificateChanged } from './new-certificate.ts';
import { configurationOutdated } from './outdated-settings.ts';
import { silentOvnFaults } from './silent-ovn.ts';
import { areMonitorsSilent } from './silent-servers.ts';
import { untilVotersReturn } from './stopped-daemons.ts';
import { findUnreachableTargets, untilDiscovered } from './unreachable.ts';

const silentTargets = findingsOfChecks(
  'ClusterSilent',
  'CephSilent',
  'OvnSilent',
  'OvnVswitchSilent',
  'FrrRouterSilent',
);

/** Ignores BMCs and switches, because they work without the servers, and services, because they are read less often. */
const ifAllAreSilent: SelectFindings = (findings, input) => {
  const targets = input.targets.filter(({ source }) => ['lxd', 'incus', 'ceph', 'ovn', 'frr'].includes(source));
  const mayAnswer = targets.some(
    ({ lacksRecentRead, source, up }) => lacksRecentRead || (up && !(source === 'ceph' && areMonitorsSilent(input))),
  );
  return mayAnswer || new Set(targets.map(({ source }) => source)).size < 2 ? [] : silentTargets(findings, input);
};

const allSourcesSilent = defineFault({
  name: 'AllSourcesSilent',
  judgedAs: 'ClusterSilent',
  alert: {
    group: 'rackwatch',
    component: 'rackwatch',
    severity: 'critical',
    for: ['2m', 'same as FrrAllRoutersSilent, the fastest alert about a single source'],
    thingLabels: [],
    isAboutReach: true,
    firesFor: ifAllAreSilent,
    dashboard: ['rackwatch-self', 'Targets'],
  },
});

const lacksOwnAlert = ({ keys: [source = '', target] }: Thing): boolean =>
  ['lxd', 'incus'].includes(source) ? target === 'instances' : !['ceph', 'ovn', 'frr', 'bmc'].includes(source);

const targetSilent = defineFault({
  name: 'TargetSilent',
  action: 'Find out with rackwatch doctor why NAME cannot be read',
  delays: [ifItRepeats],
  check: {
    part: 'watching',
    lacksInput: untilDiscovered,
    find: findUnreachableTargets,
  },
  alert: {
    group: 'rackwatch',
    component: 'rackwatch',
    severity: 'warning',
    for: ['5m', 'longer than a restart'],
    thingLabels: ['source', 'target'],
    otherLabels: ['absent'],
    isAboutReach: true,
    firesFor: findingsOfCheck('TargetSilent', ({ subject }) => lacksOwnAlert(subject)),
    dashboard: ['rackwatch-self', 'Targets'],
  },
});

/**
 * Excludes two cases in which the servers do respond: only the list of instances fails (TargetSilent reports that), or
 * a setting is outdated, as when the servers now run Incus instead of LXD.
 */
const isAboutSilentServers = (finding: DatedFinding): boolean =>
  labelSetsOf(finding)[0]?.['target'] === 'cluster' && finding.cause?.check !== configurationOutdated.name;

const clusterSilent = defineFault({
  name: 'ClusterSilent',
  action: 'Check the power and the network, then LXD or Incus',
  delays: [ifItRepeats],
  check: {
    part: 'members',
    lacksInput: untilVotersReturn,
    find: findUnreachableTargets,
  },
  alert: {
    group: 'rackwatch',
    component: 'lxd',
    severity: 'critical',
    for: ['3m', 'rackwatch uses any member; three minutes are longer than an election of the leader'],
    thingLabels: [],
    otherLabels: ['source'],
    firesFor: findingsOfCheck('ClusterSilent', isAboutSilentServers),
    isAboutReach: true,
    dashboard: ['rackwatch-self', 'Targets'],
  },
});

const isMemberTarget = ({ keys: [source = '', target = ''] }: Thing): boolean =>
  ['lxd', 'incus'].includes(source) && !['cluster', 'instances'].includes(target);

/**
 * The MemberSilent check skips a member that has a worse fault, and finds nothing without the member list. TargetSilent
 * reports the member's target in both cases, so the alert also uses those findings.
 */
const silentMembers: SelectFindings = (findings) =>
  findings.filter(({ check, subject }) => check === 'TargetSilent' && isMemberTarget(subject));

const memberSilent = defineFault({
  name: 'MemberSilent',
  action: 'Check the daemon and the network of NAME',
  delays: [ifItRepeats],
  check: {
    part: 'members',
    find: allOf(findUnreachableTargets, findMemberFaults),
  },
  alert: {
    group: 'rackwatch',
    component: 'lxd',
    severity: 'warning',
    for: ['5m', 'an upgrade stops the LXD daemon for one or two minutes'],
    labels: mutedWithMember,
    thingLabels: ['member'],
    isAboutReach: true,
    firesFor: (findings, input) => [
      ...findings.filter(({ check }) => check === 'MemberSilent'),
      ...silentMembers(findings, input),
    ],
    dashboard: ['rackwatch-self', 'Targets'],
  },
});

const cephSilent = defineFault({
  name: 'CephSilent',
  action: 'Check the monitors and managers of Ceph',
  delays: [ifItRepeats],
  check: {
    part: 'storage',
    find: findUnreachableTargets,
  },
  alert: {
    group: 'rackwatch',
    component: 'ceph',
    severity: 'critical',
    for: ['3m', 'a failover of the manager takes half a minute, and the monitors respond meanwhile'],
    thingLabels: [],
    otherLabels: ['source'],
    isAboutReach: true,
    dashboard: ['rackwatch-self', 'Targets'],
  },
});

const frrAllRoutersSilent = defineFault({
  name: 'FrrAllRoutersSilent',
  judgedAs: 'FrrRouterSilent',
  alert: {
    group: 'rackwatch',
    component: 'frr',
    severity: 'critical',
    for: ['2m', 'routers restart one after the other, never all together'],
    thingLabels: [],
    otherLabels: ['source'],
    isAboutReach: true,
    firesFor: (findings, { targets }) =>
      targets.some(({ lacksRecentRead, source, up }) => source === 'frr' && (up || lacksRecentRead))
        ? []
        : findings.filter(({ check }) => check === 'FrrRouterSilent'),
    dashboard: ['rackwatch-self', 'Targets'],
  },
});

const frrRouterSilent = defineFault({
  name: 'FrrRouterSilent',
  action: 'Check NAME',
  delays: [ifItRepeats],
  check: {
    part: 'routing',
    find: findUnreachableTargets,
  },
  alert: {
    group: 'rackwatch',
    component: 'frr',
    severity: 'warning',
    for: ['5m', 'time for the instance to restart and for its daemons to load their routes'],
    labels: mutedInMaintenance,
    thingLabels: ['target'],
    otherLabels: ['absent'],
    isAboutReach: true,
    dashboard: ['rackwatch-self', 'Targets'],
  },
});

export const silentSourceFaults: readonly FaultDefinition[] = [
  allSourcesSilent,
  clusterCertificateChanged,
  configurationOutdated,
  targetSilent,
  clusterSilent,
  memberSilent,
  cephSilent,
  ...silentOvnFaults,
  frrAllRoutersSilent,
  frrRouterSilent,
];
