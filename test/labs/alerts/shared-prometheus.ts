import { once } from 'node:events';
import { globSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished } from 'vitest';
import { readRules } from '../../alerts/shipped.ts';
import { built, contentPanels, substitute } from '../../dashboards/built.ts';
import { until } from '../../support/labs/lab.ts';
import { type Prometheus, startPrometheus } from '../../support/labs/prometheus.ts';
import { resolveVariables, runQuery, type View } from '../dashboards/grafana.ts';

/* Compares the results of rules and dashboards in Prometheus servers that have different jobs. */

/** From Debian's packages ceph-prometheus-alerts and ceph-grafana-dashboards. */
export const CEPH_RULES_FOLDER = '/etc/prometheus/ceph';
const CEPH_DASHBOARDS_FOLDER = '/etc/grafana/dashboards/ceph-dashboard';

/** Returns the address of a server that answers each request with the page. */
export async function serve(page: string | Buffer): Promise<string> {
  const server = createServer((_, response) => response.setHeader('content-type', 'text/plain').end(page));
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => void server.close());
  return `127.0.0.1:${(server.address() as AddressInfo).port}`;
}

/** Prometheus accepts samples up to ten minutes ahead. */
const SAMPLE_MINUTES = [-6, -4, -2, 0, 2, 4, 6, 8];

/**
 * Gives each series samples before and after the start, in which each counter rises by 1 a second. Results then don't
 * depend on the moment at which a server scrapes or evaluates.
 */
function withTimestamps(page: string, startSeconds: number): string {
  const samples = [...page.matchAll(/^(\w+)(\{.*\})? (\S+)$/gm)];
  const linesAt = (minute: number, index: number) =>
    samples.map(([, name = '', labels = '', value]) => {
      const isCounter = /_(bytes|seconds|operations)_total$|_(sum|count)$|^ceph_(osd_op|pool_(rd|wr))/.test(name);
      return `${name}${labels} ${isCounter ? Number(value) + 120 * index : value} ${1000 * (startSeconds + 60 * minute)}\n`;
    });
  return SAMPLE_MINUTES.flatMap(linesAt).join('');
}

/**
 * The `static_configs` of servers that each send the history of one page. They send it with every scrape, because the
 * first one can time out. Prometheus ignores the samples that it already has.
 */
export function serveHistory(pages: readonly string[], startSeconds: number) {
  const start = async (page: string) => ({ targets: [await serve(Buffer.from(withTimestamps(page, startSeconds)))] });
  return Promise.all(pages.map(start));
}

interface Job {
  readonly job_name: string;
  readonly static_configs?: readonly object[];
}

/** A copy of the rules in which no group has an interval of its own, which would make it run in some tests only. */
function withoutIntervals(folder: string): string {
  const copy = mkdtempSync(join(tmpdir(), 'rackwatch-rules-'));
  onTestFinished(() => rmSync(copy, { recursive: true }));
  for (const file of globSync('*.yml', { cwd: folder }))
    writeFileSync(join(copy, file), readFileSync(join(folder, file), 'utf8').replaceAll(/^ +interval: .*\n/gm, ''));
  return copy;
}

async function countEvaluations(prometheus: Prometheus): Promise<number[]> {
  const { samples } = await prometheus.ownMetrics();
  return samples.filter(({ name }) => name === 'prometheus_rule_group_iterations_total').map(({ value }) => value);
}

/** Returns when all targets have been scraped, and all rules have read the results of each other. */
export async function startWith(jobs: readonly Job[], ruleFolders: readonly string[]): Promise<Prometheus> {
  const prometheus = await startPrometheus({
    global: { evaluation_interval: '5s' },
    rule_files: ruleFolders.map((folder) => `${withoutIntervals(folder)}/*.yml`),
    // A scrape has eight samples of each series, and several servers take theirs at once.
    scrape_configs: jobs.map((job) => ({ ...job, scrape_interval: '10s', scrape_timeout: '10s' })),
  });
  onTestFinished(() => prometheus.stop());
  const isSettled = async () =>
    (await prometheus.query('count by (job) (sum_over_time(up[5m]) > 2)')).length === jobs.length;
  await until(isSettled, { what: 'three scrapes of each job', timeoutMs: 180_000 });
  // Prometheus counts an evaluation when it starts, so the second one proves that the first has ended.
  const before = await countEvaluations(prometheus);
  const isEvaluated = async () =>
    (await countEvaluations(prometheus)).every((count, group) => count >= (before[group] ?? 0) + 2);
  await until(isEvaluated, { what: 'each group of rules has read these scrapes', timeoutMs: 120_000 });
  return prometheus;
}

/** The series of a result without the addresses of the targets, or the error. */
async function describeResult(view: View, query: string): Promise<readonly string[]> {
  try {
    const { series } = await runQuery(view, query);
    const describe = ({ metric: { instance: _, ...labels }, values: [value] }: (typeof series)[number]) =>
      `${JSON.stringify(labels)} ${value?.toPrecision(6)}`;
    // Among equal values, `topk` chooses by chance.
    return /\btopk\b/.test(query)
      ? series.map(({ values }) => `${values[0]?.toPrecision(6)}`).sort()
      : series.map(describe).sort();
  } catch (error) {
    return [`error: ${(error as Error).message.slice(0, 80)}`];
  }
}

export type Results = Readonly<Record<string, readonly string[]>>;

async function runAll(view: View, queries: readonly (readonly [name: string, query: string])[]): Promise<Results> {
  const results: Record<string, readonly string[]> = {};
  for (const [index, [name, query]] of queries.entries())
    results[`${name} (${index})`] = await describeResult(view, query);
  return results;
}

const listRuleQueries = (folder: string) =>
  readRules(folder).map(({ alert, expr, record }) => [record ?? alert, expr] as const);

/** Ceph's rules and dashboards, with "All" for each variable. */
export function askCephQueries(view: View): Promise<Results> {
  const fill = (expr: string) =>
    expr
      .replaceAll('$__rate_interval', '5m')
      .replaceAll('$topk', '15')
      .replaceAll(/\$[a-z]\w+/g, '.*');
  const ofPanels = readdirSync(CEPH_DASHBOARDS_FOLDER).flatMap((file) => {
    const exprs = readFileSync(`${CEPH_DASHBOARDS_FOLDER}/${file}`, 'utf8').matchAll(/"expr": ("(?:[^"\\]|\\.)*")/g);
    return [...exprs].map(([, quoted = '']) => [file, fill(JSON.parse(quoted))] as const);
  });
  return runAll(view, [...listRuleQueries(CEPH_RULES_FOLDER), ...ofPanels]);
}

/** Our rules, and our dashboards as they open. The recorded cluster has no probes. */
export async function askOurQueries(view: View, ruleFolder: string): Promise<Results> {
  const queries = listRuleQueries(ruleFolder);
  for (const [name, dashboard] of built.filter(([file]) => file !== 'probes')) {
    const values = { ...(await resolveVariables(view, dashboard, 'All')), __interval: '1m', __rate_interval: '5m' };
    for (const { targets = [], title } of contentPanels(dashboard))
      for (const { expr } of targets) queries.push([`${name}: ${title}`, substitute(expr, values)]);
  }
  const results = await runAll(view, queries);
  expect(Object.entries(results).filter(([, lines]) => lines[0]?.startsWith('error'))).toEqual([]);
  return results;
}

export const countAnswered = (results: Results): number =>
  Object.values(results).filter(([first]) => first !== undefined && !first.startsWith('error')).length;
