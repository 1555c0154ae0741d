import { spawn } from 'node:child_process';
import { existsSync, mkdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import { createFolder, receiversOf } from '../../cli/configure/folder.ts';
import { editFile, install, openSink, post } from '../../cli/configure/installation.ts';
import { main } from '../../cli/program.ts';
import { createSite, expectations, withReport } from '../../cli/weekly/site.ts';
import { moveToNoon } from '../../cli/weekly/with-alertmanager.ts';
import { freePort } from '../../support/free-port.ts';
import { type Alertmanager, startAlertmanager } from '../../support/labs/alertmanager.ts';
import { describeLab, until } from '../../support/labs/lab.ts';
import type { AlertLab } from '../../support/labs/needs.ts';
import { temporaryFolder } from '../../support/temporary.ts';

const WEEK_MS = 7 * 86_400_000;

/** A webhook that asks for the report, and a pager. All intervals but the report's `repeat_interval` are a second. */
async function setUp(lab: AlertLab, keys: object = {}) {
  moveToNoon();
  const sink = await openSink();
  const [pager, webhook, heartbeat] = receiversOf(['pagerduty', 'webhook', 'heartbeat'], sink.url);
  const notify = [pager, withReport({ ...webhook, ...keys }), heartbeat];
  const file = join(await install(lab, createFolder({ notify, expectations }, sink.url).file), 'alertmanager.yml');
  editFile(file, (text) => text.replaceAll(/(?<=_(wait|interval): )\d+[smh]/g, '1s'));
  const start = async (options: object = { flags: ['--cluster.listen-address='] }) => {
    const alertmanager = await startAlertmanager({ lab, file, port: await freePort(), ...options });
    onTestFinished(() => alertmanager.stop());
    return alertmanager;
  };
  /** Waits for the reports of these clusters, and for some more rounds in which nothing else may arrive. */
  const expectReports = async (alertmanager: Alertmanager, clusters: readonly string[]) => {
    await until(() => sink.bodiesOf('webhook').length >= clusters.length, { what: 'the reports arrive' });
    const beats = sink.bodiesOf('heartbeat').length;
    await post(alertmanager, [{ labels: { alertname: 'Watchdog', severity: 'none' } }]);
    await until(() => sink.bodiesOf('heartbeat').length > beats + 2, { what: 'three heartbeats' });
    expect(
      sink
        .bodiesOf('webhook')
        .map((body) => JSON.parse(body).commonLabels.cluster)
        .toSorted(),
    ).toEqual(clusters);
    expect(sink.bodiesOf('pagerduty')).toEqual([]);
  };
  return { file, sink, start, expectReports };
}

const send = ({ url }: Alertmanager, cluster?: string) => createSite(url, cluster).start().sendAt(Date.now());
const reload = ({ url }: Alertmanager) => fetch(`${url}/-/reload`, { method: 'POST' });

describeLab(['alertmanager', 'newest alertmanager'], () => {
  test('serve sends the weekly report from its archive, and not again after kill -9', async () => {
    const { expectReports, start } = await setUp('alertmanager');
    const alertmanager = await start();
    const { file, folder } = createSite(alertmanager.url);
    const archive = join(folder, 'state.json.archive');
    const monday = new Date(Date.now() - 3 * WEEK_MS);
    monday.setUTCDate(monday.getUTCDate() - monday.getUTCDay() + 1);
    mkdirSync(join(archive, monday.toISOString().slice(0, 10)), { recursive: true });
    for (let run = 0; run < 2; run++) {
      const child = spawn(process.execPath, [main, 'serve', '--config', file, '--listen', '127.0.0.1:0'], {
        stdio: 'ignore',
      });
      onTestFinished(() => void child.kill('SIGKILL'));
      await until(() => existsSync(join(archive, 'reports.v1.json')), {
        what: 'the report is taken',
        timeoutMs: 180_000,
      });
      child.kill('SIGKILL');
      // As if the process had died before it wrote the record.
      rmSync(join(archive, 'reports.v1.json'));
      await expectReports(alertmanager, ['rack1']);
    }
  });

  describe.each(['alertmanager', 'newest alertmanager'] as const)('the weekly report with %s', (lab) => {
    test('arrives once per cluster from replicas and a mesh, also during a maintenance', async () => {
      const { expectReports, start } = await setUp(lab);
      const first = await start({});
      const second = await start({ peers: [first.peer] });
      await post(first, [{ labels: { alertname: 'MemberInMaintenance', severity: 'none', cluster: 'rack1' } }]);
      await Promise.all([send(first), send(first), send(first, 'rack2')]);
      await expectReports(first, ['rack1', 'rack2']);
      await send(second);
      await expectReports(second, ['rack1', 'rack2']);
    });

    test('arrives once although Alertmanager is down, and restarts before and after the delivery', async () => {
      const { expectReports, sink, start } = await setUp(lab);
      const options = { port: await freePort(), storage: temporaryFolder(), flags: ['--cluster.listen-address='] };
      const site = createSite(`http://127.0.0.1:${options.port}`);
      const { sendAt, status } = site.start();
      await sendAt(Date.now());
      expect(status.error).toContain('links.alertmanager');
      sink.faults.set('webhook', 503);
      for (const clusters of [[], ['rack1'], ['rack1']]) {
        const alertmanager = await start(options);
        await site.start().sendAt(Date.now());
        await expectReports(alertmanager, clusters);
        await alertmanager.stop();
        sink.faults.clear();
      }
    });

    test('waits for quiet hours and for a silence', async () => {
      const { expectReports, file, start } = await setUp(lab, {
        quiet_hours: { from: '11:00', to: '15:00', time_zone: moveToNoon() },
      });
      const alertmanager = await start();
      const silence = await alertmanager.amtool('silence', 'add', 'cluster=rack2', '--author=ops', '--comment=work');
      await Promise.all([send(alertmanager), send(alertmanager, 'rack2')]);
      await expectReports(alertmanager, []);
      editFile(file, (text) => text.replace('15:00', '11:30'));
      await reload(alertmanager);
      await expectReports(alertmanager, ['rack1']);
      await alertmanager.amtool('silence', 'expire', /[\da-f-]{36}/.exec(silence)?.[0] ?? '');
      await expectReports(alertmanager, ['rack1', 'rack2']);
    });

    test('is not taken from a clock that is behind, and ends without a message after one that was ahead', async () => {
      const { expectReports, start } = await setUp(lab);
      const alertmanager = await start();
      const { sendAt, status } = createSite(alertmanager.url).start();
      await sendAt(Date.now() - WEEK_MS);
      expect(status.error).toBeDefined();
      await sendAt(Date.now(), Date.now() + 9 * WEEK_MS);
      await expectReports(alertmanager, ['rack1', 'rack1']);
      await sendAt(Date.now());
      await expectReports(alertmanager, ['rack1', 'rack1']);
      expect((await alertmanager.alerts()).filter(({ labels }) => labels['week'])).toHaveLength(1);
    });

    test('is held back while edited routes lead to the pager', async () => {
      const { expectReports, file, start } = await setUp(lab);
      editFile(file, (text) => text.replace('receiver: webhook-weekly', 'receiver: pagerduty-critical # edited'));
      const alertmanager = await start();
      const { sendAt, status } = createSite(alertmanager.url).start();
      await sendAt(Date.now());
      expect([status.error, await alertmanager.alerts()]).toEqual([expect.stringContaining('pagerduty-critical'), []]);
      editFile(file, (text) => text.replace('pagerduty-critical # edited', 'webhook-weekly'));
      await reload(alertmanager);
      await sendAt(Date.now());
      await expectReports(alertmanager, ['rack1']);
    });
  });
});
