/*
 * `npm run soak -- [MINUTES]`: scrapes rackwatch continuously without caching, while all scenarios of the demo run one
 * after the other. Prints memory, open files, sockets and series every minute, and the equivalent hours of normal
 * scrapes. Exits with 1 if one of the four has grown between the second and the last fifth of the time, or if a scrape
 * failed. Takes 20 minutes by default. rackwatch runs with the Node, the flags and the environment of the image.
 */
import { readdirSync, readFileSync, readlinkSync } from 'node:fs';
import { setTimeout as wait } from 'node:timers/promises';
import { startDemoRack } from '../src/demo/index.ts';
import { ScenarioRunner } from '../src/demo/scenario-runner.ts';
import { scenarios } from '../src/demo/scenarios/index.ts';
import { requireIsolation } from '../test/support/labs/isolation.ts';
import { Page } from '../test/support/labs/page.ts';
import { startRackwatch } from '../test/support/labs/rackwatch.ts';
import { programOfImage } from './bench/shipped.mjs';

requireIsolation('npm run soak');

const printLine = (line: string): boolean => process.stdout.write(`${line}\n`);

/** Minimum time between scrapes in milliseconds. */
const PAUSE_MS = 50;
/** Timeout, so that unreachable targets do not delay the following scenarios. */
const TIMEOUT_S = 1;
/** Number of pages between two that are parsed strictly. For the others, only series are counted. */
const STRICT_EVERY = 20;
/** Factor by which scenarios are accelerated. */
const SPEED = 10;
/** Scrape interval of Prometheus. */
const SCRAPES_PER_HOUR = 240;
/** Tolerated differences between two minutes, because of garbage collection, new connections and scenarios. */
const TOLERATED = { megabytes: 30, files: 15, sockets: 15, series: 500 };
type Resources = Record<keyof typeof TOLERATED, number>;

function measure(pid: number, series: number): Resources {
  const rss = /^VmRSS:\s+(\d+)/m.exec(readFileSync(`/proc/${pid}/status`, 'utf8'));
  const files = readdirSync(`/proc/${pid}/fd`).map((file) => {
    try {
      return readlinkSync(`/proc/${pid}/fd/${file}`);
    } catch {
      return ''; // It was closed meanwhile.
    }
  });
  const sockets = files.filter((target) => target.startsWith('socket:')).length;
  return { megabytes: Number(rss?.[1]) / 1024, files: files.length - sockets, sockets, series };
}

const medianOf = (list: readonly number[]): number => list.toSorted((a, b) => a - b)[list.length >> 1] ?? Number.NaN;
const mediansOf = (list: readonly Resources[]): Resources => ({
  megabytes: medianOf(list.map(({ megabytes }) => megabytes)),
  files: medianOf(list.map(({ files }) => files)),
  sockets: medianOf(list.map(({ sockets }) => sockets)),
  series: medianOf(list.map(({ series }) => series)),
});

const minutes = Number(process.argv[2] ?? 20);
const rack = await startDemoRack(undefined, SPEED);
const runner = new ScenarioRunner(rack.state);
const sources = Object.fromEntries(
  Object.entries(rack.sources).map(([name, source]) => [name, { ...source, min_age: '0s' }]),
);
const config = { log: { level: 'warn' }, sources, insights: rack.insights };
const app = await startRackwatch(config, undefined, programOfImage());
const measurements: Resources[] = [];
/** All exposed series, which Prometheus would store. */
const allSeries = new Set<string>();
let [scrapes, failures, printedAt] = [0, 0, performance.now()];
/** Number of scrapes at the last output. */
let printed = 0;

async function soak(untilMs: number): Promise<void> {
  while (performance.now() < untilMs) {
    const series = await scrape().catch((error) => {
      failures++;
      printLine(`a scrape failed: ${error instanceof Error ? error.message : error}`);
    });
    scrapes++;
    if (series) measurements.push(measure(app.pid, series.length));
    for (const name of series ?? []) allSeries.add(name);
    if (performance.now() - printedAt >= 60_000) print();
    await wait(PAUSE_MS);
  }
}

/** Returns the series of a page. */
async function scrape(): Promise<readonly string[]> {
  const headers = { 'x-prometheus-scrape-timeout-seconds': String(TIMEOUT_S) };
  const response = await fetch(`${app.url}/metrics`, { headers, signal: AbortSignal.timeout(30_000) });
  const text = await response.text();
  if (response.status !== 200 || !text.endsWith('\n')) throw new Error(`${response.status} ${text.slice(-80)}`);
  if (scrapes % STRICT_EVERY === 0) new Page(text);
  return text
    .split('\n')
    .flatMap((line) => (line === '' || line[0] === '#' ? [] : line.slice(0, line.lastIndexOf(' '))));
}

function print(): void {
  const { files, megabytes, series, sockets } = mediansOf(measurements.slice(printed));
  const hours = (scrapes / SCRAPES_PER_HOUR).toFixed(1);
  printLine(
    `${scrapes} scrapes (${hours} h): ${megabytes.toFixed(0)} MB, ${files} files, ${sockets} sockets, ${series} of ${allSeries.size} series`,
  );
  [printed, printedAt] = [measurements.length, performance.now()];
}

const began = performance.now();
for (const [index, { name }] of scenarios.entries()) {
  runner.play(name);
  await soak(began + ((index + 1) / scenarios.length) * minutes * 60_000);
}
runner.reset();
const fifth = Math.floor(measurements.length / 5);
const [first, last] = [mediansOf(measurements.slice(fifth, 2 * fifth)), mediansOf(measurements.slice(-fifth))];
const grown = (['megabytes', 'files', 'sockets', 'series'] as const).filter(
  (what) => last[what] - first[what] > TOLERATED[what],
);
print();
printLine(`${scenarios.length} scenarios, ${failures} scrapes failed; grown: ${grown.join(', ') || 'nothing'}`);
runner.close();
const [ended] = await Promise.all([app.stop(), rack.close()]);
process.exit(grown.length === 0 && failures === 0 && ended === 0 ? 0 : 1);
