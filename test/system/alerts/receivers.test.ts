import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import { createIdentity } from '../../../src/self-signed.ts';
import { shortenIntervals } from '../../alerts/copies.ts';
import { createFolder, receiversOf, SECRET } from '../../cli/configure/folder.ts';
import {
  editFile,
  install,
  largeGroup,
  openSink,
  post,
  startInstalled,
  versionOf,
} from '../../cli/configure/installation.ts';
import { createSite, expectations, longDigest, withReport } from '../../cli/weekly/site.ts';
import { moveToNoon } from '../../cli/weekly/with-alertmanager.ts';
import { freePort } from '../../support/free-port.ts';
import { openInbox } from '../../support/labs/inbox.ts';
import { describeLab, until } from '../../support/labs/lab.ts';
import { type AlertLab, ntfyPrograms, programOf } from '../../support/labs/needs.ts';
import { startNtfy } from '../../support/labs/ntfy.ts';
import { start } from '../../support/labs/process.ts';
import { temporaryFile } from '../../support/temporary.ts';

/** Evaluates the written rules about the monitoring, with seconds in place of minutes. */
async function startPrometheus(lab: AlertLab, folder: string, alertmanagerUrl: string): Promise<void> {
  const static_configs = [{ targets: [new URL(alertmanagerUrl).host] }];
  const config = {
    global: { scrape_interval: '1s', evaluation_interval: '1s' },
    rule_files: ['fast.yml'],
    alerting: { alertmanagers: [{ static_configs }] },
    scrape_configs: [{ job_name: 'alertmanager', static_configs }],
  };
  writeFileSync(
    join(folder, 'fast.yml'),
    shortenIntervals(readFileSync(join(folder, 'rules/rackwatch.yml'), 'utf8'), 60),
  );
  writeFileSync(join(folder, 'prometheus.yml'), JSON.stringify(config));
  const server = start('prometheus', programOf(lab, 'prometheus'), [
    ...[`--config.file=${folder}/prometheus.yml`, `--storage.tsdb.path=${folder}/data`],
    ...[`--web.listen-address=127.0.0.1:${await freePort()}`, '--rules.alert.resend-delay=10s'],
  ]);
  onTestFinished(async () => void (await server.stop()));
}

