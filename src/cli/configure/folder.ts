import { existsSync, readFileSync, realpathSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import type { Config } from '../../config/schema.ts';
import { preparePasswords } from '../create-logins.ts';
import { renderAdditions } from './additions.ts';
import { renderAlertmanager } from './alertmanager.ts';
import { createStateFolder, renderCompose } from './compose.ts';
import { isDashboard, renderGrafana, renderGrafanaAccess } from './grafana.ts';
import { lacksGrafanaPasswords } from './login-obstacles.ts';
import { renderOwnRules } from './own-rules.ts';
import { planComposeLogins } from './plan-logins.ts';
import { renderPrometheus } from './prometheus.ts';
import { listReceivers } from './receivers.ts';
import { renderRules } from './rules.ts';
import { planScrapeAccess } from './scrape-access.ts';
import { prepareSite, recordOutcomes } from './setup-record.ts';
import { packageFolder } from './shipped.ts';
import { describeSite } from './site.ts';
import { chooseGroup, type Destination, type Outcomes, writeFiles } from './written-files.ts';

const CHECKSUM_FILE = '.checksums.json';

const PROMETHEUS_FILES = ['prometheus.yml', 'prometheus-ha.yml'];

/** Where the containers mount `alerts/`. */
const ALERTMANAGER_FOLDER = '/etc/alertmanager';

export const isWritten = (folder: string): boolean => existsSync(join(folder, CHECKSUM_FILE));

/** Whether the folder has an `alerts/` that `configure` has not written. */
export const hasForeignAlerts = (folder: string): boolean => existsSync(join(folder, 'alerts')) && !isWritten(folder);

/** Whether `--for existing` has written the rules, which then ignore the failures of other groups. The folder stays in that setup. */
export function isForExisting(folder: string): boolean {
  const file = join(folder, 'alerts/rules/rackwatch.yml');
  return existsSync(file) && readFileSync(file, 'utf8').includes('rule_group=~');
}

interface FolderOptions {
  /** Whether Prometheus and Alertmanager also serve others. */
  readonly isShared?: boolean;
  readonly isDryRun?: boolean;
}

const destinationOf = (folder: string, isDryRun: boolean): Destination => ({
  folder,
  checksumFile: CHECKSUM_FILE,
  group: chooseGroup(folder),
  isAlwaysRemoved: isDashboard,
  isDryRun,
});

/** Removes the files of the other setups, which have copies of the secrets. Dashboards stay, because a Grafana may read them. */
export function reduceFolder(configFile: string, config: Config, isDryRun = false) {
  const folder = dirname(resolve(configFile));
  if (!isWritten(folder)) return { folder, outcomes: new Map() as Outcomes };
  const destination = destinationOf(folder, isDryRun);
  return { folder, outcomes: writeFiles(renderGrafana(config, describeSite(config), destination), destination) };
}

/** Writes `alerts/`, `dashboards/`, `grafana/` and `compose.yaml` next to the configuration. */
export function configureFolder(configFile: string, config: Config, options: FolderOptions = {}) {
  const { isDryRun = false, isShared = false } = options;
  const file = resolve(configFile);
  const folder = dirname(file);
  if (realpathSync(folder) === realpathSync(packageFolder))
    throw new Error(`${folder} has the shipped alerts/ and dashboards/: move ${configFile} to a folder of its own`);
  const site = prepareSite(config, file, isDryRun);
  const receivers = listReceivers(config.notify);
  const isGuest = isShared || isForExisting(folder);
  const rules = renderRules(config, site, isGuest);
  const destination = destinationOf(folder, isDryRun);
  const passwords = preparePasswords(config, isDryRun);
  const logins = planComposeLogins(config, passwords, destination, isGuest);
  const access = planScrapeAccess(config);
  const alertFiles = [
    ...PROMETHEUS_FILES.map((name) => renderPrometheus(name, config, site, { rules, isGuest, access })),
    ...access.files,
    ...logins.files,
    ...rules,
    ...renderOwnRules(file),
    ...renderAlertmanager(receivers, site, { folder: ALERTMANAGER_FOLDER }).files,
    renderAdditions(receivers, site),
  ];
  const files = [
    ...alertFiles.map((alertFile) => ({ ...alertFile, path: `alerts/${alertFile.path}` })),
    ...renderGrafana(config, site, destination),
    ...renderGrafanaAccess(passwords, !lacksGrafanaPasswords(destination)),
    renderCompose({ file, config, site, group: destination.group }),
  ];
  const outcomes = writeFiles(files, destination);
  if (!isDryRun) {
    createStateFolder(file);
    recordOutcomes(config, file, outcomes);
  }
  return { folder, outcomes, notes: isShared ? [] : logins.notes };
}
