import { cpSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { createServer, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { parse, stringify } from 'yaml';
import { alertsFolder } from '../alerts/shipped.ts';
import { freePort } from '../support/free-port.ts';
import { until } from '../support/labs/lab.ts';
import { type AlertLab, programOf } from '../support/labs/needs.ts';
import { type Running, start } from '../support/labs/process.ts';
import { temporaryFile } from '../support/temporary.ts';
import { editFile } from './configure/installation.ts';
import { rackwatch } from './program.ts';

const UNLOADED = ['dns', 'haproxy', 'hosts', 'nsd', 'switch', 'unbound'];

/** The shipped files, without some rule files, with the old name of an alert, and with inhibition rules that lack `absent`. */
function createOutdatedFiles(): string {
  const folder = temporaryFile('outdated');
  cpSync(alertsFolder, folder, { recursive: true });
  editFile(join(folder, 'prometheus.yml'), (text) =>
    text.replaceAll(new RegExp(`^ +- rules/(${UNLOADED.join('|')})\\.yml\\n`, 'gm'), ''),
  );
  editFile(join(folder, 'rules/lxd.yml'), (text) =>
    text.replace('alert: MemberOffline\n', 'alert: LxdMemberOffline\n'),
  );
  const inhibit_rules = [
    { source_matchers: ['alertname="LxdMemberOffline"'], target_matchers: ['scope="member"'], equal: ['member'] },
  ];
  editFile(join(folder, 'alertmanager.yml'), (text) => stringify({ ...parse(text), inhibit_rules }));
  return folder;
}

export function testUpgradeCheck(lab: AlertLab): void {
  let exporter: Server;
  let daemons: readonly Running[] = [];
  let urls: { readonly prometheus: string; readonly alertmanager: string };

  /** Starts Prometheus and Alertmanager with the files of a folder and the addresses of this test. */
  async function load(folder: string): Promise<void> {
    await Promise.all(daemons.map((one) => one.stop()));
    const site = temporaryFile('site');
    cpSync(folder, site, { recursive: true });
    const [prometheus, alertmanager] = [await freePort(), await freePort()];
    const ports = { 9947: (exporter.address() as AddressInfo).port, 9090: prometheus, 9093: alertmanager };
    const config = readFileSync(join(site, 'prometheus.yml'), 'utf8');
    const own = Object.entries(ports).reduce((text, [old, port]) => text.replaceAll(`:${old}`, `:${port}`), config);
    writeFileSync(join(site, 'prometheus.yml'), own);
    const options = (name: string, port: number) => [
      `--config.file=${site}/${name}.yml`,
      `--web.listen-address=127.0.0.1:${port}`,
    ];
    daemons = [
      start('upgrade-prometheus', programOf(lab, 'prometheus'), [
        ...options('prometheus', prometheus),
        `--storage.tsdb.path=${temporaryFile('data')}`,
      ]),
      start('upgrade-alertmanager', programOf(lab, 'prometheus-alertmanager'), [
        ...options('alertmanager', alertmanager),
        ...[`--storage.path=${temporaryFile('data')}`, '--cluster.listen-address='],
      ]),
    ];
    urls = { prometheus: `http://127.0.0.1:${prometheus}`, alertmanager: `http://127.0.0.1:${alertmanager}` };
    for (const url of Object.values(urls))
      await until(async () => (await fetch(`${url}/-/ready`)).ok, { what: `${url} is ready` });
  }

  const check = () => rackwatch('upgrade-check', '--prometheus', urls.prometheus, '--alertmanager', urls.alertmanager);

  beforeAll(async () => {
    // Answers scrapes with no metrics, and service discovery with no targets.
    exporter = createServer(({ url = '' }, answer) => {
      const isDiscovery = url.startsWith('/service-discovery');
      answer.setHeader('content-type', isDiscovery ? 'application/json' : 'text/plain; version=0.0.4');
      answer.end(isDiscovery ? '[]' : '');
    });
    await new Promise<void>((resolve) => exporter.listen(0, '127.0.0.1', resolve));
  });

  afterAll(async () => {
    await Promise.all(daemons.map((one) => one.stop()));
    exporter.close();
  });

  test('lists the required changes of outdated files with their lines', async () => {
    await load(createOutdatedFiles());
    const hour = 3_600_000;
    const silence = {
      matchers: [{ name: 'alertname', value: 'LxdMemberSilent', isRegex: false, isEqual: true }],
      startsAt: new Date().toISOString(),
      endsAt: new Date(Date.now() + hour).toISOString(),
      createdBy: 'test',
      comment: 'test',
    };
    await fetch(`${urls.alertmanager}/api/v2/silences`, {
      method: 'POST',
      headers: { 'content-type': 'application/json' },
      body: JSON.stringify(silence),
    });
    const { code, stdout } = await check();
    expect(code).toBe(1);
    for (const file of UNLOADED) expect(stdout).toMatch(new RegExp(`write: - /.*/rules/${file}.yml`));
    expect(stdout).toMatch(/rules\/lxd.yml\n {2}older than this release/);
    expect(stdout).toMatch(
      /inhibit_rules\[0\].source_matchers: alertname="LxdMemberOffline"\n.*\n.*alertname="MemberOffline"/,
    );
    expect(stdout).toMatch(
      /silence [0-9a-f-]+: alertname="LxdMemberSilent"\n.*\n {2}write: alertname="MemberSilent"\n/,
    );
    expect(stdout).toContain('write: the inhibition rules of alertmanager-additions.yml');
  });

  test('finds no changes for the files of this release', async () => {
    expect(readdirSync(alertsFolder)).toContain('prometheus.yml');
    await load(alertsFolder);
    expect(await check()).toMatchObject({ code: 0, stdout: 'Nothing to change for this release.\n' });
  });
}
