import { writeFileSync } from 'node:fs';
import { expect, onTestFinished, test } from 'vitest';
import { openSink, post } from '../../cli/configure/installation.ts';
import { freePort } from '../../support/free-port.ts';
import { startAlertmanager } from '../../support/labs/alertmanager.ts';
import { until } from '../../support/labs/lab.ts';
import type { AlertLab } from '../../support/labs/needs.ts';
import { temporaryFile } from '../../support/temporary.ts';
import { type LabelSet, secondsOf } from '../shipped.ts';
import { deliver, keyOf, type Message, type Post, shippedRouting } from './alertmanager.ts';

const SPEED = 200;
/** Longer than each `group_interval`, so that the order of the messages does not depend on the speed of the machine. */
const STEP_SECONDS = 600;

const outage = (id: string, severity: string) => ({
  alertname: 'Outage',
  component: 'rackwatch',
  outage: id,
  severity,
});
const osd = (id: string) => ({ alertname: 'CephOsdDown', component: 'ceph', severity: 'warning', osd: id });
const down = { alertname: 'RackwatchDown', component: 'rackwatch', severity: 'critical' };
const interrupted = {
  alertname: 'AlertingInterrupted',
  component: 'rackwatch',
  severity: 'critical',
  name: 'Prometheus',
};

/** Groups, an alert that joins one, an inhibition that outlasts an end, the repetition of that end, and a return. */
const changes: readonly (readonly [LabelSet, isFiring: boolean])[] = [
  [osd('1'), true],
  [outage('a', 'warning'), true],
  [outage('a', 'critical'), true],
  [down, true],
  [interrupted, true],
  [outage('b', 'critical'), true],
  [osd('2'), true],
  [osd('1'), false],
  [outage('b', 'critical'), false],
  [interrupted, false],
  [down, false],
  [osd('1'), false],
  [outage('b', 'critical'), false],
  [outage('a', 'critical'), false],
  [outage('b', 'critical'), true],
  [osd('2'), false],
];

const posts = changes.map(([labels, isFiring], index): Post => ({ at: index * STEP_SECONDS, labels, isFiring }));

const summarize = ({ firing, receiver, resolved }: Omit<Message, 'at' | 'news'>): string =>
  `${receiver} firing ${firing.map(keyOf).sort()} resolved ${resolved.map(keyOf).sort()}`;

function summarizeWebhook(body: string): string {
  const { alerts, receiver } = JSON.parse(body) as { receiver: string; alerts: { status: string; labels: LabelSet }[] };
  const labelsOf = (wanted: string) => alerts.filter(({ status }) => status === wanted).map(({ labels }) => labels);
  return summarize({ receiver, firing: labelsOf('firing'), resolved: labelsOf('resolved') });
}

function writeConfig(url: string): string {
  const { inhibit_rules, route } = shippedRouting;
  const hook = (name: string, path: string) => ({ name, webhook_configs: [{ url: `${url}/${path}` }] });
  const silent = ['nobody', 'digest', 'weekly'].map((name) => ({ name }));
  const receivers = [hook('pager', 'sent'), hook('mail', 'sent'), hook('deadmansswitch', 'tick'), ...silent];
  const shorten = (key: string, value: string) =>
    /^group_(wait|interval)$/.test(key) || value === '50s' ? `${(1000 * secondsOf(value)) / SPEED}ms` : value;
  const file = temporaryFile('alertmanager.yml');
  writeFileSync(file, JSON.stringify({ route, inhibit_rules, receivers }, shorten));
  return file;
}

export function testModelOfAlertmanager(lab: AlertLab): void {
  test('the model sends the messages of the real Alertmanager', async () => {
    const sink = await openSink();
    const flags = ['--cluster.listen-address='];
    const alertmanager = await startAlertmanager({ lab, file: writeConfig(sink.url), flags, port: await freePort() });
    onTestFinished(() => alertmanager.stop());
    const send = (labels: LabelSet, isFiring: boolean) =>
      post(alertmanager, [{ labels, startsAt: new Date(), endsAt: new Date(Date.now() + (isFiring ? 3_600_000 : 0)) }]);
    await send({ alertname: 'Watchdog' }, true);
    for (const { at, isFiring, labels } of posts) {
      await send(labels, isFiring);
      // The pings are the clock of Alertmanager: one a minute.
      const ticks = sink.bodiesOf('tick').length + STEP_SECONDS / 60;
      await until(() => sink.bodiesOf('tick').length >= ticks, { what: 'each group has been flushed' });
      const expected = deliver(posts, at + STEP_SECONDS).map(summarize);
      expect(sink.bodiesOf('sent').map(summarizeWebhook).sort()).toEqual(expected.sort());
    }
    expect(sink.bodiesOf('sent').length).toBeGreaterThan(posts.length);
  });
}
