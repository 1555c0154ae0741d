import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { describeLab, until } from '../../support/labs/lab.ts';
import { lxdSource, ownMetrics, startSingle, stopSingle } from '../../support/labs/lxd.ts';
import { type Prometheus, startPrometheus } from '../../support/labs/prometheus.ts';
import { type Rackwatch, startRackwatch } from '../../support/labs/rackwatch.ts';

const SCRAPES = 15;

const golden = fileURLToPath(new URL('../../sources/lxd/collectors/golden/cluster.prom', import.meta.url));

/** Names that promtool objects to. Throws for an invalid page. */
function checkMetrics(page: string): readonly string[] {
  const { status, stdout, stderr } = spawnSync('promtool', ['check', 'metrics'], { input: page, encoding: 'utf8' });
  const lines = `${stdout}${stderr}`.split('\n').filter((line) => line !== '');
  if (status !== 0 && status !== 3) throw new Error(lines.join('\n'));
  return lines.map((line) => line.split(' ')[0] ?? '');
}

/**
 * Queries in the form of those in the official dashboard (grafana.com 19131), which expects a job with the name lxd.
 */
const labels = 'job="lxd",project="default"';
const dashboardQueries = [
  `topk(5, sum by (name) (increase(lxd_cpu_seconds_total{mode!="idle",${labels}}[1m])))`,
  `topk(5, lxd_memory_MemTotal_bytes{${labels}} - lxd_memory_MemFree_bytes - lxd_memory_Cached_bytes)`,
  `topk(5, lxd_filesystem_size_bytes{${labels},mountpoint="/"} - lxd_filesystem_avail_bytes)`,
  `sum(increase(lxd_disk_read_bytes_total{${labels}}[1m]))`,
  `sum(increase(lxd_disk_written_bytes_total{${labels}}[1m]))`,
  `sum(increase(lxd_disk_reads_completed_total{${labels}}[1m]))`,
  `sum(increase(lxd_disk_writes_completed_total{${labels}}[1m]))`,
  `sum(increase(lxd_network_receive_bytes_total{${labels}}[1m])) * 8`,
  `sum(increase(lxd_network_transmit_bytes_total{${labels}}[1m])) * 8`,
  `sum by (name) (rate(lxd_network_receive_packets_total{${labels},device!="lo"}[1m]))`,
  `sum by (name) (rate(lxd_network_transmit_packets_total{${labels},device!="lo"}[1m]))`,
  `sum by (name) (rate(lxd_network_receive_errs_total{${labels}}[1m]) + rate(lxd_network_receive_drop_total{${labels}}[1m]))`,
  `lxd_memory_MemTotal_bytes{${labels},name="c1"}`,
  `lxd_memory_Swap_bytes{${labels},name="c1"} + lxd_memory_Dirty_bytes + lxd_memory_Shmem_bytes`,
  `rate(lxd_cpu_seconds_total{${labels},name="c1",mode="user"}[1m])`,
  `lxd_procs_total{${labels},name="c1"}`,
];

describeLab(['lxd', 'prometheus'], () => {
  let rackwatch: Rackwatch;
  let prometheus: Prometheus;

  beforeAll(async () => {
    await startSingle();
    rackwatch = await startRackwatch({
      sources: { lxd: { ...lxdSource(['s1']), links: [{ device: 'eth0', role: 'uplink' }], min_age: '1s' } },
    });
    await rackwatch.scrapeUntil('a first page', (page) => page.find('lxd_procs_total').length === 5);
    prometheus = await startPrometheus({
      global: { scrape_interval: '1s', scrape_timeout: '1s' },
      scrape_configs: [
        {
          job_name: 'lxd',
          scrape_interval: '2s',
          scrape_timeout: '2s',
          static_configs: [{ targets: [new URL(rackwatch.url).host] }],
        },
      ],
    });
    await until(
      async () =>
        Number((await prometheus.query('count_over_time(lxd_procs_total{name="c1"}[10m])'))[0]?.value[1]) > SCRAPES,
      { what: `${SCRAPES} scrapes`, timeoutMs: 120_000, everyMs: 1000 },
    );
  });

  afterAll(async () => {
    await prometheus?.stop();
    await rackwatch?.stop();
    await stopSingle();
  });

  test('promtool only objects to names of LXD and Node', async () => {
    const nativeNames = new Set(
      (await ownMetrics('s1')).split('\n').flatMap((line) => /^# TYPE (\S+)/.exec(line)?.[1] ?? []),
    );
    const isRackwatchName = (name: string) => !name.startsWith('nodejs_') && !nativeNames.has(name);
    expect(checkMetrics((await rackwatch.scrape()).text).filter(isRackwatchName)).toEqual([]);
    expect(checkMetrics(readFileSync(golden, 'utf8')).filter(isRackwatchName)).toEqual([]);
  });

  test('a real Prometheus accepts every sample of every scrape', async () => {
    const metrics = await prometheus.ownMetrics();
    for (const reason of ['duplicate_timestamp', 'out_of_order', 'out_of_bounds']) {
      expect(metrics.value(`prometheus_target_scrapes_sample_${reason}_total`), reason).toBe(0);
    }
    expect(prometheus.log()).not.toMatch(/level=(warn|error).*scrape/);
    const [scraped] = await prometheus.query('scrape_samples_scraped{job="lxd"}');
    const [stored] = await prometheus.query('scrape_samples_post_metric_relabeling{job="lxd"}');
    expect(Number(scraped?.value[1])).toBeGreaterThan(250);
    expect(stored?.value[1]).toBe(scraped?.value[1]);
  });

  test('Prometheus stores the same values as on the page', async () => {
    const page = await rackwatch.scrape();
    const stored = await prometheus.query('count by (__name__) ({job="lxd", __name__=~"lxd_.+"})');
    const counts = Object.fromEntries(stored.map(({ metric, value }) => [metric.__name__, Number(value[1])]));
    const families = new Set(page.samples.map(({ name }) => name).filter((name) => name.startsWith('lxd_')));
    expect(counts).toEqual(Object.fromEntries([...families].map((name) => [name, page.find(name).length])));
  });

  test('Prometheus has the types of all metrics, including native ones of LXD', async () => {
    const response = await fetch(`${prometheus.url}/api/v1/metadata`);
    const { data } = (await response.json()) as { data: Record<string, { type: string }[]> };
    const typeOf = (name: string) => data[name]?.map(({ type }) => type);
    expect(typeOf('lxd_cpu_seconds_total')).toEqual(['counter']);
    expect(typeOf('lxd_procs_total')).toEqual(['gauge']);
    expect(typeOf('lxd_instance_state')).toEqual(['gauge']);
    expect(typeOf('lxd_link_receive_bytes_total')).toEqual(['counter']);
  });

  test.each(dashboardQueries)('the official dashboard finds data: %s', async (promql) => {
    const results = await prometheus.query(promql);
    expect(results.length).toBeGreaterThan(0);
    for (const { value } of results) expect(Number(value[1])).not.toBeNaN();
  });

  test('the variables of the official dashboard list every project and every running instance', async () => {
    const values = async (label: string, selector: string) => {
      const match = encodeURIComponent(`lxd_procs_total{${selector}}`);
      const response = await fetch(`${prometheus.url}/api/v1/label/${label}/values?match[]=${match}`);
      return ((await response.json()) as { data: string[] }).data;
    };
    expect(await values('job', '')).toEqual(['lxd']);
    expect(await values('project', 'job="lxd"')).toEqual(['db', 'default', 'web']);
    expect(await values('name', 'job="lxd",project="default"')).toEqual(['c1', 'c2']);
  });
});
