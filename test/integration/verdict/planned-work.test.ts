import { expect, test } from 'vitest';
import { preparePreflight } from '../../../src/preflight/preflight.ts';
import { allFindingsOf } from '../../../src/verdict/incidents/verdict.ts';
import type { LatestResult } from '../../../src/verdict/records.ts';
import { watchFault } from '../../support/scenarios/with-fault.ts';

const alertsIn = (metrics: string) =>
  [...metrics.matchAll(/^rackwatch_alert\{alert="(\w+)"/gm)]
    .map(([, name]) => name)
    .filter((name) => name !== 'MemberInMaintenance');

test.each([
  ['instance-down', ['probes'], 'instance.infra.mail', 'instance.infra.ldap1'],
  ['instance-down', ['probes'], 'project.infra', 'project.web'],
  ['member-dies', ['ceph', 'bmc'], 'server.langara', 'server.abydos'],
  ['bmc-silent', ['bmc'], 'server.abydos', 'server.langara'],
  ['router-daemon-dies', ['frr'], 'instance.infra.frr1', 'instance.infra.frr2'],
  ['switch-leg-lost', ['switch'], 'server.abydos', 'server.orilla'],
  ['quorum-lost', ['ceph'], 'everything', 'server.langara'],
  ['osd-full', ['ceph'], 'everything', 'server.orilla'],
  ['tunnel-cut', ['ovn'], 'everything', 'server.langara'],
])('%s with %j is covered by work on %s, and not on %s', async (scenario, sources, own, other) => {
  const demo = await watchFault(scenario, ['lxd', ...sources]);
  const observe = async () => {
    const hasAlerts = alertsIn(await demo.render()).length > 0;
    const { input, verdict } = demo.app.evaluator.records.latest as LatestResult;
    const { answer, reasons } = preparePreflight(input, { findings: allFindingsOf(verdict) })('abydos');
    const count = (wanted: string) => verdict.availability.filter(({ condition }) => condition === wanted).length;
    const isMaintenance = verdict.incidents.every((incident) => incident.isMaintenance);
    return {
      hasAlerts,
      state: verdict.state,
      isMaintenance,
      down: count('down'),
      planned: count('planned'),
      answer,
      reasons,
    };
  };
  const before = await observe();
  expect(before).toMatchObject({ hasAlerts: true, isMaintenance: false });
  demo.plan(other, 600);
  // The instances of that server may count as planned.
  expect({ ...(await observe()), down: before.down, planned: 0 }).toEqual(before);
  demo.plan(own, 600);
  const state = before.state === 'broken' ? 'degraded' : before.state;
  expect(await observe()).toEqual({
    ...before,
    hasAlerts: false,
    state,
    isMaintenance: true,
    down: 0,
    planned: before.down,
  });
  demo.plan(own, 0);
  demo.plan(other, 0);
  expect(await observe()).toEqual(before);
});