describeLab(['alertmanager', 'newest alertmanager', 'newest ntfy'], () => {
  describe.each(['alertmanager', 'newest alertmanager'] as const)('%s', (lab) => {
    test.each(ntfyPrograms)('%s shows large groups with long texts', async (program) => {
      const ntfy = await startNtfy(program);
      const { file, folder } = createFolder({ notify: [{ ntfy: { url_file: 'secrets/ntfy' } }] });
      writeFileSync(join(folder, 'secrets/ntfy'), ntfy.topic);
      const alertmanager = await startInstalled(lab, await install(lab, file));
      // JSON needs six bytes for the second character, and UTF-8 four for the third.
      for (const character of ['x', '<', '🔥']) {
        await post(alertmanager, largeGroup(character));
        const isComplete = ({ title }: { title: string }) => title.includes(`${character}… (+299)`);
        const { message, title } = await until(async () => (await ntfy.read()).find(isComplete), {
          what: `a message with ${character}`,
        });
        expect(title).toMatch(/^www\d+ is down/);
        expect(message).toContain('/runbooks/InstanceDown.md');
      }
    });

    test.each(ntfyPrograms)(
      '%s gets the closing message, at low priority if it is as new as ntfy.sh',
      async (program) => {
        const ntfy = await startNtfy(program);
        const isNew = program !== ntfyPrograms[0];
        const { file, folder } = createFolder({ notify: [{ ntfy: { url_file: 'secrets/ntfy' } }] });
        writeFileSync(join(folder, 'secrets/ntfy'), isNew ? 'https://ntfy.sh/rack' : ntfy.topic);
        const installed = await install(lab, file);
        for (const name of ['alertmanager.yml', 'secrets/ntfy-critical.webhook_url'].map((one) => join(installed, one)))
          if (existsSync(name)) editFile(name, (text) => text.replaceAll('https://ntfy.sh/rack', ntfy.topic));
        const alertmanager = await startInstalled(lab, installed);
        const alert = { labels: { alertname: 'Outage', outage: 'any', severity: 'critical' }, startsAt: new Date() };
        await post(alertmanager, [alert]);
        await until(async () => (await ntfy.read()).length === 1, { what: 'the outage' });
        await post(alertmanager, [{ ...alert, endsAt: new Date() }]);
        await until(async () => (await ntfy.read()).length === 2, { what: 'its end' });
        expect((await ntfy.read()).map(({ priority }) => priority)).toEqual([5, isNew ? 2 : 5]);
      },
    );

    test.each(ntfyPrograms)('%s shows a long weekly report with its link', async (program) => {
      moveToNoon();
      const ntfy = await startNtfy(program);
      const { file, folder } = createFolder({
        notify: [withReport({ ntfy: { url_file: 'secrets/ntfy' } })],
        expectations,
      });
      writeFileSync(join(folder, 'secrets/ntfy'), ntfy.topic);
      const { url } = await startInstalled(lab, await install(lab, file));
      for (const [index, character] of ['x', '<', '🔥'].entries()) {
        await createSite(url, `rack${index}`)
          .start(() => longDigest(character))
          .sendAt(Date.now());
        const { message } = await until(async () => (await ntfy.read())[index], { what: `a report with ${character}` });
        expect(message).toContain(character.repeat(50));
        expect(message).toMatch(/ 29\d .*\/week\?week=\d{4}-W\d\d$/s);
      }
    });

    test.each([
      [465, true],
      [2465, 'implicit'],
    ])('mail to port %d with tls: %s starts with TLS, or is refused in advance', async (tlsPort, tls) => {
      const host = '127.0.0.65';
      const identity = await createIdentity({ commonName: 'mail', usage: 'server', hosts: [host] });
      const inbox = await openInbox({ ...identity, user: 'ops', password: SECRET, host, tlsPort });
      onTestFinished(inbox.close);
      const caFile = temporaryFile('ca.crt');
      writeFileSync(caFile, identity.certificate);
      const { file } = createFolder({
        notify: [{ mail: { ...receiversOf(['mail'])[0]?.mail, server: `${host}:${tlsPort}`, tls } }],
      });
      if (tlsPort !== 465 && Number.parseFloat(await versionOf(lab)) < 0.31)
        return await expect(install(lab, file)).rejects.toThrow('0.31');
      await post(await startInstalled(lab, await install(lab, file), caFile), largeGroup('x'));
      expect(await until(() => inbox.mails[0], { what: 'a mail' })).toMatchObject({ secure: true, user: 'ops' });
    });

    test('the heartbeat stops while no receiver of critical alerts works, and another receiver is told', async () => {
      const sink = await openSink();
      const [slack, webhook, heartbeat] = receiversOf(['slack', 'webhook', 'heartbeat']);
      const { file } = createFolder({ notify: [{ ...slack, severities: ['warning'] }, webhook, heartbeat] }, sink.url);
      const folder = await install(lab, file);
      const alertmanager = await startInstalled(lab, folder);
      await startPrometheus(lab, folder, alertmanager.url);
      const fires = async (name: string) =>
        (await alertmanager.alerts()).some(({ labels }) => labels['alertname'] === name);
      const wait = (what: string, condition: () => unknown) => until(condition, { what, timeoutMs: 120_000 });
      await wait('a heartbeat', () => sink.bodiesOf('heartbeat')[0]);
      sink.faults.set('webhook', 404);
      await post(alertmanager, largeGroup('x', 1));
      await wait('Slack is told', () => sink.bodiesOf('slack').join().includes('AlertmanagerNotificationsFailing'));
      await wait('the heartbeat stops', async () => !(await fires('Watchdog')));
      const beats = sink.bodiesOf('heartbeat').length;
      sink.faults.clear();
      await wait('the heartbeat resumes', () => sink.bodiesOf('heartbeat').length > beats + 1);
      await wait('the alert ends', async () => !(await fires('AlertmanagerNotificationsFailing')));
      expect(sink.bodiesOf('webhook').join()).toContain('InstanceDown');
    });
  });
});
