import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { configureDebian } from '../../../src/cli/configure/debian.ts';
import { loadConfig } from '../../../src/config/load.ts';
import { insights } from '../../../src/insights/index.ts';
import { createIdentity } from '../../../src/self-signed.ts';
import { sources } from '../../../src/sources/index.ts';
import { freePort } from '../../support/free-port.ts';
import { startAlertmanager } from '../../support/labs/alertmanager.ts';
import { openHttpSink } from '../../support/labs/http-sink.ts';
import { openInbox } from '../../support/labs/inbox.ts';
import { run, until } from '../../support/labs/lab.ts';
import { type AlertLab, programOf } from '../../support/labs/needs.ts';
import { temporaryFile } from '../../support/temporary.ts';
import { runCommand } from '../run-command.ts';
import { allReceivers, createDebianRoot, createFolder, SECRET } from './folder.ts';

const notify = allReceivers('https://192.0.2.1');
const RUNBOOK = 'http://10.0.0.5:9947/runbooks/InstanceDown.md';

/** Tests the files of `configure` with the real programs. */
export function testConfiguredFiles(lab: AlertLab): void {
  const amtool = (...args: readonly string[]) => run(programOf(lab, 'amtool'), args);
  /** Writes the files for this version of Alertmanager, and returns their folder. */
  const install = async (entries: readonly object[], base?: string) => {
    const root = createDebianRoot(/version (\S+)/.exec(await amtool('--version'))?.[1] ?? '');
    configureDebian(loadConfig(createFolder({ notify: entries }, base).file, sources, insights), root);
    return join(root, 'etc/prometheus');
  };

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
      expect(await amtool('check-config', join(await install(entries), 'alertmanager.yml'))).toContain('SUCCESS');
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
    const file = join(await install([...notify.slice(0, 3), ...notify.slice(-1)]), 'alertmanager.yml');
    const routed = await amtool('config', 'routes', 'test', `--config.file=${file}`, ...labels.split(' '));
    expect(new Set(routed.trim().split('\n').at(-1)?.split(','))).toEqual(new Set(receivers.split(',')));
  });

  test('each receiver gets an alert with its secret and the link to the runbook', async () => {
    const identity = createIdentity({ commonName: 'mail', usage: 'server', hosts: ['127.0.0.1'] });
    const [inbox, sink] = [await openInbox({ ...identity, user: 'ops', password: SECRET }), await openHttpSink()];
    onTestFinished(() => inbox.close().then(sink.close));
    const entries = allReceivers(sink.url, `127.0.0.1:${inbox.smtpPort}`).filter((entry) => !('pushover' in entry));
    const file = join(await install(entries, sink.url), 'alertmanager.yml');
    writeFileSync(file, readFileSync(file, 'utf8').replaceAll(/group_wait: \w+/g, 'group_wait: 0s'));
    const caFile = temporaryFile('ca.crt');
    writeFileSync(caFile, identity.certificate);
    const alertmanager = await startAlertmanager({ lab, file, caFile, port: await freePort() });
    onTestFinished(() => alertmanager.stop());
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
}
