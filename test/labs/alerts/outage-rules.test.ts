import { expect, test } from 'vitest';
import { toTimeline } from '../../alerts/messages/prometheus.ts';
import { testModelOfAlertmanager } from '../../alerts/messages/real-alertmanager.ts';
import { rulesOf } from '../../alerts/replay/rule-inputs.ts';
import type { LabelSet } from '../../alerts/shipped.ts';
import { describeLab } from '../../support/labs/lab.ts';
import { replica, seriesOf } from './minutes.ts';

/** @param ids its own id, and its aliases */
const outage = (instance: string, minutes: string, ids: readonly string[], more: LabelSet = {}) => [
  seriesOf('rackwatch_outage_info', { instance, outage: `${ids[0]}`, urgency: 'critical', ...more }, minutes),
  ...ids.map((alias) => seriesOf('rackwatch_outage_alias_info', { instance, outage: `${ids[0]}`, alias }, minutes)),
];

// biome-ignore format: the minutes are aligned
const cases = [
  ['a replica that is cut off reports nothing', [
    replica('a', '991111111999'), outage('a', '___111111___', ['x']),
    replica('b', '099999999999'),
  ], '____________'],
  ['a replica with another id and urgency takes over', [
    replica('a', '9999________'), outage('a', '_111________', ['x']),
    replica('b', '009999999999'), outage('b', '__1111111___', ['y', 'x'], { urgency: 'warning' }),
  ], '_xxxxxxxxx__'],
  ['an unrelated outage of the next replica is news', [
    replica('a', '9999________'), outage('a', '_111________', ['x']),
    replica('b', '009999999999'), outage('b', '_____1111___', ['y']),
  ], '_xxxxyyyyy__'],
  ['a long absence and a slow start end nothing', [
    replica('a', '99______0099'), outage('a', '_1________11', ['x']),
  ], '_xxxxxxxxxxx'],
  ['an outage that has ended unseen is not announced', [
    replica('a', '__0999999999'), outage('a', '___1________', ['x'], { until: '2026-12-18 10:25 +0000' }),
  ], '____________'],
  ['a rollback ends the outage', [
    replica('a', '9999_ooooooo'), outage('a', '_111________', ['x']),
  ], '_xxxxx______'],
  ['a process with other sources does not end it', [
    replica('a', '2222________'), outage('a', '_111________', ['x']),
    replica('b', '999999999999', 'bmc'),
  ], '_xxxxxxxxxxx'],
] as const;

describeLab('promtool', () => {
  test.each(cases)('%s', (_, series, expected) => {
    const rules = rulesOf([{ alertname: 'Outage' }]).map(({ file: __, ...rule }) => rule);
    const minutes = toTimeline(rules, series.flat()).filter((__, step) => step % 4 === 2);
    expect(minutes.map((alerts) => alerts.map((alert) => alert['outage']).join('+') || '_').join('')).toBe(expected);
  });
});

describeLab('alertmanager', () => testModelOfAlertmanager('alertmanager'));
