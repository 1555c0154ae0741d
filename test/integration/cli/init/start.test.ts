import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import type { Host } from '../../../../src/cli/host.ts';
import { describeOpenListeners } from '../../../../src/cli/init/listeners.ts';
import type { CliOptions } from '../../../../src/cli/options.ts';
import { createDebianRoot, listFiles } from '../../../cli/configure/folder.ts';
import { editFile } from '../../../cli/configure/installation.ts';
import { createHost, listener } from '../../../cli/init/fake-host.ts';
import { startPlatform } from '../../../cli/init/fake-platform.ts';
import { runInit } from '../../../cli/init/run-init.ts';

const RESTART = 'systemctl restart rackwatch';
const ALL_RESTARTS = [RESTART, 'systemctl restart prometheus-alertmanager', 'systemctl restart prometheus'];

/** Ends with Enter for the address, the login, probes, the weekly report, the BMCs and the web sites. */
const withNtfy = ['ntfy', 'https://192.0.2.1/hunter2', '', '', '', '', '', '', '', ''];

/** Only a person is asked for the URLs of the internet probe. */
const atTerminal = [...withNtfy, ''];

async function initOn(host: Host, options: CliOptions, answers?: readonly string[], isTerminal = false) {
  const readEtc = () =>
    listFiles(join(host.root, 'etc')).map((path) => path + readFileSync(join(host.root, 'etc', path), 'utf8'));
  const before = readEtc().join();
  const all = { config: host.serviceConfig, endpoint: await startPlatform({}), ...options };
  return { ...(await runInit(all, { host, isTerminal }, answers)), hasWritten: readEtc().join() !== before };
}

test.each([
  ['--yes', undefined, false],
  ['surplus lines of a pipe', [...withNtfy, 'y', 'y', '', ''], false],
  ['the end of the input', atTerminal, true],
  ['a no', [...atTerminal, 'n'], true],
])('%s: nothing starts, and the open ports are named', async (_name, answers, isTerminal) => {
  const host = createHost();
  const { code, config, hasWritten, output } = await initOn(host, {}, answers, isTerminal);
  expect([code, hasWritten, host.changes, config.links?.alertmanager]).toEqual([0, false, [], undefined]);
  expect(output).toContain('! prometheus-alertmanager is open to the network on port 9093 and 9094');
  expect(output).toContain('init --start');
  expect(output).not.toContain('✓ ntfy');
});

test('Enter accepts probes, the report and the services, and the password is last after a failure', async () => {
  const host = createHost();
  const { code, config, hasWritten, output } = await initOn(host, {}, [...atTerminal, '', ''], true);
  expect([code, hasWritten, host.changes]).toEqual([1, true, ALL_RESTARTS]);
  expect(config).toMatchObject({
    links: { alertmanager: 'http://127.0.0.1:9093' },
    notify: [{ weekly_report: true }],
    sources: { probes: { derived: true } },
  });
  expect(output).toMatch(/✗ prometheus did not start: Job failed\n.*journalctl/);
  expect(output).toMatch(/\nOpen http:\/\/10\.0\.0\.5:9947\/\nLog in as rackwatch with the password \w+\n.*\n$/);
});

test('the pages start without Prometheus', async () => {
  const host = createHost();
  const { code, hasWritten } = await initOn(host, {}, [...atTerminal, '', 'n'], true);
  expect([code, hasWritten, host.changes]).toEqual([0, false, [RESTART]]);
});

test('the files of an earlier run are its own, until one is edited', async () => {
  const host = createHost();
  const options = { start: true, endpoint: await startPlatform({}) };
  await initOn(host, options);
  expect((await initOn(host, options)).output).not.toContain('Updated in');
  expect(host.changes).toEqual([...ALL_RESTARTS, ...ALL_RESTARTS]);
  host.write('etc/prometheus/rules/faults.yml', '# mine');
  const { hasWritten, output } = await initOn(host, { start: true });
  expect([hasWritten, output]).toEqual([
    false,
    expect.stringMatching(/edited \S+faults\.yml\.\nNext: .*configure --config/),
  ]);
});

