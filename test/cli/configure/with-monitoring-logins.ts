import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import pino from 'pino';
import { expect, onTestFinished, test } from 'vitest';
import { findReportProblems } from '../../../src/cli/doctor/delivery.ts';
import { readLinkedRules } from '../../../src/cli/doctor/rule-problems.ts';
import { loadConfig } from '../../../src/config/load.ts';
import { DeliveryWatcher } from '../../../src/delivery/watcher.ts';
import { systemClock } from '../../../src/engine/clock.ts';
import { createMemory } from '../../../src/engine/memory.ts';
import { insights } from '../../../src/insights/index.ts';
import { sources } from '../../../src/sources/index.ts';
import { shortenIntervals } from '../../alerts/copies.ts';
import { freePort } from '../../support/free-port.ts';
import { run, until } from '../../support/labs/lab.ts';
import { type AlertLab, programOf } from '../../support/labs/needs.ts';
import { start } from '../../support/labs/process.ts';
import { runCommand } from '../run-command.ts';
import { createFolder, receiversOf } from './folder.ts';
import { editFile, install, openSink } from './installation.ts';

type Addresses = Readonly<Record<'prometheus' | 'alertmanager', string>>;

const ask = (address: string, path: string, login = '') =>
  fetch(`http://${address}${path}`, login ? { headers: { authorization: `Basic ${btoa(login)}` } } : {});

/** Starts both programs with the written files and flags, at other addresses and with short intervals. */
async function startBoth(lab: AlertLab, etc: string, addresses: Addresses): Promise<void> {
  const adapt = (text: string) =>
    text.replaceAll('127.0.0.1:9090', addresses.prometheus).replaceAll('127.0.0.1:9093', addresses.alertmanager);
  editFile(join(etc, 'prometheus.yml'), (text) => shortenIntervals(adapt(text), 10));
  editFile(join(etc, 'alertmanager.yml'), (text) => text.replaceAll(/(?<=group_(wait|interval): )\w+/g, '1s'));
  const launch = (unit: string, ...args: readonly string[]) => {
    const flags = /^ARGS="(.*)"$/m.exec(readFileSync(join(etc, '../default', unit), 'utf8'))?.[1] ?? '';
    const words = [...adapt(flags).replaceAll('/etc/prometheus', etc).split(' '), ...args];
    const child = start(unit, programOf(lab, unit), words, { cwd: etc });
    onTestFinished(async () => void (await child.stop()));
  };
  launch('prometheus', '--config.file=prometheus.yml', '--storage.tsdb.path=samples');
  launch('prometheus-alertmanager', '--config.file=alertmanager.yml', '--storage.path=silences');
  for (const address of Object.values(addresses))
    await until(() => ask(address, '/-/healthy'), { what: `${address} answers` });
}

export function testMonitoringLogins(lab: AlertLab): void {
  test('Prometheus and Alertmanager require their logins, and all that talks to them has one', async () => {
    const addresses = { prometheus: `127.0.0.1:${await freePort()}`, alertmanager: `127.0.0.1:${await freePort()}` };
    const links = { prometheus: `http://${addresses.prometheus}`, alertmanager: `http://${addresses.alertmanager}` };
    const sink = await openSink();
    const notify = receiversOf(['webhook'], sink.url).map((entry) => ({ ...entry, weekly_report: true }));
    const settings = { listen: '127.0.0.1:1', links, notify, expectations: { state_file: 'state.json' } };
    const { file, folder, read } = createFolder(settings, sink.url);
    writeFileSync(join(folder, 'secrets/web.password'), 'my password\n');
    const etc = await install(lab, file);
    await startBoth(lab, etc, addresses);

    const person = 'rackwatch:my password';
    const [metrics, alerts] = ['metrics', 'alerts'].map(
      (name) => `rackwatch-${name}:${read(`secrets/${name}.password`).trim()}`,
    );
    const statusesAt = (address: string) =>
      Promise.all(['', person, metrics, alerts].map(async (login) => (await ask(address, '/metrics', login)).status));
    expect(await statusesAt(addresses.prometheus)).toEqual([401, 200, 200, 401]);
    expect(await statusesAt(addresses.alertmanager)).toEqual([401, 200, 401, 200]);

    const countScrapes = async () => {
      const response = await ask(addresses.prometheus, '/api/v1/query?query=up==1', person);
      return ((await response.json()) as { data: { result: object[] } }).data.result.length;
    };
    await until(async () => (await countScrapes()) === 2, { what: 'both programs are scraped' });
    const client = [
      `--alertmanager.url=${links.alertmanager}`,
      `--http.config.file=${etc}/logins/alertmanager-client.yml`,
    ];
    const listAlerts = () => run(programOf(lab, 'amtool'), [...client, 'alert']);
    await until(async () => (await listAlerts()).includes('Watchdog'), { what: 'the alerts arrive' });

    const config = loadConfig(file, sources, insights);
    const memory = createMemory();
    const watcher = new DeliveryWatcher(
      () => config,
      systemClock,
      pino({ level: 'silent' }),
      () => memory,
    );
    await watcher.read();
    expect(watcher.state?.alertmanager).toBe('works');
    expect(await findReportProblems(config)).toEqual([]);
    expect(await readLinkedRules(config)).not.toEqual([]);
    const rehearsal = await runCommand('rehearse', 'Outage', '--config', file, '--alertmanager', links.alertmanager);
    expect(rehearsal).toMatchObject({ stderr: '' });
    expect(sink.bodiesOf('webhook').join()).toContain('rehearsal');
  });
}
