import { spawnSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { seriesOf } from '../../support/labs/page.ts';
import { temporaryFolder } from '../../support/temporary.ts';
import { markEmptyLabels } from '../alert-texts.ts';
import { alerts, type LabelSet, readLabels } from '../shipped.ts';
import type { Recording } from './recording.ts';
import { toSeries } from './series.ts';

/** The start of the description of the expected alert, by scenario. */
export const expectedMessages: Readonly<Record<string, RegExp>> = {
  'member-dies':
    /^Cause: langara is powered off\. Affected: clients of games\/minecraft at \S+; \S+, \S+, \S+ and \d+ more\. langara has not .* switch it on\.$/,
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

/** The scenarios that send more than the outage or the expected alert, or another one, once all delays are over. */
export const otherMessages: Readonly<Record<string, readonly string[]>> = {
  // The fault of the test lasts, so the maintenance never ends.
  'rolling-reboot': ['EvacuatedMemberUnreachable'],
  'two-in-maintenance': ['MaintenanceOverrun', 'SeveralMembersInMaintenance'],
  // An alert that sums the expected ones up, two certificates, and effects that are more urgent than their cause.
  'session-lost': ['BgpTransitPeerDown'],
  'certificate-ends': ['CertificateExpiresSoon', 'CertificateExpiring'],
  'balanced-lost': ['InstanceDown', 'OvnLoadBalancerDown'],
  'scrub-errors': ['CephHealthError', 'CephPgsInconsistent'],
  // Alerts without a finding. All but the last two only reach the digest.
  'gateway-lost': ['Outage', 'OvnGatewayNotPreferred'],
  'port-unbound': ['JoinIncomplete', 'Outage'],
  'osd-full': ['CephPoolFillingUp', 'Outage'],
  'scrub-paused': ['CephHealthWarning', 'CephScrubDisabled'],
  'cable-swapped': ['SwitchCableWrong', 'SwitchNeighborChanged'],
  'zone-old': ['DnsSerialLag', 'NsdZoneNotRefreshed'],
  'web-busy': ['HaproxyQueue', 'HaproxySessionsNearLimit'],
};

/** Lets promtool render the shipped texts of one alert of each name, on the last scrape. */
export function renderTexts(firing: readonly LabelSet[], recording: Recording): ReadonlyMap<string, LabelSet> {
  const folder = temporaryFolder();
  const byName = new Map(firing.toReversed().map(({ alertname = '', ...labels }) => [alertname, labels]));
  const rules = alerts
    .filter(({ alert }) => byName.has(alert))
    .map(({ alert, annotations: { description = '', summary = '' } }) => ({
      alert,
      expr: `firing{alertname="${alert}"} * on () group_left () (max(rackwatch_alert{alert="${alert}"}) or vector(1))`,
      annotations: { summary: markEmptyLabels(summary), description: markEmptyLabels(description) },
    }));
  writeFileSync(`${folder}/rules.yml`, JSON.stringify({ groups: [{ name: 'shipped', rules }] }));
  const queried = toSeries(recording, new Set(JSON.stringify(rules).match(/\w+/g)));
  const own = [...byName].map(([alertname, labels]) => ({
    name: 'firing',
    labels: { ...labels, alertname },
    values: [1],
  }));
  const test = {
    input_series: [...queried, ...own].map((one) => ({
      series: seriesOf({ ...one, value: 1 }),
      values: `${one.values.at(-1) ?? '_'}`,
    })),
    // promtool only prints the alerts that a test does not expect.
    alert_rule_test: rules.map(({ alert }) => ({ eval_time: '0s', alertname: alert, exp_alerts: [] })),
  };
  writeFileSync(`${folder}/test.yml`, JSON.stringify({ rule_files: ['rules.yml'], tests: [test] }));
  const { stderr, stdout } = spawnSync('promtool', ['test', 'rules', `${folder}/test.yml`], { encoding: 'utf8' });
  const printed = [...`${stdout}${stderr}`.matchAll(/Labels:.*alertname="(\w+)".*\n +Annotations:(.*)/g)];
  if (printed.length !== rules.length) throw new Error(`promtool: ${stdout}${stderr}`);
  return new Map(printed.map(([, name = '', annotations = '']) => [name, readLabels(annotations)]));
}
