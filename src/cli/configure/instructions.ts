import { basename, dirname, join, resolve } from 'node:path';
import type { Config } from '../../config/schema.ts';
import { SERVICE_FOLDER } from '../../config/state-location.ts';
import { shellWord } from '../../engine/shell-word.ts';
import { sudo, suggestCommand } from '../suggest-command.ts';
import { ADDITIONS_FILE, ADDITIONS_FOLDER } from './additions.ts';
import { runsRackwatch } from './compose.ts';
import { restartCommand } from './debian.ts';
import { grafanaAdditions, listShippedUids } from './grafana.ts';
import { programLogins } from './monitoring-logins.ts';
import { listMounts } from './mounts.ts';
import { OWN_RULES_FOLDER, readOwnRules } from './own-rules.ts';
import { guestJob, prometheusAdditions } from './prometheus.ts';
import { readProxy, usesProxyLogin } from './proxy.ts';
import { listReceivers } from './receivers.ts';
import { planScrapeAccess, type ScrapeAccess } from './scrape-access.ts';
import { toYaml } from './shipped.ts';
import { describeSite } from './site.ts';

const indent = (lines: readonly string[]): readonly string[] => lines.map((line) => `  ${line}`);
const yamlBlock = (value: object): readonly string[] => indent(toYaml(value).trimEnd().split('\n'));

export const listDebianCommands = (file: string): readonly string[] => [
  suggestCommand('configure --for debian', file, true),
  restartCommand,
];

function composeCommand(file: string): string {
  const folder = dirname(resolve(file));
  const composeFile = folder === resolve() ? '' : ` --file ${shellWord(join(folder, 'compose.yaml'))}`;
  return `${folder === SERVICE_FOLDER ? sudo : ''}docker compose${composeFile} up --detach --force-recreate`;
}

const listMountProblems = (file: string): readonly string[] =>
  runsRackwatch(file) ? listMounts(file).problems.map((problem) => `! ${problem}`) : [];

export const describeComposeUpdate = (file: string): readonly string[] => [
  ...listMountProblems(resolve(file)),
  'These files are for Docker; --for debian and --for existing write those of other setups.',
  `Next: ${composeCommand(file)}`,
];

/** The ways to run Prometheus and Alertmanager with the written files. */
export function describeWaysToStart(
  file: string,
  debianCommands: readonly string[] = listDebianCommands(file),
): readonly string[] {
  return [
    `With Docker, start or update ${runsRackwatch(resolve(file)) ? 'rackwatch (instead of serve), ' : ''}Prometheus, Alertmanager and Grafana:`,
    `  ${composeCommand(file)}`,
    '  Rootless Docker and the Docker snap cannot read these files. With them, use another way.',
    ...indent(listMountProblems(resolve(file))),
    ...(debianCommands.length > 0 ? ['Or use the packages of Debian or Ubuntu:', ...indent(debianCommands)] : []),
    'Or print the lines for a Prometheus and a Grafana that you already have:',
    `  ${suggestCommand('configure --for existing', file)}`,
  ];
}

export const RULES_FOLDER = '/etc/prometheus/rackwatch';
const DASHBOARDS_FOLDER = '/var/lib/grafana/rackwatch';

/** An earlier copy may have files that are no longer written. They are found by a line, which spares the operator's own. */
const removeCopies = (folder: string, names: string, line: string): string =>
  `  ${sudo}grep -rlsZE --include=${shellWord(names)} ${shellWord(line)} ${folder} | ${sudo}xargs -0r rm`;

const describeProxyLogin = ({ notify, proxy }: Config): readonly string[] =>
  usesProxyLogin(listReceivers(notify), readProxy(proxy))
    ? ['! These entries contain the proxy login. Give your alertmanager.yml the mode 0640 before you add them.']
    : [];

