import { expect, test } from 'vitest';
import { start, viewsOf } from '../verdict/assessing.ts';

test.each([
  ['lxd', 'instances', 'TargetSilent'],
  ['incus', 'cluster', 'ClusterSilent'],
  ['lxd', 'abydos', 'MemberSilent'],
  ['ceph', 'cluster', 'CephSilent'],
  ['ovn', 'ovn', 'OvnSilent'],
  ['ovn', 'abydos', 'OvnVswitchSilent'],
  ['frr', 'frr1', 'FrrAllRoutersSilent'],
  ['bmc', 'abydos', 'BmcSilent'],
  ['switch', 'top', 'SwitchDown'],
  ['node', 'abydos', 'TargetSilent'],
  ['dns', 'discovery', 'TargetSilent'],
  ['haproxy', 'discovery', 'TargetSilent'],
  ['probes', 'probes', 'TargetSilent'],
  ['something-new', 'first', 'TargetSilent'],
])('the silence of %s %s is sent as %s, and no more', (source, target, alert) => {
  const evaluator = start();
  evaluator.update(viewsOf({ [source]: [{ target, up: false, facts: {} }] }), 0);
  const sent = evaluator.reportAlerts([source])?.active.filter(({ inhibitedBy }) => inhibitedBy !== 'cause');
  expect(sent?.map(({ fault }) => fault.name)).toEqual([alert]);
});
