import { readFileSync } from 'node:fs';
import { afterAll, expect, test } from 'vitest';
import type { CheckInput } from '../../src/checks/framework/check.ts';
import type { Finding } from '../../src/checks/framework/finding.ts';
import { faults } from '../../src/checks/index.ts';
import { buildServer } from '../../src/http/server.ts';
import { thingOf } from '../../src/model/things.ts';
import type { View } from '../../src/ui/context.ts';
import { textPage } from '../../src/ui/pages/runbook.tsx';
import { commandsFor, fillCommands } from '../../src/ui/placeholders.ts';
import { Serving } from '../archive/serving.ts';
import { renderRecords, textOf } from '../ui/render.ts';
import { lxd } from '../verdict/small-cluster.ts';
import { appOf } from './fake-source.ts';

const server = buildServer(appOf());
afterAll(() => server.close());

test.each(['InstanceDown', 'InstanceDown.md'])('/runbooks/%s is rendered', async (name) => {
  const { body, headers } = await server.inject(`/runbooks/${name}`);
  expect(headers['content-type']).toBe('text/html; charset=utf-8');
  expect(body).toContain('<h2 id="diagnosis">Diagnosis</h2>');
  expect(body).toContain('href="README.md#other-installations"');
});

test('every fault has a runbook, without a path to the LXD or Incus log, which depends on the package', async () => {
  for (const { name } of faults) {
    const { body, statusCode } = await server.inject(`/runbooks/${name}`);
    expect(statusCode, name).toBe(200);
    expect(body, name).not.toMatch(/\b(lxd|incusd?)\.log\b/);
  }
});

test.each(['Nothing', '..%2FREADME.md', '%00'])('/runbooks/%s is not found', async (name) => {
  expect((await server.inject(`/runbooks/${name}`)).statusCode).toBe(404);
});

test('other runbooks and the manual are links', async () => {
  const { body } = await server.inject('/runbooks/InstanceDown');
  expect(body).toContain('<a href="OvnPortDown.md">OvnPortDown</a>');
  expect(body).toContain('href="../manual/docs/reference/expected-instances.md#after-a-reboot"');
  expect((await server.inject('/manual/docs/reference/expected-instances.md')).body).toContain('id="after-a-reboot"');
});

test.each(['package.json', 'docs/..%2Fpackage.json', 'node_modules/yaml/README.md'])(
  '/manual/%s is not found',
  async (path) => expect((await server.inject(`/manual/${path}`)).statusCode).toBe(404),
);

test.each([
  ['systemctl status ceph-osd@N; ssh MEMBER true', 'systemctl status ceph-osd@5; ssh a true'],
  ['lxc info NAME --project PROJECT', "lxc info NAME --project 'it'\\''s $HOME'"],
  ['ssh MEMBER lxc project show PROJECT', 'ssh a lxc project show PROJECT'],
  ["sh -c 'echo PROJECT '", "sh -c 'echo PROJECT '"],
  ['ping -N ADDRESS-OF-MEMBER OTHER', 'ping -N ADDRESS-OF-MEMBER OTHER'],
])('a command only gets names that stay one argument: %s', (command, filled) => {
  expect(fillCommands(command, { N: '5', MEMBER: 'a', NAME: '--force', PROJECT: "it's $HOME" })).toBe(filled);
});

test('the commands are for the server and the database of the fault', () => {
  const finding = { member: 'a', subject: thingOf('southbound', '53e4') } as Finding;
  const input = { facts: { of: () => [] }, targets: [{ source: 'incus' }] } as unknown as CheckInput;
  const commands = [
    'ovs-appctl -t /var/run/ovn/ovnnb_db.ctl cluster/kick OVN_Northbound ID',
    "ssh MEMBER 'lxc list; systemctl status snap.lxd.daemon'",
  ];
  expect(commands.map(commandsFor(finding, input))).toEqual([
    'ovs-appctl -t /var/run/ovn/ovnsb_db.ctl cluster/kick OVN_Southbound 53e4',
    "ssh a 'incus list; systemctl status incus'",
  ]);
});

test.each([
  [['a'], 'ping a; ssh a '],
  [['a', 'b'], 'ping MEMBER; ssh MEMBER '],
])('with the silent servers %j, ClusterSilent has the command %s', (names, command) => {
  const members = names.map((name) => ({ name, url: '', status: 'online', roles: [] }));
  const silent = { lxd: ['cluster', ...names].map((target) => ({ target, up: false, facts: {} })) };
  const serving = new Serving().pass(1, lxd({ members })).pass(5, silent);
  const file = 'alerts/runbooks/ClusterSilent.md';
  const view: View = (page) => textPage({ file, markdown: readFileSync(file, 'utf8'), served: new Set() }, page);
  const html = renderRecords('/runbooks/ClusterSilent?thing=target.lxd.cluster', serving.records, { view });
  expect(textOf(html)).toContain(command);
});