function listAccessCommands(file: string, { files, keys }: ScrapeAccess): readonly string[] {
  const paths = [
    ...(keys.basic_auth ? [programLogins.prometheus.password_file] : []),
    ...files.map(({ path }) => path),
  ];
  return paths.map((path) => {
    const source = shellWord(join(dirname(file), 'alerts', path));
    return `  ${sudo}install -D -m 640 -g prometheus ${source} ${RULES_FOLDER}/${basename(path)}`;
  });
}

/** The shortest way to metrics in a Prometheus that already runs. */
export function describeJob(file: string, config: Config): readonly string[] {
  const access = planScrapeAccess(config, RULES_FOLDER);
  return [
    'To scrape rackwatch with your own Prometheus, copy its login, add this job to prometheus.yml, and reload it:',
    ...listAccessCommands(file, access),
    '',
    ...yamlBlock({ scrape_configs: [guestJob(describeSite(config).address, access)] }),
    '',
  ];
}

/** What to add to programs that already run. Grafana keeps its data sources. */
export function describeAdditions(file: string, config: Config): readonly string[] {
  const site = describeSite(config);
  const hasSecrets = config.notify.some(({ mail }) => !mail || mail.password_file);
  const hasAnonymousMail = config.notify.some(({ mail }) => mail && !mail.user);
  const access = planScrapeAccess(config, RULES_FOLDER);
  const inFolder = (path: string) => shellWord(join(dirname(file), path));
  const install = (options: string, folder: string, pattern = '*') => {
    const command = `install -D ${options} ${inFolder(folder)}/${pattern}`;
    // The shell of the user cannot list the folder of the service.
    return sudo && !runsRackwatch(resolve(file)) ? `  sudo sh -c ${shellWord(command)}` : `  ${sudo}${command}`;
  };
  return [
    'Prometheus: copy the rules in place of any earlier copy, add these lines to prometheus.yml, and reload it.',
    `For the panels of the hosts, give the label cluster=${JSON.stringify(site.cluster)} to the node_exporter of your servers too.`,
    removeCopies(RULES_FOLDER, '*.yml', '^# Written by .rackwatch configure'),
    `  ${sudo}cp -rT ${inFolder('alerts/rules')} ${RULES_FOLDER}`,
    ...listAccessCommands(file, access),
    ...(readOwnRules(file).length > 0
      ? [`! Your Prometheus doesn't load ${inFolder(OWN_RULES_FOLDER)}. Put those files with its other rules.`]
      : []),
    '',
    ...yamlBlock(prometheusAdditions(RULES_FOLDER, site, access)),
    '',
    `Alertmanager: copy templates and secrets, add the entries of ${inFolder(`alerts/${ADDITIONS_FILE}`)}, and reload it.`,
    'It needs version 0.28 for ntfy and Discord, and 0.26 for Telegram, Pushover, webhooks and heartbeats.',
    'To notice a failing receiver, Prometheus must scrape Alertmanager, which from 0.27 should run with --enable-feature=receiver-name-in-metrics.',
    install(`-m 644 -t ${ADDITIONS_FOLDER}/templates`, 'alerts/templates'),
    ...(hasSecrets ? [install(`-m 640 -g prometheus -t ${ADDITIONS_FOLDER}/secrets`, 'alerts/secrets')] : []),
    ...describeProxyLogin(config),
    ...(hasAnonymousMail
      ? ['! mail without a user inherits the smtp_auth_ keys of your global section: move them to your own receivers.']
      : []),
    '',
    'Grafana: copy the dashboards in place of any earlier copy, save these lines as /etc/grafana/provisioning/dashboards/rackwatch.yml, and restart it.',
    'The dashboards use your default data source, and have a menu for the others.',
    removeCopies(
      DASHBOARDS_FOLDER,
      '*.json',
      `^  "uid": "rackwatch-(${listShippedUids().join('|').replaceAll('rackwatch-', '')})"`,
    ),
    install(`-m 644 -t ${DASHBOARDS_FOLDER}`, 'dashboards', '*.json'),
    '',
    ...yamlBlock(grafanaAdditions(DASHBOARDS_FOLDER)),
  ];
}
