import { expect, test } from 'vitest';
import { parse, stringify } from 'yaml';
import { ADDITIONS_FILE } from '../../src/cli/configure/additions.ts';
import { checkOutageRoutes } from '../../src/cli/upgrade-check/check-outage-routes.ts';
import { deliver } from '../alerts/messages/alertmanager.ts';
import { readShipped } from '../alerts/shipped.ts';
import { createFolder, receiversOf } from './configure/folder.ts';
import { runCommand } from './run-command.ts';

/** Merges the file of `configure --for existing`, as its first lines say. */
async function withAdditions(config: { route: { routes: object[]; [key: string]: unknown }; receivers: object[] }) {
  const { file, read } = createFolder({ links: { rackwatch: 'http://10.0.0.5:9947', cluster: 'lxd' } });
  await runCommand('configure', '--config', file, '--for', 'existing');
  const { receivers, route } = parse(read(`alerts/${ADDITIONS_FILE}`));
  const routes = [...route.routes, ...config.route.routes];
  return { route: { ...config.route, routes }, receivers: [...config.receivers, ...receivers] };
}

test('the shipped routes need no change', () => {
  expect(checkOutageRoutes(readShipped('alertmanager.yml'), 'rack1')).toEqual([]);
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
  expect(send({ alertname: 'InstanceDown', severity: 'warning', explained: 'true' })).toEqual([]);
  expect(checkOutageRoutes(config, 'lxd')).toEqual([]);
});

test('the printed lines and the additions are all that routes without outages need', async () => {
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
  const changes = checkOutageRoutes(stringify(config), 'lxd');
  expect(changes.length).toBeGreaterThan(1);
  for (const { location, suggestedLines } of changes) {
    const [, receiver] = /route to (\S+):/.exec(location) ?? [];
    if (!receiver) continue;
    const added = parse(suggestedLines.join('\n'));
    for (const route of routes) if (route.receiver === receiver) route.routes = [...added, ...(route.routes ?? [])];
  }
  expect(checkOutageRoutes(stringify(await withAdditions(config)), 'lxd')).toEqual([]);
});

test.each([
  ['one receiver', []],
  ['a receiver for critical alerts', [{ matchers: ['severity="critical"'], receiver: 'pager' }]],
])('routes with %s must drop Watchdog and explained alerts', async (_, routes) => {
  const receivers = ['mail', 'pager'].map((name) => ({ name, webhook_configs: [{}] }));
  const config = { route: { receiver: 'mail', group_by: ['...'], routes }, receivers };
  expect(checkOutageRoutes(stringify(config), 'lxd')).toMatchObject([
    { reason: expect.stringMatching(/Watchdog.* to mail$/), suggestedLines: [expect.stringContaining(ADDITIONS_FILE)] },
    { reason: expect.stringMatching(/again as each of its alerts, to .*mail/) },
  ]);
  expect(checkOutageRoutes(stringify(await withAdditions(config)), 'lxd')).toEqual([]);
});

test('a heartbeat may get Watchdog', async () => {
  const config = await withAdditions({ route: { receiver: 'mail', group_by: ['...'], routes: [] }, receivers: [] });
  config.route.routes.unshift({ matchers: ['alertname="Watchdog"'], receiver: 'heartbeat' });
  config.receivers.push(...['mail', 'heartbeat'].map((name) => ({ name, webhook_configs: [{}] })));
  expect(checkOutageRoutes(stringify(config), 'lxd')).toEqual([]);
});
