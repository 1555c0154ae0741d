import { OWN_USER, passwordFileOf } from '../../config/logins.ts';
import type { Config } from '../../config/schema.ts';
import { describeError } from '../../engine/errors.ts';
import { describeWaysToStart } from '../configure/instructions.ts';
import type { Host } from '../host.ts';
import { print } from '../print.ts';
import { suggestCommand } from '../suggest-command.ts';
import { configureMonitoring, inspectMonitoring, type Monitoring, startMonitoring } from './monitoring.ts';
import type { Prompt } from './prompt.ts';
import { findServiceObstacle, offerSocketGroup, startService } from './service.ts';

interface Setup {
  readonly file: string;
  readonly config: Config;
  readonly endpoint: string;
  /** `--start` */
  readonly isRequested: boolean;
  /** `--join-socket-group` */
  readonly joinsSocketGroup: boolean;
  /** Whether Debian's Prometheus and Alertmanager were set up from this file. */
  readonly isSetUp: boolean;
  /** Whether the folder has our files for Docker and for an existing Prometheus. */
  readonly hasOwnAlerts: boolean;
  /** Called as soon as the pages answer. */
  readonly onRunning: () => void;
}

/** Starts the services that the user wants, and prints the commands for the others. @returns false after a failure */
export async function offerStart(setup: Setup, prompt: Prompt, host: Host): Promise<boolean> {
  const { config, endpoint, file, isRequested } = setup;
  // A pipe gets no question, so that no line of an existing script starts a service.
  const wants = async (question: string) => isRequested || (prompt.isInteractive && prompt.recommend(question, ''));
  const monitoring = findServiceObstacle(file, host) ? undefined : inspectMonitoring(file, config, host);
  if (!monitoring || !(await wants('Start or restart the rackwatch service?'))) {
    if (!setup.isSetUp) print(...describeLater(setup, monitoring));
    return true;
  }
  const hasAccess = await attempt(() => offerSocketGroup(endpoint, prompt, host, setup.joinsSocketGroup));
  const andTest = config.notify.length > 0 ? ', and send a test notification' : '';
  const setUp = monitoring.needsInstallation ? 'Install' : 'Configure';
  const wantsMonitoring =
    !monitoring.obstacle && (await wants(`${setUp} and start Prometheus and Alertmanager${andTest}?`));
  const hasStarted = await startAll(setup, wantsMonitoring, host);
  if (!hasStarted)
    print(`After you fix the problem, run: ${suggestCommand(isRequested ? 'init --start' : 'init', file)}`);
  if (!wantsMonitoring) print('', ...describeLater(setup, monitoring));
  const isComplete = hasAccess && wantsMonitoring;
  return hasStarted && (isComplete || !isRequested);
}

async function startAll({ config, file, onRunning }: Setup, withMonitoring: boolean, host: Host): Promise<boolean> {
  const configure = async () => {
    await configureMonitoring(file, config, host);
    return true;
  };
  // This comes first, because it adds a key to the configuration of rackwatch.
  const isConfigured = withMonitoring && (await attempt(configure));
  const isRunning = await startService(host);
  if (isRunning) onRunning();
  if (!withMonitoring) return isRunning;
  const isMonitored = isConfigured && (await attempt(() => startMonitoring(file, config, host)));
  return isRunning && isMonitored;
}

/** A failed step does not prevent the others. */
const attempt = (step: () => Promise<boolean>): Promise<boolean> =>
  step().catch((error: unknown) => {
    print(`✗ ${describeError(error)}`);
    return false;
  });

function describeLater(
  { config, file, hasOwnAlerts, isSetUp }: Setup,
  monitoring: Monitoring | undefined,
): readonly string[] {
  const obstacle = monitoring?.obstacle;
  if (isSetUp)
    return [
      `! Prometheus and Alertmanager are unchanged${obstacle ? `: ${obstacle}` : ''}.`,
      `Next: ${suggestCommand('configure', file)}`,
    ];
  return [
    'Notifications need Prometheus and Alertmanager.',
    ...(obstacle ? [`! init did not set them up: ${obstacle}.`] : []),
    ...(hasOwnAlerts ? describeWaysToStart(file, monitoring?.commands) : []),
    // Otherwise, the last lines of `init` have the login.
    ...(hasOwnAlerts && config.web_config_file === undefined
      ? [
          `The programs that rackwatch sets up ask for the user ${OWN_USER} and the password in ${passwordFileOf(file)}.`,
        ]
      : []),
  ];
}
