import { expect, test } from 'vitest';
import { findRouteProblem } from '../../../src/cli/weekly/route.ts';
import { createFolder, receiversOf } from '../configure/folder.ts';
import { runCommand } from '../run-command.ts';
import { expectations, withReport } from './site.ts';

const receivers = [
  { name: 'oncall', opsgenie_configs: [{}] },
  { name: 'chat', slack_configs: [{ send_resolved: true }] },
  { name: 'mail', email_configs: [{ send_resolved: false }] },
];
const good = { receiver: 'mail', group_by: ['cluster', 'week'], repeat_interval: '5d' };

test.each([
  [[good, { receiver: 'oncall' }], /^$/],
  [[{ ...good, routes: [{ match_re: { alertname: 'Week.*' } }] }], /^$/],
  [[{ matchers: ['severity!="none"'] }, { matchers: ['cluster!~"rack."'] }, good], /^$/],
  [[], /oncall, which is a pager/],
  [[{ ...good, match: { cluster: 'rack2' } }], /pager/],
  [[{ ...good, continue: true }, { receiver: 'oncall' }], /pager/],
  [[{ ...good, receiver: 'chat' }], /send_resolved/],
  [[{ ...good, group_by: ['week'] }], /without group_by/],
  [[{ ...good, repeat_interval: undefined }], /every 4h/],
])('the routes %j have the problem %s', (routes, problem) => {
  const config = JSON.stringify({ route: { receiver: 'oncall', routes }, receivers });
  expect(findRouteProblem(config, 'rack1') ?? '').toMatch(problem);
});

test('a route for the severity none discards the report', () => {
  const routes = [{ matchers: ['severity="none"'], receiver: 'nobody' }];
  const config = { route: { receiver: 'oncall', routes }, receivers: [...receivers, { name: 'nobody' }] };
  expect(findRouteProblem(JSON.stringify(config), 'lxd')).toContain('no receiver');
});

test('configure only writes the route on request, also for a shared Alertmanager', async () => {
  const notify = receiversOf(['mail']);
  const { change, file, read } = createFolder({ notify, expectations });
  await runCommand('configure', '--config', file);
  expect(read('alerts/alertmanager.yml')).not.toMatch(/weekly/i);
  change({ notify: notify.map(withReport), expectations });
  expect((await runCommand('configure', '--config', file)).stdout).toContain('info and the weekly report');
  for (const name of ['alertmanager', 'alertmanager-additions'])
    expect(findRouteProblem(read(`alerts/${name}.yml`), 'rackwatch')).toBeUndefined();
  expect(read('compose.yaml')).toMatch(/- TZ=\w/);
});

test.each([
  ['pagerduty', 'a pager'],
  ['pushover', 'a pager'],
  ['heartbeat', 'a pager or a heartbeat'],
])('check rejects a report by %s', async (kind, message) => {
  const { file } = createFolder({ notify: receiversOf([kind]).map(withReport) });
  const { code, stderr } = await runCommand('check', '--config', file);
  expect([code, stderr]).toEqual([1, expect.stringContaining(`weekly_report: ${message}`)]);
});
