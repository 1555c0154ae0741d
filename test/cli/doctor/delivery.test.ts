import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { expect, onTestFinished, test } from 'vitest';
import { createFolder, receiversOf, unusedAddress } from '../configure/folder.ts';
import { runCommand } from '../run-command.ts';

test.each([
  [
    'alertmanager_notifications_total{integration="webhook"} 0',
    /only counts per integration.*\(webhook and heartbeat\)/,
  ],
  ['alertmanager_notifications_total{integration="webhook",receiver_name="heartbeat"} 0', /^$/],
  ['a login page', /without Alertmanager 0\.27.*\(webhook and heartbeat\)/],
])('if Alertmanager answers %s, doctor says %s', async (metrics, line) => {
  const server = createServer((_request, response) => response.end(metrics)).listen(0, '127.0.0.1');
  onTestFinished(() => void server.close());
  await once(server, 'listening');
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  const notify = receiversOf(['slack', 'webhook', 'heartbeat']);
  const { file } = createFolder({
    listen: unusedAddress,
    notify,
    links: { alertmanager: url },
    sources: { ceph: { managers: [url] } },
  });
  const { stderr } = await runCommand('doctor', '--config', file);
  expect(/.*receiver-name-in-metrics.*/.exec(stderr)?.[0] ?? '').toMatch(line);
});
