import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { createFolder, receiversOf } from '../../cli/configure/folder.ts';
import { runCommand } from '../../cli/run-command.ts';
import { describeLab, run } from '../../support/labs/lab.ts';

/** Half an hour of notifications, failed notifications, requests and failed requests. */
const behaviours = {
  works: ['0+1x30', '0x30', '0+1x30', '0x30'],
  refuses: ['0+1x30', '0+1x30', '0+1x30', '0+1x30'],
  idle: ['0x30', '0x30', '0x30', '0x30'],
  'needs retries': ['0+1x30', '0x30', '0+3x30', '0+2x30'],
  'is retried all day': ['1x30', '0x30', '0+1x30', '0+1x30'],
  'has recovered': ['0+1x27 28x2', '0+1x27 27x2', '0+1x27 28x2', '0+1x27 27x2'],
  'refuses beside the heartbeat': ['0+3x30', '0+1x30', '0+3x30', '0+1x30'],
};
const counters = ['notifications', 'notifications_failed', 'notification_requests', 'notification_requests_failed'];

type Case = readonly [kinds: string, byReceiver: Readonly<Record<string, keyof typeof behaviours>>, alerts: string];

const FAILING = 'AlertmanagerNotificationsFailing';

describeLab('promtool', () => {
  test.each<Case>([
    ['slack', { 'slack slack-critical': 'needs retries' }, 'Watchdog'],
    ['slack', { 'slack slack-critical': 'refuses', 'webhook heartbeat': 'works' }, FAILING],
    ['slack', { 'slack slack-critical': 'has recovered' }, `${FAILING} Watchdog`],
    ['slack', { 'slack rackwatch-slack-critical': 'idle', 'slack team': 'refuses' }, 'Watchdog'],
    ['slack', { 'slack rackwatch-slack-critical': 'refuses', 'slack team': 'works' }, FAILING],
    ['mail ntfy', { 'email mail-critical-warning': 'idle', 'discord ntfy-critical': 'refuses' }, `${FAILING} Watchdog`],
    ['mail ntfy', { email: 'refuses', discord: 'refuses' }, FAILING],
    ['mail', { 'email mail-info': 'is retried all day' }, `${FAILING} Watchdog`],
    ['webhook', { webhook: 'refuses beside the heartbeat' }, FAILING],
  ])('with %s and %j, these alerts fire: %s', async (kinds, byReceiver, alerts) => {
    const { file, folder } = createFolder({ notify: receiversOf([...kinds.split(' '), 'heartbeat']) });
    await runCommand('configure', '--config', file, '--for', 'slack team' in byReceiver ? 'existing' : 'compose');
    const series = Object.entries(byReceiver).flatMap(([receiver, behaviour]) => {
      const labels = `integration="${receiver.replace(' ', '", receiver_name="')}"`;
      return counters.map((name, index) => ({
        series: `alertmanager_${name}_total{${labels}}`,
        values: behaviours[behaviour][index],
      }));
    });
    const expectation = {
      expr: `group by (alertname) (ALERTS{alertstate="firing", alertname=~"Watchdog|${FAILING}"})`,
      eval_time: '30m',
      exp_samples: alerts.split(' ').map((name) => ({ labels: `{alertname="${name}"}`, value: 1 })),
    };
    const tests = [{ interval: '1m', input_series: series, promql_expr_test: [expectation] }];
    writeFileSync(join(folder, 'test.json'), JSON.stringify({ rule_files: ['alerts/rules/rackwatch.yml'], tests }));
    expect(await run('promtool', ['test', 'rules', join(folder, 'test.json')])).toContain('SUCCESS');
  });
});
