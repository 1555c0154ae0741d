import { expect, test } from 'vitest';
import { faultsWithoutPromql } from '../../src/checks/index.ts';
import { keepSecondsOf } from './durations.ts';
import { alerts, alertsInMaintenance, isMuted, type LabelSet } from './shipped.ts';

const namesMutedBy = (source: LabelSet): string[] =>
  alertsInMaintenance.flatMap((target) => (isMuted(target, source) ? [target['alertname'] ?? ''] : [])).toSorted();

const absenceAlert = (alertname: string, member: string): LabelSet => ({ alertname, member, absent: member });
const maintenanceOf = (member: string): LabelSet => absenceAlert('MemberInMaintenance', member);

/** Alerts that the absence of any member explains, anywhere in the cluster. */
const ofCluster = [
  ...['CephFlagLeftSet', 'CephHealthWarning', 'JoinIncomplete', 'LinkBusy', 'MemberLossNotSurvivable'],
  ...[
    'NetworkUnavailable',
    'OsdLossNotSurvivable',
    'ProbeLosingRequests',
    'RackwatchCollectorFailing',
    'RackwatchReplicaDown',
  ],
  ...['RedundancyExhausted', 'ServerWarningActive'],
];

/** Alerts of a member that its own absence explains. */
const ofMember = [
  ...['BmcPoweredOff', 'BondLegLost', 'CephMonitorDown', 'CephOsdDown', 'DnsOriginDown', 'ExpectedMissing'],
  ...['HaproxyDown', 'HaproxyServerDown', 'InstanceDisplaced', 'InstanceDown', 'InstanceEndedByItself', 'LinkDown'],
  ...['MemberClockOff', 'MemberSilent', 'NsdDown', 'OvnBackendDown', 'OvnChassisBehind', 'OvnDatabaseServerCutOff'],
  ...['OvnDatabaseServerDown', 'OvnGatewayNotPreferred', 'OvnPortDown', 'OvnTunnelDown', 'SwitchLagLegMissing'],
  ...['FrrRouterSilent', 'OvnVswitchSilent', 'UnboundDown'],
  ...faultsWithoutPromql.flatMap(({ alert, name }) =>
    alert.severity !== 'critical' && alert.labels?.absent ? [name] : [],
  ),
];

/** Alerts on connections with two ends. Either end can be absent. */
const ofConnections = ['BfdSessionDown', 'BgpSessionDown', 'MeshBondLegLost', 'MeshLinkDown'];

test('a member in maintenance mutes its expected alerts', () => {
  expect(namesMutedBy(maintenanceOf('abydos'))).toEqual([...ofCluster, ...ofMember, ...ofConnections].toSorted());
});

test('a member in maintenance only mutes alerts of other members that any absence explains', () => {
  expect(namesMutedBy(maintenanceOf('another'))).toEqual(ofCluster.toSorted());
});

test.each(['MemberOffline', 'MemberHealedAway'])('%s mutes the same alerts as a maintenance', (alertname) => {
  expect(namesMutedBy(absenceAlert(alertname, 'abydos'))).toEqual(
    [...ofCluster, ...ofMember, ...ofConnections].toSorted(),
  );
  expect(namesMutedBy(absenceAlert(alertname, 'another'))).toEqual(ofCluster.toSorted());
});

test('alerts that end within five minutes after an absence send no notification', () => {
  const keptFor = (names: readonly string[]) => alerts.filter(({ alert }) => names.includes(alert)).map(keepSecondsOf);
  const longest = Math.max(...keptFor([...ofCluster, ...ofMember, ...ofConnections]));
  // It also takes over when a failed member returns.
  expect(keptFor(['MemberInMaintenance'])[0]).toBeGreaterThanOrEqual(300 + longest);
});

test.each([
  ['abydos', true],
  ['langara', true],
  ['orilla', false],
])('a link between abydos and langara is muted by %s: %s', (member, muted) => {
  const link = { alertname: 'MeshLinkDown', severity: 'warning', maintenance: 'expected' };
  expect(isMuted({ ...link, member: 'abydos', absent: 'langara' }, maintenanceOf(member))).toBe(muted);
});

