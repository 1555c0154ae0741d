import { writeFileSync } from 'node:fs';
import { expect, onTestFinished, test, vi } from 'vitest';
import { createIdentity } from '../../../src/self-signed.ts';
import { openInbox } from '../../support/labs/inbox.ts';
import { until } from '../../support/labs/lab.ts';
import type { AlertLab } from '../../support/labs/needs.ts';
import { temporaryFile } from '../../support/temporary.ts';
import { allReceivers, createFolder, SECRET } from '../configure/folder.ts';
import { install, openSink, startInstalled } from '../configure/installation.ts';
import { createSite, digest, expectations, withReport } from './site.ts';

/** Alertmanager has the real time. In the time zone in which it is noon, a report is due on any day. */
export function moveToNoon(): string {
  const hours = new Date().getUTCHours() - 12;
  const zone = `Etc/GMT${hours < 0 ? '' : '+'}${hours}`;
  vi.stubEnv('TZ', zone);
  onTestFinished(() => void vi.unstubAllEnvs());
  return zone;
}

const LINK = /http:\/\/10\.0\.0\.5:9947\/week\?week=\d{4}-W\d\d/;

export function testWeeklyMessages(lab: AlertLab): void {
  test('the weekly report reaches each kind of receiver that asks for it, with foreign text as text', async () => {
    moveToNoon();
    const identity = await createIdentity({ commonName: 'mail', usage: 'server', hosts: ['127.0.0.1'] });
    const [inbox, sink] = [await openInbox({ ...identity, user: 'ops', password: SECRET }), await openSink()];
    onTestFinished(inbox.close);
    const caFile = temporaryFile('ca.crt');
    writeFileSync(caFile, identity.certificate);
    const notify = allReceivers(sink.url, `127.0.0.1:${inbox.smtpPort}`)
      .filter((entry) => !entry.pushover)
      .map((entry) => (entry.pagerduty || entry.heartbeat ? entry : withReport(entry)));
    const { file } = createFolder({ notify, expectations }, sink.url);
    const alertmanager = await startInstalled(lab, await install(lab, file), caFile);
    const sentence = 'All is well.\r\nBcc: <b> =?utf-8?q?x?=';
    const { sendAt, status } = createSite(alertmanager.url).start(() => ({ ...digest, sentence }));
    await sendAt(Date.now());
    expect(status.error).toBeUndefined();

    const { html, subject, text } = await until(() => inbox.mails[0], { what: 'a mail' });
    expect(subject).toMatch(/^Week \d+: All is well\. Bcc: ‹b> = \?utf-8\?q\?x\?= \[rack1\]$/);
    expect(text).toContain(
      '\n\nWhat to do\n- Replace the disk in bay 1 of langara: now\n  osd.5, 24 unreadable sectors\n- Enl',
    );
    expect(html).toMatch(/What to do.*by 9 Jan.*\{\{ \.Status \}\}.*&lt;img.*Outages.*14 min.*99\.95 %.*168 hours/s);
    expect(html).not.toMatch(/<(b>|i>|img|!channel)/);
    const kinds = ['slack', 'discord', 'ntfy', 'telegram', 'webhook'];
    const bodies = await Promise.all(kinds.map((what) => until(() => sink.bodiesOf(what)[0], { what })));
    for (const body of [html, text, ...bodies]) expect(body).toMatch(LINK);
    const [slack, discord, ntfy] = bodies.map((body) => JSON.parse(body));
    expect(slack.attachments[0].text).toContain('• Start &lt;!channel&gt; [a](b) {{');
    expect(discord.embeds[0].description).toContain('• Start \\<!channel> \\[a](b) {{');
    expect(ntfy.embeds[0].description).toContain('• Start <!channel> [a](b) {{');
    const routed = (await alertmanager.alerts()).flatMap(({ receivers }) => receivers.map(({ name }) => name));
    expect(new Set(routed)).toEqual(new Set(['nobody', ...['mail', ...kinds].map((kind) => `${kind}-weekly`)]));
  });
}
