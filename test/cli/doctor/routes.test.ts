import { expect, test } from 'vitest';
import { parse, stringify } from 'yaml';
import { ADDITIONS_FILE } from '../../../src/cli/configure/additions.ts';
import { listRouteProblems } from '../../../src/cli/doctor/routes.ts';
import { deliver } from '../../alerts/messages/alertmanager.ts';
import { readShipped } from '../../alerts/shipped.ts';
import { createFolder, receiversOf } from '../configure/folder.ts';
import { runCommand } from '../run-command.ts';

/** Merges the file of `configure --for existing`, as its first lines say. */
async function withAdditions(config: { route: { routes: object[]; [key: string]: unknown }; receivers: object[] }) {
  const { file, read } = createFolder({ links: { rackwatch: 'http://10.0.0.5:9947', cluster: 'lxd' } });
  await runCommand('configure', '--config', file, '--for', 'existing');
  const { receivers, route } = parse(read(`alerts/${ADDITIONS_FILE}`));
  const routes = [...route.routes, ...config.route.routes];
  return { route: { ...config.route, routes }, receivers: [...config.receivers, ...receivers] };
}

test('the shipped routes need no change', () => {
  expect(listRouteProblems(readShipped('alertmanager.yml'), 'rack1')).toEqual([]);
});

test('each receiver that would have got one of its alerts gets the outage, once', async () => {
  const severities = [['critical'], ['warning'], ['critical', 'warning'], ['info']];
  const notify = severities.map((wanted) => ({ ...receiversOf(['webhook'])[0], severities: wanted }));
  const { file, read } = createFolder({ notify });
  await runCommand('configure', '--config', file);
  const config = read('alerts/alertmanager.yml');
  const send = (labels: Record<string, string>) =>
    deliver([{ at: 0, labels, isFiring: true }], 3600, parse(config)).map(({ at, receiver }) => `${receiver} ${at}`);
  expect(send({ alertname: 'Outage', severity: 'critical' })).toEqual([
    'webhook-critical 10',
    'webhook-3-critical 10',
    'webhook-2-warning 10',
  ]);
  expect(send({ alertname: 'Outage', severity: 'warning' })).toEqual(['webhook-2-warning 10', 'webhook-3-warning 10']);
  expect(listRouteProblems(config, 'lxd')).toEqual([]);
});

test('the advised route and the additions are all that routes without outages need', async () => {
  const routes: { matchers: string[]; receiver: string; routes?: unknown[]; [setting: string]: unknown }[] = [
    { matchers: ['project="web"'], receiver: 'team' },
    { matchers: ['severity="none"'], receiver: 'nobody' },
    {
      matchers: ['severity="critical"'],
      receiver: 'pager',
      group_by: ['cluster', 'alertname', 'member'],
      continue: true,
    },
    { matchers: ['severity=~"critical|warning"'], receiver: 'mail' },
  ];
  const receivers = [...['team', 'pager', 'mail'].map((name) => ({ name, webhook_configs: [{}] })), { name: 'nobody' }];
  const config = { route: { receiver: 'mail', group_by: ['cluster', 'alertname'], routes }, receivers };
  const problems = listRouteProblems(stringify(config), 'lxd');
  expect(problems.map(({ problem }) => /route to (\w+),/.exec(problem)?.[1])).toEqual(['pager', 'mail']);
  const forOutages = { matchers: ['alertname="Outage"'], group_by: ['cluster', 'alertname', 'outage'] };
  for (const route of routes.slice(2)) route.routes = [forOutages];
  expect(listRouteProblems(stringify(await withAdditions(config)), 'lxd')).toEqual([]);
});

test.each([
  ['one receiver', []],
  ['a receiver for critical alerts', [{ matchers: ['severity="critical"'], receiver: 'pager' }]],
])('routes with %s must drop Watchdog', async (_, routes) => {
  const receivers = ['mail', 'pager'].map((name) => ({ name, webhook_configs: [{}] }));
  const config = { route: { receiver: 'mail', group_by: ['...'], routes }, receivers };
  expect(listRouteProblems(stringify(config), 'lxd')).toMatchObject([
    { problem: expect.stringMatching(/Watchdog.* to mail$/), remedy: expect.stringContaining(ADDITIONS_FILE) },
  ]);
  expect(listRouteProblems(stringify(await withAdditions(config)), 'lxd')).toEqual([]);
});

test('a heartbeat may get Watchdog', async () => {
  const config = await withAdditions({ route: { receiver: 'mail', group_by: ['...'], routes: [] }, receivers: [] });
  config.route.routes.unshift({ matchers: ['alertname="Watchdog"'], receiver: 'heartbeat' });
  config.receivers.push(...['mail', 'heartbeat'].map((name) => ({ name, webhook_configs: [{}] })));
  expect(listRouteProblems(stringify(config), 'lxd')).toEqual([]);
});
