import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished } from 'vitest';
import { configureDebian } from '../../../src/cli/configure/debian.ts';
import { loadConfig } from '../../../src/config/load.ts';
import { insights } from '../../../src/insights/index.ts';
import { sources } from '../../../src/sources/index.ts';
import { freePort } from '../../support/free-port.ts';
import { startAlertmanager } from '../../support/labs/alertmanager.ts';
import { openHttpSink } from '../../support/labs/http-sink.ts';
import { run } from '../../support/labs/lab.ts';
import { type AlertLab, programOf } from '../../support/labs/needs.ts';
import { createDebianRoot } from './folder.ts';

export const versionOf = async (lab: AlertLab): Promise<string> =>
  /version (\S+)/.exec(await run(programOf(lab, 'amtool'), ['--version']))?.[1] ?? '';

/** Runs `configure --for debian` for the Alertmanager of the lab. @returns the folder of the written files */
export async function install(lab: AlertLab, configFile: string): Promise<string> {
  const root = createDebianRoot(await versionOf(lab));
  configureDebian(loadConfig(configFile, sources, insights), root, configFile);
  return join(root, 'etc/prometheus');
}

export const editFile = (file: string, edit: (text: string) => string): void =>
  writeFileSync(file, edit(readFileSync(file, 'utf8')));

/** Starts Alertmanager with the written files and flags, and intervals of a second. */
export async function startInstalled(lab: AlertLab, folder: string, caFile = '') {
  const file = join(folder, 'alertmanager.yml');
  editFile(file, (text) => text.replaceAll(/(?<=group_(wait|interval): )\w+|(?<=repeat_interval: )50s/g, '1s'));
  const defaults = readFileSync(join(folder, '../default/prometheus-alertmanager'), 'utf8');
  const flags = defaults.match(/--(cluster|enable)[^ "]*/g) ?? [];
  const alertmanager = await startAlertmanager({ lab, file, caFile, flags, port: await freePort() });
  onTestFinished(() => alertmanager.stop());
  return alertmanager;
}

export async function post({ url }: { readonly url: string }, alerts: readonly object[]): Promise<void> {
  const headers = { 'content-type': 'application/json' };
  const response = await fetch(`${url}/api/v2/alerts`, { method: 'POST', headers, body: JSON.stringify(alerts) });
  expect(response.status, await response.text()).toBe(200);
}

export async function openSink() {
  const sink = await openHttpSink();
  onTestFinished(sink.close);
  const bodiesOf = (kind: string) =>
    sink.requests.flatMap(({ body, url }) => (url.startsWith(`/${kind}`) ? [body] : []));
  return { ...sink, bodiesOf };
}

/** One group of critical alerts with long texts of this character. */
export const largeGroup = (character: string, count = 300) =>
  Array.from({ length: count }, (_, index) => ({
    labels: { alertname: 'InstanceDown', severity: 'critical', cluster: character.repeat(300), name: `www${index}` },
    annotations: {
      summary: `www${index} is down ${character.repeat(400)}`,
      description: character.repeat(5000),
      runbook_url: '/runbooks/InstanceDown.md',
    },
  }));
