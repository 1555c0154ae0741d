import { expect, test } from 'vitest';
import { describeMessage, messagesOf, sentTo } from '../../alerts/messages/play.ts';
import { toTimeline } from '../../alerts/messages/prometheus.ts';
import { STEP_SECONDS } from '../../alerts/messages/recording.ts';
import { rulesOf } from '../../alerts/replay/rule-inputs.ts';
import type { Series } from '../../alerts/replay/series.ts';
import { describeLab } from '../../support/labs/lab.ts';
import { replica, seriesOf } from './minutes.ts';

/* An alert that another one has covered must not send its first message after the repair. */

/** One character per minute: `repeat(['0', 2], ['1', 3])` is `00111`. */
const repeat = (...parts: readonly (readonly [digit: string, minutes: number])[]): string =>
  parts.map(([digit, minutes]) => digit.repeat(minutes)).join('');

/** A counter that rises by each digit per second. */
function counterOf(rates: Series): Series {
  let total = 0;
  const values = rates.values.map((rate = 0) => {
    total += rate * STEP_SECONDS;
    return total;
  });
  return { ...rates, values };
}

/** The mails, each with its minute. */
function listMails(names: readonly string[], series: readonly Series[]) {
  const selected = rulesOf(names.map((alertname) => ({ alertname })));
  const rules = selected.map(({ annotations: _, file: __, ...rule }) => rule);
  const mails = sentTo('mail', messagesOf(toTimeline(rules, series)));
  return mails.map((mail) => ({ text: describeMessage(mail), minute: Math.floor(mail.at / 60) }));
}

/** HAProxy's own exporter. The arguments are the number of servers, out of two, that are down, and the errors per second. */
function listHaproxyMails(down: string, errors: string) {
  const labels = { job: 'haproxy', instance: 'lb1', proxy: 'www' };
  const responses = (code: string, rates: string) =>
    counterOf(seriesOf('haproxy_frontend_http_responses_total', { ...labels, code }, rates));
  const isBackendDown = down.replaceAll('1', '0').replaceAll('2', '1');
  const series = [
    seriesOf('haproxy_backend_status', { ...labels, state: 'DOWN' }, isBackendDown),
    seriesOf('haproxy_backend_agg_server_status', { ...labels, state: 'DOWN' }, down),
    responses('5xx', errors),
    responses('2xx', down.replaceAll(/[01]/g, '5').replaceAll('2', '0')),
  ];
  return listMails(['HaproxyNoServers', 'HaproxyServerDown', 'HaproxyErrors'], series);
}

const textsOf = (mails: readonly { text: string }[]) => mails.map(({ text }) => text);

const OF_BACKEND = ['critical HaproxyNoServers', 'ended HaproxyNoServers'];

describeLab('promtool', () => {
  test.each([4, 12])('a backend that is down for %i minutes sends nothing else', (minutes) => {
    const down = repeat(['0', 2], ['2', minutes], ['1', 2], ['0', 18]);
    const mails = listHaproxyMails(down, repeat(['0', 2], ['5', minutes], ['0', 20]));
    expect(textsOf(mails)).toEqual(OF_BACKEND);
    // Three minutes of `keep_firing_for`, and at most five of `group_interval`.
    expect(mails[1]?.minute).toBeLessThanOrEqual(2 + minutes + 8);
  });

  test('errors and a server that outlast the repair of the backend are reported', () => {
    const mails = listHaproxyMails(repeat(['0', 2], ['2', 10], ['1', 12]), repeat(['0', 2], ['5', 22]));
    const rest = ['warning HaproxyErrors', 'warning HaproxyServerDown'];
    expect(textsOf(mails).toSorted()).toEqual([...OF_BACKEND, ...rest].toSorted());
  });

  test('errors that begin shortly before the backend fails are reported in time', () => {
    const mails = listHaproxyMails(repeat(['0', 6], ['2', 10], ['0', 18]), repeat(['0', 2], ['5', 14], ['0', 18]));
    expect(mails.find(({ text }) => text === 'warning HaproxyErrors')?.minute).toBeLessThan(16);
  });

  test('a server that returns from a long maintenance has time for its restore', () => {
    // Alertmanager sends the mails of MaintenanceOverrun every five minutes. One is due just after this restore.
    const minutes = 122;
    const own = { instance: 'a', member: 'orilla' };
    const unreachable = { ...own, alert: 'EvacuatedMemberUnreachable', rule_file: 'lxd' };
    const series = [
      ...replica('a', repeat(['9', minutes + 12])),
      seriesOf('rackwatch_member_maintenance', own, repeat(['1', minutes + 2], ['0', 10])),
      seriesOf('rackwatch_alert', unreachable, repeat(['1', minutes], ['_', 12])),
    ];
    expect(textsOf(listMails(['EvacuatedMemberUnreachable', 'MaintenanceOverrun'], series))).toEqual([
      'critical EvacuatedMemberUnreachable',
      'ended EvacuatedMemberUnreachable',
    ]);
  });
});
