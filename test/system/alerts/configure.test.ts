import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { parse, stringify } from 'yaml';
import { readRules } from '../../alerts/shipped.ts';
import { allReceivers, createFolder, receiversOf } from '../../cli/configure/folder.ts';
import { openSink, post } from '../../cli/configure/installation.ts';
import { testConfiguredFiles } from '../../cli/configure/with-alertmanager.ts';
import { testLogins } from '../../cli/configure/with-logins.ts';
import { testMonitoringLogins } from '../../cli/configure/with-monitoring-logins.ts';
import { testProxy } from '../../cli/configure/with-proxy.ts';
import { testStockFiles } from '../../cli/configure/with-stock-files.ts';
import { runCommand } from '../../cli/run-command.ts';
import { testDelivery } from '../../delivery/with-daemons.ts';
import { freePort } from '../../support/free-port.ts';
import { startAlertmanager } from '../../support/labs/alertmanager.ts';
import { describeLab, run, until } from '../../support/labs/lab.ts';
import { programOf } from '../../support/labs/needs.ts';
import { temporaryFolder } from '../../support/temporary.ts';

const lab = 'newest alertmanager';
const cluster = 'rack (2)';

/** Routes of operators, to the receivers `team` and `oncall`. */
const ownRoutes = {
  'only a default receiver': [],
  'the old syntax': [{ match_re: { severity: 'critical|none' }, receiver: 'oncall', continue: true }],
  'a tree for each cluster': [
    { matchers: [`cluster="${cluster}"`], routes: [{ matchers: ['alertname="Watchdog"'], receiver: 'oncall' }] },
  ],
};

/** The operator's alerts. They look like ours, like the targets of our inhibition rules, and like their sources. */
const ownAlerts = [
  { alertname: 'PostgresDown', severity: 'critical' },
  { alertname: 'AlertingInterrupted', severity: 'info', name: 'Prometheus' },
  { alertname: 'Watchdog', severity: 'none' },
  { alertname: 'CephOsdDown', severity: 'warning', component: 'ceph' },
  { alertname: 'CephSilent', severity: 'critical', component: 'ceph' },
].map((labels) => ({ labels: { ...labels, cluster, job: 'own' } }));

async function startWith(config: object, folder: string) {
  const file = join(folder, 'alertmanager.yml');
  writeFileSync(file, stringify(config, { lineWidth: 0 }).replaceAll('/etc/alertmanager', folder));
  const alertmanager = await startAlertmanager({
    lab,
    file,
    port: await freePort(),
    flags: ['--cluster.listen-address='],
  });
  onTestFinished(() => alertmanager.stop());
  await post(alertmanager, ownAlerts);
  const statesOf = async (job: string) =>
    Object.fromEntries(
      (await alertmanager.alerts())
        .filter(({ labels }) => labels['job'] === job)
        .map(({ labels, receivers, status }) => [
          labels['alertname'],
          `${status.state} ${receivers.map(({ name }) => name)}`,
        ]),
    );
  return { url: alertmanager.url, statesOf };
}

describeLab([lab, 'tinyproxy'], () => testProxy(lab));

describeLab(lab, () => {
  testConfiguredFiles(lab);
  testLogins(lab);
  testMonitoringLogins(lab);
  testStockFiles(lab);
  testDelivery(lab);

  test('amtool accepts the configuration of the container', async () => {
    const { file, folder } = createFolder({ notify: allReceivers('https://192.0.2.1') });
    await runCommand('configure', '--config', file);
    expect(await run(programOf(lab, 'amtool'), ['check-config', join(folder, 'alerts/alertmanager.yml')])).toContain(
      'SUCCESS',
    );
  });

  test.each(Object.entries(ownRoutes))(
    'the additions change nothing for an operator with %s',
    async (_name, routes) => {
      const [sink, etc] = [await openSink(), temporaryFolder()];
      const [slack, heartbeat] = receiversOf(['slack', 'heartbeat']);
      const notify = [{ ...slack, quiet_hours: { from: '22:00', to: '00:00', time_zone: 'UTC' } }, heartbeat];
      const sources = { lxd: { endpoints: ['unix:///nonexistent'] }, ceph: { managers: ['http://192.0.2.1:9283'] } };
      const { file, folder, read } = createFolder({ sources, notify, links: { cluster } }, sink.url);
      const { stdout } = await runCommand('configure', '--config', file, '--for', 'existing');
      mkdirSync(join(etc, 'templates'));
      writeFileSync(join(etc, 'templates/mail.tmpl'), 'mine');
      for (const command of stdout.match(/install .*\/etc\/alertmanager.*/g) ?? [])
        await run('sh', ['-c', command.replace('-g prometheus ', '').replace('/etc/alertmanager', etc)]);
      expect(readFileSync(join(etc, 'templates/mail.tmpl'), 'utf8')).toBe('mine');

      const own = { route: { receiver: 'team', routes }, receivers: [{ name: 'team' }, { name: 'oncall' }] };
      const added = parse(read('alerts/alertmanager-additions.yml'));
      const route = { ...own.route, routes: [...added.route.routes, ...routes] };
      const before = await startWith(own, etc);
      const after = await startWith({ ...added, route, receivers: [...own.receivers, ...added.receivers] }, etc);
      const rules = readRules(`${folder}/alerts/rules`);
      const ours = (alertname: string, labels: object) => ({
        labels: {
          ...rules.find(({ alert }) => alert === alertname)?.labels,
          ruleset: 'rackwatch',
          alertname,
          job: 'rackwatch',
          ...labels,
        },
        startsAt: new Date(Date.now() - 60_000).toISOString(),
      });
      await post(after, [
        ours('Watchdog', {}),
        ours('MemberOffline', { cluster, absent: 'm1', member: 'm1' }),
        ours('RackwatchDown', { cluster }),
        ours('AlertingInterrupted', { cluster, name: 'Prometheus' }),
        ours('CephOsdDown', { cluster, absent: 'm2' }),
      ]);
      await until(() => sink.bodiesOf('heartbeat')[0] && sink.bodiesOf('slack').join().includes('MemberOffline'), {
        what: 'our alerts arrive',
      });
      expect(await after.statesOf('own')).toEqual(await before.statesOf('own'));
      expect(await after.statesOf('rackwatch')).toMatchObject({
        AlertingInterrupted: expect.stringMatching(/^suppressed /),
        CephOsdDown: 'active rackwatch-slack-warning',
      });
    },
  );
});
