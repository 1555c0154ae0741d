import { readFileSync } from 'node:fs';
import { expect, onTestFinished, test } from 'vitest';
import { parse } from 'yaml';
import { App } from '../../../src/app.ts';
import { findDuplicates } from '../../../src/cli/doctor/duplicates.ts';
import { listRuleProblems, readLinkedRules } from '../../../src/cli/doctor/rule-problems.ts';
import { loadConfig } from '../../../src/config/load.ts';
import { startDemoRack } from '../../../src/demo/index.ts';
import { renderMetrics } from '../../../src/demo/lxd/metrics.ts';
import { members } from '../../../src/demo/rack.ts';
import { insights } from '../../../src/insights/index.ts';
import { sources } from '../../../src/sources/index.ts';
import { createLogger } from '../../../src/telemetry/logger.ts';
import { alertsFolder } from '../../alerts/shipped.ts';
import { createFolder } from '../../cli/configure/folder.ts';
import { runCommand } from '../../cli/run-command.ts';
import { describeLab, until } from '../../support/labs/lab.ts';
import { startPrometheus } from '../../support/labs/prometheus.ts';
import {
  askCephQueries,
  askOurQueries,
  CEPH_RULES_FOLDER,
  countAnswered,
  serve,
  serveHistory,
  startWith,
} from './shared-prometheus.ts';

/** Faults of systems outside of the cluster, with names that our rules know. */
const FOREIGN_PAGE = `haproxy_backend_status{proxy="standby",state="DOWN"} 1
frr_bgp_peer_admin_down{peer="192.0.2.9"} 1
node_timex_sync_status 0
bmc_up{member="other"} 0
`;

const OURS = ['Outage', 'CephOsdDown'];

/** The first job in the output of `configure`, or in the README. */
const parseJob = (text: string) => parse(/^( +)scrape_configs:\n(\1 .*\n)+/m.exec(text)?.[0] ?? '').scrape_configs[0];

