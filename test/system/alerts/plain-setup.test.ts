import { writeFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { expect, onTestFinished, test } from 'vitest';
import { startDemoRack } from '../../../src/demo/index.ts';
import { alertsFolder, type LabelSet } from '../../alerts/shipped.ts';
import { freePort } from '../../support/free-port.ts';
import { startAlertmanager } from '../../support/labs/alertmanager.ts';
import { openHttpSink } from '../../support/labs/http-sink.ts';
import { describeLab, until } from '../../support/labs/lab.ts';
import { type AlertLab, programOf } from '../../support/labs/needs.ts';
import { start } from '../../support/labs/process.ts';
import { startPrometheus } from '../../support/labs/prometheus.ts';
import { waitHealthy } from '../../support/labs/rackwatch.ts';
import { cheapLxd } from '../../support/scenarios/setups.ts';
import { temporaryFile, temporaryFolder } from '../../support/temporary.ts';

/* The shipped rules in real time, in the setups that people already have: default flags, any job name and one receiver. */

const NEWEST = 'newest alertmanager';
const program = fileURLToPath(new URL('../../../dist/main.js', import.meta.url));
const ruleFiles = ['faults', 'rackwatch'].map((name) => `${alertsFolder}rules/${name}.yml`);

function writeJson(value: object): string {
  const file = temporaryFile('config.yml');
  writeFileSync(file, JSON.stringify(value));
  return file;
}

async function startReceiver(lab: AlertLab) {
  const sink = await openHttpSink();
  onTestFinished(sink.close);
  const routes = [{ matchers: ['severity="none"'], receiver: 'nobody' }];
  const file = writeJson({
    route: { receiver: 'team', group_by: ['...'], group_wait: '1s', group_interval: '2s', routes },
    receivers: [{ name: 'nobody' }, { name: 'team', webhook_configs: [{ url: sink.url }] }],
  });
  const alertmanager = await startAlertmanager({
    lab,
    file,
    port: await freePort(),
    flags: ['--cluster.listen-address='],
  });
  onTestFinished(() => alertmanager.stop());
  const listAlerts = (): { status: string; labels: LabelSet; annotations: LabelSet }[] =>
    sink.requests.flatMap(({ body }) => JSON.parse(body).alerts);
  return { url: alertmanager.url, listAlerts };
}

const jobFor = (port: number) => ({ job_name: 'anything', static_configs: [{ targets: [`127.0.0.1:${port}`] }] });

async function startScraping(lab: AlertLab, port: number, receivers: readonly { url: string }[]) {
  const targets = receivers.map(({ url }) => new URL(url).host);
  const config = {
    global: { scrape_interval: '10s', evaluation_interval: '5s' },
    rule_files: ruleFiles,
    alerting: { alertmanagers: [{ static_configs: [{ targets }] }] },
    scrape_configs: [jobFor(port)],
  };
  const prometheus = await startPrometheus(config, undefined, lab);
  onTestFinished(() => prometheus.stop());
  return prometheus;
}

async function startVmalert(port: number, receiver: { url: string }): Promise<void> {
  const store = `127.0.0.1:${await freePort()}`;
  const scrapes = writeJson({ global: { scrape_interval: '10s' }, scrape_configs: [jobFor(port)] });
  const programs = {
    'victoria-metrics': [
      `-httpListenAddr=${store}`,
      `-storageDataPath=${temporaryFolder()}`,
      `-promscrape.config=${scrapes}`,
    ],
    vmalert: [
      ...[
        `-httpListenAddr=127.0.0.1:${await freePort()}`,
        `-notifier.url=${receiver.url}`,
        '-evaluationInterval=5s',
        '-datasource.queryStep=30s',
      ],
      ...[
        `-datasource.url=http://${store}`,
        `-remoteWrite.url=http://${store}`,
        ...ruleFiles.map((file) => `-rule=${file}`),
      ],
    ],
  };
  for (const [name, flags] of Object.entries(programs)) {
    const child = start(name, programOf(NEWEST, name), flags);
    onTestFinished(async () => void (await child.stop()));
  }
}

async function serve(configFile: string, port: number) {
  const child = start('rackwatch', process.execPath, [
    program,
    'serve',
    '--config',
    configFile,
    '--listen',
    `127.0.0.1:${port}`,
  ]);
  onTestFinished(async () => void (await child.stop()));
  await waitHealthy(`http://127.0.0.1:${port}`, child);
  return child;
}

describeLab(['alertmanager', NEWEST], () => {
  test('a dead server is one message with a working link, and one closing message, despite restarts', async () => {
    const rack = await startDemoRack();
    onTestFinished(() => rack.close());
    const { bmc, ceph, lxd } = rack.sources;
    const expectations = { state_file: temporaryFile('state') };
    const configFile = writeJson({ sources: { bmc, ceph, lxd: { ...lxd, ...cheapLxd } }, expectations });
    const port = await freePort();
    const first = await serve(configFile, port);
    const receivers = {
      alone: await startReceiver('alertmanager'),
      pair: await startReceiver(NEWEST),
      vmalert: await startReceiver(NEWEST),
    };
    const prometheus = await startScraping('alertmanager', port, [receivers.alone, receivers.pair]);
    await startScraping(NEWEST, port, [receivers.pair]);
    await startVmalert(port, receivers.vmalert);
    const waitFor = (query: string) =>
      until(async () => (await prometheus.query(query)).length > 0, { what: query, timeoutMs: 300_000, everyMs: 1000 });
    const waitForMessages = (count: number) =>
      until(() => Object.values(receivers).every(({ listAlerts }) => listAlerts().length >= count), {
        what: `each receiver has ${count} messages`,
        timeoutMs: 600_000,
      });
    await waitFor('rackwatch_alerts_rank');

    rack.state.kill('langara');
    await waitForMessages(1);
    for (const { listAlerts } of Object.values(receivers)) {
      const { card_url = '', runbook_url = '', summary } = listAlerts()[0]?.annotations ?? {};
      expect(summary).toContain('langara');
      expect(await (await fetch(card_url)).text()).toContain('langara is powered off');
      expect(await (await fetch(runbook_url)).text()).toContain('Diagnosis');
    }

    await first.stop();
    await waitFor('max_over_time(up[45s]) == 0');
    await prometheus.restart();
    await serve(configFile, port);
    await waitFor('rackwatch_alerts_rank');
    await prometheus.restart();
    await waitFor('time() - timestamp(ALERTS{alertname="Outage"}) < 5 and on () time() - timestamp(up) < 5');

    rack.state.revive('langara');
    await waitForMessages(2);
    for (const [name, { listAlerts }] of Object.entries(receivers))
      expect(
        listAlerts().map(({ annotations, labels, status }) => [
          status,
          labels['outage'] ?? labels['alertname'],
          annotations['end_reason'] ?? '',
        ]),
        name,
      ).toEqual([
        ['firing', 'server.langara', ''],
        ['resolved', 'server.langara', 'repaired'],
      ]);
  });
});
