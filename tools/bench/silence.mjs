import { fork } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { serve } from './fleet.mjs';
import { scaled } from './short.mjs';

/**
 * Measures scrapes while no target answers: the process that simulates the reference cluster is stopped and later
 * continued. Uses the shipped settings.
 */

const SCRAPES = scaled(12, 1);
const INTERVAL_MS = scaled(10_000, 1000);
/** Scrape timeout of Prometheus. */
const TIMEOUT_S = 10;

export async function run(report) {
  const rack = fork(join(import.meta.dirname, 'fleet-rack.mjs'), ['{}']);
  const [config] = await once(rack, 'message');
  const rackwatch = await serve(config, { patient: false });
  try {
    await waitForHealthy(rackwatch);
    const healthy = await watch(rackwatch);
    rack.kill('SIGSTOP');
    const silent = await watch(rackwatch);
    rack.kill('SIGCONT');
    const seconds = await waitForHealthy(rackwatch);
    const slowest = `${silent.slowest.toFixed(1)} s, ${healthy.slowest.toFixed(1)} s before`;
    report('all are silent: the slowest page', silent.slowest / TIMEOUT_S, 'of timeout', slowest, 1);
    report('all are silent: CPU of a scrape', silent.cpuMs, 'ms CPU', `${healthy.cpuMs.toFixed(0)} ms before`);
    report('all are silent: peak memory', silent.megabytes, 'MB RSS', `${healthy.megabytes.toFixed(0)} MB before`);
    report('all answer again: verdict ok', seconds, 's');
  } finally {
    rack.kill('SIGCONT');
    await rackwatch.stop();
    rack.disconnect();
    await once(rack, 'exit');
  }
}

async function watch(rackwatch) {
  const before = rackwatch.cpuMs();
  let slowest = 0;
  for (let scrape = 0; scrape < SCRAPES; scrape++) {
    const next = delay(INTERVAL_MS);
    const startedAt = performance.now();
    await rackwatch.read();
    slowest = Math.max(slowest, (performance.now() - startedAt) / 1000);
    await next;
  }
  return { slowest, cpuMs: (rackwatch.cpuMs() - before) / SCRAPES, megabytes: rackwatch.megabytes() };
}

/** Waits until the verdict is ok. Returns the duration in seconds. */
async function waitForHealthy(rackwatch) {
  const startedAt = performance.now();
  while (!/^rackwatch_verdict\{part="cluster",state="ok"\} 1$/m.test((await rackwatch.read()).toString('latin1'))) {
    if (performance.now() - startedAt > 300_000) throw new Error('the verdict is not ok after five minutes');
    await delay(500);
  }
  return (performance.now() - startedAt) / 1000;
}