/** `/metrics` after all reads have succeeded, and once it has these alerts. */
async function readPage(configFile: string, alerts: readonly string[] = []): Promise<string> {
  const app = new App({
    config: loadConfig(configFile, sources, insights),
    sources,
    insights,
    log: createLogger('silent'),
  });
  const scrapeAll = async () => {
    const text = Buffer.concat(await app.scrape(app.deadline(60_000))).toString();
    return (
      alerts.every((name) => text.includes(`{alertname="${name}"`)) &&
      !/^rackwatch_(target_up|collector_success)\{.* 0$/m.test(text) &&
      text
    );
  };
  return until(scrapeAll, { what: 'all reads succeed', timeoutMs: 180_000 }).finally(() => app.close());
}

/** A Prometheus with jobs and rules of its own, and the output of `configure --for existing` for a cluster with two faults. */
async function startSite(changes: { labels?: object; job?: object }) {
  const rack = await startDemoRack();
  onTestFinished(() => rack.close());
  rack.state.faults.downOsds.add(5);
  for (const peer of ['192.0.2.1', '192.0.2.2']) rack.state.faults.downPeers.add(peer);
  const limits = { 'CephOsdDown.for': '1s' };
  const { ceph, frr } = rack.sources as Record<string, { managers: string[] }>;
  const { change, file, folder } = createFolder({ sources: { ceph, frr }, limits, links: { cluster: 'home' } });
  const page = await readPage(file, OURS);
  const { stdout } = await runCommand('configure', '--for', 'existing', '--config', file);
  const { scrape_interval: _, scrape_timeout: __, ...job } = parseJob(stdout);
  const prometheus = await startPrometheus({
    global: { scrape_interval: '2s', evaluation_interval: '2s' },
    rule_files: [`${folder}/alerts/rules/*.yml`, `${CEPH_RULES_FOLDER}/*.yml`],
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
    return [...new Set(ours.filter(({ severity }) => severity !== 'none').map(({ alertname }) => alertname))];
  };
  change({ sources: { ceph, frr }, limits, links: { cluster: 'home', prometheus: prometheus.url } });
  const linked = loadConfig(file, sources, insights);
  return { prometheus, listOurs, askDoctor: async () => listRuleProblems(linked, await readLinkedRules(linked)) };
}

/** The demo with a failed OSD, as rackwatch exports it, and as the jobs in the manuals of LXD and Ceph see it. */
async function recordCluster(cephSettings: object = {}) {
  const rack = await startDemoRack();
  onTestFinished(() => rack.close());
  rack.state.faults.downOsds.add(5);
  const ceph = { ...(rack.sources['ceph'] as object), ...cephSettings };
  const settings = { sources: { ...rack.sources, ceph }, insights: rack.insights, links: { cluster: 'home' } };
  const { change, file, folder } = createFolder(settings);
  const { stdout } = await runCommand('configure', '--for', 'existing', '--config', file);
  const { managers } = rack.sources['ceph'] as { managers: string[] };
  const cephPages = await Promise.all(managers.map(async (url) => (await fetch(`${url}/metrics`)).text()));
  const lxdPages = members.map(({ name: member }) =>
    renderMetrics({ state: rack.state, member, query: new URLSearchParams() } as Parameters<typeof renderMetrics>[0]),
  );
  return {
    page: await readPage(file),
    configured: { job: parseJob(stdout), rules: `${folder}/alerts/rules` },
    otherJobs: async (startSeconds: number) => [
      { job_name: 'ceph', honor_labels: true, static_configs: await serveHistory(cephPages, startSeconds) },
      { job_name: 'lxd', metrics_path: '/1.0/metrics', static_configs: await serveHistory(lxdPages, startSeconds) },
    ],
    askDoctor(prometheus: string) {
      change({ ...settings, links: { prometheus } });
      return findDuplicates(loadConfig(file, sources, insights), Date.now());
    },
  };
}

const readmeJob = parseJob(readFileSync(new URL('../../../README.md', import.meta.url), 'utf8'));

async function aimAt(job: typeof readmeJob, page: string, startSeconds: number) {
  const [target] = await serveHistory([page], startSeconds);
  // The recorded page needs no login, and the password file is not on this machine.
  return { ...job, basic_auth: undefined, static_configs: [{ ...job.static_configs[0], ...target }] };
}

describeLab('prometheus', () => {
  test('the job of the README is only a name, its intervals, a target and its login', () => {
    expect(Object.keys(readmeJob)).toEqual([
      'job_name',
      'scrape_interval',
      'scrape_timeout',
      'static_configs',
      'basic_auth',
    ]);
    expect(readmeJob.static_configs).toEqual([{ targets: ['10.0.0.20:9947'] }]);
  });

  test.each(['the README', 'configure'])(
    'the job of %s and those of LXD and Ceph do not disturb each other',
    async (origin) => {
      const { askDoctor, configured, otherJobs, page } = await recordCluster();
      const { job, rules } = origin === 'configure' ? configured : { job: readmeJob, rules: `${alertsFolder}rules` };
      const start = Math.floor(Date.now() / 1000);
      const [theirs, ours, both] = await Promise.all([
        startWith(await otherJobs(start), [CEPH_RULES_FOLDER]),
        startWith([await aimAt(job, page, start)], [rules]),
        startWith([await aimAt(job, page, start), ...(await otherJobs(start))], [rules, CEPH_RULES_FOLDER]),
      ]);
      const end = Math.floor(Date.now() / 1000);
      const viewOf = ({ url }: { url: string }) => ({ url, end, range: 300 });

      const cephResults = await askCephQueries(viewOf(theirs));
      expect(await askCephQueries(viewOf(both))).toEqual(cephResults);
      expect(countAnswered(cephResults)).toBeGreaterThan(50);
      const ourResults = await askOurQueries(viewOf(ours), rules);
      expect(await askOurQueries(viewOf(both), rules)).toEqual(ourResults);
      expect(countAnswered(ourResults)).toBeGreaterThan(400);

      expect(await ours.query('{__name__=~"ceph_.*"}')).toEqual([]);
      for (const family of ['cluster_used_bytes', 'osd_commit_latency_seconds', 'daemons'])
        expect(await ours.query(`rackwatch_ceph_${family}`), family).not.toEqual([]);
      expect(await askDoctor(ours.url)).toEqual([]);
      expect(await askDoctor(both.url)).toMatchObject([{ source: 'lxd', jobs: ['lxd'] }]);
    },
  );

  test('doctor names the job whose series of Ceph the collector families repeats', async () => {
    const { askDoctor, otherJobs, page } = await recordCluster({ collectors: { families: true } });
    const start = Math.floor(Date.now() / 1000);
    const prometheus = await startWith([await aimAt(readmeJob, page, start), ...(await otherJobs(start))], []);
    expect(await askDoctor(prometheus.url)).toMatchObject([{ source: 'ceph', jobs: ['ceph'] }, { source: 'lxd' }]);
  });

  test('the rules only report this cluster, and those of Debian for Ceph work as before', async () => {
    const { askDoctor, listOurs, prometheus } = await startSite({ labels: { env: 'prod', zone: 'a' } });
    await expect.poll(listOurs, { timeout: 30_000 }).toEqual(expect.arrayContaining(OURS));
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

  test('a label of ours on the target removes no alert, and an alert and doctor report it', async () => {
    const { askDoctor, listOurs } = await startSite({ labels: { role: 'monitoring' } });
    await expect
      .poll(listOurs, { timeout: 30_000 })
      .toEqual(expect.arrayContaining([...OURS, 'RackwatchLabelConflict']));
    expect(await askDoctor()).toMatchObject([{ problem: 'The target of rackwatch has a label that its alerts need' }]);
  });

  test('a job without the label of the cluster has all alerts', async () => {
    const { listOurs } = await startSite({ job: { relabel_configs: [] } });
    await expect.poll(listOurs, { timeout: 30_000 }).toEqual(expect.arrayContaining(OURS));
  });
});
