import { existsSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { loadConfig } from '../../config/load.ts';
import { ConfigError } from '../../config/problems.ts';
import type { Config } from '../../config/schema.ts';
import { unique } from '../../engine/lists.ts';
import { insights } from '../../insights/index.ts';
import { alertingPrograms } from '../../model/watching/delivery.ts';
import { sources } from '../../sources/index.ts';
import { checkAsService, hasChangedUnit } from '../check-as-service.ts';
import { createMissingWebConfig } from '../create-logins.ts';
import { type Host, hasServiceUnit, isServiceConfig, runsSystemd } from '../host.ts';
import { print } from '../print.ts';
import { sudo, suggestCommand } from '../suggest-command.ts';
import { checkOwnRules } from './check-own-rules.ts';
import {
  configureDebian,
  isConfigured,
  isConfiguredFrom,
  listMissingPackages,
  packages,
  readOrigin,
} from './debian.ts';
import { isForExisting, isWritten } from './folder.ts';
import { describeAdditions, describeComposeUpdate, describeWaysToStart } from './instructions.ts';
import { isProgramCurrent, isServiceCurrent } from './loaded-files.ts';
import { previewReload, type Reload, reloadProgram, reloadService } from './reload.ts';
import { forgetDebian } from './setup-record.ts';
import { hasConflict, writeSetup } from './setups.ts';
import { listChanged, type Outcomes } from './written-files.ts';

export interface Applied {
  /** False after a failure. */
  readonly isApplied: boolean;
  /** Those that were written or removed. */
  readonly files: readonly string[];
  /** Those that were installed, reloaded or restarted. */
  readonly services: readonly string[];
}

/** Updates the setup that was written from this file, and reloads the services whose files have changed. */
export async function apply(file: string, host: Host, isDryRun = false): Promise<Applied> {
  const isService = isServiceConfig(file, host) && hasServiceUnit(host);
  const isDebian = isConfiguredFrom(file, host);
  if (isDebian && !host.isRoot)
    throw new Error(`the files in /etc/prometheus need root. Run: ${suggestCommand('configure', file, true)}`);
  const config = loadConfig(file, sources, insights);
  await checkOwnRules(file, host);
  const created = prepareWebConfig(config, isDryRun);
  if (isDryRun && created.length > 0) return { isApplied: true, files: created, services: [] };
  if (isService && host.isRoot) checkForService(file, host);
  const options = { root: host.root, isDryRun, isReloadPending: runsSystemd(host) };
  const { changedFiles, isHalfDone, next, outcomes } = isDebian
    ? { ...writeSetup('debian', file, config, options), next: [] }
    : updateFolder(file, config, options);
  const reloads = await reloadAll({ isDebian, isService, isDryRun, outcomes }, config, host);
  const hasReloaded = ![...reloads.values()].includes('failed');
  const logins = isHalfDone && !isDryRun ? finishLogins(file, config, host, hasReloaded) : [];
  if (next.length > 0 && !isDryRun) print('', ...next);
  return {
    isApplied: hasReloaded && !hasConflict(outcomes),
    files: unique([...created, ...changedFiles, ...logins]),
    services: [...reloads.keys()].filter((unit) => reloads.get(unit) === 'done'),
  };
}

/** The other files depend on this one, so a dry run ends if it is missing. @returns the file, if it was missing */
export function prepareWebConfig(config: Config, isDryRun: boolean): readonly string[] {
  const { web_config_file: webConfig } = config;
  if (webConfig === undefined || existsSync(webConfig)) return [];
  print(...(isDryRun ? [`Would create ${webConfig}, and the files that need it.`] : createMissingWebConfig(config)));
  return [webConfig];
}

/** Alertmanager would refuse the alerts of a Prometheus that still runs with its old configuration. @returns the changed files */
function finishLogins(file: string, config: Config, { root }: Host, hasReloaded: boolean): readonly string[] {
  if (!hasReloaded) {
    print('! The logins of Prometheus and Alertmanager stay as they are until all programs have reloaded.');
    return [];
  }
  const { folder, loginNotes, outcomes } = configureDebian(config, root, file);
  print(...loginNotes);
  return listChanged(outcomes).map((path) => join(folder, path));
}

interface Update extends Readonly<Record<'isDebian' | 'isService' | 'isDryRun', boolean>> {
  readonly outcomes: Outcomes;
}

/** @returns the result by unit */
async function reloadAll({ isDebian, isDryRun, isService, outcomes }: Update, config: Config, host: Host) {
  const reloads = new Map<string, Reload>();
  const update = async (unit: string, isCurrent: boolean, reload: () => Promise<Reload>) => {
    let result: Reload = 'current';
    if (isCurrent) print(`✓ ${unit} is up to date`);
    else result = await (isDryRun ? previewReload(host, unit) : reload());
    reloads.set(unit, result);
  };
  if (host.isRoot && runsSystemd(host)) {
    for (const program of isDebian ? alertingPrograms : []) {
      const isCurrent = await isProgramCurrent(program, config, host, outcomes);
      await update(packages[program], isCurrent, () => reloadProgram(program, config, host));
    }
    if (isService) await update('rackwatch', await isServiceCurrent(host), () => reloadService(host));
  } else if (isDebian) print('systemd does not run. Next: restart prometheus and prometheus-alertmanager.');
  const stopped = [...reloads.keys()].filter((unit) => reloads.get(unit) === 'stopped');
  if (stopped.length > 0)
    print(`! Not running: ${stopped.join(', ')}. Next: ${sudo}systemctl start ${stopped.join(' ')}`);
  if (!reloads.has('rackwatch'))
    print('If you run rackwatch serve yourself, restart it or send it SIGHUP. A new release needs the restart.');
  return reloads;
}

/** A changed unit may supply a file or a variable that is missing here. @throws ConfigError */
function checkForService(file: string, host: Host): void {
  const { problems, warnings } = checkAsService(file, host);
  if (problems.length > 0 && !hasChangedUnit(host)) throw new ConfigError([...problems, 'Nothing was changed.']);
  print(...[...problems, ...warnings].map((line) => `! ${line}`));
}

function updateFolder(file: string, config: Config, { isDryRun, root }: { isDryRun: boolean; root: string }) {
  const folder = dirname(resolve(file));
  const isShared = isForExisting(folder);
  const hasDocker = ['usr/bin', 'usr/local/bin'].some((path) => existsSync(join(root, path, 'docker')));
  const hasPackages = isConfigured(root) && listMissingPackages(root).length === 0;
  const isCompose = isWritten(folder) && hasDocker && !hasPackages;
  if (!isDryRun) forgetDebian(file);
  const written = writeSetup(isShared ? 'existing' : 'compose', file, config, { root, isDryRun });
  if (hasPackages)
    print(
      `! /etc/prometheus is unchanged, because it was written from ${readOrigin(root) ?? 'an unknown configuration'}. --for debian takes it over.`,
    );
  if (isShared) return { ...written, next: describeAdditions(file, config) };
  return { ...written, next: isCompose ? describeComposeUpdate(file) : describeWaysToStart(file) };
}
