import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { expect, onTestFinished, test } from 'vitest';
import { parse } from 'yaml';
import { App } from '../../../src/app.ts';
import { listRuleProblems, readLinkedRules } from '../../../src/cli/doctor/rule-problems.ts';
import { loadConfig } from '../../../src/config/load.ts';
import { startDemoRack } from '../../../src/demo/index.ts';
import { insights } from '../../../src/insights/index.ts';
import { sources } from '../../../src/sources/index.ts';
import { createLogger } from '../../../src/telemetry/logger.ts';
import { createFolder } from '../../cli/configure/folder.ts';
import { runCommand } from '../../cli/run-command.ts';
import { describeLab, until } from '../../support/labs/lab.ts';
import { startPrometheus } from '../../support/labs/prometheus.ts';

/** From Debian's package ceph-prometheus-alerts. */
const CEPH_RULES = '/etc/prometheus/ceph/ceph_default_alerts.yml';

/** Faults of systems outside of the cluster, with names that our rules know. */
const FOREIGN_PAGE = `haproxy_backend_status{proxy="standby",state="DOWN"} 1
frr_bgp_peer_admin_down{peer="192.0.2.9"} 1
node_timex_sync_status 0
bmc_up{member="other"} 0
`;

async function serve(page: string | Buffer): Promise<string> {
  const server = createServer((_, response) => response.setHeader('content-type', 'text/plain').end(page));
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void server.close());
  return `127.0.0.1:${(server.address() as AddressInfo).port}`;
}

/** A Prometheus with jobs and rules of its own, and the output of `configure --for existing` for a cluster with two faults. */
async function startSite(changes: { labels?: object; job?: object }) {
  const rack = await startDemoRack();
  onTestFinished(() => rack.close());
  rack.state.faults.downOsds.add(5);
  for (const peer of ['192.0.2.1', '192.0.2.2']) rack.state.faults.downPeers.add(peer);
  const { ceph, frr } = rack.sources as Record<string, { managers: string[] }>;
  const { change, file, folder } = createFolder({ sources: { ceph, frr }, links: { cluster: 'home' } });
  const config = loadConfig(file, sources, insights);
  const app = new App({ config, sources, insights, log: createLogger('silent') });
  const scrapeAll = async () => {
    const text = Buffer.concat(await app.scrape(app.deadline(60_000)));
    return !/^rackwatch_(target_up|collector_success)\{.* 0$/m.test(text.toString()) && text;
  };
  const page = await until(scrapeAll, { what: 'all reads succeed', timeoutMs: 180_000 });
  await app.close();
  const { stdout } = await runCommand('configure', '--for', 'existing', '--config', file);
  const {
    scrape_interval: _,
    scrape_timeout: __,
    ...job
  } = parse(/^ {2}scrape_configs:\n( {3}.*\n)+/m.exec(stdout)?.[0] ?? '').scrape_configs[0];
  const prometheus = await startPrometheus({
    global: { scrape_interval: '2s', evaluation_interval: '2s' },
    rule_files: [`${folder}/alerts/rules/*.yml`, CEPH_RULES],
    scrape_configs: [
      { ...job, ...changes.job, static_configs: [{ targets: [await serve(page)], labels: changes.labels }] },
      {
        job_name: 'ceph',
        honor_labels: true,
        static_configs: [{ targets: ceph?.managers.map((url) => new URL(url).host) }],
      },
      { job_name: 'edge', static_configs: [{ targets: [await serve(FOREIGN_PAGE)] }] },
    ],
  });
  onTestFinished(() => prometheus.stop());
  const isSettled = async () => (await prometheus.query('count by (job) (sum_over_time(up[5m]) > 4)')).length === 3;
  await until(isSettled, { what: 'five scrapes of each job' });
  const listOurs = async () => {
    const ours = (await prometheus.alerts({ ruleset: 'rackwatch' })).map(({ labels }) => labels);
    return [
      ...new Set(
        ours.filter(({ explained, severity }) => !explained && severity !== 'none').map(({ alertname }) => alertname),
      ),
    ];
  };
  change({ sources: { ceph, frr }, links: { cluster: 'home', prometheus: prometheus.url } });
  const linked = loadConfig(file, sources, insights);
  return { prometheus, listOurs, askDoctor: async () => listRuleProblems(linked, await readLinkedRules(linked)) };
}

describeLab('prometheus', () => {
  test('the rules only report this cluster, and those of Debian for Ceph work as before', async () => {
    const { askDoctor, listOurs, prometheus } = await startSite({ labels: { env: 'prod', zone: 'a' } });
    await expect.poll(listOurs, { timeout: 30_000 }).toEqual(expect.arrayContaining(['BgpTransitLost', 'CephOsdDown']));
    expect(await prometheus.query('ALERTS{ruleset="rackwatch", cluster!="home"}')).toEqual([]);
    expect(await prometheus.alerts({ alertname: 'CephOSDDown' })).toMatchObject([
      { annotations: { description: expect.stringContaining('osd.5') } },
    ]);
    const { samples } = await prometheus.ownMetrics();
    expect(
      samples.filter(({ name, value }) => name === 'prometheus_rule_evaluation_failures_total' && value > 0),
    ).toEqual([]);
    expect(await askDoctor()).toEqual([]);
  });

  test('a label of ours on the target removes no alert, and an alert and doctor name it', async () => {
    const { askDoctor, listOurs } = await startSite({ labels: { role: 'monitoring' } });
    await expect
      .poll(listOurs, { timeout: 30_000 })
      .toEqual(expect.arrayContaining(['BgpTransitLost', 'RackwatchLabelConflict']));
    expect(await askDoctor()).toMatchObject([
      { problem: 'The target of rackwatch has a label that its alerts need: role' },
    ]);
  });

  test('a job without the label of the cluster does not end all alerts unnoticed', async () => {
    const { listOurs } = await startSite({ job: { relabel_configs: [] } });
    expect(await listOurs()).toEqual(['RackwatchDown']);
  });
});
