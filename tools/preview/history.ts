import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { findScenario } from '../../src/demo/scenarios/index.ts';
import { freePort } from '../../test/support/free-port.ts';
import type { Options } from './options.ts';
import { type BackgroundProgram, findProgram, startProgram, waitUntil } from './programs.ts';
import { startRack } from './rack.ts';

const rules = fileURLToPath(new URL('../../alerts/rules/', import.meta.url));

const MINUTE_MS = 60_000;
const DEFAULT_MINUTES = 20;

type Recording = Pick<Options, 'minutes' | 'scenario' | 'server' | 'sources' | 'speed'>;

/** A Prometheus with data. */
export interface History {
  readonly prometheus: string;
  /** Length of the time range; by default that of each dashboard. */
  readonly minutes: number | undefined;
  /** End of the data in milliseconds since the epoch, if it is in the past. */
  readonly endMs?: number;
  stop(): Promise<void>;
}

/** Serves the history of the simulated rack in `folder`, and collects it first if the folder has none. */
export async function openHistory(folder: string, options: Options, log: (line: string) => void): Promise<History> {
  const { from, to } = await recordHistory(folder, options, log);
  const end = options.minutes === undefined ? to : Math.min(to, from + options.minutes * MINUTE_MS);
  const { stop, url } = await startPrometheus(folder, {});
  return { prometheus: url, minutes: options.last ?? Math.round((end - from) / MINUTE_MS), endMs: end, stop };
}

/** Collects a history in `folder` unless it has one, and returns its time range in milliseconds since the epoch. */
export async function recordHistory(folder: string, recording: Recording, log: (line: string) => void) {
  const rangeFile = join(folder, 'range.json');
  mkdirSync(folder, { recursive: true });
  if (!existsSync(rangeFile)) writeFileSync(rangeFile, JSON.stringify(await collect(folder, recording, log)));
  return JSON.parse(readFileSync(rangeFile, 'utf8')) as Record<'from' | 'to', number>;
}

/** Scrapes the simulated rack with the shipped intervals and rules, and returns the time range. */
async function collect(folder: string, options: Recording, log: (line: string) => void) {
  const { minutes = DEFAULT_MINUTES, scenario } = options;
  if (scenario !== undefined) findScenario(scenario);
  const rack = await startRack(options);
  const prometheus = await startPrometheus(folder, {
    global: { scrape_interval: '15s', scrape_timeout: '12s', evaluation_interval: '15s' },
    rule_files: [`${rules}*.yml`],
    scrape_configs: [{ job_name: 'rackwatch', static_configs: [{ targets: [rack.address] }] }],
  });
  const wait = (share: number) => Promise.race([sleep(share * minutes * MINUTE_MS), prometheus.failed]);
  try {
    const from = Date.now();
    log(`${prometheus.url} scrapes http://${rack.address} for ${minutes} minutes`);
    await wait(2 / 3);
    if (scenario !== undefined) rack.runner.play(scenario);
    await wait(1 / 3);
    return { from, to: Date.now() };
  } finally {
    await prometheus.stop();
    await rack.stop();
  }
}

async function startPrometheus(folder: string, config: object): Promise<BackgroundProgram & { readonly url: string }> {
  const program = findProgram(['prometheus'], 'apt-get install prometheus, or give one with --prometheus URL');
  const address = `127.0.0.1:${await freePort()}`;
  writeFileSync(join(folder, 'prometheus.yml'), JSON.stringify(config));
  const flags = ['--config.file=prometheus.yml', '--storage.tsdb.path=data', `--web.listen-address=${address}`];
  const server = startProgram(program, flags, folder);
  const url = `http://${address}`;
  const isReady = async () => (await fetch(`${url}/-/ready`)).ok;
  await Promise.race([waitUntil('Prometheus is ready', 60, isReady), server.failed]);
  return { ...server, url };
}
