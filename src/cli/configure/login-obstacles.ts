import { join } from 'node:path';
import { parse } from 'yaml';
import * as z from 'zod';
import { tryReadText } from '../../config/configured-file.ts';
import { OWN_USER } from '../../config/logins.ts';
import { type AlertingProgram, alertingPrograms } from '../../model/watching/delivery.ts';
import type { Passwords } from '../create-logins.ts';
import { listOverrides } from '../units.ts';
import { hasUsers, programLogins, webFileOf } from './monitoring-logins.ts';
import { type Destination, listEdited } from './written-files.ts';

/** An edited file in which a client cannot send the login of a program, or in which that program does not load it. */
export interface Obstacle {
  readonly program: AlertingProgram;
  readonly file: string;
}

/** Where the container of Grafana mounts its passwords. */
const GRAFANA_MOUNT = '/etc/grafana/logins';

export const DATA_SOURCE_FILE = 'dashboards/provisioning/datasources/prometheus.yml';

/** Undefined if `configure` will replace the file. */
function readEdited(destination: Destination, path: string): string | undefined {
  const isEdited = listEdited([{ path, text: '' }], destination).length > 0;
  return isEdited ? (tryReadText(join(destination.folder, path)).text ?? '') : undefined;
}

const client = z.object({ job_name: z.string().nullish(), basic_auth: z.object({ username: z.string() }).nullish() });
const clientsSchema = z.object({
  alerting: z.object({ alertmanagers: z.array(client).nullish() }).nullish(),
  scrape_configs: z.array(client).nullish(),
});

function readClients(text: string): z.output<typeof clientsSchema> {
  try {
    return clientsSchema.parse(parse(text, { merge: true, logLevel: 'error' }));
  } catch {
    // The reload reports an invalid file.
    return {};
  }
}

function checkPrometheusFile(file: string, text: string | undefined): readonly Obstacle[] {
  if (text === undefined) return [];
  const { alerting, scrape_configs: jobs } = readClients(text);
  const canSend = (program: AlertingProgram) => {
    const hasLogin = ({ basic_auth }: z.output<typeof client>) =>
      basic_auth?.username === programLogins[program].username;
    const canScrape = jobs?.every((job) => job.job_name !== program || hasLogin(job));
    return canScrape && (program === 'prometheus' || alerting?.alertmanagers?.some(hasLogin));
  };
  return alertingPrograms.filter((program) => !canSend(program)).map((program) => ({ program, file }));
}

const checkFlags = (program: AlertingProgram, file: string, text: string | undefined): readonly Obstacle[] =>
  text === undefined || text.includes(webFileOf(program)) ? [] : [{ program, file }];

export interface DebianSetup {
  readonly root: string;
  readonly destination: Destination;
  readonly units: Readonly<Record<AlertingProgram, string>>;
}

export function findDebianObstacles({ destination, root, units }: DebianSetup): readonly Obstacle[] {
  const { folder } = destination;
  const readFlags = (program: AlertingProgram) => readEdited(destination, `default/${units[program]}`);
  const overrides = listOverrides({ root }, units.prometheus).map((file) => tryReadText(file).text);
  const flags = [readFlags('prometheus'), ...overrides].join('\n');
  const ownFile = /^[^#\n]*--config\.file[= ]+["']?([^\s"']+)/m.exec(flags)?.[1] ?? '/etc/prometheus/prometheus.yml';
  const text =
    ownFile === '/etc/prometheus/prometheus.yml'
      ? readEdited(destination, 'prometheus/prometheus.yml')
      : (tryReadText(join(root, ownFile)).text ?? '');
  return [
    ...checkPrometheusFile(join(root, ownFile), text),
    ...alertingPrograms.flatMap((key) => checkFlags(key, join(folder, 'default', units[key]), readFlags(key))),
  ];
}

/** Whether an edited compose.yaml runs a Grafana without its passwords. It would not start with a data source that names one. */
export function lacksGrafanaPasswords(destination: Destination): boolean {
  const text = readEdited(destination, 'compose.yaml') ?? '';
  return text.includes('/etc/grafana/provisioning') && !text.includes(GRAFANA_MOUNT);
}

export function findComposeObstacles(destination: Destination): readonly Obstacle[] {
  const pathOf = (path: string) => join(destination.folder, path);
  const obstacles = [
    ...['alerts/prometheus.yml', 'alerts/prometheus-ha.yml'].flatMap((path) =>
      checkPrometheusFile(pathOf(path), readEdited(destination, path)),
    ),
    ...alertingPrograms.flatMap((key) =>
      checkFlags(key, pathOf('compose.yaml'), readEdited(destination, 'compose.yaml')),
    ),
  ];
  if (lacksGrafanaPasswords(destination)) obstacles.push({ program: 'prometheus', file: pathOf('compose.yaml') });
  if (readEdited(destination, DATA_SOURCE_FILE)?.includes('basicAuth') === false)
    obstacles.push({ program: 'prometheus', file: pathOf(DATA_SOURCE_FILE) });
  return obstacles;
}

/**
 * A login waits until all clients can send it, because alerts would be lost. Once it is on, no edit switches it off.
 * @param folder of prometheus.yml
 */
export const listRequiredLogins = (folder: string, obstacles: readonly Obstacle[]): readonly AlertingProgram[] =>
  alertingPrograms.filter(
    (program) => hasUsers(folder, program) || obstacles.every((item) => item.program !== program),
  );

const titles = { prometheus: 'Prometheus', alertmanager: 'Alertmanager' };

/** Call it before the files are written. @param required the result of `listRequiredLogins` */
export function describeLogins(
  folder: string,
  required: readonly AlertingProgram[],
  obstacles: readonly Obstacle[],
  { people, personFile }: Passwords,
): readonly string[] {
  const lines: string[] = [];
  for (const program of alertingPrograms.filter((key) => !required.includes(key))) {
    const files = [...new Set(obstacles.filter((item) => item.program === program).map(({ file }) => file))];
    if (files.length > 0)
      lines.push(
        `! ${titles[program]} does not require its login yet, because your version of ${files.join(' and ')} lacks it. Take it over from the generated one, and run configure again.`,
      );
  }
  const added = required.filter((program) => !hasUsers(folder, program)).map((program) => titles[program]);
  const login = people.size > 0 ? 'the login of rackwatch' : `the user ${OWN_USER} with the password in ${personFile}`;
  if (added.length > 0) lines.push(`For ${added.join(' and ')}, use ${login}.`);
  return lines;
}
