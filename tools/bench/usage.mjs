import { mkdtempDisposableSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { monitorEventLoopDelay } from 'node:perf_hooks';
import { Journals } from '../../dist/archive/journals.js';
import { sumNames } from '../../dist/archive/usage-sums.js';
import { ValueFiles } from '../../dist/archive/values.js';
import { factsView } from '../../dist/engine/insight.js';
import { DAY_MS, HOUR_MS } from '../../dist/engine/units.js';
import { usageTableOf } from '../../dist/report/usage.js';
import { periodOfRange } from '../../dist/report/usage-periods.js';
import { createLogger } from '../../dist/telemetry/logger.js';
import { Usage } from '../../dist/usage/usage.js';
import { Archive } from '../../dist/verdict/history/archive.js';
import { scaled } from './short.mjs';

const INSTANCES = scaled(1000, 50);
const MAX_CPU_MS = 1500;
const MAX_PAUSE_MS = 250;

/** The usage table of a year. The first request also stores the sums of each week. */
export async function measureUsageTable(report) {
  using folder = mkdtempDisposableSync(join(tmpdir(), 'rackwatch-bench-usage-'));
  const stateFile = join(folder.path, 'state.json');
  const nowMs = Math.floor(Date.now() / HOUR_MS) * HOUR_MS;
  writeYear(stateFile, nowMs);
  const first = await readYear(stateFile, nowMs);
  const { cpuMs, pauseMs } = await readYear(stateFile, nowMs);
  report(
    `usage of ${INSTANCES} instances in a year`,
    cpuMs,
    'ms',
    `the first time ${first.cpuMs.toFixed(0)} ms`,
    MAX_CPU_MS,
  );
  report('longest pause of other work meanwhile', Math.max(pauseMs, first.pauseMs), 'ms', '', MAX_PAUSE_MS);
}

function writeYear(stateFile, nowMs) {
  const ids = Array.from({ length: INSTANCES }, (_, index) => `project${index % 20}/instance${index}`);
  const measures = sumNames.filter((name) => name.startsWith('instance'));
  const means = measures.flatMap((measure) => ids.map((id, index) => [[measure, id], { value: 1 + index }]));
  const files = new ValueFiles(new Journals(stateFile, () => undefined));
  const { uptime } = new Archive(stateFile, new Usage(), createLogger('silent'));
  const observations = [{ kind: 'monitoring', name: '' }, ...ids.map((name) => ({ kind: 'instance', name }))].map(
    (subject) => ({ ...subject, condition: 'up' }),
  );
  for (let fromMs = nowMs - 365 * DAY_MS; fromMs < nowMs; fromMs += HOUR_MS) {
    files.append({ fromMs, toMs: fromMs + HOUR_MS }, means);
    uptime.add({ fromMs, toMs: fromMs + HOUR_MS }, observations);
  }
}

async function readYear(stateFile, nowMs) {
  const archive = new Archive(stateFile, new Usage(), createLogger('silent'));
  archive.values.advance(nowMs, true);
  const question = { period: periodOfRange('year', nowMs), by: 'instance' };
  const read = () => usageTableOf({ archive, lastKnown: {} }, { facts: factsView([]), nowMs }, question);
  const pauses = monitorEventLoopDelay({ resolution: 1 });
  // The timers between the turns don't keep a process alive.
  const timer = setInterval(() => undefined, 1000);
  const before = process.cpuUsage();
  pauses.enable();
  while (!read()) await archive.usage.pendingRead;
  pauses.disable();
  clearInterval(timer);
  const { system, user } = process.cpuUsage(before);
  return { cpuMs: (system + user) / 1000, pauseMs: pauses.max / 1e6 };
}
