import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { createIdentity } from '../../../src/self-signed.ts';
import { openHttpSink } from '../../support/labs/http-sink.ts';
import { openInbox } from '../../support/labs/inbox.ts';
import { run, until } from '../../support/labs/lab.ts';
import { type AlertLab, programOf } from '../../support/labs/needs.ts';
import { temporaryFile } from '../../support/temporary.ts';
import { runCommand } from '../run-command.ts';
import { testWeeklyMessages } from '../weekly/with-alertmanager.ts';
import { allReceivers, createFolder, receiversOf, SECRET } from './folder.ts';
import { editFile, install, largeGroup, openSink, post, startInstalled } from './installation.ts';

const notify = allReceivers('https://192.0.2.1');
const RUNBOOK = 'http://10.0.0.5:9947/runbooks/InstanceDown.md';

/** Tests the files of `configure` with the real programs. */
export function testConfiguredFiles(lab: AlertLab): void {
  const amtool = (...args: readonly string[]) => run(programOf(lab, 'amtool'), args);
  const installWith = (entries: readonly object[], base?: string) =>
    install(lab, createFolder({ notify: entries }, base).file);

  testWeeklyMessages(lab);

  test('promtool accepts the written files and the lines for an existing Prometheus', async () => {
    const { file, folder } = createFolder({
      notify,
      links: { cluster: 'rack "$1"', grafana: 'https://g.example.org' },
    });
    const { stdout } = await runCommand('configure', '--config', file, '--for', 'existing');
    const lines = /^ {2}rule_files:.*?\n\n/ms.exec(stdout)?.[0] ?? '';
    writeFileSync(join(folder, 'additions.yml'), lines);
    const files = ['alerts/prometheus.yml', 'alerts/prometheus-ha.yml', 'additions.yml'].map((name) =>
      join(folder, name),
    );
    expect(lines).toContain('job_name: rackwatch');
    expect(await run(programOf(lab, 'promtool'), ['check', 'config', ...files])).not.toContain('FAILED');
  });

  test.each([['no receiver', []], ...notify.map((entry) => [Object.keys(entry).join(), [entry]] as const)] as const)(
    'amtool accepts the configuration with %s',
    async (_name, entries) => {
      expect(await amtool('check-config', join(await installWith(entries), 'alertmanager.yml'))).toContain('SUCCESS');
    },
  );

  test.each([
    ['severity=critical', 'pagerduty-critical,ntfy-critical,mail-critical-warning'],
    ['severity=warning', 'mail-critical-warning,ntfy-warning'],
    ['severity=info', 'mail-info'],
    ['severity=none', 'nobody'],
    ['severity=none alertname=Watchdog', 'heartbeat,nobody'],
    ['severity=mistake', 'mail-critical-warning'],
  ])('an alert with %s reaches %s', async (labels, receivers) => {
    const file = join(await installWith([...notify.slice(0, 3), ...notify.slice(-1)]), 'alertmanager.yml');
    const routed = await amtool('config', 'routes', 'test', `--config.file=${file}`, ...labels.split(' '));
    expect(new Set(routed.trim().split('\n').at(-1)?.split(','))).toEqual(new Set(receivers.split(',')));
  });

  test.each([
    ['severity=critical alertname=Outage project=shop', 'slack-critical,ntfy-critical'],
    ['severity=warning project=a.b', 'slack-warning,ntfy-warning'],
    ['severity=warning project=a-b', 'ntfy-warning'],
    ['severity=warning project=shop-2', 'ntfy-warning'],
    ['severity=critical alertname=Outage', 'ntfy-critical'],
    ['severity=critical alertname=AlertmanagerNotificationsFailing', 'ntfy-critical'],
    ['severity=mistake', 'ntfy-warning'],
  ])('with a receiver for projects, an alert with %s reaches %s', async (labels, receivers) => {
    const team = { ...receiversOf(['slack'])[0], projects: ['shop', 'a.b'] };
    const file = join(await installWith([team, ...receiversOf(['ntfy'])]), 'alertmanager.yml');
    const routed = await amtool('config', 'routes', 'test', `--config.file=${file}`, ...labels.split(' '));
    expect(routed.trim().split('\n').at(-1)).toBe(receivers);
  });

  test('each receiver gets an alert with its secret and the link to the runbook', async () => {
    const identity = await createIdentity({ commonName: 'mail', usage: 'server', hosts: ['127.0.0.1'] });
    const [inbox, sink] = [await openInbox({ ...identity, user: 'ops', password: SECRET }), await openHttpSink()];
    onTestFinished(() => inbox.close().then(sink.close));
    const entries = allReceivers(sink.url, `127.0.0.1:${inbox.smtpPort}`).filter((entry) => !('pushover' in entry));
    const caFile = temporaryFile('ca.crt');
    writeFileSync(caFile, identity.certificate);
    const alertmanager = await startInstalled(lab, await installWith(entries, sink.url), caFile);
    const annotations = ['summary=www1 is down', `runbook_url=${RUNBOOK}`, 'dashboard_url=/d/x'];
    const quoted = annotations.map((text) => `--annotation=${text.replace(/=(.*)/, '="$1"')}`);
    await alertmanager.amtool('alert', 'add', 'alertname=InstanceDown', 'severity=critical', ...quoted);
    await alertmanager.amtool('alert', 'add', 'alertname=Watchdog', 'severity=none');
    const kinds = ['pagerduty', 'ntfy', 'slack', 'telegram', 'discord', 'webhook', 'heartbeat'];
    for (const kind of kinds) {
      const request = await until(() => sink.requests.find(({ url }) => url.startsWith(`/${kind}`)), { what: kind });
      expect(JSON.stringify(request), kind).toContain(SECRET);
      expect(request.body, kind).toContain(kind === 'heartbeat' ? 'Watchdog' : RUNBOOK);
    }
    const mail = await until(() => inbox.mails[0], { what: 'a mail' });
    expect(mail).toMatchObject({ to: 'ops@example.org', secure: true, text: expect.stringContaining(RUNBOOK) });
    expect(mail.text).not.toMatch(/\/d\/x|example\.net/);
    expect(alertmanager.log()).not.toMatch(/level=(error|ERROR)|hunter2/);
  });

  test('a large group with long texts stays within the limits of the messengers, and starts with the fault', async () => {
    const sink = await openSink();
    const kinds = ['slack', 'telegram', 'discord', 'pagerduty'];
    await post(await startInstalled(lab, await installWith(receiversOf(kinds, sink.url), sink.url)), largeGroup('x'));
    const [slack, telegram, discord, pagerduty] = await Promise.all(
      kinds.map(async (kind) =>
        JSON.parse(await until(() => sink.bodiesOf(kind).find((body) => body.includes('(+299)')), { what: kind })),
      ),
    );
    const [{ description, title }] = discord.embeds;
    expect(title).toMatch(/^www\d+ is down .{1,235}$/);
    expect([slack.attachments[0].fallback, pagerduty.payload.summary]).toEqual([title, title]);
    for (const text of [description, telegram.text]) {
      expect(text.length).toBeLessThan(4096);
      expect(text).toContain(`… and ${299 - text.match(/^Also: /gm).length} more`);
    }
    // Pushover only shows this much.
    expect(description.slice(0, 1024)).toContain(RUNBOOK);
  });

  test.each([{ alertname: 'Outage', outage: 'any' }, { alertname: 'InstanceDown' }])(
    'Slack and Discord get the names in $alertname as text, and its links unchanged',
    async (own) => {
      const sink = await openSink();
      const kinds = ['slack', 'discord', 'ntfy'];
      const name = '<!channel>&[go](x.example)_*';
      const card_url = 'http://10.0.0.5:9947/faults/Outage?outage=redundancy.bgp_transit';
      const annotations = { summary: name, description: name, verdict: name, card_url };
      const alertmanager = await startInstalled(lab, await installWith(receiversOf(kinds, sink.url), sink.url));
      await post(alertmanager, [{ labels: { ...own, severity: 'critical', cluster: name }, annotations }]);
      const [slack, discord, ntfy] = await Promise.all(
        kinds.map(async (kind) => JSON.parse(await until(() => sink.bodiesOf(kind)[0], { what: kind }))),
      );
      const { fallback, text, title } = slack.attachments[0];
      const cases = [
        [[title, fallback, text], '&lt;!channel&gt;&amp;[go](x.example)_*'],
        [[discord.embeds[0].title, discord.embeds[0].description], String.raw`\<!channel>&\[go](x.example)\_\*`],
        [[ntfy.embeds[0].title, ntfy.embeds[0].description], name],
      ] as const;
      for (const [texts, escaped] of cases) {
        expect(texts[0]).toBe(`${escaped} [${escaped}]`);
        expect(texts.at(-1)).toContain(card_url);
        expect(texts.join().replaceAll(escaped, '')).not.toContain('channel');
      }
    },
  );

  test('a failing receiver is also reported to those that get no critical alerts', async () => {
    const [mail, ntfy, slack] = receiversOf(['mail', 'ntfy', 'slack']);
    const folder = await installWith([
      ntfy ?? {},
      { ...mail, severities: ['info'] },
      { ...slack, severities: ['warning', 'info'] },
    ]);
    const labels = ['alertname=AlertmanagerNotificationsFailing', 'severity=critical'];
    const routed = await amtool('config', 'routes', 'test', `--config.file=${folder}/alertmanager.yml`, ...labels);
    expect(routed).toMatch(/^ntfy-critical,mail-info,slack-warning$/m);
  });

  test('quiet hours hold back critical alerts only on request, and what still fires arrives afterwards', async () => {
    const sink = await openSink();
    // The quiet hours last in Tokyo, and ended half an hour ago in the zone that is two hours ahead.
    const inTokyo = (hours: number) => new Date(Date.now() + (9 + hours) * 3_600_000).toISOString().slice(11, 16);
    const quiet = { from: inTokyo(-20), to: inTokyo(1.5), time_zone: 'asia/tokyo' };
    const [slack, discord, heartbeat = {}] = receiversOf(['slack', 'discord', 'heartbeat'], sink.url);
    const severities = ['critical', 'warning', 'info'];
    const entries = [
      { ...slack, severities, quiet_hours: quiet },
      { ...discord, severities, quiet_hours: { ...quiet, hold_critical: true } },
      heartbeat,
    ];
    const folder = await installWith(entries, sink.url);
    const alertmanager = await startInstalled(lab, folder);
    const alerts = severities.map((severity) => ({
      labels: { alertname: 'MemberOffline', member: severity, absent: severity, severity },
      annotations: { summary: `is ${severity}` },
    }));
    await post(alertmanager, [...alerts, { labels: { alertname: 'Watchdog', severity: 'none' } }]);
    const arrived = (kind: string) =>
      severities.filter((severity) => sink.bodiesOf(kind).join().includes(`is ${severity}`));
    await until(() => sink.bodiesOf('heartbeat').length > 1 && arrived('slack').length > 0, {
      what: 'all groups were due',
    });
    expect([arrived('slack'), arrived('discord')]).toEqual([['critical'], []]);
    editFile(join(folder, 'alertmanager.yml'), (text) => text.replaceAll('Asia/Tokyo', 'Etc/GMT-11'));
    await fetch(`${alertmanager.url}/-/reload`, { method: 'POST' });
    await until(() => arrived('slack').length === 3 && arrived('discord').length === 3, { what: 'the rest arrives' });
  });
}
