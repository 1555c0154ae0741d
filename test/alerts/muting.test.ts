import { expect, test } from 'vitest';
import {
  alerts,
  alertsInMaintenance,
  inhibitRules,
  isMuted,
  type LabelSet,
  lacksPromql,
  resolveRecordings,
  secondsOf,
} from './shipped.ts';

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

const namesIn = ([first = '']: readonly string[]) => /^alertname=~?"(.*)"$/.exec(first)?.[1]?.split('|') ?? [];

test('no inhibition rule mutes a critical alert, or one that only a check of the cluster decides', () => {
  const names = inhibitRules.flatMap(({ target_matchers }) => namesIn(target_matchers));
  const muted = alerts.filter(({ alert }) => names.includes(alert));
  expect(new Set(muted.map(({ alert }) => alert))).toEqual(new Set(names));
  expect(
    muted.filter((one) => lacksPromql(one) || one.labels['severity'] === 'critical').map(({ alert }) => alert),
  ).toEqual(['AlertingInterrupted']);
});

/** How long an alert can go on firing after the repair: its `keep_firing_for`, and the window of a rate. */
function secondsAfterRepair(name: string): number {
  const { expr = '', keep_firing_for = '' } = alerts.find(({ alert }) => alert === name) ?? {};
  const [, window = ''] = /rate\([^[]*\[(\w+)\]/.exec(resolveRecordings(expr)) ?? [];
  return secondsOf(keep_firing_for) + secondsOf(window);
}

test('no inhibited alert outlasts the alerts that mute it, or its first message would follow the repair', () => {
  // The expression of RackwatchScrapesFailing excludes RackwatchDown, and MemberInMaintenance follows the other absences.
  const tooLong = inhibitRules.flatMap(({ source_matchers, target_matchers }) => {
    const mutedSeconds = Math.max(...namesIn(source_matchers).map(secondsAfterRepair));
    return namesIn(target_matchers).filter((name) => secondsAfterRepair(name) > mutedSeconds);
  });
  expect(tooLong).toEqual(['RackwatchScrapesFailing']);
  expect(secondsAfterRepair('LinkBusy')).toBe(600);
});
