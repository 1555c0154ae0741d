import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { stringify } from 'yaml';
import { App } from '../app.ts';
import { parseConfig } from '../config/problems.ts';
import { configSchema, parseListen } from '../config/schema.ts';
import type { DemoRack } from '../demo/index.ts';
import { chooseRackSize, type RackSize } from '../demo/size.ts';
import { type Clock, systemClock } from '../engine/clock.ts';
import { createCpuWatch } from '../engine/cpu-shortage.ts';
import type { TargetView } from '../engine/target.ts';
import { insights } from '../insights/index.ts';
import { sources, sourcesOn } from '../sources/index.ts';
import { createLogger } from '../telemetry/logger.ts';
import { withStoredSamples } from './demo-drives.ts';
import type { CliOptions } from './options.ts';
import { listenOn, serverUrl, stop, waitForStopSignal } from './serve.ts';

export async function demo(options: CliOptions): Promise<number> {
  const { listen, scenario, server: serverName = 'lxd', speed = '1' } = options;
  chooseRackSize(parseSize(options));
  const { ScenarioRunner, findScenario, describeRack, instances, simulatePast, startDemoRack } = await import(
    '../demo/simulation.ts'
  );
  if (scenario !== undefined) findScenario(scenario);
  const clock = createLateClock();
  const rack = await startDemoRack(clock, parseSpeed(speed), parseServer(serverName));
  const runner = new ScenarioRunner(rack.state, (line) =>
    process.stdout.write(`${new Date().toISOString()} ${line}\n`),
  );
  const folder = mkdtempSync(join(tmpdir(), 'rackwatch-demo-'));
  const stateFile = join(folder, 'state.json');
  try {
    const config = configOf(rack, instances.length, stateFile);
    const app = new App({
      config,
      sources: withStoredSamples(sourcesOn(rack.probes.network), rack.samplesOf),
      insights,
      watchCpu: createCpuWatch(),
      log: createLogger(config.log.level),
      clock,
      demo: runner,
      writesStateFile: true,
    });
    await readTwice(app, clock);
    simulatePast(rack.state, app.evaluator.records, app.facts(), stateFile);
    app.update();
    const server = await listenOn(app, listen === undefined ? config.listen : parseListen(listen), config);
    // Install the signal handlers first: a script may send SIGTERM as soon as it reads the printed address.
    const stopped = waitForStopSignal();
    process.stdout.write(describeDemo(serverUrl(server), describeRack()));
    if (scenario !== undefined) runner.play(scenario);
    await stopped;
    await stop(server, app);
  } finally {
    runner.close();
    await rack.close();
    rmSync(folder, { recursive: true, force: true });
  }
  return 0;
}

function configOf(rack: DemoRack, instanceCount: number, stateFile: string) {
  // One process simulates and reads, so a large cluster needs more time.
  const isLarge = instanceCount > 500;
  const settings = Object.entries({ ...rack.sources, probes: rack.probes.config }).map(([name, keys]) => [
    name,
    // Redfish then reads the drives every 30 s, so that their scenarios show within a minute.
    { ...keys, ...(name === 'bmc' && { min_age: '3s' }), ...(isLarge && { timeout: '1m' }) },
  ]);
  const configYaml = stringify({
    login: 'none',
    read_interval: isLarge ? '30s' : '5s',
    // Scenarios would fill the terminal with warnings about failed reads, which the pages show.
    log: { level: 'error' },
    sources: Object.fromEntries(settings),
    insights: rack.insights,
    expectations: { state_file: stateFile },
  });
  return parseConfig(configSchema(sources, insights), configYaml, 'demo');
}

/** Longer than the `min_age` of every source. */
const HEAD_START_MS = 65_000;
/** A large simulated cluster can time out on a slow machine. It then starts without a past. */
const MAX_READ_MS = 30_000;

function createLateClock(): Clock & { catchUp(): void } {
  let lagMs = HEAD_START_MS;
  return {
    now: () => systemClock.now() - lagMs,
    monotonic: () => systemClock.monotonic() + HEAD_START_MS - lagMs,
    catchUp() {
      lagMs = 0;
    },
  };
}

/** A rate needs two reads. The clock skips the minute between them, so that the first page has all its values. */
async function readTwice(app: App, clock: ReturnType<typeof createLateClock>): Promise<void> {
  const read = async () => {
    const startedAt = clock.monotonic();
    const isRead = ({ lastCycle, up }: TargetView) => up && lastCycle !== undefined && lastCycle.takenAt >= startedAt;
    // BMCs and discovered targets answer after the read that has asked for them.
    for (let attempt = 0; !(attempt > 0 && app.views().every(isRead)); attempt++) {
      if (clock.monotonic() - startedAt > MAX_READ_MS) break;
      await (attempt % 20 === 0 ? app.read(app.deadline(MAX_READ_MS)) : setTimeout(50));
    }
    app.evaluator.records.usage.record(app.views(), clock.now());
  };
  await read();
  clock.catchUp();
  await read();
}

const parseSize = (options: CliOptions): Partial<RackSize> =>
  Object.fromEntries(
    (['members', 'instances', 'osds', 'peers'] as const).flatMap((name) =>
      options[name] === undefined ? [] : [[name, Number(options[name])]],
    ),
  );

function parseSpeed(text: string): number {
  const speed = Number(text);
  if (Number.isFinite(speed) && speed >= 0.1 && speed <= 1000) return speed;
  throw new Error(`--speed ${text}: not a number from 0.1 to 1000`);
}

function parseServer(name: string): 'lxd' | 'incus' {
  if (name === 'lxd' || name === 'incus') return name;
  throw new Error(`--server ${name}: not lxd or incus`);
}

const describeDemo = (url: string, inventory: string): string => `
rackwatch monitors ${inventory}.
Everything runs in this process and listens on loopback only.

  Overview        ${url}/
  The week        ${url}/week
  Metrics         ${url}/metrics

The banner of the page has a menu of faults to simulate. Press Ctrl+C to stop.
`;
