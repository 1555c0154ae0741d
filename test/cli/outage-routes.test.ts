import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { parse, stringify } from 'yaml';
import { checkOutageRoutes } from '../../src/cli/upgrade-check/check-outage-routes.ts';
import { deliver } from '../alerts/messages/alertmanager.ts';
import { readShipped } from '../alerts/shipped.ts';
import { createFolder, receiversOf } from './configure/folder.ts';
import { runCommand } from './run-command.ts';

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

test('the printed lines are all that edited routes of 0.6.0 need, and take nothing from a team', () => {
  const config = parse(
    readFileSync(new URL('../released/31d271f/etc/prometheus/alertmanager.yml', import.meta.url), 'utf8'),
  );
  const { routes } = config.route;
  routes.unshift({ matchers: ['project="web"'], receiver: 'team' });
  config.receivers.push({ name: 'team', webhook_configs: [{}] });
  const changes = checkOutageRoutes(stringify(config), 'lxd');
  expect(changes.length).toBeGreaterThan(1);
  for (const { location, suggestedLines } of changes) {
    const added = parse(suggestedLines.join('\n'));
    const [, receiver] = /route to (\S+):/.exec(location) ?? [];
    for (const route of routes) if (route.receiver === receiver) route.routes = [...added, ...(route.routes ?? [])];
  }
  expect(checkOutageRoutes(stringify(config), 'lxd')).toEqual([]);
  const labels = { alertname: 'InstanceDown', severity: 'warning', explained: 'true' };
  const posts = ['web', 'db'].map((project) => ({ at: 0, labels: { ...labels, project }, isFiring: true }));
  expect(deliver(posts, 60, config).map(({ receiver }) => receiver)).toEqual(['team']);
});
