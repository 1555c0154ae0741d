import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { appendFileSync, cpSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { readPage } from './fleet.mjs';
import { exactCpuMsOf, freePort } from './process.mjs';
import { scaled } from './short.mjs';

/** Measures the CPU time of the rules: that of a real Prometheus with them, less that of one without, on the same day of samples. */

const SIZES = (process.env.BENCH_MEMBERS ?? scaled('1,3', '3')).split(',').map(Number);
const INTERVAL_S = scaled(15, 1);
const ROUNDS = scaled(16, 2);
const MAX_PAST_S = scaled(86_400, 60);
const root = join(import.meta.dirname, '../..');

export const needs = ['prometheus'];

export async function run(report) {
  for (const members of SIZES) {
    const home = mkdtempSync(join(tmpdir(), 'rackwatch-bench-rules-'));
    const page = await readPage(members, (config) => writeRules(home, config));
    const server = createServer(
      (_request, response) => void response.setHeader('content-type', 'text/plain').end(page),
    );
    await once(server.listen(0, '127.0.0.1'), 'listening');
    try {
      const [none, withRules] = await measure(home, page, `127.0.0.1:${server.address().port}`);
      const name = members === 1 ? 'one server' : `${members} members, of which one is down`;
      const note = `every ${INTERVAL_S} s; Prometheus needs ${Math.round(none)} ms without them`;
      report(`${name}: rules of configure`, withRules - none, 'ms CPU', note);
    } finally {
      server.close();
      rmSync(home, { recursive: true });
    }
  }
}

function writeRules(home, config) {
  const file = join(home, 'rackwatch.yaml');
  writeFileSync(file, JSON.stringify(config));
  execFileSync(process.execPath, [join(root, 'dist/main.js'), 'configure', '--config', file]);
}

/** @returns the CPU milliseconds per interval without the rules, and with them */
async function measure(home, page, address) {
  const folder = join(home, 'alerts/rules');
  const sets = [[], readdirSync(folder).map((name) => join(folder, name))];
  writePast(home, `${page}up 1\n`, address, sets.flat());
  const children = await Promise.all(sets.map((files, index) => start(home, index, files, address)));
  try {
    // Prometheus waits some seconds before its first scrape.
    await delay(5000 + 3 * INTERVAL_S * 1000);
    const before = children.map(({ pid }) => exactCpuMsOf(pid));
    await delay(ROUNDS * INTERVAL_S * 1000);
    return children.map(({ pid }, index) => (exactCpuMsOf(pid) - before[index]) / ROUNDS);
  } finally {
    for (const child of children) child.kill();
    await Promise.all(children.map((child) => once(child, 'exit')));
  }
}

/** Each series gets a sample every 15 s, as far back as any rule reads it. Older samples would cost the rules nothing. */
function writePast(home, page, address, ruleFiles) {
  const rules = ruleFiles.map((file) => readFileSync(file, 'utf8')).join('');
  const ranges = new Map();
  for (const [, name, count, unit] of rules.matchAll(/(\w+)(?:\{[^}]*\})?(?:\[\w+\])?\)*\[(\d+)([mhd])/g))
    ranges.set(name, Math.max(ranges.get(name) ?? 0, count * { m: 60, h: 3600, d: 86_400 }[unit]));
  const now = Math.floor(Date.now() / 1000);
  const file = join(home, 'past.txt');
  for (const [, name, labels, value] of page.matchAll(/^(\w+)(?:\{(.*)\})? (\S+)$/gm)) {
    const length = Math.min(ranges.get(name) ?? 0, MAX_PAST_S) / 15;
    const series = `${name}{${labels ? `${labels},` : ''}job="rackwatch",instance="${address}"} ${value}`;
    appendFileSync(file, Array.from({ length }, (_, step) => `${series} ${now - 15 * (length - step)}\n`).join(''));
  }
  appendFileSync(file, '# EOF\n');
  execFileSync('promtool', [
    'tsdb',
    'create-blocks-from',
    'openmetrics',
    '--max-block-duration=500h',
    file,
    join(home, 'past'),
  ]);
}

async function start(home, index, ruleFiles, address) {
  const interval = `${INTERVAL_S}s`;
  const config = {
    global: { scrape_interval: interval, scrape_timeout: interval, evaluation_interval: interval },
    rule_files: ruleFiles,
    scrape_configs: [{ job_name: 'rackwatch', static_configs: [{ targets: [address] }] }],
  };
  const base = join(home, `prometheus-${index}`);
  writeFileSync(`${base}.yml`, JSON.stringify(config));
  cpSync(join(home, 'past'), base, { recursive: true });
  const flags = [
    `--config.file=${base}.yml`,
    `--storage.tsdb.path=${base}`,
    `--web.listen-address=127.0.0.1:${await freePort()}`,
  ];
  return spawn('prometheus', flags, { stdio: 'ignore' });
}
