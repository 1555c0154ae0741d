import { stringify } from 'yaml';
import { App } from '../app.ts';
import { parseConfig } from '../config/problems.ts';
import { configSchema } from '../config/schema.ts';
import type { ScenarioGroup } from '../demo/scenario.ts';
import { chooseRackSize, type RackSize } from '../demo/size.ts';
import { systemClock } from '../engine/clock.ts';
import { insights } from '../insights/index.ts';
import { sources } from '../sources/index.ts';
import { createLogger } from '../telemetry/logger.ts';
import type { CliOptions } from './options.ts';
import { listenOn, parseListen, serverUrl, stop, waitForStopSignal } from './serve.ts';

export async function demo(options: CliOptions): Promise<number> {
  const { listen, scenario, server: serverName = 'lxd', speed = '1' } = options;
  chooseRackSize(parseSize(options));
  const { ScenarioRunner, scenarioGroups, findScenario, instances, members, projects, startDemoRack } =
    await loadDemo();
  if (scenario !== undefined) findScenario(scenario);
  const rack = await startDemoRack(systemClock, parseSpeed(speed), parseServer(serverName));
  const runner = new ScenarioRunner(rack.state, (line) =>
    process.stdout.write(`${new Date().toISOString()} ${line}\n`),
  );
  try {
    const configYaml = stringify({
      read_interval: '5s',
      log: { level: 'warn' },
      sources: rack.sources,
      insights: rack.insights,
    });
    const config = parseConfig(configSchema(sources, insights), configYaml, 'demo');
    const app = new App({ config, sources, insights, log: createLogger(config.log.level), demo: runner });
    const server = await listenOn(app, listen === undefined ? config.listen : parseListen(listen), config);
    const membersText = members.length > 3 ? `${members.length} members` : 'abydos, langara and orilla';
    const inventory = `${membersText}, ${instances.length} instances in ${projects.length} projects`;
    // Install the signal handlers first: a script may send SIGTERM as soon as it reads the printed address.
    const stopped = waitForStopSignal();
    process.stdout.write(describeDemo(serverUrl(server), serverName, inventory, scenarioGroups));
    if (scenario !== undefined) runner.play(scenario);
    await stopped;
    await stop(server, app);
  } finally {
    runner.close();
    await rack.close();
  }
  return 0;
}

/** Call this after `chooseRackSize`: these modules build the simulated cluster when they are imported. */
const loadDemo = async () => ({
  ...(await import('../demo/rack.ts')),
  ...(await import('../demo/index.ts')),
  ...(await import('../demo/scenario-runner.ts')),
  ...(await import('../demo/scenarios/index.ts')),
});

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

const describeScenarioGroup = ({ scenarios, title }: ScenarioGroup): string =>
  [`  ${title}`, ...scenarios.map(({ help, name }) => `    ${name.padEnd(22)} ${help}`)].join('\n');

const describeDemo = (url: string, server: string, inventory: string, groups: readonly ScenarioGroup[]): string => `
rackwatch monitors a simulated cluster: ${inventory}.
Everything runs in this process and listens on loopback only.

  Status page     ${url}/
  Metrics         ${url}/metrics
  Discovery       ${url}/service-discovery/${server}?port=9100
  Readiness       ${url}/-/ready

Scenarios (start them on the status page or with --scenario NAME):
${groups.map(describeScenarioGroup).join('\n')}

Press Ctrl+C to stop.
`;
