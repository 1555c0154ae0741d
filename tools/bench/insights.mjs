import { Gauge, Registry } from 'prom-client';
import { faultsForPaths } from '../../dist/checks/framework/path-faults.js';
import { factsView } from '../../dist/engine/insight.js';
import { expose } from '../../dist/engine/text/exposition.js';
import { insights } from '../../dist/insights/index.js';
import { runInsight } from '../../dist/insights/run-insight.js';
import { parseSamples } from '../../dist/protocols/ceph/manager/samples.js';
import { cpuMsFor, cpuMsSince, median } from './cost.mjs';
import { createRack } from './insights-rack.mjs';
import { scaled } from './short.mjs';

/** Scrapes before V8 has compiled everything. */
const WARM_UP = scaled(30, 1);
const ROUNDS = scaled(30, 1);
/** The smallest cluster needs a member for each of its five monitors. */
const SCALE = scaled(1, 0.2);

const FLAPPING_PORTS = 5;
const MOVING_INSTANCES = 2;
const TURNING_INSTANCES = 2;

/**
 * Runs all insights with generated facts of clusters of four sizes. Compares the CPU time with rendering as many series
 * in prom-client, and checks that it grows linearly. In a steady scrape, only measured values change; in others, also
 * some OVN ports or LXD instances.
 */
export async function run(report) {
  const sizes = [0.25, 0.5, 1, 2].map((size) => size * SCALE);
  const costs = [];
  for (const size of sizes) costs.push(await measure(createRack(size), report));
  const note = `a quarter ${(costs[0] / costs[2]).toFixed(2)}, half ${(costs[1] / costs[2]).toFixed(2)}`;
  report('all insights, CPU with twice the facts', costs[3] / costs[2], 'ratio', note, 2.5);
  const rack = createRack(SCALE);
  for (const insight of insights) {
    const scrapes = Array.from({ length: WARM_UP + ROUNDS }, () => scrape(rack, [insight]));
    const cost = median(scrapes.slice(WARM_UP).map(({ cpuMs }) => cpuMs));
    report(`${insight.name} alone`, cost, 'ms CPU', `${scrapes.at(-1).series} series`);
  }
}

/** Reports the CPU time of all insights, and returns that of a steady scrape. */
async function measure(rack, report) {
  const { instances, members, ports, prefixes } = rack.counts;
  const name = `${instances} instances, ${members} members, ${ports} ports, ${prefixes} prefixes`;
  const changes = {
    '': () => undefined,
    [`, ${FLAPPING_PORTS} ports flap`]: () => rack.flap(FLAPPING_PORTS),
    [`, ${MOVING_INSTANCES} instances move`]: () => rack.move(MOVING_INSTANCES),
    [`, ${TURNING_INSTANCES} instances stop or start`]: () => rack.turn(TURNING_INSTANCES),
  };
  const peer = await registryOf(scrape(rack, insights).texts);
  const costs = [];
  for (const [suffix, change] of Object.entries(changes)) {
    const [ours, theirs] = [[], []];
    let series = 0;
    // Alternates, so that other load affects both.
    for (let round = 0; round < WARM_UP + ROUNDS; round++) {
      change();
      const scraped = scrape(rack, insights);
      series = scraped.series;
      ours.push(scraped.cpuMs);
      theirs.push(await cpuMsFor(() => peer.metrics()));
    }
    const [cost, rendering] = [ours, theirs].map((rounds) => median(rounds.slice(WARM_UP)));
    report(`${name}${suffix}`, cost, 'ms CPU', `${series} series`);
    if (members === 100)
      report('  against prom-client', cost / rendering, 'of CPU', `${rendering.toFixed(1)} ms to render as many`, 1);
    costs.push(cost);
  }
  return costs[0];
}

async function registryOf(texts) {
  const registry = new Registry();
  const page = Buffer.concat(expose(texts));
  for (const [name, list] of await parseSamples(page, () => true)) {
    const labelNames = [...new Set(list.flatMap(({ labels }) => Object.keys(labels)))];
    const gauge = new Gauge({ name, help: name, labelNames, registers: [registry] });
    for (const { labels, value } of list) gauge.set(labels, value);
  }
  return registry;
}

/** Default configuration of each insight. */
const configs = new Map(insights.map((insight) => [insight, insight.configSchema?.parse({}) ?? {}]));

/** CPU time of the insights for one scrape. */
function scrape(rack, selectedInsights) {
  const factsBySource = rack.read();
  // Collects the garbage of `read` first.
  globalThis.gc?.({ type: 'minor' });
  const started = process.cpuUsage();
  const facts = factsView(Object.entries(factsBySource).flatMap(([source, targets]) => targets.map(viewOf(source))));
  const nowMs = Date.now();
  const pathFaults = faultsForPaths([], () => []);
  const results = selectedInsights.map((insight) =>
    runInsight(insight, { facts, nowMs, pathFaults, config: configs.get(insight) }),
  );
  const cpuMs = cpuMsSince(started);
  let series = 0;
  for (const { failure, insight, duplicates, text } of results) {
    if (failure || duplicates > 0) throw new Error(`${insight}: ${JSON.stringify({ failure, duplicates })}`);
    for (const family of text.values()) series += family.series;
  }
  return { cpuMs, series, texts: results.map(({ text }) => text) };
}

const viewOf = (source) => (snapshot) => ({
  ...{ source, target: snapshot.target, up: true, ageSeconds: 1 },
  ...{ snapshot, lastCycle: snapshot },
});
