import { OWN_USER, passwordFileOf } from '../../config/logins.ts';
import type { Config } from '../../config/schema.ts';
import { describeError } from '../../engine/errors.ts';
import { describeWaysToStart } from '../configure/instructions.ts';
import { isServiceCurrent } from '../configure/loaded-files.ts';
import { areReceiversTested } from '../configure/setup-record.ts';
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
  /** Writes the files for Docker and for an existing Prometheus. @returns false if the folder has others */
  readonly writeFolder: () => Promise<boolean>;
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
    if (!setup.isSetUp) print(...(await prepareOtherSetups(setup, monitoring)));
    return true;
  }
  const access = await attempt(() => offerSocketGroup(endpoint, prompt, host, setup.joinsSocketGroup));
  const wantsMonitoring = !monitoring.obstacle && (await wants(askAboutMonitoring(setup, monitoring)));
  const hasStarted = await startAll(setup, { wantsMonitoring, hasNewGroup: access === 'joined' }, host);
  if (!hasStarted)
    print(`After you fix the problem, run: ${suggestCommand(isRequested ? 'init --start' : 'init', file)}`);
  if (!wantsMonitoring) print('', ...(await prepareOtherSetups(setup, monitoring)));
  const isComplete = access !== false && wantsMonitoring;
  return hasStarted && (isComplete || !isRequested);
}

function askAboutMonitoring({ config, file }: Setup, { needsInstallation }: Monitoring): string {
  const andTest = config.notify.length > 0 && !areReceiversTested(config, file) ? ', and send a test notification' : '';
  return `${needsInstallation ? 'Install' : 'Configure'} and start Prometheus and Alertmanager${andTest}?`;
}

async function startAll(
  { config, file, onRunning }: Setup,
  { hasNewGroup, wantsMonitoring }: Readonly<Record<'wantsMonitoring' | 'hasNewGroup', boolean>>,
  host: Host,
): Promise<boolean> {
  // This comes first, because it adds a key to the configuration of rackwatch.
  const outcomes = wantsMonitoring && (await attempt(() => configureMonitoring(file, config, host)));
  const isCurrent = !hasNewGroup && (await isServiceCurrent(host));
  if (isCurrent) print('✓ rackwatch is up to date');
  const isRunning = isCurrent || (await startService(host));
  if (isRunning) onRunning();
  if (!wantsMonitoring) return isRunning;
  const isMonitored = outcomes && (await attempt(() => startMonitoring(file, config, host, outcomes)));
  return isRunning && isMonitored;
}

/** A failed step does not prevent the others. */
const attempt = <T>(step: () => Promise<T>): Promise<T | false> =>
  step().catch((error: unknown) => {
    print(`✗ ${describeError(error)}`);
    return false;
  });

/** @returns the ways to get notifications later */
async function prepareOtherSetups(
  { config, file, isSetUp, writeFolder }: Setup,
  monitoring: Monitoring | undefined,
): Promise<readonly string[]> {
  const obstacle = monitoring?.obstacle;
  if (isSetUp)
    return [
      `! Prometheus and Alertmanager are unchanged${obstacle ? `: ${obstacle}` : ''}.`,
      `Next: ${suggestCommand('configure', file)}`,
    ];
  const hasOwnAlerts = await writeFolder();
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
