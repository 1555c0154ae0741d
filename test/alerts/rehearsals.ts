import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { createFolder, receiversOf } from '../cli/configure/folder.ts';
import { install, openSink, post, startInstalled } from '../cli/configure/installation.ts';
import { rackwatch } from '../cli/program.ts';
import { freePort } from '../support/free-port.ts';
import { type Alertmanager, startAlertmanager } from '../support/labs/alertmanager.ts';
import type { AlertLab } from '../support/labs/needs.ts';
import { copyShipped } from './copies.ts';
import { openReceivers, type Receivers } from './receivers.ts';

/** Factor by which all intervals are shortened. */
const SPEED = 20;

export function testRehearsals(lab: AlertLab): void {
  let receivers: Receivers;
  let alertmanager: Alertmanager;
  let folder: string;

  beforeAll(async () => {
    receivers = await openReceivers();
    folder = copyShipped(SPEED, {}, receivers.replacements).folder;
    const { caFile } = receivers;
    const file = join(folder, 'alertmanager.yml');
    alertmanager = await startAlertmanager({ lab, file, port: await freePort(), caFile });
  });

  afterAll(async () => {
    await alertmanager?.stop();
    await receivers?.close();
    rmSync(folder, { recursive: true, force: true });
  });

  const rehearse = (...args: readonly string[]) => rackwatch('rehearse', ...args, '--alertmanager', alertmanager.url);

  test('a rehearsal arrives like a real alert, and so does its recovery', async () => {
    const { code, stderr, stdout } = await rehearse('Outage', '--member', 'orilla');
    expect([code, stderr]).toEqual([0, '']);
    expect(stdout).toContain('Outage, marked as a rehearsal, is routed to pager, mail\n');
    expect(stdout.match(/^✓ pager: pagerduty accepted after \d+ s$/gm)).toHaveLength(2);
    expect(stdout.match(/^✓ mail: email accepted after \d+ s$/gm)).toHaveLength(2);
    const title = 'Rehearsal of Outage (orilla) [rehearsal]';
    const { mails, pages } = receivers.inbox;
    expect([...new Set(pages.map(({ event_action }) => event_action))]).toEqual(['trigger', 'resolve']);
    expect(pages[0]?.payload.summary).toBe(title);
    expect([...new Set(mails.map(({ subject }) => subject))]).toEqual([title, `Test finished: ${title}`]);
  });

  test('a rehearsal that would notify nobody is reported at once', async () => {
    expect(await rehearse('MemberInMaintenance')).toMatchObject({
      code: 1,
      stdout: expect.stringContaining('✗ these receivers have no integration: Alertmanager sends no notification\n'),
    });
    await alertmanager.amtool(...'silence add rehearsal=~.+ -d 1h -a test -c test'.split(' '));
    expect(await rehearse('CephOsdDown')).toMatchObject({
      code: 1,
      stdout: expect.stringContaining('✗ silenced or inhibited: Alertmanager sends no notification\n'),
    });
  });

  test('beside a heartbeat, a webhook gets its ticks only while it works', async () => {
    const sink = await openSink();
    const { file } = createFolder({ notify: receiversOf(['webhook', 'heartbeat'], sink.url) }, sink.url);
    const installed = await startInstalled(lab, await install(lab, file));
    await post(installed, [{ labels: { alertname: 'Watchdog', severity: 'none' } }]);
    const results = [];
    for (const fault of [0, 404, 'hangs'] as const) {
      sink.faults.set('webhook', fault);
      const { code, stdout } = await rackwatch('rehearse', 'MemberOffline', '--alertmanager', installed.url);
      results.push([code, stdout.match(/✓/g)?.length ?? 0]);
    }
    expect(results).toEqual([
      [0, 2],
      [1, 0],
      [1, 0],
    ]);
  });
}
