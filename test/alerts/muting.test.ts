import { expect, test } from 'vitest';
import { alerts, alertsInMaintenance, inhibitRules, isMuted, type LabelSet, lacksPromql } from './shipped.ts';

const namesMutedBy = (source: LabelSet) =>
  alertsInMaintenance
    .filter((target) => isMuted(target, source))
    .map(({ alertname }) => alertname)
    .toSorted();

const ofAnyMember = [
  'HaproxyServerDown',
  'JoinIncomplete',
  'LinkBusy',
  'MemberLossNotSurvivable',
  'OsdLossNotSurvivable',
  'RackwatchReplicaDown',
];

test.each(['MemberInMaintenance', 'MemberOffline', 'MemberHealedAway'])(
  '%s mutes the effects without a finding',
  (alertname) => {
    expect(namesMutedBy({ alertname, absent: 'another' })).toEqual(ofAnyMember);
    expect(namesMutedBy({ alertname, absent: 'abydos' })).toEqual(
      [...ofAnyMember, 'BmcPoweredOff', 'OvnGatewayNotPreferred'].toSorted(),
    );
    expect(namesMutedBy({ alertname, absent: 'abydos', cluster: 'another' })).toEqual([]);
  },
);

test('no inhibition rule mutes a critical alert, or one that only a check of the cluster decides', () => {
  const names = inhibitRules.flatMap(({ target_matchers: [first = ''] }) =>
    /^alertname=~?"(.*)"$/.exec(first)?.[1]?.split('|'),
  );
  const muted = alerts.filter(({ alert }) => names.includes(alert));
  expect(new Set(muted.map(({ alert }) => alert))).toEqual(new Set(names));
  expect(
    muted.filter((one) => lacksPromql(one) || one.labels['severity'] === 'critical').map(({ alert }) => alert),
  ).toEqual(['AlertingInterrupted']);
});
