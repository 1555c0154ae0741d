import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { readPage } from './fleet.mjs';
import { cpuMsOf, freePort } from './process.mjs';
import { scaled } from './short.mjs';

/** Measures the CPU time of a real Prometheus with all shipped rules, for a small and a large cluster. */

const SIZES = (process.env.BENCH_MEMBERS ?? scaled('3,40', '3')).split(',').map(Number);
const INTERVAL_S = scaled(15, 1);
const rules = join(import.meta.dirname, '../../alerts/rules/*.yml');

export const needs = ['prometheus'];

export async function run(report) {
  for (const members of SIZES) await measure(report, members, await readPage(members));
}

async function measure(report, members, page) {
  const server = createServer((_request, response) => void response.end(page));
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const home = mkdtempSync(join(tmpdir(), 'rackwatch-bench-rules-'));
  const port = await freePort();
  const interval = `${INTERVAL_S}s`;
  const config = {
    global: { scrape_interval: interval, scrape_timeout: interval, evaluation_interval: interval },
    rule_files: [rules],
    scrape_configs: [{ job_name: 'rackwatch', static_configs: [{ targets: [`127.0.0.1:${server.address().port}`] }] }],
  };
  writeFileSync(join(home, 'prometheus.yml'), JSON.stringify(config));
  const child = spawn(
    'prometheus',
    [
      `--config.file=${home}/prometheus.yml`,
      `--storage.tsdb.path=${home}/data`,
      `--web.listen-address=127.0.0.1:${port}`,
    ],
    { stdio: 'ignore' },
  );
  try {
    // The first evaluations have no data.
    await delay(4 * INTERVAL_S * 1000);
    const before = cpuMsOf(child.pid);
    await delay(2 * INTERVAL_S * 1000);
    const cpuMs = (cpuMsOf(child.pid) - before) / 2;
    const metricsPage = await (await fetch(`http://127.0.0.1:${port}/metrics`)).text();
    const groups = [...metricsPage.matchAll(/^prometheus_rule_group_last_duration_seconds\{.*\} (.*)$/gm)];
    const seconds = groups.reduce((sum, [, value]) => sum + Number(value), 0);
    const series = page.toString('latin1').match(/^[^#\n]/gm).length;
    const note = `${series} series, ${groups.length} groups one after the other`;
    report(`${members} members: all rules, once`, seconds, 's', note);
    report(
      `${members} members: all of Prometheus, every ${interval}`,
      cpuMs / 1000,
      's CPU',
      'scrape, storage and rules',
    );
  } finally {
    child.kill();
    await once(child, 'exit');
    server.close();
    rmSync(home, { recursive: true });
  }
}