test.each([
  ['etc/prometheus/prometheus.yml', '# mine', /you have edited \S+prometheus\.yml/],
  ['etc/default/prometheus-alertmanager', 'ARGS=-x', /you have edited \S+default\/prometheus-alertmanager/],
  ['etc/systemd/system/prometheus.service.d/override.conf', '[Service]', /override\.conf masks or changes a unit/],
  ['run/systemd/system/prometheus-alertmanager.service', '', /masks or changes a unit/],
  ['proc/net/tcp6', listener(9090, 0), /another program listens on port 9090/],
  ['var/lib/dpkg/status', '', /prometheus package is not installed, and this host has no apt/],
])('with a changed %s, only the pages start, and only --start fails', async (path, text, reason) => {
  for (const start of [true, false]) {
    const host = createHost();
    host.write(path, text);
    const { code, hasWritten, output } = await initOn(host, { start }, [...atTerminal, '', ''], true);
    expect([code, hasWritten, host.changes]).toEqual([start ? 1 : 0, false, [RESTART]]);
    expect(output).toMatch(reason);
    expect(output).toMatch(/docker compose.*configure --for existing/s);
  }
});

test('names both old releases of Ubuntu 22.04, and does not propose them', async () => {
  const host = createHost(createDebianRoot('0.23.0-4', '2.31.2+ds1-1ubuntu1'));
  const { hasWritten, output } = await initOn(host, { start: true });
  expect([hasWritten, host.changes]).toEqual([false, [RESTART]]);
  expect(output).toContain('Prometheus 2.31 is older than 2.42, and Alertmanager 0.23 is older than 0.25');
  expect(output).not.toContain('packages of Debian');
});

test.each([
  ['links: { prometheus: "http://192.0.2.1:9090" }', 'links.prometheus points to an existing setup'],
  [
    'notify: [{ mail: { to: [a@example.org], from: a@example.org, server: "192.0.2.1:2465", tls: implicit } }]',
    'Alertmanager 0.31 or newer; this is 0.25',
  ],
])('leaves the packages alone with %s', async (line, reason) => {
  const host = createHost();
  editFile((await initOn(host, {})).file, (text) => `${line}\n${text}`);
  const { code, hasWritten, output } = await initOn(host, { start: true });
  expect([code, hasWritten, output]).toEqual([1, false, expect.stringContaining(reason)]);
});

test.each([
  [{ isRoot: false }, 'needs root'],
  [{ root: '/nowhere' }, 'systemd is not running'],
  [{ serviceConfig: '/nowhere/rackwatch.yaml' }, 'the service reads /nowhere/rackwatch.yaml'],
])('--start fails before it spends a token: %j', async (difference, reason) => {
  const host = createHost();
  const options = { config: host.serviceConfig, start: true, token: 'unread' };
  await expect(runInit(options, { host: { ...host, ...difference } })).rejects.toThrow(reason);
  expect(existsSync(host.serviceConfig)).toBe(false);
});

test.each([
  ['lxd', 'y', ['usermod -aG lxd rackwatch', RESTART]],
  ['lxd', '', [RESTART]],
  ['root', 'y', [RESTART]],
])('the group %s of the socket, after the answer "%s"', async (group, answer, changes) => {
  const host = createHost();
  writeFileSync(join(host.root, 'var/lib/dpkg/status'), '');
  Object.assign(host.outputs, { stat: group, id: 'rackwatch' });
  await initOn(host, {}, [...atTerminal, '', answer], true);
  expect(host.changes).toEqual(changes);
});

test.each([
  [{}, [RESTART]],
  [{ 'join-socket-group': true }, ['usermod -aG lxd rackwatch', RESTART]],
])('the group of the socket, with --yes --start and %j', async (options, changes) => {
  const host = createHost();
  writeFileSync(join(host.root, 'var/lib/dpkg/status'), '');
  Object.assign(host.outputs, { stat: 'lxd', id: 'rackwatch' });
  await initOn(host, { start: true, ...options }, undefined);
  expect(host.changes).toEqual(changes);
});

test('loopback, node_exporter and the ports of other users are not reported', () => {
  const host = createHost();
  host.write('proc/net/tcp', listener(9090, 101, '0100007F'));
  host.write('proc/net/tcp6', listener(9093, 101, '01000000'.padStart(32, '0')) + listener(9100) + listener(9094, 0));
  expect(describeOpenListeners(host)).toEqual([]);
});
