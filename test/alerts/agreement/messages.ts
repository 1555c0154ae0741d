import { spawnSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { seriesOf } from '../../support/labs/page.ts';
import { temporaryFolder } from '../../support/temporary.ts';
import { alerts, type LabelSet, readLabels } from '../shipped.ts';
import type { Recording } from './recording.ts';
import { toSeries } from './series.ts';

/** The start of the description of the expected alert, by scenario. */
export const expectedMessages: Readonly<Record<string, RegExp>> = {
  'member-dies':
    /^Cause: langara is powered off\. Affected: clients of \S+ of games\/minecraft; \S+, \S+, \S+ and \d+ more\. langara has not .* switch it on\.$/,
  'all-dark': /^Affected: clients of /,
  'link-lost': /^Check the cable from enp3s0f0 of abydos to langara\./,
  'transit-lost': /^Cause: 12 BGP sessions are down .* Affected: \w+\/\w+.* and 58 more\. /,
  'quorum-lost': /^Cause: 2 monitors are down \(langara and orilla\)\. Affected: .* and 58 more\. /,
  'gateway-lost': /^Affected: (clients of [^;]+; )?\w+\/\w+/,
  'instance-down':
    /^It has stopped by itself\. Affected: clients of tcp:\/\/mail\.example\.net:25 of infra\/mail\. mail in project/,
  'web-lost': /^Affected: clients of blog\.example\.net; web\/blog\. /,
  'large-packets-lost': /^Only large requests fail, as with a wrong MTU\. /,
};

/** Lets promtool render the shipped description of an alert with these labels, on the last scrape. */
export function renderDescription(
  { alertname, ...labels }: LabelSet,
  recording: Recording,
  annotation = 'description',
): string | undefined {
  const folder = temporaryFolder();
  const description = alerts.find(({ alert }) => alert === alertname)?.annotations[annotation];
  const rule = { alert: alertname, expr: 'firing', annotations: { description } };
  writeFileSync(`${folder}/rules.yml`, JSON.stringify({ groups: [{ name: 'shipped', rules: [rule] }] }));
  const queried = toSeries(recording, new Set(description?.match(/\w+/g))).filter(({ values }) => values.at(-1) === 1);
  const test = {
    input_series: [...queried, { name: 'firing', labels }].map((one) => ({
      series: seriesOf({ ...one, value: 1 }),
      values: '1',
    })),
    // promtool only prints the alerts that a test does not expect.
    alert_rule_test: [{ eval_time: '0s', alertname, exp_alerts: [] }],
  };
  writeFileSync(`${folder}/test.yml`, JSON.stringify({ rule_files: ['rules.yml'], tests: [test] }));
  const { stderr, stdout } = spawnSync('promtool', ['test', 'rules', `${folder}/test.yml`], { encoding: 'utf8' });
  return readLabels(/Annotations:(.*)/.exec(stdout + stderr)?.[1] ?? '')['description'];
}
