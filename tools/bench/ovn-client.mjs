import { createInterface } from 'node:readline';
import { setTimeout as delay } from 'node:timers/promises';
import pino from 'pino';
import { systemClock } from '../../dist/engine/clock.js';
import { runCycle } from '../../dist/engine/cycle.js';
import { expose } from '../../dist/engine/text/exposition.js';
import { ovn } from '../../dist/sources/ovn/index.js';
import { cpuMsFor, cpuMsSince, median } from './cost.mjs';
import { scaled } from './short.mjs';
import { watchTurns } from './turns.mjs';

/**
 * Reads OVN in a separate process, to measure its memory and CPU time. Arguments: sockets of the northbound and
 * southbound database, and optionally any word to measure turns of the event loop, which costs CPU time. Each line of
 * stdin requests the next result, which is printed as one line.
 */
const WARM_UP = scaled(20, 1);
const SCRAPES = scaled(60, 1);
const log = pino({ level: 'silent' });

const [northbound, southbound, isWatched] = process.argv.slice(2);
const print = (results) => process.stdout.write(`${JSON.stringify(results)}\n`);

global.gc?.();
const emptyBytes = process.memoryUsage().rss;
const endWatch = isWatched ? watchTurns() : () => undefined;
const started = performance.now();
const beforeReady = process.cpuUsage();
const config = ovn.configSchema.parse({ northbound: [`unix:${northbound}`], southbound: [`unix:${southbound}`] });
const common = { min_age: 0, timeout: 60_000, stale_after: 180_000, collectors: {}, members: new Map() };
const settings = { ...config, ...common };
const source = ovn.open(settings, { log, clock: systemClock });
const [spec] = source.targets();
const { client } = spec;
const readBoth = () => {
  const signal = AbortSignal.timeout(60_000);
  return Promise.all([client.readNorthbound(signal), client.readSouthbound(signal)]);
};
const [, replica] = await readBoth();
const readyMs = performance.now() - started;
// Reading stops after five seconds, like in a scrape, and continues with the next call.
// A call without a connection fails at once, so only the pause lets the client reconnect.
const readLearnedAddresses = () =>
  client.readLearnedAddresses(AbortSignal.timeout(60_000)).catch(() => delay(50).then(readLearnedAddresses));
const learned = await readLearnedAddresses();
const longestTurnMs = endWatch();
print({
  longestTurnMs,
  readyMs,
  learnedMs: performance.now() - started,
  cpuMs: cpuMsSince(beforeReady),
  grownBytes: process.resourceUsage().maxRSS * 1024 - emptyBytes,
  ports: replica.table('Port_Binding').rows.size,
  neighbours: learned.table('MAC_Binding').rows.size,
});

/** Collectors of this target, selected as in the engine. */
const targetCollectors = ovn.collectors.filter(
  ({ isNeeded, scope }) => scope === spec.scope && isNeeded?.(settings) !== false,
);
const targetSource = { ...ovn, collectors: targetCollectors };

async function scrape() {
  const snapshot = await runCycle({ source: targetSource, spec, settings, log, clock: systemClock });
  const failure = snapshot.outcomes.find((outcome) => outcome.failure);
  if (failure) throw new Error(JSON.stringify(failure));
  return expose(snapshot.texts).length;
}

const lines = createInterface({ input: process.stdin })[Symbol.asyncIterator]();
let { value: command } = await lines.next();
for (; command === 'watch'; { value: command } = await lines.next()) {
  const beforeFlaps = process.cpuUsage();
  print('watching');
  await lines.next();
  await readBoth();
  print({ cpuMs: cpuMsSince(beforeFlaps) });
}

const costs = [];
for (let i = 0; i < WARM_UP + SCRAPES; i++) {
  const cost = await cpuMsFor(scrape);
  if (i >= WARM_UP) costs.push(cost);
}
print({ cpuMs: median(costs) });
await source.close();
process.exit(0);