test('any absence mutes alerts without a known member', () => {
  const server = { alertname: 'OvnDatabaseServerDown', severity: 'warning', maintenance: 'expected' };
  expect(isMuted(server, maintenanceOf('abydos'))).toBe(true);
  expect(isMuted({ ...server, absent: 'langara' }, maintenanceOf('abydos'))).toBe(false);
});

test('a missing label of the target mutes nothing', () => {
  const target = { alertname: 'Some', severity: 'warning' };
  expect(isMuted(target, maintenanceOf('abydos'))).toBe(false);
  expect(isMuted({ ...target, absent: 'abydos' }, maintenanceOf('abydos'))).toBe(true);
});

test('clusters do not mute one another', () => {
  const target = { alertname: 'Some', maintenance: 'expected', cluster: 'rack2' };
  expect(isMuted(target, { ...maintenanceOf('abydos'), cluster: 'rack1' })).toBe(false);
});

test('maintenance mutes no alert that pages', () => {
  const critical = alerts.filter(({ labels }) => labels['severity'] === 'critical');
  const targets = critical.map(({ alert, labels }) => ({ ...labels, alertname: alert, absent: 'abydos' }));
  expect(targets.filter((target) => isMuted(target, maintenanceOf('abydos')))).toEqual([]);
});

test.each<[source: LabelSet, target: LabelSet, muted: boolean]>([
  [{ alertname: 'BgpTransitLost', afi: 'ipv4' }, { alertname: 'BgpTransitPeerDown', afi: 'ipv4' }, true],
  [{ alertname: 'BgpTransitLost', afi: 'ipv4' }, { alertname: 'BgpTransitPeerDown', afi: 'ipv6' }, false],
  [{ alertname: 'BgpTransitLost', afi: 'ipv4' }, { alertname: 'BgpSessionDown', afi: 'ipv4' }, false],
  [{ alertname: 'BgpTransitSessionDown', peer: 'a' }, { alertname: 'BfdSessionDown', peer: 'a' }, true],
  [{ alertname: 'BgpTransitSessionDown', peer: 'a' }, { alertname: 'BfdSessionDown', peer: 'b' }, false],
  [{ alertname: 'CephQuorumLost' }, { alertname: 'CephOsdFlapping', component: 'ceph', severity: 'warning' }, false],
  [{ alertname: 'PrefixUnreachable', prefix: 'a' }, { alertname: 'RouteMissing', prefix: 'a' }, true],
  [{ alertname: 'PrefixUnreachable', prefix: 'a' }, { alertname: 'RouteMissing', prefix: 'b' }, false],
  [{ alertname: 'CephOsdFull', osd: '3' }, { alertname: 'CephOsdNearlyFull', osd: '3' }, true],
  [{ alertname: 'CephOsdFull', osd: '3' }, { alertname: 'CephOsdNearlyFull', osd: '4' }, false],
  [{ alertname: 'CephQuorumLost' }, { alertname: 'CephOsdDown', component: 'ceph', severity: 'warning' }, true],
  [{ alertname: 'CephQuorumLost' }, { alertname: 'CephPgsInactive', component: 'ceph', severity: 'critical' }, false],
  [{ alertname: 'CephOsdDown' }, { alertname: 'CephHealthWarning', maintenance: 'expected' }, true],
  [{ alertname: 'CephOsdDown' }, { alertname: 'CephHealthWarning' }, false],
  [{ alertname: 'DnsOriginDown', name: 'dns1' }, { alertname: 'UnboundDown', name: 'dns1' }, true],
  [{ alertname: 'DnsOriginDown', name: 'dns1' }, { alertname: 'UnboundDown', name: 'dns2' }, false],
])('%j and %j: muted %s', (source, target, muted) => {
  expect(isMuted(target, source)).toBe(muted);
});
