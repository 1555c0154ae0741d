import { once } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { parse, stringify } from 'yaml';
import type { LabelSet } from '../../alerts/shipped.ts';
import { freePort } from '../../support/free-port.ts';
import { startAlertmanager } from '../../support/labs/alertmanager.ts';
import { until } from '../../support/labs/lab.ts';
import { type AlertLab, packagedFileOf } from '../../support/labs/needs.ts';
import { startPrometheus } from '../../support/labs/prometheus.ts';
import { runCommand } from '../run-command.ts';
import { createFolder, receiversOf, unusedAddress } from './folder.ts';
import { editFile, openSink } from './installation.ts';

const DEBIAN = '/etc/prometheus/alertmanager.yml';
/** The `alertmanager.yml` of upstream's tarballs and image. */
const UPSTREAM = '/usr/share/doc/prometheus-alertmanager/examples/ha/alertmanager.yml';

const DEAD_SERVER = { outage: 'server.langara', severity: 'critical', title: 'langara is powered off' };
const CRASH = { outage: 'instance.home.photos', severity: 'warning', title: 'home/photos has crashed' };

interface Site {
  readonly stock: string;
  readonly targetLabels?: LabelSet;
  readonly externalLabels?: LabelSet;
}

/** Serves the part of `/metrics` that reports these outages. */
async function serveOutages(outages: readonly (typeof CRASH)[]): Promise<string> {
  const server = createServer((_, response) => {
    const now = Date.now() / 1000;
    const lines = outages.flatMap(({ outage, severity, title }) => [
      `rackwatch_alert_firing_timestamp_seconds{alertname="Outage",alert_id="${outage}",outage="${outage}",severity="${severity}"} ${now}`,
      `rackwatch_alert_text_local_seconds{alert_id="${outage}",summary="${title}"} ${now}`,
    ]);
    const page = ['rackwatch_alerts_rank 9', `rackwatch_alerts_timestamp_seconds ${now}`, ...lines, ''].join('\n');
    response.setHeader('content-type', 'text/plain').end(page);
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void server.close());
  return `127.0.0.1:${(server.address() as AddressInfo).port}`;
}

/** Adds the output of `configure --for existing` to a stock file, as its first lines say. */
function addToStock(stockText: string, additionsText: string, folder: string): string {
  const stock = parse(stockText);
  const added = parse(additionsText.replaceAll('/etc/alertmanager/rackwatch', folder));
  const merged = {
    ...stock,
    templates: added.templates,
    route: { ...stock.route, routes: [...added.route.routes, ...(stock.route.routes ?? [])] },
    inhibit_rules: [...stock.inhibit_rules, ...added.inhibit_rules],
    receivers: [...stock.receivers, ...added.receivers],
  };
  return stringify(merged, { lineWidth: 0 }).replaceAll(/(?<=group_(wait|interval): )\w+/g, '1s');
}

/** A Prometheus and a stock Alertmanager that watch a cluster with a dead server. */
async function startSite(lab: AlertLab, { externalLabels, stock, targetLabels }: Site) {
  const sink = await openSink();
  const [alertmanagerPort, prometheusPort] = [await freePort(), await freePort()];
  const links = {
    cluster: 'rack1',
    alertmanager: `http://127.0.0.1:${alertmanagerPort}`,
    prometheus: `http://127.0.0.1:${prometheusPort}`,
  };
  const sources = { ceph: { managers: [`http://${unusedAddress}`] } };
  const settings = { listen: unusedAddress, links, sources, notify: receiversOf(['slack'], sink.url) };
  const { file, folder, read } = createFolder(settings, sink.url);
  await runCommand('configure', '--config', file, '--for', 'existing');

  const config = join(folder, 'alertmanager.yml');
  const stockText = readFileSync(packagedFileOf(lab, stock), 'utf8');
  writeFileSync(config, addToStock(stockText, read('alerts/alertmanager-additions.yml'), join(folder, 'alerts')));
  const flags = ['--cluster.listen-address='];
  const alertmanager = await startAlertmanager({ lab, file: config, port: alertmanagerPort, flags });
  onTestFinished(() => alertmanager.stop());

  const outages = [DEAD_SERVER];
  const target = { targets: [await serveOutages(outages)], labels: { cluster: 'rack1', ...targetLabels } };
  const prometheus = await startPrometheus(
    {
      global: { scrape_interval: '1s', evaluation_interval: '1s', external_labels: externalLabels },
      rule_files: [join(folder, 'alerts/rules/*.yml')],
      scrape_configs: [{ job_name: 'rackwatch', static_configs: [target] }],
      alerting: { alertmanagers: [{ static_configs: [{ targets: [`127.0.0.1:${alertmanagerPort}`] }] }] },
    },
    prometheusPort,
    lab,
    ['--rules.alert.resend-delay=5s'],
  );
  onTestFinished(() => prometheus.stop());

  const messagesAbout = ({ title }: typeof CRASH) => sink.bodiesOf('slack').filter((body) => body.includes(title));
  const alertsOf = async ({ outage }: typeof CRASH) =>
    (await alertmanager.alerts()).filter(({ labels }) => labels['outage'] === outage);
  await until(() => messagesAbout(DEAD_SERVER)[0], { what: 'the message about the server' });
  return {
    awaitMessage: () => until(() => messagesAbout(CRASH)[0], { what: 'the message about the crash' }),
    async crash() {
      outages.push(CRASH);
      return until(async () => (await alertsOf(CRASH))[0], { what: 'Alertmanager has the second outage' });
    },
    async editAlertmanager(edit: (text: string) => string) {
      editFile(config, edit);
      expect((await fetch(`${alertmanager.url}/-/reload`, { method: 'POST' })).status).toBe(200);
    },
    async askDoctor(): Promise<readonly { problem: string; remedy: string }[]> {
      const { rules } = JSON.parse((await runCommand('doctor', '--json', '--config', file)).stdout);
      return rules.filter(({ problem }: { problem: string }) => problem.includes('inhibit_rules'));
    },
  };
}

/** Tests that the stock inhibition rules of Alertmanager mute no outage. */
export function testStockFiles(lab: AlertLab): void {
  test.each([DEBIAN, UPSTREAM])('a second outage notifies with our additions in %s', async (stock) => {
    const site = await startSite(lab, { stock });
    const { labels } = await site.crash();
    expect(labels).toMatchObject({ severity: 'warning', service: CRASH.outage, instance: `rack1/${CRASH.outage}` });
    await site.awaitMessage();
    expect(await site.askDoctor()).toEqual([]);
  });

  test.each([
    { stock: DEBIAN, targetLabels: { service: 'own' }, label: 'service' },
    { stock: DEBIAN, externalLabels: { service: 'own' }, label: 'service' },
    { stock: UPSTREAM, externalLabels: { instance: 'own' }, label: 'instance' },
  ])("a site keeps its own label $label, and doctor's fix lets the outage notify (%#)", async ({ label, ...own }) => {
    const site = await startSite(lab, own);
    expect(await site.crash()).toMatchObject({ labels: { [label]: 'own' }, status: { state: 'suppressed' } });

    const [{ problem = '', remedy = '' } = {}, ...others] = await site.askDoctor();
    expect(problem).toMatch(
      `inhibit_rules[0] lets an unrelated alert mute a warning outage (source severity="critical"`,
    );
    expect(others).toEqual([]);
    const matcher = /^Add (\S+) to that rule's target_matchers/.exec(remedy)?.[1];
    await site.editAlertmanager((text) => {
      const config = parse(text);
      const [rule] = config.inhibit_rules;
      rule.target_matchers = [...(rule.target_matchers ?? []), matcher];
      return stringify(config, { lineWidth: 0 });
    });
    await site.awaitMessage();
    expect(await site.askDoctor()).toEqual([]);
  });
}
