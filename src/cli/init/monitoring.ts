import { join } from 'node:path';
import { isMap, parseDocument } from 'yaml';
import { loadConfig } from '../../config/load.ts';
import { localOptions } from '../../config/monitoring-access.ts';
import { LOCAL_ALERTMANAGER } from '../../config/notify.ts';
import type { Config } from '../../config/schema.ts';
import { describeError } from '../../engine/errors.ts';
import { insights } from '../../insights/index.ts';
import { alertingPrograms } from '../../model/watching/delivery.ts';
import { JsonApi } from '../../protocols/prometheus/api.ts';
import { readText } from '../../protocols/text-file.ts';
import { sources } from '../../sources/index.ts';
import { checkOwnRules } from '../configure/check-own-rules.ts';
import { configureDebian, isConfigured, listMissingPackages, packages, planDebian } from '../configure/debian.ts';
import { findInstallObstacle, findUnitObstacle, installPackages } from '../configure/install-packages.ts';
import { listDebianCommands } from '../configure/instructions.ts';
import { addresses, reaches } from '../configure/links.ts';
import { isProgramCurrent } from '../configure/loaded-files.ts';
import { describeOutcomes } from '../configure/outcome-texts.ts';
import { listReceivers } from '../configure/receivers.ts';
import { restartProgram } from '../configure/reload.ts';
import { areReceiversTested, recordTest } from '../configure/setup-record.ts';
import { removeUnusedFiles } from '../configure/setups.ts';
import { listEdited, type Outcomes } from '../configure/written-files.ts';
import type { Host } from '../host.ts';
import { splitAddress } from '../listen-address.ts';
import { print } from '../print.ts';
import { Alertmanager } from '../rehearse/alertmanager.ts';
import { suggestCommand } from '../suggest-command.ts';
import { logCommand } from '../units.ts';
import { saveConfig } from './files.ts';
import { listListeners } from './listeners.ts';
import { renderEdited } from './merge.ts';
import { testReceivers } from './test-message.ts';

export interface Monitoring {
  /** Why `init` does not set up Debian's Prometheus and Alertmanager. */
  readonly obstacle?: string;
  /** Whether `init` first has to install a package. */
  readonly needsInstallation?: boolean;
  /** The commands that set them up later. Empty if they cannot be used. */
  readonly commands: readonly string[];
}

export function inspectMonitoring(file: string, config: Config, host: Host): Monitoring {
  const start = suggestCommand('init --start', file);
  const needsInstallation = listMissingPackages(host.root).length > 0;
  const obstacle =
    findOtherSetup(config, host) ?? (needsInstallation ? findInstallObstacle(host) : findPackageObstacle(config, host));
  if (obstacle === undefined) return { needsInstallation, commands: [start] };
  // `configure` can update its earlier files around the operator's changes.
  return { obstacle, commands: isConfigured(host.root) ? listDebianCommands(file) : [] };
}

function findOtherSetup({ links }: Config, host: Host): string | undefined {
  const foreign = listListeners(host).filter(({ isOfPackage }) => !isOfPackage);
  for (const key of alertingPrograms) {
    const link = links[key]?.origin;
    if (link && !reaches(link, addresses[key])) return `links.${key} points to an existing setup`;
    const { port } = splitAddress(addresses[key]);
    if (foreign.some((listener) => listener.port === port)) return `another program listens on port ${port}`;
  }
  return undefined;
}

function findPackageObstacle(config: Config, host: Host): string | undefined {
  try {
    const { destination, files } = planDebian(config, host.root);
    const edited = listEdited(files, destination).map(({ path }) => join(destination.folder, path));
    if (edited.length > 0) return `you have edited ${edited.join(', ')}`;
    return findUnitObstacle(host);
  } catch (error) {
    return describeError(error);
  }
}

/** Installs both programs, and writes their files and the link by which rackwatch knows that Alertmanager must answer. */
export async function configureMonitoring(file: string, config: Config, host: Host): Promise<Outcomes> {
  await installPackages(host);
  await checkOwnRules(file, host);
  // Some obstacles depend on the installed versions.
  const obstacle = findPackageObstacle(config, host);
  if (obstacle) throw new Error(obstacle);
  const linked = config.links.alertmanager ? config : addLink(file);
  const { folder, notes, outcomes } = configureDebian(linked, host.root, file);
  print(...describeOutcomes(outcomes, folder), ...notes);
  removeUnusedFiles(file, linked);
  return outcomes;
}

function addLink(file: string): Config {
  const text = readText(file);
  const document = parseDocument(text);
  if (!isMap(document.get('links'))) document.set('links', document.createNode({}));
  document.setIn(['links', 'alertmanager'], LOCAL_ALERTMANAGER);
  saveConfig(file, renderEdited(document, text));
  print(`Added to ${file}: links.alertmanager.`);
  return loadConfig(file, sources, insights);
}

/** @returns whether both programs run, and each receiver has accepted a test message */
export async function startMonitoring(file: string, config: Config, host: Host, outcomes: Outcomes): Promise<boolean> {
  const results: boolean[] = [];
  for (const key of alertingPrograms) {
    if (await isProgramCurrent(key, config, host, outcomes)) print(`✓ ${packages[key]} is up to date`);
    else results.push(await restartProgram(key, config, host));
  }
  if (results.includes(false)) return false;
  if (areReceiversTested(config, file)) return true;
  const alertmanager = new Alertmanager(
    new JsonApi({ url: LOCAL_ALERTMANAGER, ...localOptions(config, 'alertmanager') }),
  );
  if (await testReceivers(listReceivers(config.notify), alertmanager, host).finally(() => alertmanager.close())) {
    recordTest(config, file);
    return true;
  }
  print(
    `  Check the receivers in ${file}, and the URL and password files that it refers to.`,
    `  To see the full error, run: ${logCommand(packages.alertmanager)}`,
  );
  return false;
}
