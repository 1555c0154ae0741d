import { existsSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { loadConfig } from '../../config/load.ts';
import { ConfigError } from '../../config/problems.ts';
import type { Config } from '../../config/schema.ts';
import { insights } from '../../insights/index.ts';
import { alertingPrograms } from '../../model/watching/delivery.ts';
import { sources } from '../../sources/index.ts';
import { checkAsService, hasChangedUnit } from '../check-as-service.ts';
import { createMissingWebConfig } from '../create-logins.ts';
import { type Host, hasServiceUnit, isServiceConfig, runsSystemd } from '../host.ts';
import { print } from '../print.ts';
import { sudo, suggestCommand } from '../suggest-command.ts';
import {
  configureDebian,
  isConfigured,
  isConfiguredFrom,
  listMissingPackages,
  packages,
  readOrigin,
} from './debian.ts';
import { configureFolder, isForExisting, isWritten } from './folder.ts';
import { describeAdditions, describeComposeUpdate, describeWaysToStart } from './instructions.ts';
import { type Reload, reloadProgram, reloadService } from './reload.ts';
import { forgetDebian } from './setup-record.ts';
import { hasConflict, writeSetup } from './setups.ts';
import { describeOutcomes } from './written-files.ts';

/** Updates the setup that was written from this file, and reloads its services. @returns false after a failure */
export async function apply(file: string, host: Host): Promise<boolean> {
  const isService = isServiceConfig(file, host) && hasServiceUnit(host);
  const isDebian = isConfiguredFrom(file, host);
  if (isDebian && !host.isRoot)
    throw new Error(`the files in /etc/prometheus need root. Run: ${suggestCommand('configure', file, true)}`);
  const config = loadConfig(file, sources, insights);
  print(...createMissingWebConfig(config));
  if (isService && host.isRoot) checkForService(file, host);
  const { isHalfDone, next, outcomes } = (isDebian ? updateDebian : updateFolder)(file, config, host);
  const hasReloaded = await reloadAll({ isDebian, isService }, config, host);
  if (isHalfDone) finishLogins(file, config, host, hasReloaded);
  if (next.length > 0) print('', ...next);
  return hasReloaded && !hasConflict(outcomes);
}

/** Alertmanager would refuse the alerts of a Prometheus that still runs with its old configuration. */
function finishLogins(file: string, config: Config, { root }: Host, hasReloaded: boolean): void {
  if (hasReloaded) print(...configureDebian(config, root, file).loginNotes);
  else print('! The logins of Prometheus and Alertmanager stay as they are until all programs have reloaded.');
}

async function reloadAll(
  { isDebian, isService }: Record<'isDebian' | 'isService', boolean>,
  config: Config,
  host: Host,
): Promise<boolean> {
  const reloads = new Map<string, Reload>();
  if (host.isRoot && runsSystemd(host)) {
    for (const program of isDebian ? alertingPrograms : [])
      reloads.set(packages[program], await reloadProgram(program, config, host));
    if (isService) reloads.set('rackwatch', await reloadService(host));
  } else if (isDebian) print('systemd does not run. Next: restart prometheus and prometheus-alertmanager.');
  const stopped = [...reloads.keys()].filter((unit) => reloads.get(unit) === 'stopped');
  if (stopped.length > 0)
    print(`! Not running: ${stopped.join(', ')}. Next: ${sudo}systemctl start ${stopped.join(' ')}`);
  if (!reloads.has('rackwatch'))
    print('If you run rackwatch serve yourself, restart it or send it SIGHUP. A new release needs the restart.');
  return ![...reloads.values()].includes('failed');
}

/** A changed unit may supply a file or a variable that is missing here. @throws ConfigError */
function checkForService(file: string, host: Host): void {
  const { problems, warnings } = checkAsService(file, host);
  if (problems.length > 0 && !hasChangedUnit(host)) throw new ConfigError([...problems, 'Nothing was changed.']);
  print(...[...problems, ...warnings].map((line) => `! ${line}`));
}

/** Also updates the folder, whose dashboards a Grafana may read, and which would keep the old secrets. */
function updateDebian(file: string, config: Config, host: Host) {
  const { isHalfDone, outcomes } = writeSetup('debian', file, config, host.root, runsSystemd(host));
  const folder = dirname(resolve(file));
  const ofFolder = isWritten(folder) ? [...configureFolder(file, config).outcomes] : [];
  const dashboards = ofFolder.filter(([path, outcome]) => path.startsWith('dashboards/') && outcome !== 'unchanged');
  if (dashboards.length > 0) print(...describeOutcomes(new Map(dashboards), folder));
  return { isHalfDone, outcomes, next: [] };
}

function updateFolder(file: string, config: Config, { root }: Host) {
  const folder = dirname(resolve(file));
  const isShared = isForExisting(folder);
  const hasDocker = ['usr/bin', 'usr/local/bin'].some((path) => existsSync(join(root, path, 'docker')));
  const hasPackages = isConfigured(root) && listMissingPackages(root).length === 0;
  const isCompose = isWritten(folder) && hasDocker && !hasPackages;
  forgetDebian(file);
  const written = writeSetup(isShared ? 'existing' : 'compose', file, config, root);
  if (hasPackages)
    print(
      `! /etc/prometheus is unchanged, because it was written from ${readOrigin(root) ?? 'an unknown configuration'}. --for debian takes it over.`,
    );
  if (isShared) return { ...written, next: describeAdditions(file, config) };
  return { ...written, next: isCompose ? describeComposeUpdate(file) : describeWaysToStart(file) };
}
