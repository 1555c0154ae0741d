import { expect, test } from 'vitest';
import { stringify } from 'yaml';
import { toTimeline } from '../../alerts/messages/prometheus.ts';
import { rulesOf } from '../../alerts/replay/rule-inputs.ts';
import type { LabelSet } from '../../alerts/shipped.ts';
import { expectCasesToPass } from '../../alerts/with-promtool.ts';
import { describeLab } from '../../support/labs/lab.ts';
import { casesOfFindings } from './finding-cases.ts';
import { replica, seriesOf } from './minutes.ts';

const exposing =
  (alert: string, rule_file: string) =>
  (instance: string, minutes: string, more: LabelSet = {}) =>
    seriesOf('rackwatch_alert', { alert, rule_file, instance, sources: 'lxd', member: 'm', ...more }, minutes);

/** After two minutes. */
const link = exposing('LinkDown', 'lxd');
/** After ten minutes. */
const slow = exposing('MemberMemoryFull', 'lxd');
/** After three minutes, and about the reach of a replica. */
const mute = exposing('CephSilent', 'rackwatch');
const work = exposing('MemberInMaintenance', 'lxd');
const reaches = (instance: string, target: string, value: string) =>
  seriesOf('rackwatch_target_up', { instance, target }, value.repeat(14));

const ALWAYS = '99999999999999';

// biome-ignore format: the minutes are aligned. `x`: the alert notifies; `e`: it is explained
const cases = [
  ['after a minute of failed scrapes, the delay starts again', [replica('a', '9_9_9999999999'),
    link('a', '1_1_1111111111')], '______xxxxxxxx'],
  ['a long absence and a slow start end nothing', [replica('a', '999________009'),
    link('a', '111__________1')], '__xxxxxxxxxxxx'],
  ['an old value fires nothing', [replica('a', '99____________'),
    slow('a', '11____________')], '______________'],
  ['a replica that takes over ends it', [replica('a', '999___________'), replica('b', ALWAYS),
    link('a', '111___________'),
    link('b', '11111_________')], '__xxxxxx______'],
  ['a process with other sources does not end it', [replica('a', '999___________'), replica('b', ALWAYS, 'bmc'),
    link('a', '111___________')], '__xxxxxxxxxxxx'],
  ['a rollback is no repair', [replica('a', '999_oooooooooo'),
    link('a', '111___________')], '__xxxxxxxxxxxx'],
  ['an effect that outlives its cause waits again', [replica('a', ALWAYS),
    link('a', '1111__________', { explained_by: 'cause' }),
    link('a', '____1111111111')], '__eeeexxxxxxxx'],
  ['an alert that has notified is not explained later', [replica('a', ALWAYS),
    link('a', '1111__________'),
    link('a', '____1111111111', { explained_by: 'maintenance' })], '__xxxxxxxxxxxx'],
  ['an outage that is not announced explains nothing', [replica('a', ALWAYS), replica('b', '22222222222222'),
    link('b', '11111111111111', { explained_by: 'outage' })], '__xxxxxxxxxxxx'],
  ['a replica that is cut off reports no silence', [replica('a', ALWAYS), replica('b', ALWAYS), reaches('a', 't', '1'), reaches('b', 't', '0'),
    mute('b', '11111111111111')], '______________'],
  ['it still reports what it sees', [replica('a', ALWAYS), replica('b', ALWAYS), reaches('a', 't', '1'), reaches('b', 't', '0'),
    link('b', '11111111111111')], '__xxxxxxxxxxxx'],
  ['a process with targets of its own reports their silence', [replica('a', ALWAYS), replica('b', ALWAYS), reaches('a', 't', '1'), reaches('b', 'u', '0'),
    mute('b', '11111111111111')], '___xxxxxxxxxxx'],
  ['the maintenance that another process knows explains it', [replica('a', ALWAYS), replica('b', ALWAYS, 'ovn'),
    work('a', '11111111111111'),
    link('b', '_1111111111111', { sources: 'ovn', away: 'm' })], '___eeeeeeeeeee'],
  ['that of another member or cluster does not', [replica('a', ALWAYS), replica('b', ALWAYS, 'ovn'),
    work('a', '11111111111111', { member: 'n' }),
    work('a', '11111111111111', { cluster: 'other' }),
    link('b', '_1111111111111', { sources: 'ovn', away: 'm' })], '___xxxxxxxxxxx'],
] as const;

function letterOf(firing: readonly LabelSet[]): string {
  const own = firing.filter(({ severity }) => severity !== 'none');
  return 'x'.repeat(own.filter(({ explained }) => !explained).length) || (own.length > 0 ? 'e' : '_');
}

describeLab('promtool', () => {
  test.each(casesOfFindings)('the alerts of findings keep their labels and delays: $tests.0.name', (file) =>
    expectCasesToPass(stringify(file)),
  );

  test.each(cases)('%s', (_, series, expected) => {
    const names = ['LinkDown', 'MemberMemoryFull', 'CephSilent'].map((alertname) => ({ alertname }));
    const rules = rulesOf(names).map(({ annotations: __, file: ___, ...rule }) => rule);
    expect(
      toTimeline(rules, series.flat())
        .filter((__, step) => step % 4 === 2)
        .map(letterOf)
        .join(''),
    ).toBe(expected);
  });
});
